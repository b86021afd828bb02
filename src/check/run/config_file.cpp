#include "check/run/config_file.hpp"

#include <algorithm>
#include <utility>

#include "check/run/partial.hpp"
#include "check/run/source_map.hpp"
#include "check/run/upgrade_start.hpp"
#include "tempo_admission/policy/bare_config.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/fixing.hpp"

namespace tempo_admission::check {

CheckResult config_findings(const CheckOptions& options, const policy::ChosenVersion& chosen,
                            const std::string& text, const LineIndex& lines) {
  tempo::ConfigSettings settings;
  settings.expand_env = options.tempo.expand_env.value_or(false);
  settings.targets = options.tempo.targets;
  settings.containers = options.tempo.containers;
  settings.files_without_tenants = options.tempo.files_without_tenants;
  settings.upgraded_from = options.tempo.upgraded_from;
  settings.max_diagnostics = tempo::no_findings_cap;
  settings.version = chosen.version;
  settings.is_newer = chosen.is_newer;
  settings.is_older = chosen.is_older;
  auto judgement = tempo::judge_config_of_any(text, settings, chosen.others);
  if (chosen.is_foreign) std::ranges::for_each(judgement.diagnostics, tempo::withhold_edits);
  if (options.is_config_map)
    for (const auto& credential : tempo::config_contents(text, settings, chosen.others).credentials)
      judgement.diagnostics.push_back(credential.in_config_map());
  CheckResult result;
  result.kind = "ConfigMap";
  result.namespace_name = options.namespace_name;
  result.name = "config";
  result.written = Written::file;
  result.tempo_accepts = judgement.tempo_accepts;
  result.tempo_runs = judgement.tempo_runs;
  result.loaded_by = judgement.loaded_by;
  result.upgraded_from = settings.upgraded_from;
  result.tempo_version = to_string(settings.version);
  result.tempo_version_from = chosen.from;
  const std::string key = "tempo.yaml";  // of the ConfigMap that would hold it
  const auto mode = options.ceiling.value_or(policy::Mode::enforce);
  const Subject whole_file;
  SourceMap map(whole_file, lines);
  for (Diagnostic& diagnostic : judgement.diagnostics)
    result.findings.push_back(
        map.in_file({.rule = "config", .mode = mode, .key = key, .what = std::move(diagnostic)}));
  forget_variables(result, options.gaps, [&text](const auto&) { return std::string_view(text); });
  return result;
}

void weigh_findings(const policy::Policy& policy, std::chrono::sys_seconds now,
                    CheckResult& result) {
  for (ReportedFinding& found : std::exchange(result.findings, {})) {
    if (const auto* suppression = policy::weigh(policy, found.finding.what, now)) {
      result.suppressed.push_back({std::move(found), suppression->reason});
      continue;
    }
    if (policy::denies(found.finding)) result.allowed = false;
    result.findings.push_back(std::move(found));
  }
  result.suppressed_count = result.suppressed.size();
}

CheckResult check_config(CheckOptions options, const policy::Policy& policy,
                         const std::string& text, const LineIndex& lines) {
  const policy::Policy informed = policy::with_flags(policy, options.tempo);
  options.tempo.expand_env = policy::expands_env(informed);
  UpgradeStart start = upgrade_start(options, {options.tempo.image_tag});
  options.tempo.upgraded_from = start.version;
  CheckResult result;
  for (const auto& chosen : policy::config_versions(informed, std::nullopt)) {
    result = config_findings(options, chosen, text, lines);
    if (!result.findings.empty()) break;
  }
  result.older_release = std::move(start.older_release);
  weigh_findings(policy, options.now, result);
  return result;
}

}  // namespace tempo_admission::check
