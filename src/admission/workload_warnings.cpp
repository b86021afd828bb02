// Warns whoever writes a workload of the mistakes in its mounted files that do not stop Tempo, such
// as a receiver that no other pod can reach. One `helm upgrade` writes the ConfigMaps and then many
// workloads that share them, yet the user should read each warning only once. So a workload reports
// a finding only if:
//   1. the finding is news,
//   2. the workload speaks for its whole Helm release, or its own pod is the cause, and
//   3. the review of the ConfigMap has not reported the finding.
// The webhook remembers no earlier review, so it must infer all three.
//
// `verdict` is the result of checking the new workload with its files, and `stored` is the result
// for the stored workload. Both checks read the ConfigMaps as they are stored now.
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

// Returns whether the workload receives spans. Every release has one such workload, usually the
// distributor, so it gives the warnings that all components would otherwise repeat.
bool speaks_for_release(const Workload& workload) {
  return std::ranges::any_of(workload.containers(), [](const discovery::Container& container) {
    return is_one_of(container.reader.process.value_of("target"),
                     {"", "all", "distributor", "scalable-single-binary"});
  });
}

// Returns whether the code is about a pod's volumes, ports, probes or arguments.
bool is_about_own_pod(std::string_view code) {
  return is_one_of(code, {code::config_unkept_path.code, code::config_unwritable_path.code,
                          code::config_closed_port.code, code::manifest_health_check.code,
                          code::manifest_swallowed_flag.code});
}

// Returns whether the container's probes look as a chart makes them for all components: the
// container belongs to a release, no flag moves its HTTP port, and it declares every probed port.
bool has_standard_probes(const discovery::Container& container) {
  const TempoContainer& process = container.reader.process;
  const auto is_declared = [&](const ExposedPort& port) { return container.declares(port.number); };
  return !container.release.empty() && !process.may_set(tempo::http_port_flag) &&
         std::ranges::all_of(process.probed_ports, is_declared);
}

// Returns whether the finding keeps spans or queries from working.
bool is_outage(const MountedFinding& finding) {
  return is_one_of(finding.code,
                   {code::config_unexpanded_env.code, code::config_unreachable_receiver.code,
                    code::config_closed_port.code, code::config_broken_ring.code,
                    code::config_kafka_partitions.code, code::config_metrics_window.code});
}

// Findings are compared by their kind: the code, and the case within that code. Their places would
// not do, because any edit may shift a line or change the hash in a ConfigMap's name.
using FindingKind = std::pair<std::string_view, Detail>;

FindingKind kind_of(const MountedFinding& finding) {
  return {finding.code, finding.detail};
}

std::ptrdiff_t count_of_same_kind(const MountedFinding& finding, const MountedVerdict& verdict) {
  const auto& nonfatal_findings = verdict.others;
  return std::ranges::count_if(nonfatal_findings, [&](const MountedFinding& other) {
    return kind_of(other) == kind_of(finding);
  });
}

bool have_same_arguments(const policy::Setup& before, const policy::Setup& after) {
  return std::ranges::equal(before.containers, after.containers, {}, &TempoContainer::arguments,
                            &TempoContainer::arguments);
}

// A ConfigMap that was created minutes ago, and never updated, belongs to a first install.
bool is_just_created(const kube::Object& config_map, const policy::Question& question) {
  constexpr std::chrono::minutes longest_install{10};
  const auto created = parse_rfc3339(config_map.metadata()["creationTimestamp"].string_or_empty());
  return created && question.now && *question.now - *created < longest_install &&
         kube::last_write_of(config_map, {"data"}) <= created;
}

