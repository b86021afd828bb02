// Answers a user's question "why was my Service not annotated?". If no rule of the policy selects
// one of Tempo's Services, the answer describes the rule that came closest, for example "rule
// 'component-metrics' needs a TCP port named http-metrics".
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/files/not_judged.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/port_list.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/desired_annotations.hpp"
#include "policy/services/unscraped_port.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

// How close a rule came to selecting a Service. A greater value is closer.
enum class RuleMatchCloseness : std::uint8_t {
  other_component,  // The rule selects other labels or another chart.
  other_ports,
  other_type,
  only_restricted  // The rule is off, or applies only elsewhere, such as in other namespaces.
};

struct MissedCondition {
  RuleMatchCloseness closeness;
  std::string description;  // Completes a sentence that starts with the rule's name.
};

// Returns whether the built-in policies (the presets) skip this Service on purpose, so that there
// is nothing to explain. For example, Memcached is skipped because its Service does not show
// whether the pods serve metrics.
bool is_skipped_by_presets(const kube::Object& service) {
  const auto label = [&](std::string_view key) { return service.labels().find(key).value_or(""); };
  const std::string_view component = label("app.kubernetes.io/component");
  const bool is_headless_of_bitnami =
      label(helm_chart_label).starts_with("grafana-tempo-") && is_headless(service);
  return component.starts_with("memcached") || component == "vulture" ||
         is_managed_by_operator(service) || is_headless_of_bitnami;
}

bool sets_scrape_annotation(const ServiceRule& rule) {
  return std::ranges::count(rule.annotations, kube::scrape_annotation, &AnnotationRule::key) > 0;
}

// Ranks an unmet condition on the Service's type or ports. If the Service lacks Tempo's HTTP port
// altogether, the description says that instead of asking for a port name. Otherwise the user might
// rename an unrelated port, and Prometheus would fail to scrape it.
MissedCondition rank_spec_condition(const UnmetSpecCondition& unmet, const ServiceRule& rule,
                                    const kube::Object& service) {
  if (unmet.kind == UnmetSpecCondition::Kind::type)
    return {RuleMatchCloseness::other_type, unmet.description};
  const bool is_built_in =
      std::ranges::count(built_in_model().services, rule.ports, &ServiceRule::ports) > 0;
  if (unmet.kind == UnmetSpecCondition::Kind::ports && is_built_in && asks_for_scrapes(rule) &&
      http_ports_of_tempo.first_in(service.service_ports()) == nullptr)
    return {RuleMatchCloseness::other_ports,
            "needs Tempo's HTTP port, and finds no port " + http_ports_of_tempo.words()};
  return {RuleMatchCloseness::other_ports, unmet.description};
}

// Lists why the rule does not apply to the Service. The list is never empty.
std::vector<MissedCondition> find_missed_conditions(const ServiceRule& rule, const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  std::vector<MissedCondition> missed;
  if (rule.mode == Mode::off)
    missed.push_back({.closeness = RuleMatchCloseness::only_restricted, .description = "is off"});
  if (const Mismatch cause = mismatch(rule.filter, request.object, request);
      cause != Mismatch::none) {
    const bool is_for_other_component = cause == Mismatch::labels || cause == Mismatch::chart;
    missed.push_back({.closeness = is_for_other_component ? RuleMatchCloseness::other_component
                                                          : RuleMatchCloseness::only_restricted,
                      .description = missed_condition(rule.filter, request)});
  }
  for (const UnmetSpecCondition& unmet : find_unmet_spec_conditions(rule, request.object))
    missed.push_back(rank_spec_condition(unmet, rule, request.object));
  // If every other condition is met, only the rule's `operations` can have left the Service out.
  if (missed.empty())
    missed.push_back({.closeness = RuleMatchCloseness::only_restricted,
                      .description = "adds nothing in this operation (operations)"});
  return missed;
}

// A Service can opt out of a rule with an annotation, such as prometheus.io/scrape: "false".
// Returns a message that lists the rules which would otherwise have added something, or nullopt if
// there are none.
std::optional<std::string> explain_annotation_opt_out(const DesiredAnnotations& desired_annotations,
                                                      const kube::Object& service) {
  const auto is_missing = [&](const AnnotationRule& annotation) {
    return !service.annotations().contains(annotation.key);
  };
  std::vector<std::string> skips;
  for (const ServiceRule* rule : desired_annotations.selecting_rules())
    for (const LabelGlobs& opt_out : rule->skip_when_annotation) {
      if (!has_any({opt_out}, service.annotations())) continue;
      if (std::ranges::none_of(rule->annotations, is_missing)) continue;
      // If the policy itself sets the opt-out annotation, the skip is intended and not worth a
      // message.
      if (desired_annotations.contains_key(opt_out.key)) continue;
      skips.push_back("rule " + in_quotes(rule->name) + " skips it because of its annotation " +
                      opt_out.key + " (skipWhenAnnotation)");
    }
  return skips.empty() ? std::nullopt : std::optional(joined(skips, "; "));
}

