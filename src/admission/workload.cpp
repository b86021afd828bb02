// Reviews a Deployment, StatefulSet or DaemonSet. If its new pods would not start with the mounted
// ConfigMaps, or would lose traces, the write is refused, so that the old pods keep running.
//
// `old_verdict` and `new_verdict` are the results of checking the stored and the new workload with
// the ConfigMaps that are in the cluster now. A finding's evidence is the set of facts that decides
// whether it refuses the write or only warns.
#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "admission/failing_probes.hpp"
#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "admission/running_pods.hpp"
#include "admission/unguarded_files.hpp"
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
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/workload_status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/pinned_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/service_annotations.hpp"
#include "tempo_admission/policy/suppression.hpp"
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

// Holds the workload before and after a write, which may be a creation, an edit or a restart.
struct Change {
  // Has no containers if the write is a creation, or if the stored workload is too large to read.
  Workload before;
  // This is nullopt if the new workload is too large to read.
  std::optional<Workload> after;
  // True if neither workload is too large to read.
  bool is_comparable = true;
};

bool deletes_volume_claims(const kube::AdmissionRequest& request) {
  const auto claim_retention =
      request.object.json()["spec"]["persistentVolumeClaimRetentionPolicy"];
  return claim_retention["whenScaled"].string_or_empty() == "Delete" &&
         replicas_of(request.object) < replicas_of(request.old_object);
}

// Returns whether plain restarts are checked too. A restart can fail, because the new pods read the
// files that are stored now. The check needs the right to fetch ConfigMaps.
bool should_check_plain_restarts(const Rollout& rollout) {
  return rollout.question.fetched.may_read_config_maps;
}

// Returns whether the write changes the pods in a way that needs a check. The webhook's match
// condition `changes-pods` makes the API server apply the same test.
bool workload_write_needs_check(const Rollout& rollout) {
  const kube::AdmissionRequest& request = rollout.request;
  return should_check_plain_restarts(rollout)
             ? starts_pods(request) || deletes_volume_claims(request)
             : changes_pod_spec(request);
}

// Returns nullopt if the workload does not run Tempo, or if the write needs no check.
std::optional<Change> read_workload_change(const Rollout& rollout) {
  const kube::AdmissionRequest& request = rollout.request;
  if (!workload_write_needs_check(rollout)) return std::nullopt;
  auto before = read_workload(rollout, request.old_object);
  auto after = read_workload(rollout, request.object);
  const bool is_comparable = before && after;
  if (after && after->containers().empty()) return std::nullopt;
  if (is_comparable && !should_check_plain_restarts(rollout) &&
      before->has_same_tempo_containers(*after))
    return std::nullopt;
  return Change{.before = std::move(before).value_or(Workload()),
                .after = std::move(after),
                .is_comparable = is_comparable};
}

// Returns the version label of the workload or of its pods, or "" if it is missing or is not a
// version.
std::string read_version_label(const kube::Object& workload) {
  auto label = workload.labels().find(policy::pinned_version_label);
  if (!label) label = workload.labels().find(kube::version_label);
  if (!label) label = kube::Object(pod_template_of(workload)).labels().find(kube::version_label);
  return label && tempo::parse_version(*label) ? std::string(*label) : "";
}

// Holds the Tempo release of a workload's image, and the different release in its version label.
struct VersionMismatch {
  std::string image_release;
  std::string label_release;

  bool operator==(const VersionMismatch&) const = default;
};

// Returns nullopt if the image and the version label agree, or if either is not a version.
std::optional<VersionMismatch> find_version_mismatch(const kube::Object& object,
                                                     const Workload& workload) {
  const std::string image_version = workload.image_version();
  const std::string label = read_version_label(object);
  if (image_version.empty() || label.empty()) return std::nullopt;
  VersionMismatch releases{.image_release = tempo::release_of(image_version),
                           .label_release = tempo::release_of(label)};
  if (releases.image_release == releases.label_release) return std::nullopt;
  return releases;
}

// Returns whether both image tags are versions, and belong to different releases of Tempo.
bool changes_tempo_release(const Workload& before, const Workload& after) {
  const std::string old_tag = before.image_version();
  const std::string new_tag = after.image_version();
  return !old_tag.empty() && !new_tag.empty() &&
         tempo::release_of(old_tag) != tempo::release_of(new_tag);
}

