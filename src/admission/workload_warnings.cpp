// Warns the writer of a workload about non-fatal mistakes in its mounted files, such as a receiver
// that no other pod can reach. One `helm upgrade` writes the ConfigMaps and then many workloads
// that share them, yet the user should see each warning only once. So a workload reports a finding
// only if:
//   1. the finding may be new with this write,
//   2. the workload represents its whole Helm release, or its own pod is the cause, and
//   3. the review of the ConfigMap has not reported the finding.
// The webhook remembers no earlier review, so it must infer all three.
//
// A Rollout is the review of one workload. `old_verdict` and `new_verdict` hold the findings of the
// workload before and after the write.
#include "admission/workload_warnings.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "admission/config_checksum.hpp"
#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "admission/running_pods.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/config_map_request.hpp"
#include "tempo_admission/kube/managed_fields.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/workload_status.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/listening.hpp"

namespace tempo_admission::admission {
namespace {

// Returns whether this workload reports the warnings that are common to all components of its Helm
// release, so that each appears once. The workload that receives spans, usually the distributor,
// has this job, because every release has one.
bool reports_warnings_for_whole_helm_release(const Workload& workload) {
  return std::ranges::any_of(workload.containers(), [](const discovery::Container& container) {
    return is_one_of(container.reader.process.value_of("target"),
                     {"", "all", "distributor", "scalable-single-binary"});
  });
}

// Returns whether the container has the probes that a chart generates for all components: the
// container belongs to a release, no flag changes its HTTP port, and it declares every probed port.
bool has_chart_default_probes(const discovery::Container& container) {
  const TempoContainer& process = container.reader.process;
  return !container.release.empty() && !process.may_set(tempo::http_port_flag) &&
         std::ranges::all_of(process.probed_ports, &ProbedPort::is_declared);
}

// Returns whether a default for tenants, such as their ingestion rate, breaks a limit of the
// webhook's policy. The default may be built into Tempo, or written in tempo.yaml.
bool is_default_above_policy_limit(const MountedFinding& finding) {
  return finding.code == code::configmap_defaults_above_limit.code;
}

// Findings are compared by their kind: the code, and the case within that code. Locations are not
// compared, because any edit may shift a line or change the hash in a ConfigMap's name.
using FindingKind = std::pair<std::string_view, Detail>;

FindingKind kind_of(const MountedFinding& finding) {
  return {finding.code, finding.detail};
}

std::ptrdiff_t count_findings_of_same_kind(const MountedFinding& finding,
                                           const MountedVerdict& verdict) {
  return std::ranges::count_if(verdict.nonfatal_findings, [&](const MountedFinding& other) {
    return kind_of(other) == kind_of(finding);
  });
}

bool have_same_arguments(const policy::Setup& before, const policy::Setup& after) {
  return std::ranges::equal(before.containers, after.containers, {}, &TempoContainer::arguments,
                            &TempoContainer::arguments);
}

// Returns whether the ConfigMap was created in the last few minutes and never updated, which
// indicates a first install.
bool is_newly_created(const kube::Object& config_map, const policy::Question& question) {
  constexpr std::chrono::minutes max_install_duration{10};
  const auto created = parse_rfc3339(config_map.metadata()["creationTimestamp"].string_or_empty());
  return created && question.now && *question.now - *created < max_install_duration &&
         kube::last_write_time_of(config_map, {"data"}) <= created;
}

// Returns the codes that the webhook reports for the creation of this ConfigMap. `fetched` has the
// other ConfigMaps that the check may read. Findings that apply only to some Tempo versions are
// omitted. The workload's review reports those, because its image shows the version.
std::set<std::string, std::less<>> list_codes_reported_for_config_map(
    const Rollout& rollout, const kube::Object& config_map, const policy::Fetched& fetched) {
  const kube::AdmissionRequest request =
      kube::config_map_request(rollout.request.namespace_name, /*stored=*/{}, config_map);
  std::set<std::string, std::less<>> codes;
  const policy::Terms terms{.asker = policy::Asker::rollout};
  for (const policy::Finding& finding :
       decide(rollout.policy, {.request = request, .terms = terms, .fetched = fetched}).findings)
    if (!finding.what.is_of_some_versions) codes.insert(finding.what.code);
  return codes;
}

// Decides which findings this workload reports, so that the user sees each warning only once for a
// whole Helm release.
class DuplicateWarningFilter {
 public:
  DuplicateWarningFilter(const Rollout& rollout, MountedFiles& files, const Workload& workload,
                         const MountedVerdict& old_verdict, const MountedVerdict& new_verdict)
      : rollout_(rollout),
        files_(files),
        workload_(workload),
        old_verdict_(old_verdict),
        new_verdict_(new_verdict) {}

