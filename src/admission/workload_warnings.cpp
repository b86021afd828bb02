// Warns of the findings in a workload's files that leave Tempo running. The workloads of a Helm
// release share those files, so most warnings come from only one of them. `stored` is the result of
// checking the stored workload with its files, and `verdict` is the result for the new one.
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

// Every release has one workload that takes spans. That one gets the warnings that all components
// would otherwise repeat.
bool speaks_for_release(const Workload& workload) {
  return std::ranges::any_of(workload.containers(), [](const discovery::Container& container) {
    return is_one_of(container.reader.process.value_of("target"),
                     {"", "all", "distributor", "scalable-single-binary"});
  });
}

bool is_about_own_pod(std::string_view code) {
  return is_one_of(code, {code::config_unkept_path.code, code::config_unwritable_path.code,
                          code::config_closed_port.code, code::manifest_health_check.code,
                          code::manifest_swallowed_flag.code});
}

// A chart gives all its components the same ports, and probes that ask those.
bool has_probes_of_release(const discovery::Container& container) {
  const TempoContainer& process = container.reader.process;
  const auto is_declared = [&](const ExposedPort& port) { return container.declares(port.number); };
  return !container.release.empty() && !process.may_set(tempo::http_port_flag) &&
         std::ranges::all_of(process.probed_ports, is_declared);
}

// These findings keep spans or queries from working, so an edit of tempo.yaml may repeat them.
bool is_outage(const MountedFinding& finding) {
  return is_one_of(finding.code,
                   {code::config_unexpanded_env.code, code::config_unreachable_receiver.code,
                    code::config_closed_port.code, code::config_broken_ring.code,
                    code::config_kafka_partitions.code, code::config_metrics_window.code});
}

// Lines and hashed names change with any edit, so they do not tell two causes apart.
using FindingKind = std::pair<std::string_view, Detail>;

FindingKind kind_of(const MountedFinding& finding) {
  return {finding.code, finding.detail};
}

std::ptrdiff_t count_of_same_kind(const MountedFinding& finding, const MountedVerdict& verdict) {
  return std::ranges::count_if(verdict.others, [&](const MountedFinding& other) {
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

// Returns the codes of the findings that the writer got when this ConfigMap was created.
std::set<std::string, std::less<>> codes_of_config_map_review(const Rollout& rollout,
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

// Decides which findings this workload tells its writer, so that a release says each cause once.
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
  // The stored workload is judged with today's files too, so what a new file causes looks old.
  [[nodiscard]] bool is_news(const MountedFinding& finding) const {
    if (rolls_for_new_file() && is_outage(finding)) return true;
    if (!stored_.stop_tempo.empty())
      return rolls_for_new_file() && finding.code == code::configmap_defaults_above_limit.code;
    // The running pods may have started with another port, so a failing probe is always news.
    return finding.detail == Detail::probes_closed_port ||
           count_of_same_kind(finding, verdict_) > count_of_same_kind(finding, stored_);
  }

  [[nodiscard]] bool is_caused_by_own_pod(const MountedFinding& finding) {
    if (finding.detail == Detail::probes_closed_port)
      return !std::ranges::all_of(workload_.containers(), has_probes_of_release);
    if (is_about_own_pod(finding.code)) return true;
    if (finding.code == code::config_kafka_partitions.code) return true;  // No distributor sees it.
    if (!rollout_.request.old_object.present())
      return finding.code == code::config_unexpanded_env.code && !is_first_install();
    if (!std::ranges::equal(stored_.setups, verdict_.setups, have_same_arguments))
      return count_of_same_kind(finding, verdict_) > count_of_same_kind(finding, stored_);
    const bool is_of_release = !std::ranges::all_of(workload_.containers(), &std::string::empty,
                                                    &discovery::Container::release);
    return !is_of_release && !rolls_for_new_file() && stored_.with_config == verdict_.with_config;
  }

  // Returns whether the pods restart for a new tempo.yaml. A dry run has not stored that file.
  [[nodiscard]] bool rolls_for_new_file() const {
    const ChecksumChange checksum = checksum_change_in(rollout_.request);
    return checksum.after != checksum.before && !rollout_.request.dry_run;
  }

  [[nodiscard]] bool is_first_install() {
    const auto config = files_.read(verdict_.with_config);
    return config && is_just_created(*config, rollout_.question);
  }

  // A limit's rule may select only the ConfigMap with the tenants. The review of tempo.yaml has
  // read that one too, unless a first install had not stored it yet.
  [[nodiscard]] bool was_reported_beside_tenants(const MountedFinding& finding) {
    policy::Fetched fetched = rollout_.question.fetched;
    if (!rollout_.request.old_object.present())
      for (auto& [name, config_map] : fetched.config_maps)
        config_map = {.failure = "it does not exist", .is_absent = true};
    const auto config = files_.read(finding.config_map);
    return config && codes_of_config_map_review(rollout_, *config, fetched).contains(finding.code);
  }

  [[nodiscard]] bool was_reported_for_config_map(const MountedFinding& finding) {
    if (finding.code == code::configmap_defaults_above_limit.code)
      return was_reported_beside_tenants(finding);
    const auto [codes, is_first] = codes_by_config_map_.try_emplace(finding.config_map);
    if (const auto object = files_.read(finding.config_map); object && is_first)
      codes->second = codes_of_config_map_review(rollout_, *object, policy::nothing_fetched);
    return codes->second.contains(finding.code);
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