std::string format_scan_command(const Rollout& rollout, const Workload& workload) {
  return policy::scan_command(rollout.request.namespace_name)
      .add({"--tempo-version", workload.image_version()})
      .text();
}

// Warns if the version label contradicts the image. Only a new mismatch is reported, so an upgrade
// to a patch release does not repeat the warning.
void check_version_label(Rollout& rollout, const Workload& before, const Workload& after) {
  const auto version_mismatch = find_version_mismatch(rollout.request.object, after);
  if (!version_mismatch ||
      version_mismatch == find_version_mismatch(rollout.request.old_object, before))
    return;
  rollout.add(
      pod_template_field,
      diagnostic(code::manifest_version_differs, Position(),
                 "the image is Tempo " + after.image_version() + ", but the version label is " +
                     read_version_label(rollout.request.object),
                 "check its files with: " + format_scan_command(rollout, after)));
}

// Returns warnings about the flags with which the image's Tempo would not start. A container is
// skipped if its tag is not a version, or is older than the known releases.
Diagnostics find_unknown_flags(const Rollout& rollout, const Workload& workload) {
  Diagnostics warnings;
  for (const Container& container : workload.containers()) {
    const auto& spec = container_spec(container);
    const auto release = tempo::parse_version(spec.tag);
    if (!release || release->fit == tempo::Fit::older) continue;
    tempo::ConfigSettings settings;
    settings.version = release->version;
    settings.fit = release->fit;
    settings.is_lifted = rollout.collector().lifts();
    settings.containers = {spec.process};
    tempo::FileResult result = tempo::judge_flags(settings);
    for (Diagnostic& problem : result.diagnostics) {
      if (!problem.stops_tempo()) continue;
      problem.path.clear();
      problem.lift = Lift::impossible;
      lower_to_warning(problem);
      warnings.push_back(std::move(problem));
    }
  }
  return warnings;
}

// Returns a hint with a command that shows the cause of a finding. The webhook cannot show the
// cause itself, because the sender may have no right to read the mounted files.
//
// For a new Tempo release, the command is `scan --tempo-version`, which needs only the stored
// objects. For any other change it is `check`, to which the user passes the new manifest.
std::string format_diagnosis_hint(const Rollout& rollout, const Workload& before,
                                  const Workload& after) {
  if (changes_tempo_release(before, after)) return "run: " + format_scan_command(rollout, after);
  ShellCommand kubectl_get{"kubectl", "-n", rollout.request.namespace_name, "get", "configmap"};
  // Skip invalid names, which kubectl could mistake for flags. The API server accepts any string as
  // the name of a volume's ConfigMap.
  for (const std::string& name : after.config_map_names())
    if (kube::is_dns_subdomain(name)) kubectl_get.add({name});
  return "run: " + kubectl_get.add({"-o", "yaml"}).text() +
         " | tempo-admission check - WORKLOAD.yaml";
}

// Returns true if refusing the write would not protect any healthy pod, so that a warning is
// enough.
bool protects_no_pod(const Rollout& rollout, const Change& change,
                     const MountedVerdict& old_verdict) {
  const kube::Object& old_workload = rollout.request.old_object;
  // A write that starts no pod cannot replace a healthy pod with a broken one.
  if (!starts_pods(rollout.request)) return true;

  // Pods that are all waiting for a missing ConfigMap have nothing to lose.
  const bool lacks_config_map = !old_verdict.absent_config_maps.empty();
  if (lacks_config_map && !has_ready_pods(old_workload)) return true;

  // If the old workload cannot start with the stored files, the write may be the repair. Assume so
  // only if pods are failing or the user rolls back. Otherwise the running pods may be healthy,
  // because they keep the files with which they started.
  const bool has_fatal_finding = !old_verdict.fatal_findings.empty();
  const bool would_not_start_again = has_fatal_finding || lacks_config_map;
  return would_not_start_again &&
         (has_unavailable_pods(old_workload) || downgrades_tempo(change.before, *change.after));
}

// Returns the facts that decide whether "the new pods would not start" refuses the write or only
// warns.
policy::EvidenceSet collect_start_failure_evidence(const Rollout& rollout, const Change& change,
                                                   const MountedVerdict& old_verdict) {
  policy::EvidenceSet evidence{Evidence::workload};
  if (protects_no_pod(rollout, change, old_verdict)) evidence.add(Evidence::protects_no_pod);
  return evidence;
}

