#include "admission/moved_config.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "admission/helm_release.hpp"
#include "admission/release_plan.hpp"
#include "admission/rollout.hpp"
#include "admission/written_config_map.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {
namespace {

// Returns the name of the missing ConfigMap that shows that the planned tempo.yaml has a new name
// or kind, or "". For a file in a Secret, the ConfigMap with the tenants is the only sign.
std::string_view find_sign_of_new_name(const ReleasePlan& plan, std::span<const PlannedFile> files,
                                       const PlannedFile& config) {
  if (!config.object.is_secret())
    return plan.find_config_rule(plan.stored_version_of(config.object)) ? "" : config.object.name();
  if (find_replaced_config_map(plan, files, config).present()) return "";
  const auto tenants = std::ranges::find_if(files, [&](const PlannedFile& file) {
    return !file.object.is_secret() && !policy::is_of_tenants_chart(file.object) &&
           !plan.stored_version_of(file.object).present();
  });
  return tenants == files.end() ? "" : tenants->object.name();
}

}  // namespace

kube::Object find_replaced_config_map(const ReleasePlan& plan, std::span<const PlannedFile> files,
                                      const PlannedFile& secret) {
  if (!secret.has_config || !is_upgrade(plan.question.request)) return {};
  const bool is_only_config = std::ranges::count(files, true, &PlannedFile::has_config) == 1;
  for (const auto& [name, fetched] : plan.release.stored) {
    const kube::Object& stored = fetched.object();
    if ((is_only_config || name == secret.object.name()) &&
        stored.annotations().find("meta.helm.sh/release-name") ==
            plan.question.request.object.labels().find("name") &&
        std::ranges::count(plan.release.config_maps, name, &kube::Object::name) == 0 &&
        plan.find_config_rule(stored))
      return stored;
  }
  return {};
}

std::optional<std::pair<kube::Object, policy::ReviewResult>> check_uncompared_config(
    const ReleasePlan& plan, std::span<const PlannedFile> files) {
  if (!is_upgrade(plan.question.request)) return std::nullopt;
  std::string_view missing;
  const auto config = std::ranges::find_if(files, [&](const PlannedFile& file) {
    // Each search reads all files, and a manifest may repeat a Secret thousands of times.
    if (file.has_config && !file.rule.is_unlabelled &&
        plan.budget.spend(files.size(), "checking a release"))
      missing = find_sign_of_new_name(plan, files, file);
    return !missing.empty();
  });
  if (config == files.end() || plan.budget.is_spent()) return std::nullopt;
  std::string subject;
  for (const PlannedFile& file : files) subject += written_config_map(file.object, {});
  const kube::AdmissionRequest request = planned_request(plan.question.request, config->object);
  const policy::Question write{.request = request, .now = plan.question.now};
  Rollout rollout{.policy = plan.policy, .question = write, .rule = config->rule};
  Diagnostic problem =
      diagnostic(code::change_not_known, Position(),
                 "this upgrade creates Tempo's files in ConfigMap " + in_quotes(missing) +
                     ", so tempo.yaml cannot be compared with an earlier one",
                 "if the file has moved, check that it keeps your retention, storage and "
                 "multitenancy; nothing is lost if no install has succeeded yet, or if you "
                 "restore a deleted ConfigMap with unchanged values");
  if (auto loss = policy::make_release_loss(plan.policy, write, std::move(problem), subject))
    rollout.add("tempo.yaml", std::move(loss->finding), loss->handling);
  rollout.result.rules = {config->rule};
  return std::pair(config->object, std::move(rollout.result));
}

}  // namespace tempo_admission::admission
