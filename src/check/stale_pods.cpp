// Finds running Tempo pods that may not be using the current contents of their ConfigMaps.
#include <algorithm>
#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "check/judge/provisioning.hpp"
#include "check/judge/unread_retention.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {
namespace {

// Builds the scan/not-restarted diagnostic. `workload` has the form "NAMESPACE/KIND/NAME".
Diagnostic restart_needed_diagnostic(const std::string& config_map, const std::string& workload,
                                     const ShellCommand& kubectl, bool would_lose_traces) {
  const auto slash = workload.find('/');
  const ShellCommand restart = kubectl.with(
      {"-n", workload.substr(0, slash), "rollout", "restart", workload.substr(slash + 1)});
  return diagnostic(
      code::scan_not_restarted, {},
      config_map +
          " was updated after the last rollout; the pods may still run with the old tempo.yaml",
      would_lose_traces ? "a restart would delete the traces, because they are on no persistent "
                          "volume; first copy those that you need out of the pods"
                        : "restart them with:\n" + restart.text());
}

bool holds_overrides_file(const discovery::Installation& tempo, const std::string& config_map) {
  return std::ranges::any_of(tempo.files, [&](const discovery::TempoFile& file) {
    return file.kind == discovery::Content::overrides && file.object == config_map;
  });
}

// Returns whether Tempo uses the local backend, and none of its pods has a persistent volume for
// it.
bool stores_traces_only_in_pods(const policy::Policy& policy, const policy::Terms& terms,
                                const discovery::Installation& tempo) {
  ResolvedInstallation resolved{.installation = {}, .setup = {.image_tag = tempo.tempo_version}};
  resolved.add({.bytes = tempo.config}, {});
  for (const discovery::WorkloadContainer& reader : tempo.readers)
    resolved.setup.containers.push_back(reader.process);
  return compute_tenant_limits(policy, terms, resolved).lacks_persistent_volume;
}

}  // namespace

// Reports a retention that is set in Tempo 3's format while Tempo 2 is running, which ignores it.
// That can happen if tempo.yaml was updated for an upgrade, and the new image was then refused.
void StoredObjects::report_retention_ignored_by_tempo_2(const discovery::Installation& tempo,
                                                        ObjectsByFile& objects) {
  policy::Setup setup{.image_tag = tempo.tempo_version};
  if (!tempo.overrides.empty())
    setup.texts.push_back({policy::TextFormat::overrides, tempo.overrides});
  for (const discovery::WorkloadContainer& reader : tempo.readers) {
    auto diagnostic = find_retention_ignored_by_tempo_2(policy_, options_.tempo, setup,
                                                        tempo.config, reader.process);
    if (!diagnostic) continue;
    add_finding_to_object(reader.place, *std::move(diagnostic), objects);
    objects[display_file_name(reader.place.file)].loses_traces_on_restart = true;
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
  const auto blocks_new_pods = [](const ReportedFinding& reported) {
    return prevents_restart(reported) || predicts_unready_pods(reported.finding.what);
  };
  return std::ranges::any_of(results, [&](const CheckResult& result) {
    return own_objects.contains(result.file) &&
           std::ranges::any_of(result.findings, blocks_new_pods);
  });
}

// Reports workloads that have not been restarted since their tempo.yaml changed.
//
// The time of the change comes from managedFields, which has only one timestamp for all keys that a
// field manager wrote. If the overrides file is in the same ConfigMap, the timestamp may belong to
// that file instead. The workload is then reported only if it has a checksum annotation, which
// should restart it when either file changes.
void StoredObjects::report_workloads_needing_restart(const discovery::Installation& tempo,
                                                     ObjectsByFile& objects) {
  using discovery::TempoFile;
  const auto config = std::ranges::find(tempo.files, discovery::Content::config, &TempoFile::kind);
  if (config == tempo.files.end()) return;
  const auto& key_update_times = objects[display_file_name(config->file)].key_update_times;
  if (!key_update_times.contains(config->key)) return;
  const bool holds_overrides = holds_overrides_file(tempo, config->object);
  std::vector<Place> outdated;
  for (const discovery::WorkloadContainer& reader : tempo.readers) {
    const TrackedObject& workload = objects[display_file_name(reader.place.file)];
    const bool is_outdated =
        workload.last_rollout && *workload.last_rollout < key_update_times.at(config->key);
    if (is_outdated && !reader.process.is_scaled_to_zero() && !workload.loses_traces_on_restart &&
        (!holds_overrides || workload.has_chart_checksum))
      outdated.push_back(reader.place);
  }
  if (outdated.empty()) return;
  const bool would_lose_traces = stores_traces_only_in_pods(policy_, options_.tempo, tempo);
  for (const Place& place : outdated)
    add_finding_to_object(place,
                          restart_needed_diagnostic(config->object, display_file_name(place.file),
                                                    options_.tempo.kubectl, would_lose_traces),
                          objects);
}

// Marks warnings that new pods will fail as uncertain, if ready pods already run with the current
// tempo.yaml. Something that the scan cannot see must then make them work, such as a volume or a
// sidecar that another webhook injects.
void StoredObjects::mark_outages_uncertain_if_pods_ready(const discovery::Installation& tempo,
                                                         ObjectsByFile& objects) {
  const auto config =
      std::ranges::find(tempo.files, discovery::Content::config, &discovery::TempoFile::kind);
  if (config == tempo.files.end()) return;
  const std::string file = display_file_name(config->file);
  const auto& key_update_times = objects[file].key_update_times;
  const auto runs_with_file = [&](const discovery::WorkloadContainer& reader) {
    const TrackedObject& workload = objects[display_file_name(reader.place.file)];
    const bool is_outdated = key_update_times.contains(config->key) &&
                             workload.last_rollout < key_update_times.at(config->key);
    return reader.process.is_scaled_to_zero() || (workload.is_rollout_complete && !is_outdated);
  };
  if (!std::ranges::all_of(tempo.readers, runs_with_file)) return;
  auto& results = stored_.report.results;
  const auto result = std::ranges::find(results.rbegin(), results.rend(), file, &CheckResult::file);
  if (result == results.rend()) return;
  for (ReportedFinding& reported : result->findings)
    if (predicts_unready_pods(reported.finding.what)) doubt_outage(reported.finding.what);
}

// Reports an overrides file that is mounted with subPath, and so is never reloaded. A file from the
// tempo-tenants chart is skipped, because check_provisioning() reports it.
void StoredObjects::report_overrides_mounted_with_sub_path(const discovery::Installation& tempo,
                                                           ObjectsByFile& objects) {
  const discovery::TempoFile* overrides = find_overrides_file_mounted_with_sub_path(tempo);
  if (overrides == nullptr || objects[display_file_name(overrides->file)].has_team_limits) return;
  add_finding_to_object({overrides->file, 1, overrides->namespace_name},
                        overrides_mounted_with_sub_path_diagnostic(
                            overrides->object.substr(overrides->object.find('/') + 1)),
                        objects);
}

}  // namespace tempo_admission::check