// Picks at most `max_reasons` findings to show as the reasons why Tempo would not start. Every
// ConfigMap gets one finding before any gets a second. `reasons` is sorted by ConfigMap.
std::vector<MountedFinding> pick_fatal_findings_to_show(const std::set<MountedFinding>& reasons) {
  std::vector<MountedFinding> shown_reasons;
  std::vector<MountedFinding> further_reasons;
  for (const MountedFinding& reason : reasons) {
    const bool is_first_of_config_map =
        shown_reasons.empty() || shown_reasons.back().config_map != reason.config_map;
    (is_first_of_config_map ? shown_reasons : further_reasons).push_back(reason);
  }
  shown_reasons.insert(shown_reasons.end(), further_reasons.begin(), further_reasons.end());
  shown_reasons.resize(std::min(shown_reasons.size(), max_reasons));
  return shown_reasons;
}

// Returns whether mounting a ConfigMap that does not exist is an error in a real write. An update
// is treated like any other failure to start. A new workload only gets a warning, because the user
// may simply apply the ConfigMap next.
bool is_absent_config_map_an_error(const Rollout& rollout, const Change& change,
                                   const MountedVerdict& old_verdict) {
  return !change.before.containers().empty() && !protects_no_pod(rollout, change, old_verdict);
}

// Reports the mounted ConfigMaps that were not checked.
void report_unread_config_maps(Rollout& rollout, const Change& change,
                               const MountedVerdict& old_verdict,
                               const MountedVerdict& new_verdict) {
  for (const auto& [name, reason] : new_verdict.unread_config_maps) {
    const std::string subject = "ConfigMap " + in_quotes(name);
    const bool is_absent = new_verdict.absent_config_maps.contains(name);
    const bool is_error = is_absent && is_absent_config_map_an_error(rollout, change, old_verdict);
    if (is_error && !rollout.request.dry_run) {
      rollout.add(
          pod_template_field,
          diagnostic(code::manifest_would_not_start, Position(),
                     "Tempo would not start, because " + subject + " does not exist",
                     "store the ConfigMap first; if it was refused, that refusal has the cause"));
      continue;
    }
    Diagnostic problem = diagnostic(code::configmap_not_read, Position(),
                                    is_absent ? "the pods cannot start until " + subject + " exists"
                                              : subject + " was not checked, because " + reason);
    if (is_error && rollout.rule.mode == policy::Mode::enforce) {
      problem.hint = "the real write may be refused, unless the ConfigMap is stored first";
      problem.detail = Detail::announces_refusal;
    }
    rollout.add(pod_template_field, std::move(problem), {Evidence::advice});
  }
}

// Reports one reason why Tempo would not start. The message may repeat an unknown flag, because the
// user has sent it. A fetched ConfigMap must stay private, so for an error in a file the user gets
// only the location and `hint`.
void report_start_failure(Rollout& rollout, const MountedFinding& reason, const Workload& after,
                          const std::string& hint, policy::EvidenceSet evidence) {
  const std::string tempo_name =
      after.image_version().empty() ? "Tempo" : "Tempo " + after.image_version();
  policy::Finding finding{
      .mode = policy::Mode::enforce,
      .what = diagnostic(code::manifest_would_not_start, Position(),
                         tempo_name + " would not start with " + reason.format_location() +
                             " because of " + std::string(reason.code),
                         hint),
      .evidence = evidence};
  if (reason.code == code::manifest_unknown_flag.code)
    if (const Diagnostics flags = find_unknown_flags(rollout, after); !flags.empty()) {
      finding.what.message = "for " + tempo_name + ", " + flags.front().message + " (" +
                             std::string(reason.code) + ')';
      finding.what.hint = flags.front().hint;
    }
  finding.what.lift = reason.lift;
  if (reason.lift == Lift::possible)
    finding.loss.confirmation =
        policy::suppression_to_lift(reason.code, rollout.request.namespace_name);
  rollout.add(pod_template_field, std::move(finding));
}

bool mounts_all_of(const Workload& workload, const std::set<std::string>& config_map_names) {
  return std::ranges::all_of(config_map_names, [&](const std::string& name) {
    return is_one_of(name, workload.config_map_names());
  });
}