// Replays the review of the ConfigMap's creation, and returns the codes that it reports. `fetched`
// has the other ConfigMaps that the replay may read. A finding that holds only for some versions of
// Tempo does not count: such a warning is left to the workload, whose image tells the version.
std::set<std::string, std::less<>> replay_config_map_review(const Rollout& rollout,
                                                            const kube::Object& config_map,
                                                            const policy::Fetched& fetched) {
  const kube::AdmissionRequest request =
      kube::config_map_request(rollout.request.namespace_name, /*stored=*/{}, config_map);
  std::set<std::string, std::less<>> codes;
  const policy::Terms terms{.asker = policy::Asker::rollout};
  for (const policy::Finding& finding :
       decide(rollout.policy, {.request = request, .terms = terms, .fetched = fetched}).findings)
    if (!finding.what.is_of_some_versions) codes.insert(finding.what.code);
  return codes;
}

// Decides which findings this workload reports, so that a release gives each warning once.
class ReleaseWarnings {
 public:
  ReleaseWarnings(const Rollout& rollout, MountedFiles& files, const Workload& workload,
                  const MountedVerdict& stored, const MountedVerdict& verdict)
      : rollout_(rollout), files_(files), workload_(workload), stored_(stored), verdict_(verdict) {}

  [[nodiscard]] bool should_report(const MountedFinding& finding) {
    return is_news(finding) && (speaks_for_release(workload_) || is_caused_by_own_pod(finding)) &&
           !was_reported_for_config_map(finding);
  }

 private:
  [[nodiscard]] bool is_new_workload() const { return !rollout_.request.old_object.present(); }

  [[nodiscard]] bool is_first_install() {
    const std::string& config_map_name = verdict_.with_config;
    const auto config_map = files_.read(config_map_name);
    return config_map && is_just_created(*config_map, rollout_.question);
  }

  // Returns whether the pods restart for a new tempo.yaml, whose checksum charts put on the pod
  // template. A dry run does not count, because it has not stored the new file.
  [[nodiscard]] bool rolls_for_new_file() const {
    const ChecksumChange checksum = checksum_change_in(rollout_.request);
    return checksum.after != checksum.before && !rollout_.request.dry_run;
  }

  [[nodiscard]] bool keeps_tempo_yaml() const {
    const bool mounts_same_config_map = stored_.with_config == verdict_.with_config;
    return !rolls_for_new_file() && mounts_same_config_map;
  }

  [[nodiscard]] bool occurs_more_often_now(const MountedFinding& finding) const {
    return count_of_same_kind(finding, verdict_) > count_of_same_kind(finding, stored_);
  }

  [[nodiscard]] bool is_news(const MountedFinding& finding) const {
    // The stored workload was checked with the new file too, so whatever that file causes looks
    // old. An outage is worth the risk of repeating a warning.
    if (rolls_for_new_file() && is_outage(finding)) return true;

    // If the old Tempo cannot load the files, as in a major upgrade, its findings are no basis for
    // a comparison. Only defaults above a limit then count, because the new Tempo may raise them.
    const bool had_fatal_finding = !stored_.stop_tempo.empty();
    if (had_fatal_finding)
      return rolls_for_new_file() && finding.code == code::configmap_defaults_above_limit.code;

    // The running pods may have started with another port, so a failing probe is news anyway.
    return finding.detail == Detail::probes_closed_port || occurs_more_often_now(finding);
  }

  // Returns whether the finding is particular to this workload, so that the review of the
  // distributor cannot be relied on to report it.
  [[nodiscard]] bool is_caused_by_own_pod(const MountedFinding& finding) {
    // If standard probes fail, the distributor's probes fail too.
    if (finding.detail == Detail::probes_closed_port)
      return !std::ranges::all_of(workload_.containers(), has_standard_probes);
    if (is_about_own_pod(finding.code)) return true;
    // Only the components that read from Kafka show a mistake in its partitions.
    if (finding.code == code::config_kafka_partitions.code) return true;
    return is_new_workload() ? is_caused_by_added_component(finding)
                             : is_caused_by_pod_edit(finding);
  }

