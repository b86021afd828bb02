// The Tempo from which an upgrade starts, and images that any pull upgrades.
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

// What a pull of 'latest' brings. Since 3.1, releases no longer move that tag (release notes).
inline constexpr tempo::Version version_of_latest = tempo::Version::v3_0;

struct UpgradeStart {
  std::optional<tempo::Version> version;  // nullopt if no upgrade is planned
  std::string older_release;              // "2.3", if `version` only stands in for it
};

// `stated` are the image's tag and the label, the better one first. One that was already changed
// for the new version counts only if no other is older. With --tempo-version, they give only the
// patch.
[[nodiscard]] UpgradeStart find_upgrade_start(const CheckOptions& options,
                                              std::initializer_list<std::string_view> stated);

// Marks the results that run the upgrade's Tempo or a newer one. Nothing changes for them, so they
// keep only what stops the Tempo that they run.
void mark_already_upgraded(const CheckOptions& options, CheckReport& report);

// The warning for an image with which version_of_latest would not run. `working` is one that does.
[[nodiscard]] Diagnostic unpinned_image_diagnostic(Position position, tempo::Version working);

}  // namespace tempo_admission::check
