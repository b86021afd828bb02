// Reviews a Deployment, StatefulSet or DaemonSet: whether Tempo would start with the files that it
// mounts, whether traces would be lost, and whether a refusal would help. Throughout, `rollout` is
// the review, `stored` is the result of checking the stored workload with its files, and `verdict`
// is the result for the new one. A finding's evidence is the set of facts that decides whether it
// refuses the write or only warns.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "admission/unstored_config.hpp"
#include "admission/workload_limits.hpp"
#include "admission/workload_losses.hpp"
#include "admission/workload_warnings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/pinned_version.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/service_annotations.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/live_stores.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::admission {
namespace {

using discovery::Container;
using policy::Evidence;

constexpr std::size_t max_reasons = 5;

// Holds the workload before and after the write, be it a creation, an edit or a restart.
struct Change {
  // The stored workload has no containers here if there is none, or if it is too large.
  Workload before;
  // The new workload is nullopt if it is too large.
  std::optional<Workload> after;
  // The two are comparable if neither is too large.
  bool is_comparable = true;
};

std::int64_t replicas_of(const kube::Object& workload) {
  return workload.json()["spec"]["replicas"].integer().value_or(1);
}

// Returns whether the write changes the pod template, or scales up from zero. Adding replicas to a
// running workload does not count, because scaling must work in an emergency.
bool starts_pods(const kube::AdmissionRequest& request) {
  return !are_equal(pod_of(request.old_object), pod_of(request.object)) ||
         (replicas_of(request.old_object) == 0 && replicas_of(request.object) > 0);
}

bool deletes_volume_claims(const kube::AdmissionRequest& request) {
  const auto claim_retention =
      request.object.json()["spec"]["persistentVolumeClaimRetentionPolicy"];
  return claim_retention["whenScaled"].string_or_empty() == "Delete" &&
         replicas_of(request.object) < replicas_of(request.old_object);
}

// Returns whether a mere restart is checked too, since new pods read the files that are stored now.
// This takes the policy's `strictUpdates`, and the right to fetch ConfigMaps.
bool checks_restarts(const Rollout& rollout) {
  return policy::has_strict_updates(rollout.policy) && rollout.question.fetched.is_allowed;
}

// Returns whether the write needs a check. The API server filters writes by the same test, in the
// webhook's match condition `changes-pods`.
bool is_of_concern(const Rollout& rollout) {
  const kube::AdmissionRequest& request = rollout.request;
  return checks_restarts(rollout) ? starts_pods(request) || deletes_volume_claims(request)
                                  : changes_pod_spec(request);
}

// Returns nullopt if the workload does not run Tempo, or its update is of no concern.
std::optional<Change> change_in(const Rollout& rollout) {
  const kube::AdmissionRequest& request = rollout.request;
  if (!is_of_concern(rollout)) return std::nullopt;
  auto before = read_workload(rollout, request.old_object);
  auto after = read_workload(rollout, request.object);
  const bool is_comparable = before && after;
  if (after && after->containers().empty()) return std::nullopt;
  if (is_comparable && !checks_restarts(rollout) && before->runs_like(*after)) return std::nullopt;
  return Change{.before = std::move(before).value_or(Workload()),
                .after = std::move(after),
                .is_comparable = is_comparable};
}

// Returns the version label of the workload or of its pods, or "" if that is no version.
std::string labelled_version_of(const kube::Object& workload) {
  auto label = workload.labels().find(policy::pinned_version_label);
  if (!label) label = workload.labels().find(kube::version_label);
  if (!label) label = kube::Object(pod_of(workload)).labels().find(kube::version_label);
  return label && tempo::parse_version(*label) ? std::string(*label) : "";
}

// Returns the releases of Tempo that the image and the label name, if both are known and differ.
std::optional<std::pair<std::string, std::string>> contradiction_in(const kube::Object& object,
                                                                    const Workload& workload) {
  const std::string tag = workload.tag();
  const std::string label = labelled_version_of(object);
  if (tag.empty() || label.empty()) return std::nullopt;
  std::pair releases{tempo::release_of(tag), tempo::release_of(label)};
  return releases.first == releases.second ? std::nullopt : std::optional(std::move(releases));
}

// Whether the update is to another release is known only if both tags are versions.
bool changes_release(const Workload& before, const Workload& after) {
  const std::string old_tag = before.tag();
  const std::string new_tag = after.tag();
  return !old_tag.empty() && !new_tag.empty() &&
         tempo::release_of(old_tag) != tempo::release_of(new_tag);
}

std::string scan_command_for(const Rollout& rollout, const Workload& workload) {
  return policy::scan_command(rollout.request.namespace_name)
      .add({"--tempo-version", workload.tag()})
      .text();
}

// Warns of a version label that contradicts the image. Only a new contradiction is reported, so a
// patch release stays quiet.
void check_label(Rollout& rollout, const Workload& before, const Workload& after) {
  const auto contradiction = contradiction_in(rollout.request.object, after);
  if (!contradiction || contradiction == contradiction_in(rollout.request.old_object, before))
    return;
  rollout.add(pod_field,
              diagnostic(code::manifest_version_differs, Position(),
                         "the image is Tempo " + after.tag() + ", but the version label is " +
                             labelled_version_of(rollout.request.object),
                         "check its files with: " + scan_command_for(rollout, after)));
}

// Returns warnings about flags that the image's Tempo does not know. They quote only the request.
Diagnostics unknown_flags_in(const Workload& workload) {
  Diagnostics warnings;
  for (const Container& container : workload.containers()) {
    const auto release = tempo::parse_version(container.reader.tag);
    if (!release || release->fit != tempo::ParsedVersion::Fit::known) continue;
    tempo::ConfigSettings settings;
    settings.version = release->version;
    settings.later = release->later;
    settings.containers = {container.reader.process};
    tempo::FileResult result = tempo::judge_flags(settings);
    for (Diagnostic& problem : result.diagnostics) {
      problem.path.clear();
      lower_to_warning(problem);
      warnings.push_back(std::move(problem));
    }
  }
  return warnings;
}

// Returns a hint with the command that shows the cause of a finding. For a new release of Tempo
// that is `scan`, which tries the stored workload with that release. Any other change is only in
// the new manifest, so the user must give that to `check`.
std::string command_for(const Rollout& rollout, const Workload& before, const Workload& after) {
  if (changes_release(before, after)) return "run: " + scan_command_for(rollout, after);
  ShellCommand get{"kubectl", "-n", rollout.request.namespace_name, "get", "configmap"};
  // The API server takes any text as a volume's ConfigMap, and kubectl could take that for a flag.
  for (const std::string& name : after.config_maps())
    if (kube::is_dns_subdomain(name)) get.add({name});
  return "run: " + get.add({"-o", "yaml"}).text() + " | tempo-admission check - WORKLOAD.yaml";
}

std::int64_t count_in_status(const kube::Object& workload, std::string_view name) {
  return workload.json()["status"][name].integer().value_or(0);
}

bool has_ready_pods(const kube::Object& workload) {
  return count_in_status(workload, "readyReplicas") > 0 ||
         count_in_status(workload, "numberReady") > 0;
}

bool lacks_pods(const kube::Object& workload) {
  const auto count = [&](std::string_view name) { return count_in_status(workload, name); };
  return count("numberUnavailable") > 0 || count("unavailableReplicas") > 0 ||
         count("readyReplicas") < count("replicas");
}

bool downgrades_tempo(const Workload& before, const Workload& after) {
  const auto old_release = tempo::parse_version(before.tag());
  const auto new_release = tempo::parse_version(after.tag());
  return old_release && new_release && new_release->version < old_release->version;
}

// Returns true if refusing the write would save no healthy pod, so that a warning is enough.
bool protects_no_pod(const Rollout& rollout, const Change& change, const MountedVerdict& stored) {
  const kube::Object& old_workload = rollout.request.old_object;
  // A write that starts no pod cannot replace a healthy pod with a broken one.
  if (!starts_pods(rollout.request)) return true;

  // Pods that are all waiting for a missing ConfigMap have nothing to lose.
  const bool lacks_config_map = !stored.absent.empty();
  if (lacks_config_map && !has_ready_pods(old_workload)) return true;

  // Running pods keep the files with which they started, so they may be healthy although the stored
  // files are broken. But once pods fail, or the user rolls back, the write may be the way out.
  const bool has_fatal_finding = !stored.stop_tempo.empty();
  const bool would_not_start_again = has_fatal_finding || lacks_config_map;
  return would_not_start_again &&
         (lacks_pods(old_workload) || downgrades_tempo(change.before, *change.after));
}

policy::EvidenceSet evidence_against(const Rollout& rollout, const Change& change,
                                     const MountedVerdict& stored, const MountedVerdict& verdict) {
  policy::EvidenceSet evidence{Evidence::workload};
  if (!verdict.unread.empty()) evidence.add(Evidence::incomplete);
  if (protects_no_pod(rollout, change, stored)) evidence.add(Evidence::protects_no_pod);
  return evidence;
}

// Picks at most `max_reasons` findings to show from `reasons`, which is sorted by ConfigMap. Every
// ConfigMap gets its first reason before any gets a second.
std::vector<MountedFinding> first_reasons(const std::set<MountedFinding>& reasons) {
  std::vector<MountedFinding> first;
  std::vector<MountedFinding> later;
  for (const MountedFinding& reason : reasons) {
    const bool is_first_of_config_map =
        first.empty() || first.back().config_map != reason.config_map;
    (is_first_of_config_map ? first : later).push_back(reason);
  }
  first.insert(first.end(), later.begin(), later.end());
  first.resize(std::min(first.size(), max_reasons));
  return first;
}

// Reports the mounted ConfigMaps and Secrets that were not checked. A missing ConfigMap may have
// been refused, or may simply be applied next. So it is an error only if the policy refuses on such
// incomplete evidence, and there are pods to protect.
void add_unread_files(Rollout& rollout, const Change& change, const MountedVerdict& stored,
                      const MountedVerdict& verdict) {
  policy::EvidenceSet absence_evidence = evidence_against(rollout, change, stored, verdict);
  if (change.before.containers().empty()) absence_evidence.add(Evidence::protects_no_pod);
  for (const auto& [name, reason] : verdict.unread) {
    const std::string subject = "ConfigMap " + in_quotes(name);
    if (verdict.absent.contains(name) && !rollout.only_warns(absence_evidence))
      rollout.add(
          pod_field,
          diagnostic(code::manifest_would_not_start, Position(),
                     "Tempo would not start, because " + subject + " does not exist",
                     "store the ConfigMap first; if it was refused, that refusal has the cause"));
    else
      rollout.add(pod_field,
                  diagnostic(code::configmap_not_read, Position(),
                             subject + " was not checked, because " + reason),
                  {Evidence::advice});
  }
  if (policy::checks_secrets(rollout.policy)) return;
  for (const std::string& name : verdict.secrets)
    rollout.add(pod_field,
                diagnostic(code::configmap_not_read, Position(),
                           "Tempo's file in the Secret " + in_quotes(name) + " is not checked",
                           "set secrets: true in the policy's rule 'config'"),
                {Evidence::unchecked_secret});
}

Diagnostic would_not_start(const MountedFinding& reason, const Workload& after,
                           const std::string& command) {
  const std::string tempo = after.tag().empty() ? "Tempo" : "Tempo " + after.tag();
  const Diagnostics flags =
      reason.code == code::manifest_unknown_flag.code ? unknown_flags_in(after) : Diagnostics();
  if (!flags.empty())
    return diagnostic(code::manifest_would_not_start, Position(),
                      tempo + " would not start because of " + std::string(reason.code) + ": " +
                          flags.front().message,
                      flags.front().hint);
  return diagnostic(
      code::manifest_would_not_start, Position(),
      tempo + " would not start with " + reason.place() + " because of " + std::string(reason.code),
      "store a file that it loads first; for the cause, " + command);
}

// Returns whether the old or the new pod reads a ConfigMap that is too large to check, and the
// other does not mount it.
bool swaps_large_file(const Change& change, const MountedVerdict& stored,
                      const MountedVerdict& verdict) {
  const auto lacks_large_file = [](const Workload& workload, const MountedVerdict& other_verdict) {
    return !std::ranges::all_of(other_verdict.too_large, [&](const std::string& name) {
      return is_one_of(name, workload.config_maps());
    });
  };
  const bool ran_tempo_before = !stored.setups.empty();
  return ran_tempo_before &&
         (lacks_large_file(change.before, verdict) || lacks_large_file(*change.after, stored));
}

// Runs the checks that need the mounted files, and adds their findings to the review. Returns true
// if all files of the new workload were read, and Tempo would load them.
bool check_with_files(Rollout& rollout, const Change& change) {
  const Workload& after = *change.after;
  MountedFiles files(rollout);
  MountedVerdict verdict = files.judge(after);
  // `with_config` names the ConfigMap that holds tempo.yaml.
  const auto config = files.read(verdict.with_config);
  if (config) check_config_is_stored(rollout, *config);
  // A refusal here means that the workload is meant for other files than the stored ones.
  if (rollout.is_refused()) return false;
  const MountedVerdict stored =
      change.before.runs_like(after) ? verdict : files.judge(change.before);
  add_unread_files(rollout, change, stored, verdict);
  const std::string command = command_for(rollout, change.before, after);
  const policy::EvidenceSet evidence = evidence_against(rollout, change, stored, verdict);
  for (const MountedFinding& reason : first_reasons(verdict.stop_tempo))
    rollout.add(pod_field, would_not_start(reason, after, command), evidence);
  if (swaps_large_file(change, stored, verdict)) rollout.add_uncompared(pod_field);
  check_losses(rollout, stored, verdict, after, files.for_comparing());
  // A limit of the policy that a flag breaks is reported at once. One that a file breaks joins the
  // other findings, from which add_new_warnings() picks.
  verdict.others.merge(check_limited_flags(rollout, stored, verdict));
  if (config && unknown_flags_in(after).empty()) hint_at_unstored_config(rollout, *config);
  add_new_warnings(rollout, files, after, stored, verdict);
  return rollout.question.fetched.is_allowed && verdict.loads_all_files();
}

// Warns if the pods newly ask Prometheus to scrape them, while the policy asks the same for their
// Service. The check is here because the review of a Service sees no pods.
void check_scrapes(Rollout& rollout) {
  const kube::AdmissionRequest& request = rollout.request;
  const auto asks_for_scrapes = [](const kube::Object& workload) {
    return kube::Object(pod_of(workload)).annotations().find(kube::scrape_annotation) == "true";
  };
  if (!asks_for_scrapes(request.object) || asks_for_scrapes(request.old_object) ||
      !policy::scrapes_service_of(rollout.policy, request))
    return;
  if (const auto workload = read_workload(rollout, request.object);
      !workload || workload->containers().empty())
    return;
  rollout.add(
      pod_field,
      diagnostic(
          code::manifest_scraped_twice, Position(),
          "the pods are scraped twice if their Service is annotated too",
          "remove prometheus.io/scrape from the pods, or set it to \"false\" on the Service"),
      {Evidence::advice});
}

// Warns if the write reduces the replicas of Tempo's live-store. The API server sends the webhook
// such a write only if it changes something else too.
void check_scaling_down(Rollout& rollout) {
  const kube::AdmissionRequest& request = rollout.request;
  if (!request.old_object.present() ||
      replicas_of(request.object) >= replicas_of(request.old_object))
    return;
  const Workload workload = read_workload(rollout, request.object).value_or(Workload());
  for (const Container& container : workload.containers()) {
    const TempoContainer& after = container.reader.process;
    TempoContainer before = after;
    before.replicas = replicas_of(request.old_object);
    if (auto problem = tempo::check_fewer_live_stores({&before, 1}, {&after, 1}))
      return rollout.add("spec.replicas", *std::move(problem), {Evidence::advice});
  }
}

// If a refusal waits for the update of a ConfigMap, drops all other findings and returns true. They
// rest on files that the workload is not meant for.
bool keep_only_refusal_to_wait(std::vector<policy::Finding>& findings) {
  const auto waiting = std::ranges::find_if(findings, [](const policy::Finding& finding) {
    return finding.evidence.has(Evidence::awaits_config_map) && denies(finding);
  });
  if (waiting == findings.end()) return false;
  findings = {*waiting};
  return true;
}

bool is_strict_dry_run(const Rollout& rollout) {
  return rollout.request.dry_run && policy::has_strict_updates(rollout.policy);
}

int importance_of(const policy::Finding& finding) {
  if (finding.what.code == code::change_loses_traces.code) return 2;
  return finding.what.code == code::manifest_would_not_start.code ? 1 : 0;
}

void check_change(Rollout& rollout, const Change& change) {
  const bool may_lose_traces =
      rollout.request.old_object.present() && changes_pod_spec(rollout.request);
  if (!change.after) return rollout.add_too_large(pod_field, may_lose_traces);
  if (!change.is_comparable && may_lose_traces) rollout.add_uncompared(pod_field);
  const Workload& after = *change.after;
  const bool loads_all_files = check_with_files(rollout, change);
  auto& findings = rollout.decision.findings;
  if (keep_only_refusal_to_wait(findings)) return;
  // A dry run is checked against the files that are about to be replaced, so one warning is enough.
  const bool is_brief = is_strict_dry_run(rollout) && !findings.empty();
  if (is_brief) findings = {std::ranges::max(findings, {}, importance_of)};
  // A wrong version label is harmless once the image's Tempo is known to load the files.
  if (!loads_all_files && !is_brief) check_label(rollout, change.before, after);
  for (Diagnostic& problem : unknown_flags_in(after)) rollout.add(pod_field, std::move(problem));
}

}  // namespace

std::vector<std::string> config_maps_of_workload(const Rollout& rollout) {
  if (!is_of_concern(rollout)) return {};
  // With unchanged mounts, both workloads use the same ConfigMaps, so reading the new one is
  // enough.
  if (checks_restarts(rollout) && keeps_arguments_and_mounts(rollout.request))
    return read_workload(rollout, rollout.request.object).value_or(Workload()).config_maps();
  const auto change = change_in(rollout);
  if (!change || !change->after) return {};
  std::vector<std::string> names = change->after->config_maps();
  for (std::string& name : change->before.config_maps()) names.push_back(std::move(name));
  return names;
}

void judge_workload(Rollout& rollout) {
  check_scrapes(rollout);
  if (const auto change = change_in(rollout)) check_change(rollout, *change);
  check_scaling_down(rollout);
}

}  // namespace tempo_admission::admission
