#include "admission/release_review.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "admission/helm_release.hpp"
#include "admission/moved_config.hpp"
#include "admission/planned_workloads.hpp"
#include "admission/release_plan.hpp"
#include "admission/written_config_map.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/owner_confirmations.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/wanted_config_maps.hpp"

namespace tempo_admission::admission {
namespace {

using policy::RefusedWrite;

constexpr const char* too_large = "it is too large";

std::vector<PlannedFile> list_planned_files(const ReleasePlan& plan) {
  std::vector<PlannedFile> files;
  for (const auto* objects : {&plan.release.config_maps, &plan.release.secrets})
    for (const kube::Object& planned : *objects)
      if (const auto rule = plan.find_config_rule(planned))
        files.push_back({planned, *rule, true});
      else if (const auto other = find_file_rule(
                   plan.policy, planned_request(plan.question.request, planned), plan.budget))
        files.push_back({planned, *other});
  return files;
}

// Returns the names of the ConfigMaps without which the files cannot be checked. A Secret may
// replace the ConfigMap of its name.
std::vector<std::string> list_required_config_maps(const ReleasePlan& plan,
                                                   const std::vector<PlannedFile>& files) {
  std::vector<std::string> names;
  for (const PlannedFile& file : files) {
    if (file.object.is_secret() && !is_upgrade(plan.question.request)) continue;
    names.emplace_back(file.object.name());
    kube::AdmissionRequest update = planned_request(plan.question.request, file.object);
    update.operation = kube::Operation::update;  // The stored version is not fetched yet.
    std::ranges::move(wanted_config_maps(plan.policy, update), std::back_inserter(names));
  }
  if (owners_may_confirm(plan.policy, plan.question))
    names.emplace_back(policy::confirmations_config_map);
  return names;
}

std::string describe_failed_read(const policy::Fetched& fetched, const std::string& name) {
  return fetched.config_maps.contains(name) ? "ConfigMap " + in_quotes(name) + " could not be read"
                                            : "it needs too many ConfigMaps";
}

// A stored ConfigMap may have labels, annotations or keys that the manifest lacks. Helm removes
// them if the previous manifest had them, and otherwise keeps them. The webhook cannot tell which.
enum class Leftovers : std::uint8_t { removed, kept };

// Makes the writes of a release on a copy of the fetched ConfigMaps, and collects their refusals.
// With Leftovers::kept, the refusals may quote stored objects, and must not be shown.
class Rehearsal {
 public:
  Rehearsal(const ReleasePlan& plan, const std::vector<PlannedFile>& files, Leftovers leftovers)
      : plan_(plan),
        files_(files),
        leftovers_(leftovers),
        cluster_(plan.question.fetched),
        question_{.request = plan.question.request, .now = plan.question.now, .fetched = cluster_},
        policy_(plan.policy) {
    // Confirmations count wherever the manifest has them, because a retry would find them stored.
    for (const kube::Object& planned : release_.config_maps)
      if (planned.name() == policy::confirmations_config_map &&
          !has_key_of_a_rule(policy_, planned))
        store(planned);
    policy_ = in_namespace(apply_owner_confirmations(plan.policy, question_), question_);
  }

  // Returns the refusal of the release, or nullopt if it is allowed. An error says why the outcome
  // of its writes cannot be predicted.
  Result<std::optional<RefusedWrite>> run() {
    for (const kube::Object& planned : release_.config_maps) write_config_map(planned);
    for (const PlannedFile& file : files_)
      if (file.object.is_secret() && refused_.size() < max_refused_objects &&
          budget_.spend(steps_per_planned_object, "checking a release"))
        check_secret(file);
    // Workloads would only repeat that Tempo cannot load a refused file, and its correction would
    // need another confirmation.
    if (!refuses_unloadable_file()) check_names_and_workloads();
    if (!refused_.empty() && changes_tenants_chart_)
      return failure("it may revoke a token, and so must start");
    if (!refused_.empty())
      return RefusedWrite{.request = refused_.front().request,
                          .decision = refuse_release(policy_, question_, refused_)};
    if (budget_.is_spent()) return failure(too_large);
    if (!skip_reason_.empty()) return failure(skip_reason_);
    return std::nullopt;
  }

 private:
  [[nodiscard]] kube::Object kept_part_of(const kube::Object& planned) const {
    return leftovers_ == Leftovers::kept ? plan_.stored_version_of(planned) : kube::Object();
  }

