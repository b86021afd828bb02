// Finds the stored files whose settings Tempo's pods may not run with.
#include <algorithm>
#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "check/judge/provisioning.hpp"
#include "check/judge/unread_retention.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {
namespace {

// `workload` is "NAMESPACE/KIND/NAME".
Diagnostic not_restarted(const std::string& config_map, const std::string& workload,
                         const ShellCommand& kubectl) {
  const auto slash = workload.find('/');
  const ShellCommand restart = kubectl.with(
      {"-n", workload.substr(0, slash), "rollout", "restart", workload.substr(slash + 1)});
  return diagnostic(
      code::scan_not_restarted, {},
      config_map +
          " was updated after the last rollout; the pods may still run with the old tempo.yaml",
      "restart them with:\n" + restart.text());
}

}  // namespace

// A refused upgrade to Tempo 3 can leave the old compactor beside the new tempo.yaml.
void StoredObjects::report_unread_retention(const discovery::Installation& one,
                                            ObjectsByFile& objects) {
  policy::Setup setup{.image_tag = one.tempo_version};
  if (!one.overrides.empty()) setup.texts.push_back({policy::TextFormat::overrides, one.overrides});
  for (const discovery::WorkloadContainer& reader : one.readers) {
    if (auto what =
            find_unread_retention(policy_, options_.tempo, setup, one.config, reader.process))
      report_on_object(reader.place, *std::move(what), objects);
  }
}

// Returns whether a finding about one of this Tempo's files or workloads would make new pods fail.
// The results before `first_result` belong to other namespaces, and are not searched.
bool StoredObjects::cannot_restart(const discovery::Installation& tempo,
                                   std::size_t first_result) const {
  std::set<std::string> own_objects;
  for (const discovery::TempoFile& file : tempo.files)
    own_objects.insert(display_file_name(file.file));
  for (const discovery::WorkloadContainer& reader : tempo.readers)
    own_objects.insert(display_file_name(reader.place.file));
  const auto results = std::span(stored_.report.results).subspan(first_result);
  const auto is_obstacle = [](const ReportedFinding& reported) {
    return prevents_restart(reported) || is_outage_of_new_pods(reported.finding.what);
  };
  return std::ranges::any_of(results, [&](const CheckResult& result) {
    return own_objects.contains(result.file) && std::ranges::any_of(result.findings, is_obstacle);
  });
}

// A manager has one time for all its keys. So where the tenants share the ConfigMap, that time
// counts only for a workload that rolls for them too.
void StoredObjects::report_not_restarted(const discovery::Installation& one,
                                         ObjectsByFile& objects) {
  using discovery::TempoFile;
  const auto config = std::ranges::find(one.files, discovery::Content::config, &TempoFile::kind);
  if (config == one.files.end()) return;
  const auto& updated = objects[display_file_name(config->file)].updated;
  if (!updated.contains(config->key)) return;
  const bool holds_tenants = std::ranges::any_of(one.files, [&](const TempoFile& file) {
    return file.kind == discovery::Content::overrides && file.object == config->object;
  });
  for (const discovery::WorkloadContainer& reader : one.readers) {
    const std::string file = display_file_name(reader.place.file);
    const TrackedObject& workload = objects[file];
    const bool is_behind =
        workload.last_rollout && *workload.last_rollout < updated.at(config->key);
    if (is_behind && !reader.process.is_scaled_to_zero() &&
        (!holds_tenants || workload.has_chart_checksum))
      report_on_object(reader.place, not_restarted(config->object, file, options_.tempo.kubectl),
                       objects);
  }
}

// Ready pods that started with the stored file disprove a warning that new pods fail. For example,
// another webhook may inject a sidecar that answers their probes, or a volume.
void StoredObjects::discount_outages_if_pods_ready(const discovery::Installation& tempo,
                                                   ObjectsByFile& objects) {
  const auto config =
      std::ranges::find(tempo.files, discovery::Content::config, &discovery::TempoFile::kind);
  if (config == tempo.files.end()) return;
  const std::string file = display_file_name(config->file);
  const auto& updated = objects[file].updated;
  const auto runs_with_file = [&](const discovery::WorkloadContainer& reader) {
    const TrackedObject& workload = objects[display_file_name(reader.place.file)];
    const bool is_behind =
        updated.contains(config->key) && workload.last_rollout < updated.at(config->key);
    return reader.process.is_scaled_to_zero() || (workload.is_rollout_complete && !is_behind);
  };
  if (!std::ranges::all_of(tempo.readers, runs_with_file)) return;
  auto& results = stored_.report.results;
  const auto result = std::ranges::find(results.rbegin(), results.rend(), file, &CheckResult::file);
  if (result == results.rend()) return;
  for (ReportedFinding& found : result->findings)
    if (is_outage_of_new_pods(found.finding.what)) doubt_outage(found.finding.what);
}

// The limits of tempo-tenants get this finding from check_provisioning().
void StoredObjects::report_sub_path_overrides(const discovery::Installation& tempo,
                                              ObjectsByFile& objects) {
  const discovery::TempoFile* overrides = find_sub_path_overrides(tempo);
  if (overrides == nullptr || objects[display_file_name(overrides->file)].has_team_limits) return;
  report_on_object(
      {overrides->file, 1, overrides->namespace_name},
      sub_path_limits_diagnostic(overrides->object.substr(overrides->object.find('/') + 1)),
      objects);
}

}  // namespace tempo_admission::check
