#include "admission/release_review.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admission/helm_release.hpp"
#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "admission/written_config_map.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/owner_confirmations.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/wanted_config_maps.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::admission {
namespace {

using policy::RefusedWrite;

// Each Secret and workload is charged this much for the work that its check does not count.
constexpr std::uint64_t steps_per_object = 50'000;
// Once a refusal lists this many objects, no more Secrets or workloads are checked.
constexpr std::size_t max_refused_objects = 4;

// Returns the request with which Helm will write the object, as the user who stores the release.
kube::AdmissionRequest planned_request(const kube::AdmissionRequest& release,
                                       const kube::Object& object,
                                       const kube::Object& stored = {}) {
  kube::AdmissionRequest request = release;
  const bool is_core = object.json()["apiVersion"].string_or_empty() == "v1";
  request.kind = {.group = is_core ? "" : policy::workload_group,
                  .version = "v1",
                  .kind = object.json()["kind"].string_or_empty()};
  request.name = object.name();
  request.operation = stored.present() ? kube::Operation::update : kube::Operation::create;
  request.object = object;
  request.old_object = stored;
  return request;
}

// Returns nullopt if the object's label is not a version.
std::optional<bool> is_for_tempo_3(const kube::Object& object) {
  const auto label = tempo::parse_version(object.labels().find(kube::version_label).value_or(""));
  return label ? std::optional(label->version >= tempo::Version::v3_0) : std::nullopt;
}

// Returns the names of the ConfigMaps without which Tempo's files cannot be checked. Returns none
// if the manifest repeats a ConfigMap, so that the limit on reads also bounds the number of checks.
std::vector<std::string> list_required_config_maps(const policy::Policy& policy,
                                                   const policy::Question& question,
                                                   const HelmRelease& release) {
  std::vector<std::string> names;
  std::set<std::string_view> planned_names;
  for (const kube::Object& planned : release.config_maps) {
    if (!planned_names.insert(planned.name()).second) return {};
    if (!has_key_of_a_rule(policy, planned)) continue;
    names.emplace_back(planned.name());
    kube::AdmissionRequest update = planned_request(question.request, planned);
    update.operation = kube::Operation::update;  // The stored version is not fetched yet.
    std::ranges::move(wanted_config_maps(policy, update), std::back_inserter(names));
  }
  if (!names.empty() && owners_may_confirm(policy, question))
    names.emplace_back(policy::confirmations_config_map);
  return names;
}

// Calls `visit` with a review of each workload that the policy selects, while the budget lasts.
void for_each_workload(const policy::Policy& policy, const policy::Question& question,
                       const HelmRelease& release, Effort& budget, const auto& visit) {
  for (const kube::Object& planned : release.workloads) {
    const kube::AdmissionRequest request = planned_request(question.request, planned);
    const policy::Question write{
        .request = request, .now = question.now, .fetched = question.fetched};
    const auto rule = policy::find_rollout_rule(policy, write);
    if (!rule || !budget.spend(steps_per_object, "checking a release")) continue;
    Rollout rollout{.policy = policy, .question = write, .rule = *rule};
    if (const auto workload = read_workload(rollout, planned, budget)) visit(rollout, *workload);
  }
}

// A stored ConfigMap may have labels, annotations or keys that the manifest lacks. Helm removes
// them if the previous manifest had them, and otherwise keeps them. The webhook cannot tell which.
enum class Leftovers : std::uint8_t { removed, kept };

// Makes the writes of a release on a copy of the fetched ConfigMaps, and collects their refusals.
// With Leftovers::kept, the refusals may quote stored objects, and must not be shown.
class Rehearsal {
 public:
  Rehearsal(const policy::Policy& policy, const policy::Question& question,
            const HelmRelease& release, Leftovers leftovers, Effort& budget)
      : release_(release),
        leftovers_(leftovers),
        budget_(budget),
        cluster_(question.fetched),
        question_{.request = question.request, .now = question.now, .fetched = cluster_},
        policy_(policy) {
    // Confirmations count wherever the manifest has them, because a retry would find them stored.
    for (const kube::Object& planned : release_.config_maps)
      if (planned.name() == policy::confirmations_config_map && !has_key_of_a_rule(policy, planned))
        store(planned);
    policy_ = in_namespace(apply_owner_confirmations(policy, question_), question_);
  }