  // A component that joins a running release may lack the flag -config.expand-env that the others
  // have. In a first install, the distributor is created too, and warns of that flag for all.
  [[nodiscard]] bool is_caused_by_added_component(const MountedFinding& finding) {
    return finding.code == code::config_unexpanded_env.code && !is_first_install();
  }

  [[nodiscard]] bool is_caused_by_pod_edit(const MountedFinding& finding) const {
    const bool changes_arguments =
        !std::ranges::equal(stored_.setups, verdict_.setups, have_same_arguments);
    if (changes_arguments) return occurs_more_often_now(finding);

    // If tempo.yaml stays too, the cause is another edit of the pod, such as a new image. Within a
    // release, such an edit usually reaches the distributor as well.
    const bool is_outside_release = std::ranges::all_of(workload_.containers(), &std::string::empty,
                                                        &discovery::Container::release);
    return is_outside_release && keeps_tempo_yaml();
  }

  // Returns whether the review of the finding's ConfigMap has reported the same code. For most
  // codes, one cached replay of that ConfigMap by itself gives the answer.
  [[nodiscard]] bool was_reported_for_config_map(const MountedFinding& finding) {
    if (finding.code == code::configmap_defaults_above_limit.code)
      return was_default_above_limit_reported(finding);
    const auto [codes, is_first] = codes_by_config_map_.try_emplace(finding.config_map);
    if (const auto object = files_.read(finding.config_map); object && is_first)
      codes->second = replay_config_map_review(rollout_, *object, policy::nothing_fetched);
    return codes->second.contains(finding.code);
  }

  // The defaults are in tempo.yaml, but the rule that limits them may select only the ConfigMap
  // with the tenants. The review of tempo.yaml fetches that ConfigMap, so this replay needs it too.
  [[nodiscard]] bool was_default_above_limit_reported(const MountedFinding& finding) {
    policy::Fetched seen_by_review = rollout_.question.fetched;
    // An install may store tempo.yaml first, and its review then found no other ConfigMap.
    if (is_new_workload())
      for (auto& [name, config_map] : seen_by_review.config_maps)
        config_map = {.failure = "it does not exist", .is_absent = true};
    const auto config = files_.read(finding.config_map);
    return config &&
           replay_config_map_review(rollout_, *config, seen_by_review).contains(finding.code);
  }

  const Rollout& rollout_;
  MountedFiles& files_;
  const Workload& workload_;
  const MountedVerdict& stored_;
  const MountedVerdict& verdict_;
  std::map<std::string, std::set<std::string, std::less<>>> codes_by_config_map_;
};

std::string hint_for(const Rollout& rollout, const MountedFinding& finding) {
  if (const auto advice = policy::advice_for(finding.detail); !advice.empty())
    return std::string(advice);
  if (finding.code == code::config_unexpanded_env.code)
    return "give every component -config.expand-env=true";
  return "run: " + policy::scan_command(rollout.request.namespace_name).text();
}

policy::Finding warning_of(const Rollout& rollout, const MountedFinding& finding) {
  const std::string message = "in " + finding.place() + ": " + std::string(finding.meaning);
  return {.mode = finding.mode,
          .what = diagnostic(*find_finding(finding.code), Position(), message,
                             hint_for(rollout, finding)),
          .evidence = {policy::Evidence::advice}};
}

}  // namespace

void add_new_warnings(Rollout& rollout, MountedFiles& files, const Workload& workload,
                      const MountedVerdict& stored, const MountedVerdict& verdict) {
  if (rollout.is_refused()) return;
  ReleaseWarnings warnings(rollout, files, workload, stored, verdict);
  std::set<std::pair<FindingKind, policy::Mode>> seen_kinds;
  for (const MountedFinding& finding : verdict.others)
    if (seen_kinds.emplace(kind_of(finding), finding.mode).second &&
        warnings.should_report(finding))
      rollout.add(pod_field, warning_of(rollout, finding));
}

}  // namespace tempo_admission::admission
