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

struct PreUpgradeVersion {
  std::optional<tempo::Version> version;  // nullopt if no upgrade is planned
  // If the running Tempo is a release that this program does not support, its version, such as
  // "2.3". `version` is then only an approximation.
  std::string unrecorded_release;
};

// Returns the Tempo version that runs before the upgrade. `version_names` are the image tag and the
// version label, with the more reliable one first. The first name below the upgrade's target is
// used, or else the first valid one. If the user gave the running version with --tempo-version, the
// names can only add its patch number.
[[nodiscard]] PreUpgradeVersion find_pre_upgrade_version(
    const CheckOptions& options, std::initializer_list<std::string_view> version_names);

// Marks the results that already run the upgrade's target version or a newer one. The upgrade does
// not affect them, so their findings are removed, with two exceptions. Warnings about unfinished
// fixes always remain. Errors that stop Tempo remain if it runs the target's minor release.
void mark_already_upgraded(const CheckOptions& options, CheckReport& report);

// Returns the warning for an unpinned image whose files would not work with version_of_latest.
// `working` is a version with which they do work.
[[nodiscard]] Diagnostic unpinned_image_diagnostic(Position position, tempo::Version working);

}  // namespace tempo_admission::check