  // Returns the refusal of the release, or nullopt if it is allowed.
  std::optional<RefusedWrite> run() {
    bool is_predictable = true;
    for (const kube::Object& planned : release_.config_maps)
      is_predictable = is_predictable && write_config_map(planned);
    if (is_predictable && upgrades_to_tempo_3_) {
      check_secrets();
      // Workloads would only repeat that Tempo cannot load a refused file.
      if (!refuses_unloadable_file()) check_workloads();
    }
    if (refused_.empty() || changes_tenants_chart_) return std::nullopt;
    return RefusedWrite{.request = refused_.front().request,
                        .decision = refuse_release(policy_, question_, refused_)};
  }

 private:
  [[nodiscard]] kube::Object stored_version_of(const kube::Object& planned) const {
    const auto stored = release_.stored.find(planned.name());
    return stored == release_.stored.end() ? kube::Object() : stored->second.object();
  }

  [[nodiscard]] kube::Object kept_part_of(const kube::Object& planned) const {
    return leftovers_ == Leftovers::kept ? stored_version_of(planned) : kube::Object();
  }

  void store(const kube::Object& planned, const policy::ReviewResult& result = {}) {
    if (release_.stored.contains(planned.name()))
      cluster_.config_maps[std::string(planned.name())] = {
          .json = written_config_map(planned, kept_part_of(planned), result.patch)};
  }

  [[nodiscard]] policy::Question question_about(const kube::AdmissionRequest& request) const {
    return {.request = request, .now = question_.now, .fetched = cluster_};
  }

  // Returns false if the budget does not suffice.
  bool write_config_map(const kube::Object& planned) {
    if (!has_key_of_a_rule(policy_, planned)) {
      store(planned);
      return true;
    }
    const kube::Object stored = stored_version_of(planned);
    kube::JsonReader reader;
    const kube::Object written(reader.read({written_config_map(planned, kept_part_of(planned))})
                                   .value_or(kube::JsonValue()));
    if (stored.present() && have_same_data_and_labels(written, stored)) return true;
    const kube::AdmissionRequest request = planned_request(question_.request, written, stored);
    auto result = check_planned_write(policy_, question_about(request), budget_);
    if (!result) return false;
    upgrades_to_tempo_3_ |= !result->rules.empty() && is_for_tempo_3(stored) == false &&
                            is_for_tempo_3(written) == true;
    // A parent chart may include tempo-tenants, and this update may then revoke a token.
    changes_tenants_chart_ |= stored.present() && policy::is_of_tenants_chart(planned);
    // A refused ConfigMap counts as written too, so that one round of confirmations is enough.
    store(planned, *result);
    // A confirmation may have a digest of all keys, which would not match the real write.
    if (!has_unplanned_key(stored, planned)) add_if_refused(planned, *std::move(result), stored);
    return true;
  }

  // The webhook cannot read a stored Secret, so it cannot tell whether other errors are new.
  void check_secrets() {
    for (const kube::Object& planned : release_.secrets) {
      if (refused_.size() >= max_refused_objects || !has_key_of_a_rule(policy_, planned) ||
          !budget_.spend(steps_per_object, "checking a release"))
        continue;
      const kube::AdmissionRequest request = planned_request(question_.request, planned);
      auto result = check_planned_write(policy_, question_about(request), budget_);
      if (!result) return;
      std::erase_if(result->findings, [](const policy::Finding& finding) {
        return !check::keeps_tempo_from_starting(finding.what);
      });
      add_if_refused(planned, *std::move(result));
    }
  }