  [[nodiscard]] bool should_report(const MountedFinding& finding) {
    return may_be_introduced_by_this_write(finding) &&
           (reports_warnings_for_whole_helm_release(workload_) ||
            is_specific_to_this_workload(finding)) &&
           !was_reported_for_config_map(finding);
  }

 private:
  [[nodiscard]] bool is_new_workload() const { return !rollout_.request.old_object.present(); }

  [[nodiscard]] bool is_first_install() {
    const std::string& config_map_name = new_verdict_.tempo_config_map_name;
    const auto config_map = files_.read_config_map(config_map_name);
    return config_map && is_newly_created(*config_map, rollout_.question);
  }

  // Returns whether the pods restart for a new tempo.yaml, whose checksum charts put on the pod
  // template. A dry run does not count, because it has not stored the new file.
  [[nodiscard]] bool restarts_for_new_config() const {
    const ChecksumChange checksum = read_checksum_change(rollout_.request);
    return checksum.after != checksum.before && !rollout_.request.dry_run;
  }

  [[nodiscard]] bool is_tempo_yaml_unchanged() const {
    const bool mounts_same_config_map =
        old_verdict_.tempo_config_map_name == new_verdict_.tempo_config_map_name;
    return !restarts_for_new_config() && mounts_same_config_map;
  }

  [[nodiscard]] bool occurs_more_often_after_write(const MountedFinding& finding) const {
    return count_findings_of_same_kind(finding, new_verdict_) >
           count_findings_of_same_kind(finding, old_verdict_);
  }

  // Returns whether the current pods became ready with the same file and the same finding, which
  // shows that the finding is a false alarm.
  [[nodiscard]] bool is_disproved_by_ready_pods(const MountedFinding& finding) const {
    const kube::Object& stored_workload = rollout_.request.old_object;
    const auto config_map = files_.read_config_map(finding.config_map);
    return !occurs_more_often_after_write(finding) && kube::is_rollout_complete(stored_workload) &&
           config_map && config_map_predates_pods(*config_map, stored_workload);
  }

  // Returns whether this write may have introduced the finding. Comparing the old and the new
  // verdict is not always enough. Both were computed with the tempo.yaml that is stored now, so a
  // new mistake in that file appears in both.
  [[nodiscard]] bool may_be_introduced_by_this_write(const MountedFinding& finding) const {
    // Always report a finding that may cause an outage when the pods restart for a new file, even
    // at the risk of repeating the warning.
    if (restarts_for_new_config() && find_finding(finding.code)->may_disrupt) return true;

    // Any update restarts the pods, which then fail to create the directory. The running pods may
    // be healthy only because they started with an earlier tempo.yaml.
    if (finding.detail == Detail::cannot_make_directory)
      return !is_disproved_by_ready_pods(finding);

    // If the old Tempo rejects the current file, as in an upgrade from Tempo 2 to 3, the old
    // verdict lacks findings. Old mistakes would look new, so most findings are not reported.
    const bool is_old_verdict_incomplete = !old_verdict_.fatal_findings.empty();
    if (is_old_verdict_incomplete) {
      // The exception is a default that breaks a policy limit, because an upgrade can raise Tempo's
      // built-in defaults.
      const bool looks_like_upgrade = restarts_for_new_config();
      return looks_like_upgrade && is_default_above_policy_limit(finding);
    }

    // Report a failing probe even if the old verdict has it too. The probe may still work today,
    // because the running pods may listen on the port of an earlier tempo.yaml.
    if (is_probe_that_must_fail(finding.detail)) return true;
    return occurs_more_often_after_write(finding);
  }

  // Returns whether the finding is specific to this workload. Such a finding cannot be left to the
  // review of the distributor, which reports the findings that all components share.
  [[nodiscard]] bool is_specific_to_this_workload(const MountedFinding& finding) {
    // If a chart's standard probes fail, the distributor's fail too, and its review reports them.
    if (is_probe_that_must_fail(finding.detail))
      return !std::ranges::all_of(workload_.containers(), has_chart_default_probes);
    if (find_finding(finding.code)->is_about_pod) return true;
    // A mistake in the Kafka partitions is found only for the components that read from Kafka.
    if (finding.code == code::config_kafka_partitions.code) return true;
    return is_new_workload() ? is_missing_expand_env_in_new_component(finding)
                             : is_caused_by_pod_edit(finding);
  }

  // Returns whether the finding is that a component added to a running release lacks the flag
  // -config.expand-env. In a first install, the distributor is created too, and reports the missing
  // flag for all components.
  [[nodiscard]] bool is_missing_expand_env_in_new_component(const MountedFinding& finding) {
    return finding.code == code::config_unexpanded_env.code && !is_first_install();
  }

