#include "check/judge/upgrade_start.hpp"

#include <initializer_list>
#include <optional>
#include <string_view>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

PreUpgradeVersion find_pre_upgrade_version(const CheckOptions& options,
                                           std::initializer_list<std::string_view> version_names) {
  const auto& from_options = options.tempo.upgraded_from;
  if (!from_options || !options.tempo.version) return {from_options, {}};
  std::optional<PreUpgradeVersion> already_upgraded;
  for (const std::string_view name : version_names) {
    const auto release = tempo::parse_version(name);
    if (!release) continue;
    PreUpgradeVersion start{release->version, {}};
    if (is_of_unknown_minor(release->fit)) start.unrecorded_release = tempo::release_of(name);
    if (release->fit == tempo::Fit::later_patch)
      start.unrecorded_release = to_string(release->release);
    if (release->release >= options.tempo.version->release)
      already_upgraded = already_upgraded.value_or(start);
    else if (options.names_running_version)
      return {minor_of(release->version) == from_options ? release->version : from_options, {}};
    else
      return start;
  }
  return already_upgraded && !options.names_running_version ? *already_upgraded
                                                            : PreUpgradeVersion{from_options, {}};
}

void mark_already_upgraded(const CheckOptions& options, CheckReport& report) {
  if (!options.tempo.upgraded_from || !options.tempo.version) return;
  const tempo::Release target = options.tempo.version->release;
  for (CheckResult& result : report.results) {
    if (!result.upgraded_from) continue;
    const auto start =
        tempo::parse_version(result.unrecorded_release.empty() ? exact_name(*result.upgraded_from)
                                                               : result.unrecorded_release);
    if (!start || start->release < target) continue;
    result.is_upgraded = true;
    const bool is_past_target = start->release.without_patch() > target.without_patch();
    std::erase_if(result.findings, [is_past_target](const ReportedFinding& reported) {
      const Diagnostic& diagnostic = reported.finding.what;
      return diagnostic.code != code::manifest_unfinished_fix.code &&
             (is_past_target || !diagnostic.stops_tempo());
    });
  }
}

Diagnostic unpinned_image_diagnostic(Position position, tempo::Version working) {
  const std::string pulled(to_string(version_of_latest));
  return diagnostic(code::tempo_version_unreadable, position,
                    "the image is 'latest' or has no tag, so the next pull brings Tempo " + pulled +
                        ", which does not run with these settings",
                    "pin the tag, for example to " + exact_name(working) +
                        "; to upgrade later, run check --upgrade " + pulled);
}

}  // namespace tempo_admission::check