  // All workloads mount the same files, so each reason is reported only for the first.
  void check_workloads() {
    const Rollout of_release{.policy = policy_, .question = question_, .rule = {}};
    MountedFiles files(of_release);
    std::set<std::string> reasons;
    const auto check_workload = [&](Rollout& rollout, const Workload& workload) {
      if (refused_.size() >= max_refused_objects) return;
      const MountedVerdict verdict = files.check_workload_with_config_maps(workload, budget_);
      if (!budget_.is_spent()) check_start_of_planned_workload(rollout, workload, verdict);
      std::erase_if(rollout.result.findings, [&](const policy::Finding& finding) {
        return !reasons.insert(finding.what.message).second;
      });
      rollout.result.rules = {rollout.rule};
      add_if_refused(rollout.request.object, std::move(rollout.result));
    };
    for_each_workload(policy_, question_, release_, budget_, check_workload);
  }

  [[nodiscard]] bool refuses_unloadable_file() const {
    return std::ranges::any_of(
        refused_, [](const RefusedWrite& write) { return write.decision.tempo_accepts == false; });
  }

  // The answer is worded as for a creation, so that not even the choice of warnings reveals the
  // stored files.
  void add_if_refused(const kube::Object& planned, policy::ReviewResult result,
                      const kube::Object& stored = {}) {
    if (std::ranges::none_of(result.findings, policy::denies)) return;
    const kube::AdmissionRequest creation = planned_request(question_.request, planned);
    refused_.push_back(
        {.request = planned_request(question_.request, planned, stored),
         .decision = concluded(policy_, question_about(creation), std::move(result))});
  }

  const HelmRelease& release_;
  const Leftovers leftovers_;
  Effort& budget_;
  policy::Fetched cluster_;  // The ConfigMaps as the writes so far have left them.
  const policy::Question question_;
  policy::Policy policy_;  // This applies to the namespace, and includes its confirmations.
  std::vector<RefusedWrite> refused_;
  bool upgrades_to_tempo_3_ = false;
  bool changes_tenants_chart_ = false;
};

}  // namespace

std::vector<std::string> list_release_config_maps(const policy::Policy& policy,
                                                  const policy::Question& question) {
  Effort budget(policy::budget_of(policy).steps);
  const auto release = decode_helm_release(question.request, budget);
  if (!release) return {};
  std::vector<std::string> names = list_required_config_maps(policy, question, *release);
  const auto may_upgrade = [](const kube::Object& planned) {
    return is_for_tempo_3(planned) == true;
  };
  if (names.empty() || std::ranges::none_of(release->config_maps, may_upgrade)) return names;
  for_each_workload(in_namespace(policy, question), question, *release, budget,
                    [&](const Rollout&, const Workload& workload) {
                      std::ranges::move(workload.config_map_names(), std::back_inserter(names));
                    });
  return names;
}

std::optional<ReleaseRefusal> review_release(const policy::Policy& policy,
                                             const policy::Question& question) {
  if (question.fetched.config_maps.empty()) return std::nullopt;
  Effort budget(policy::budget_of(policy).steps);
  std::unique_ptr<HelmRelease> release = decode_helm_release(question.request, budget);
  if (!release) return std::nullopt;
  for (const auto& [name, fetched] : question.fetched.config_maps)
    if (policy::FetchedObject stored(question.fetched, name);
        stored.object().present() || stored.is_absent())
      release->stored.emplace(name, std::move(stored));
  const auto is_read = [&](const std::string& name) { return release->stored.contains(name); };
  const std::vector<std::string> required = list_required_config_maps(policy, question, *release);
  if (required.empty() || !std::ranges::all_of(required, is_read)) return std::nullopt;

  auto refusal = Rehearsal(policy, question, *release, Leftovers::removed, budget).run();
  if (!refusal) return std::nullopt;
  const auto has_leftovers = [&](const kube::Object& planned) {
    const auto stored = release->stored.find(planned.name());
    return stored != release->stored.end() && has_unplanned_entry(stored->second.object(), planned);
  };
  if (std::ranges::any_of(release->config_maps, has_leftovers) &&
      !Rehearsal(policy, question, *release, Leftovers::kept, budget).run())
    return std::nullopt;
  return ReleaseRefusal{.write = *std::move(refusal), .release = std::move(release)};
}

}  // namespace tempo_admission::admission
