// The Tempo from which an upgrade starts, and images that any pull upgrades.
#pragma once

#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

struct UpgradeStart {
  std::optional<tempo::Version> version;  // nullopt if no upgrade is planned
  std::string older_release;              // "2.3", if `version` only stands in for it
};

// `stated` are the image's tag and the label, the better one first. One that was already changed
// for the new version counts only if no other is older. With --tempo-version, they give only the
// patch.
[[nodiscard]] UpgradeStart upgrade_start(const CheckOptions& options,
                                         std::initializer_list<std::string_view> stated);

// Marks the results that run the upgrade's Tempo or a newer one. Nothing changes for them, so they
// keep only what stops the Tempo that they run.
void leave_upgraded_alone(const CheckOptions& options, CheckReport& report);

// A container whose image has the tag `latest` or none; null if a tag or comment gives a version.
[[nodiscard]] const discovery::Reader* unpinned_reader(const discovery::Installation& installation);

// The warning for an image with which the newest Tempo would not run. `working` is one that does.
[[nodiscard]] Diagnostic unpinned_image(Position position, tempo::Version working);

// Warns of each such image whose files stop the newest Tempo, but not an older one.
using ReportFor = std::function<CheckReport(tempo::Version)>;
void note_unpinned_images(const CheckOptions& options, const ReportFor& report_for,
                          CheckReport& report);

}  // namespace tempo_admission::check