// Returns whether an update adds or removes a ConfigMap that is too large to check. Such an update
// may lose traces unnoticed.
bool adds_or_removes_oversized_config_map(const Change& change, const MountedVerdict& old_verdict,
                                          const MountedVerdict& new_verdict) {
  if (!old_verdict.runs_tempo()) return false;
  const bool adds_large_file = !mounts_all_of(change.before, new_verdict.oversized_config_maps);
  if (adds_large_file) return true;
  const bool removes_large_file = !mounts_all_of(*change.after, old_verdict.oversized_config_maps);
  return removes_large_file;
}

// Reports why the new pods would not start with their files, if there is any reason.
void report_start_failures(Rollout& rollout, const Change& change,
                           const MountedVerdict& old_verdict, const MountedVerdict& new_verdict) {
  const Workload& after = *change.after;
  const std::string diagnosis_hint = format_diagnosis_hint(rollout, change.before, after);
  const policy::EvidenceSet evidence = collect_start_failure_evidence(rollout, change, old_verdict);
  for (const MountedFinding& reason : pick_fatal_findings_to_show(new_verdict.fatal_findings))
    report_start_failure(rollout, reason, after,
                         "store a file that it loads first; for the cause, " + diagnosis_hint,
                         evidence);
}

// Runs the checks that need the mounted files, and adds their findings to the review. Returns true
// if all files of the new workload were read, and Tempo would load them.
bool run_checks_on_mounted_files(Rollout& rollout, const Change& change) {
  const Workload& after = *change.after;
  MountedFiles files(rollout);
  MountedVerdict new_verdict = files.judge(after);
  const auto tempo_config_map = files.read_config_map(new_verdict.tempo_config_map_name);

  // Check first whether the pods expect a new tempo.yaml that is not stored yet, as Helm's checksum
  // on the pods reveals. Such an update must wait for its ConfigMap.
  if (tempo_config_map) report_if_checksum_is_for_unstored_config(rollout, *tempo_config_map);
  if (rollout.is_refused()) return false;

  const MountedVerdict old_verdict =
      change.before.has_same_tempo_containers(after) ? new_verdict : files.judge(change.before);
  report_unread_config_maps(rollout, change, old_verdict, new_verdict);
  report_mounted_files_outside_policy(rollout, files, old_verdict, new_verdict);
  report_start_failures(rollout, change, old_verdict, new_verdict);
  if (!downgrades_tempo(change.before, after))
    refuse_failing_probes(rollout, files, old_verdict, new_verdict);
  if (adds_or_removes_oversized_config_map(change, old_verdict, new_verdict))
    rollout.report_possible_trace_loss(pod_template_field);
  report_workload_trace_losses(rollout, old_verdict, new_verdict, after,
                               files.comparison_budget_and_cache());

  // Check the policy's limits on settings such as the retention.
  // check_workload_against_policy_limits() itself reports violations by a flag or the image.
  // Violations in a file become warnings below, because the workload did not cause them.
  std::set<MountedFinding> limits_broken_by_files =
      check_workload_against_policy_limits(rollout, old_verdict, new_verdict);
  new_verdict.nonfatal_findings.merge(limits_broken_by_files);

  // If a new workload was refused, the cause may be that its new ConfigMap is not stored yet. Do
  // not suggest that if the workload has an unknown flag, which no ConfigMap can cause.
  if (tempo_config_map && find_unknown_flags(rollout, after).empty())
    hint_at_unstored_config_if_creation_refused(rollout, *tempo_config_map);
  report_new_warnings(rollout, files, after, old_verdict, new_verdict);
  return rollout.question.fetched.may_read_config_maps && new_verdict.tempo_would_load_all_files();
}

// Warns if the write adds prometheus.io/scrape to the pods while the policy also adds it to their
// Service. The check is here because the review of a Service cannot see the pods.
void check_duplicate_scraping(Rollout& rollout) {
  const kube::AdmissionRequest& request = rollout.request;
  const auto has_scrape_annotation = [](const kube::Object& workload) {
    return kube::Object(pod_template_of(workload)).annotations().find(kube::scrape_annotation) ==
           "true";
  };
  if (!has_scrape_annotation(request.object) || has_scrape_annotation(request.old_object) ||
      !policy::is_workload_service_scraped(rollout.policy, request))
    return;
  if (const auto workload = read_workload(rollout, request.object);
      !workload || workload->containers().empty())
    return;
  rollout.add(
      pod_template_field,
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
    const TempoContainer& after = container_spec(container).process;
    TempoContainer before = after;
    before.replicas = replicas_of(request.old_object);
    if (auto problem = tempo::check_live_store_scale_down({&before, 1}, {&after, 1}))
      return rollout.add("spec.replicas", *std::move(problem), {Evidence::advice});
  }
}