  // Returns whether the finding comes from an edit that only this workload gets.
  [[nodiscard]] bool is_caused_by_pod_edit(const MountedFinding& finding) const {
    const bool changes_arguments =
        !std::ranges::equal(old_verdict_.setups, new_verdict_.setups, have_same_arguments);
    if (changes_arguments) return occurs_more_often_after_write(finding);

    // Leave other edits of a Helm release, such as a new image, to the distributor's review. The
    // distributor usually gets the same edit.
    const auto has_release = [](const discovery::Container& container) {
      return !container.release.empty();
    };
    if (std::ranges::any_of(workload_.containers(), has_release)) return false;

    // The workload is not part of a release. If its tempo.yaml is unchanged, the pod edit is the
    // cause.
    return is_tempo_yaml_unchanged();
  }

  // Returns whether the review of the finding's ConfigMap has already reported the same code. For
  // most codes, that review is replayed once, without other ConfigMaps, and its codes are cached.
  [[nodiscard]] bool was_reported_for_config_map(const MountedFinding& finding) {
    if (is_default_above_policy_limit(finding))
      return was_default_violation_already_reported(finding);
    const auto [codes, is_first] = codes_by_config_map_.try_emplace(finding.config_map);
    if (const auto object = files_.read_config_map(finding.config_map); object && is_first)
      codes->second =
          list_codes_reported_for_config_map(rollout_, *object, policy::nothing_fetched);
    return codes->second.contains(finding.code);
  }

  // Returns whether the review of tempo.yaml has already reported that a default breaks a policy
  // limit. The limit may apply only if a certain ConfigMap exists, such as "team-overrides". The
  // real review fetches that ConfigMap, so this replay gets the fetched ConfigMaps too.
  [[nodiscard]] bool was_default_violation_already_reported(const MountedFinding& finding) {
    policy::Fetched seen_by_review = rollout_.question.fetched;
    // For a new workload, assume that tempo.yaml was created before the other ConfigMaps. The real
    // order is unknown, and this assumption misses no warning.
    if (is_new_workload())
      for (auto& [name, config_map] : seen_by_review.config_maps)
        config_map = {.failure = "it does not exist", .is_absent = true};
    const auto config = files_.read_config_map(finding.config_map);
    return config && list_codes_reported_for_config_map(rollout_, *config, seen_by_review)
                         .contains(finding.code);
  }

  const Rollout& rollout_;
  MountedFiles& files_;
  const Workload& workload_;
  const MountedVerdict& old_verdict_;
  const MountedVerdict& new_verdict_;
  std::map<std::string, std::set<std::string, std::less<>>> codes_by_config_map_;
};

std::string choose_hint(const Rollout& rollout, const MountedFinding& finding) {
  if (const auto advice = policy::advice_for(finding.detail); !advice.empty())
    return std::string(advice);
  if (finding.code == code::config_unexpanded_env.code)
    return "give every component -config.expand-env=true";
  if (finding.code == code::config_local_backend.code)
    return "set storage.trace.backend to s3, gcs or azure";
  if (finding.code == code::manifest_memory_ballast.code)
    return "set it to 0 (tempo.memBallastSizeMbs in the chart), or raise the limit";
  return "run: " + policy::scan_command(rollout.request.namespace_name).text();
}

policy::Finding make_warning(const Rollout& rollout, const MountedFinding& finding) {
  const bool is_in_file = !find_finding(finding.code)->is_about_container;
  const std::string message = (is_in_file ? "in " + finding.format_location() + ": " : "") +
                              std::string(finding.description);
  return {.mode = finding.mode,
          .what = diagnostic(*find_finding(finding.code), Position(), message,
                             choose_hint(rollout, finding)),
          .evidence = {policy::Evidence::advice}};
}

}  // namespace

void report_new_warnings(Rollout& rollout, MountedFiles& files, const Workload& workload,
                         const MountedVerdict& old_verdict, const MountedVerdict& new_verdict) {
  if (rollout.is_refused()) return;
  DuplicateWarningFilter filter(rollout, files, workload, old_verdict, new_verdict);
  std::set<std::pair<FindingKind, policy::Mode>> seen_kinds;
  for (const MountedFinding& finding : new_verdict.nonfatal_findings) {
    if (!seen_kinds.emplace(kind_of(finding), finding.mode).second ||
        !filter.should_report(finding))
      continue;
    policy::Finding warning = make_warning(rollout, finding);
    rollout.add(pod_template_field, warning);
    if (finding.code != code::manifest_no_volume.code) continue;
    // The first warning has no room for this, and the user gets no other before it is too late.
    warning.what.message =
        "add the volume now, because that replaces the pod, and a StatefulSet must be recreated "
        "for it";
    warning.what.hint = "if this Tempo is disposable, mount an emptyDir to end these warnings";
    rollout.add(pod_template_field, std::move(warning));
  }
}

}  // namespace tempo_admission::admission
