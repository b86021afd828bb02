#include "tempo_admission/policy/helm_releases.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/selecting_rules.hpp"
#include "policy/judge/files/unlabelled.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// Helm sets these labels in pkg/storage/driver/secrets.go.
const kube::LabelSelector& pending_release_labels() {
  using enum kube::SelectorOperator;
  static const kube::LabelSelector selector{
      {{.key = "owner", .op = in, .values = {"helm"}},
       {.key = "status", .op = in, .values = {"pending-install", "pending-upgrade"}}}};
  return selector;
}

bool checks_releases(const Policy& policy) {
  return !policy.model().tempo.helm_releases.empty() && checks_secrets(policy) &&
         enforces_tempo_files(policy);
}

bool enforces_tempo_files(const Policy& policy) {
  const Model& model = policy.model();
  const auto is_enforced = [](const auto& rule) { return rule.mode == Mode::enforce; };
  return max_mode_in_any_namespace(policy, {}) == Mode::enforce &&
         (model.loss_mode == Mode::enforce || workload_mode(policy, "") == Mode::enforce ||
          std::ranges::any_of(model.texts, is_enforced) ||
          std::ranges::any_of(model.retention, is_enforced));
}

bool lists_release(const Policy& policy, std::string_view name) {
  return kube::is_dns_subdomain(name) && matches_any(policy.model().tempo.helm_releases, name);
}

// A Secret with a second key is an ordinary one, so that no tempo.yaml can pose as a release.
std::string_view checked_release_name(const Policy& policy, const Question& question) {
  const kube::AdmissionRequest& request = question.request;
  if (!request.is_core("Secret") || request.operation != kube::Operation::create ||
      question.phase != kube::Phase::validate || !question.fetched.may_read_config_maps)
    return {};
  const kube::Object& secret = request.object;
  const std::string_view name = secret.labels().find("name").value_or("");
  const bool is_release = secret.binary_data().contains("release") &&
                          secret.binary_data().entries().size_hint() == 1 &&
                          matches(pending_release_labels(), secret.labels());
  const bool is_checked = lists_release(policy, name) &&
                          checks_releases(in_namespace(policy, question)) &&
                          !is_exempt(policy.model().exempt, request);
  return is_release && is_checked ? name : "";
}

bool is_of_tenants_chart(const kube::Object& object) {
  return object.labels().find(helm_chart_label).value_or("").starts_with("tempo-tenants-");
}

std::optional<RuleHit> find_file_rule(const Policy& policy, const kube::AdmissionRequest& request,
                                      Effort& budget, std::optional<TextFormat> format) {
  const Model& model = policy.model();
  const kube::Object& object = request.object;
  const Review review{{.request = request}, model};
  if (!original_of(review, object).empty()) return std::nullopt;
  Readings readings(review, object, budget);
  std::size_t index = model.services.size();
  for (const TextRule& rule : model.texts) {
    RuleHit hit{.rule = index++, .mode = rule.mode};
    if (rule.mode == Mode::off || rule.format != format.value_or(rule.format) ||
        (object.is_secret() && !rule.wants_secrets) || !holds_file_under_rule_keys(rule, object))
      continue;
    hit.is_unlabelled = is_unlabelled_under(model, rule, request, readings);
    if (hit.is_unlabelled || selects(rule.filter, object, request)) return hit;
  }
  return std::nullopt;
}

bool has_key_of_a_rule(const Policy& policy, const kube::Object& object) {
  const auto is_in_object = [&](const std::string& key) { return holds_key(object, key); };
  return std::ranges::any_of(policy.model().texts, [&](const TextRule& rule) {
    return rule.mode != Mode::off && std::ranges::any_of(rule.keys, is_in_object);
  });
}

}  // namespace tempo_admission::policy