// Returns the policy's rules for Services, plus the built-in rules that the user has turned off.
// Loading removes those, but the explanation must be able to say that such a rule "is off".
std::vector<ServiceRule> list_service_rules_including_disabled(const Model& model) {
  std::vector<ServiceRule> rules = model.services;
  for (const ServiceRule& built_in_rule : built_in_model().services)
    if (is_one_of(built_in_rule.name, model.removed_rules))
      rules.emplace_back(built_in_rule).mode = Mode::off;
  return rules;
}

struct AlmostMatchingRule {
  std::size_t misses = 0;
  RuleMatchCloseness closeness = RuleMatchCloseness::other_component;
  bool is_off = false;
  std::string sentence;  // The name of the rule, followed by its first missed condition.
};

// Returns the rule that comes closest to selecting the Service: the one with the fewest unmet
// conditions. `RuleMatchCloseness` breaks a tie. Returns nullopt if there are no rules.
std::optional<AlmostMatchingRule> find_rule_closest_to_matching(
    const std::vector<ServiceRule>& rules, const Review& review) {
  std::optional<AlmostMatchingRule> nearest;
  for (const ServiceRule& rule : rules) {
    const auto missed = find_missed_conditions(rule, review);
    const RuleMatchCloseness closeness = missed.front().closeness;
    const bool is_nearer = !nearest || missed.size() < nearest->misses ||
                           (missed.size() == nearest->misses && closeness > nearest->closeness);
    if (!is_nearer) continue;
    nearest = {.misses = missed.size(),
               .closeness = closeness,
               .is_off = rule.mode == Mode::off,
               .sentence = "rule " + in_quotes(rule.name) + ' ' + missed.front().description};
  }
  return nearest;
}

// Explains why a Service that some rules select still gets no Prometheus annotations. Returns
// nullopt if the best-matching rule for Prometheus is off or is for other components, because the
// user then does not expect those annotations.
std::optional<NotSelectedReason> explain_why_not_scraped(
    const DesiredAnnotations& desired_annotations, const Review& review) {
  const auto is_about_scraping = [](const ServiceRule* rule) {
    return sets_scrape_annotation(*rule);
  };
  if (review.request.object.annotations().contains(kube::scrape_annotation) ||
      std::ranges::any_of(desired_annotations.selecting_rules(), is_about_scraping))
    return std::nullopt;
  std::vector<ServiceRule> rules = list_service_rules_including_disabled(review.model);
  std::erase_if(rules, std::not_fn(sets_scrape_annotation));
  const auto miss = find_rule_closest_to_matching(rules, review);
  if (!miss || miss->is_off || miss->closeness == RuleMatchCloseness::other_component)
    return std::nullopt;
  return NotSelectedReason{"it gets no annotations for Prometheus, because " + miss->sentence};
}

}  // namespace

// Explains why the Service in the request gets no annotations, or none for Prometheus. Returns
// nullopt if there is nothing to explain, for example because the Service is not Tempo's.
std::optional<NotSelectedReason> explain_why_no_rule_selects(const Policy& policy,
                                                             const Question& question) {
  const kube::AdmissionRequest& request = question.request;
  if (!request.is_core("Service") || !request.sub_resource.empty() ||
      policy.model().services.empty())
    return std::nullopt;
  const Review review{question, in_namespace(policy, question).model()};
  const bool is_exempted = is_exempt(review.model.exempt, request);
  DesiredAnnotations desired_annotations(review, request.object);
  if (auto opt_out = explain_annotation_opt_out(desired_annotations, request.object);
      opt_out && !is_exempted)
    return NotSelectedReason{*opt_out};
  const bool belongs_to_tempo = is_recognized_as_tempo_object(policy, request.object);
  if (!belongs_to_tempo || is_skipped_by_presets(request.object)) return std::nullopt;
  if (is_exempted) return NotSelectedReason{"the policy exempts this namespace or user"};
  if (auto unscraped = explain_unscraped_port(review, desired_annotations)) return unscraped;
  if (!desired_annotations.selecting_rules().empty())
    return explain_why_not_scraped(desired_annotations, review);
  const auto miss =
      find_rule_closest_to_matching(list_service_rules_including_disabled(review.model), review);
  return miss ? std::optional(NotSelectedReason{miss->sentence}) : std::nullopt;
}

}  // namespace tempo_admission::policy