  void store(const kube::Object& planned, const policy::ReviewResult& result = {}) {
    if (release_.stored.contains(planned.name()))
      cluster_.config_maps[std::string(planned.name())] = {
          .json = written_config_map(planned, kept_part_of(planned), result.patch)};
  }

  [[nodiscard]] policy::Question question_about(const kube::AdmissionRequest& request) const {
    return {.request = request, .now = question_.now, .fetched = cluster_};
  }

  void note_change(const kube::Object& written, const kube::Object& stored) {
    if (stored.present() && have_same_labels(written, stored) && !plan_.find_config_rule(written))
      changes_tenants_ = true;
    else
      changes_more_ = true;
  }

  void write_config_map(const kube::Object& planned) {
    if (!has_key_of_a_rule(policy_, planned) || !release_.stored.contains(planned.name()))
      return store(planned);
    const kube::Object stored = plan_.stored_version_of(planned);
    kube::JsonReader reader;
    const kube::Object written(reader.read({written_config_map(planned, kept_part_of(planned))})
                                   .value_or(kube::JsonValue()));
    if (stored.present() && have_same_data_and_labels(written, stored)) return;
    // A parent chart may include tempo-tenants, and this update may then revoke a token.
    changes_tenants_chart_ |= stored.present() && policy::is_of_tenants_chart(planned);
    const kube::AdmissionRequest request = planned_request(question_.request, written, stored);
    auto result = check_planned_write(policy_, question_about(request), budget_);
    if (!result) return;
    if (!result->rules.empty()) note_change(written, stored);
    // A refused ConfigMap counts as written too, so that one round of confirmations is enough.
    store(planned, *result);
    // A confirmation may have a digest of all keys, which would not match the real write.
    if (!has_unplanned_key(stored, planned))
      add_if_refused(planned, *std::move(result), stored);
    else if (std::ranges::any_of(result->findings, policy::denies))
      skip_reason_ = "ConfigMap " + in_quotes(planned.name()) + " has a key that the chart lacks";
  }

  // The webhook cannot read a stored Secret, so it cannot tell whether an error is new. Unless Helm
  // creates the Secret, only the errors that stop Tempo count.
  void check_secret(const PlannedFile& secret) {
    const kube::Object replaced = find_replaced_config_map(plan_, files_, secret);
    const auto check = [&](const kube::Object& stored) {
      const auto request = planned_request(question_.request, secret.object, stored);
      return check_planned_write(policy_, question_about(request), budget_)
          .value_or(policy::ReviewResult());
    };
    policy::ReviewResult result = check({});
    if (is_upgrade(question_.request) && !replaced.present())
      std::erase_if(result.findings, [](const policy::Finding& finding) {
        return !check::keeps_tempo_from_starting(finding.what);
      });
    if (replaced.present() && std::ranges::none_of(result.findings, policy::denies)) {
      changes_more_ = true;
      result = check(replaced);
      for (policy::Finding& finding : result.findings)
        end_hint_with(finding.what, "it was compared with ConfigMap " + in_quotes(replaced.name()) +
                                        "; if Helm has kept that from an earlier move, delete it");
    }
    add_if_refused(secret.object, std::move(result));
  }

  void check_names_and_workloads() {
    const ReleasePlan confirmed{policy_, plan_.question, release_, budget_};
    if (auto config = check_uncompared_config(confirmed, files_))
      add_if_refused(config->first, std::move(config->second));
    PlannedWorkloadsResult result = check_planned_workloads(
        confirmed, cluster_,
        changes_tenants_ && !changes_more_ ? ChangedFiles::only_tenants : ChangedFiles::other);
    for (auto& [workload, findings] : result.refused) add_if_refused(workload, std::move(findings));
    if (!result.unread_config_map.empty())
      skip_reason_ = describe_failed_read(cluster_, result.unread_config_map);
  }

