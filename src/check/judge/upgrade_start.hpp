// Determines the Tempo version from which an upgrade starts, and describes unpinned images.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

// The version that the image tag 'latest' points to. According to Tempo's release notes, releases
// since 3.1 no longer move that tag.
inline constexpr tempo::Version version_of_latest = tempo::Version::v3_0;

struct UpgradeStart {
  std::optional<tempo::Version> version;  // nullopt if no upgrade is planned
  // The real version, such as "2.3", if it is unsupported and `version` only approximates it.
  std::string older_release;
};

// Returns the version that runs before the upgrade. `version_names` are the image tag and the
// version label, the more reliable one first. A name that already has the target version is used
// only if no other name is older. With --tempo-version, they supply only the patch number.
[[nodiscard]] UpgradeStart find_upgrade_start(
    const CheckOptions& options, std::initializer_list<std::string_view> version_names);

// Marks the results that already run the target version or a newer one. The upgrade does not affect
// them, so they keep only unfinished fixes and the findings that stop their current version.
void mark_already_upgraded(const CheckOptions& options, CheckReport& report);

// Returns the warning for an unpinned image whose files would not work with version_of_latest.
// `working` is a version with which they do work.
[[nodiscard]] Diagnostic unpinned_image_diagnostic(Position position, tempo::Version working);

}  // namespace tempo_admission::check