bool is_refusal_awaiting_config_map(const policy::Finding& finding) {
  return finding.evidence.has(Evidence::awaits_config_map) && denies(finding);
}

// Whatever predicts a refusal of the real write is more important than any other warning.
auto importance_of(const policy::Finding& finding) {
  const Diagnostic& problem = finding.what;
  return std::tuple(denies(finding), finding.excuse == policy::Excuse::dry_run,
                    problem.detail == Detail::announces_refusal,
                    problem.code == code::change_loses_traces.code,
                    problem.code == code::manifest_would_not_start.code);
}

void check_container_command(Rollout& rollout, const Workload& workload) {
  const auto has_no_executable = [](const Container& container) {
    return certainly_runs_tempo(container) && container_spec(container).process.has_flag_as_command;
  };
  if (std::ranges::none_of(workload.containers(), has_no_executable)) return;
  rollout.add(pod_template_field,
              diagnostic(code::manifest_flag_as_command, Position(),
                         "the command starts with a flag, so new pods have no program to run",
                         "move the flags to args"),
              {Evidence::advice});
}

// Checks the new pod template, and drops the findings that would only distract the user.
void check_workload_change(Rollout& rollout, const Change& change) {
  const bool may_lose_traces =
      rollout.request.old_object.present() && changes_pod_spec(rollout.request);
  if (!change.after) return rollout.report_object_too_large(pod_template_field, may_lose_traces);
  if (!change.is_comparable && may_lose_traces)
    rollout.report_possible_trace_loss(pod_template_field);
  const Workload& after = *change.after;
  const bool tempo_would_load_all_files = run_checks_on_mounted_files(rollout, change);
  auto& findings = rollout.result.findings;

  // If the workload is refused because its new tempo.yaml is not stored yet, keep only that
  // finding. All others are about the outdated file.
  if (const auto refusal = std::ranges::find_if(findings, is_refusal_awaiting_config_map);
      refusal != findings.end()) {
    findings = {*refusal};
    return;
  }
  if (rollout.request.dry_run && !findings.empty()) {
    // Keep only the most important finding, because many may be false alarms. Flux applies all
    // objects as a dry run before it stores any, so even a valid upgrade is checked against the old
    // ConfigMaps.
    findings = {std::ranges::max(findings, {}, importance_of)};
  } else if (!tempo_would_load_all_files) {
    // A wrong version label matters only if the image's Tempo might not load the files.
    check_version_label(rollout, change.before, after);
  }
  // Report all unknown flags, even in a dry run, because they do not depend on any file.
  for (Diagnostic& problem : find_unknown_flags(rollout, after))
    rollout.add(pod_template_field, std::move(problem));
  check_container_command(rollout, after);
}

}  // namespace

std::vector<std::string> list_workload_config_maps(const Rollout& rollout) {
  if (!workload_write_needs_check(rollout)) return {};
  // The old workload mounts the same ConfigMaps as the new one, so it need not be parsed.
  if (should_check_plain_restarts(rollout) &&
      leaves_arguments_and_mounts_unchanged(rollout.request))
    return read_workload(rollout, rollout.request.object).value_or(Workload()).config_map_names();
  const auto change = read_workload_change(rollout);
  if (!change || !change->after) return {};
  std::vector<std::string> names = change->after->config_map_names();
  for (std::string& name : change->before.config_map_names()) names.push_back(std::move(name));
  return names;
}

void check_start_of_planned_workload(Rollout& rollout, const Workload& workload,
                                     const MountedVerdict& verdict) {
  for (const MountedFinding& reason : pick_fatal_findings_to_show(verdict.fatal_findings))
    report_start_failure(rollout, reason, workload,
                         "for the cause, give that file and the output of helm template to "
                         "tempo-admission check",
                         {Evidence::workload});
}

void judge_workload(Rollout& rollout) {
  check_duplicate_scraping(rollout);
  if (const auto change = read_workload_change(rollout)) check_workload_change(rollout, *change);
  check_scaling_down(rollout);
}

}  // namespace tempo_admission::admission