  [[nodiscard]] bool refuses_unloadable_file() const {
    return std::ranges::any_of(refused_, [](const RefusedWrite& write) {
      return write.decision.tempo_accepts == false ||
             std::ranges::any_of(write.decision.findings, [](const policy::Finding& finding) {
               return denies(finding) && finding.what.code == code::manifest_would_not_start.code;
             });
    });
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

  const ReleasePlan& plan_;
  const HelmRelease& release_ = plan_.release;
  Effort& budget_ = plan_.budget;
  const std::vector<PlannedFile>& files_;
  const Leftovers leftovers_;
  policy::Fetched cluster_;  // The ConfigMaps as the writes so far have left them.
  const policy::Question question_;
  policy::Policy policy_;  // This applies to the namespace, and includes its confirmations.
  std::vector<RefusedWrite> refused_;
  std::string skip_reason_;
  bool changes_tenants_ = false;
  bool changes_more_ = false;  // The release changes tempo.yaml or a label, or adds a file.
  bool changes_tenants_chart_ = false;
};

// Returns the first rule for one of the release's objects, or nullopt if it is not Tempo's.
std::optional<policy::RuleHit> find_any_rule(const ReleasePlan& plan,
                                             const std::vector<PlannedFile>& files) {
  for (const PlannedFile& file : files)
    if (!policy::is_of_tenants_chart(file.object)) return file.rule;
  for (const kube::Object& workload : plan.release.workloads) {
    const kube::AdmissionRequest request = planned_request(plan.question.request, workload);
    if (const auto rule = policy::find_rollout_rule(plan.policy, {.request = request})) return rule;
  }
  return std::nullopt;
}

// Has the same results as Rehearsal::run(). A repeated ConfigMap is an error, so that the limit on
// reads also bounds the number of checks.
Result<std::optional<RefusedWrite>> rehearse(const ReleasePlan& plan,
                                             const std::vector<PlannedFile>& files) {
  const HelmRelease& release = plan.release;
  for (const std::string& name : list_required_config_maps(plan, files))
    if (!release.stored.contains(name))
      return failure(describe_failed_read(plan.question.fetched, name));
  for (const auto& [name, stored] : release.stored)
    if (std::ranges::count(release.config_maps, name, &kube::Object::name) > 1)
      return failure("it repeats ConfigMap " + in_quotes(name));

  auto refusal = Rehearsal(plan, files, Leftovers::removed).run();
  const auto has_leftovers = [&](const kube::Object& planned) {
    const auto stored = release.stored.find(planned.name());
    return stored != release.stored.end() && has_unplanned_entry(stored->second.object(), planned);
  };
  if (!refusal || !*refusal || std::ranges::none_of(release.config_maps, has_leftovers))
    return refusal;
  auto with_leftovers = Rehearsal(plan, files, Leftovers::kept).run();
  return with_leftovers && *with_leftovers ? refusal : with_leftovers;
}

ReleaseReview skip_with_warning(const std::string& reason) {
  ReleaseReview review{.skip_reason = reason};
  review.decision.warnings = {"the release was not checked as a whole, because " + reason};
  return review;
}

}  // namespace

std::vector<std::string> list_release_config_maps(const policy::Policy& policy,
                                                  const policy::Question& question,
                                                  std::shared_ptr<HelmRelease>& release) {
  Effort budget(policy::budget_of(policy).steps);
  release = decode_helm_release(question.request, budget, nullptr);
  if (!release) return {};
  const ReleasePlan plan{in_namespace(policy, question), question, *release, budget};
  const std::vector<PlannedFile> files = list_planned_files(plan);
  if (!find_any_rule(plan, files)) return {};
  std::vector<std::string> names = list_required_config_maps(plan, files);
  add_planned_mounts(plan, names);
  return names;
}

ReleaseReview review_release(const policy::Policy& policy, const policy::Question& question,
                             std::shared_ptr<HelmRelease> earlier) {
  Effort budget(policy::budget_of(policy).steps);
  auto release = decode_helm_release(question.request, budget, std::move(earlier));
  if (!release) return skip_with_warning("it is too large, or has an unknown format");
  if (release->must_start) return {.skip_reason = "its chart must always start"};
  const ReleasePlan plan{in_namespace(policy, question), question, *release, budget};
  const std::vector<PlannedFile> files = list_planned_files(plan);
  if (budget.is_spent()) return skip_with_warning(too_large);
  const auto rule = find_any_rule(plan, files);
  if (!rule) return {.skip_reason = "it has no file or workload of Tempo"};
  for (const auto& [name, fetched] : question.fetched.config_maps)
    if (policy::FetchedObject stored(question.fetched, name);
        stored.object().present() || stored.is_absent())
      release->stored.emplace(name, std::move(stored));

  auto refusal = rehearse(plan, files);
  if (!refusal) return skip_with_warning(refusal.error().message);
  if (std::optional<RefusedWrite>& write = *refusal)
    return {.decision = std::move(write->decision),
            .refused = write->request,
            .release = std::move(release)};
  ReleaseReview allowed;
  allowed.decision.rules = {*rule};
  return allowed;
}

}  // namespace tempo_admission::admission
