// Explains why no rule concerns a Service that has Tempo's labels.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/files/not_judged.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

// Ranks how nearly a rule selects a Service, the nearest last. A rule that the owner has narrowed,
// or turned off, tells more than one for another component.
enum class Closeness : std::uint8_t { other_component, other_ports, other_type, left_out };

struct MissedCondition {
  Closeness closeness;
  std::string words;  // They complete a sentence that starts with the rule's name.
};

// Returns whether the built-in policies skip this Service on purpose. presets/default.yaml says
// why.
bool is_left_out_by_presets(const kube::Object& service) {
  const auto label = [&](std::string_view key) { return service.labels().find(key).value_or(""); };
  const std::string_view component = label("app.kubernetes.io/component");
  const bool is_headless_of_bitnami = label(helm_chart_label).starts_with("grafana-tempo-") &&
                                      service.json()["spec"]["clusterIP"].string() == "None";
  return component.starts_with("memcached") || component == "vulture" ||
         label("app.kubernetes.io/managed-by") == "tempo-operator" || is_headless_of_bitnami;
}

std::string type_wanted_by(const ServiceRule& rule) {
  std::vector<std::string> traits;
  if (!rule.types.empty()) traits.push_back("of the type " + joined(rule.types, " or "));
  if (rule.is_headless) traits.emplace_back(*rule.is_headless ? "headless" : "not headless");
  return "is only for Services that are " + joined(traits, " and ");
}

std::vector<MissedCondition> conditions_missed(const ServiceRule& rule, const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  const std::vector<kube::ServicePort> ports = request.object.service_ports();
  std::vector<MissedCondition> missed;
  if (rule.mode == Mode::off)
    missed.push_back({.closeness = Closeness::left_out, .words = "is off"});
  if (const Mismatch cause = mismatch(rule.filter, request.object, request);
      cause != Mismatch::none) {
    const bool is_for_other_component = cause == Mismatch::labels || cause == Mismatch::chart;
    missed.push_back(
        {.closeness = is_for_other_component ? Closeness::other_component : Closeness::left_out,
         .words = missed_condition(rule.filter, request)});
  }
  if (!takes_type(rule, request.object))
    missed.push_back({.closeness = Closeness::other_type, .words = type_wanted_by(rule)});
  if (!rule.ports.empty() && !has_port(ports, rule.ports))
    missed.push_back({.closeness = Closeness::other_ports,
                      .words = "needs a TCP port named " + joined(rule.ports, " or ")});
  if (has_port(ports, rule.without_ports))
    missed.push_back(
        {.closeness = Closeness::other_ports,
         .words = "is not for a Service with a port named " + joined(rule.without_ports, " or ")});
  // If every other condition is met, only the rule's `operations` can have left the Service out.
  if (missed.empty())
    missed.push_back(
        {.closeness = Closeness::left_out, .words = "adds nothing in this operation (operations)"});
  return missed;
}

// Names the rules that skip the Service because of one of its annotations. A rule is named only if
// it had something to add, and the policy itself does not set the annotation that causes the skip.
std::optional<std::string> skipped_by_annotation(const WantedAnnotations& wanted,
                                                 const kube::Object& service) {
  const auto is_missing = [&](const AnnotationRule& annotation) {
    return !service.annotations().contains(annotation.key);
  };
  std::vector<std::string> skips;
  for (const ServiceRule* rule : wanted.hits())
    for (const LabelGlobs& skip : rule->skip_when_annotation) {
      const auto gives_skip_key = [&](const Claim& claim) {
        return claim.annotation->key == skip.key;
      };
      if (has_any({skip}, service.annotations()) &&
          std::ranges::any_of(rule->annotations, is_missing) &&
          std::ranges::none_of(wanted.claims(), gives_skip_key))
        skips.push_back("rule " + in_quotes(rule->name) + " skips it because of its annotation " +
                        skip.key + " (skipWhenAnnotation)");
    }
  return skips.empty() ? std::nullopt : std::optional(joined(skips, "; "));
}

// A policy that extends a built-in one has lost the rules that it turns off. This function puts
// them back in the mode `off`, so that they can be named.
std::vector<ServiceRule> with_removed_rules(std::vector<ServiceRule> rules) {
  static const Policy built_in = load_policy(*preset("default")).value().policy;
  const auto is_kept = [&](const ServiceRule& built_in_rule) {
    return std::ranges::count(rules, built_in_rule.name, &ServiceRule::name) > 0;
  };
  if (std::ranges::none_of(built_in.model().services, is_kept)) return rules;
  for (const ServiceRule& built_in_rule : built_in.model().services)
    if (!is_kept(built_in_rule)) rules.emplace_back(built_in_rule).mode = Mode::off;
  return rules;
}

// Describes the first unmet condition of the rule that has the fewest. Closeness breaks a tie.
std::optional<std::string> miss_of_nearest_rule(const Review& review) {
  std::optional<std::string> nearest;
  std::size_t fewest_misses = 0;
  Closeness closest = Closeness::other_component;
  for (const ServiceRule& rule : with_removed_rules(review.model.services)) {
    const auto missed = conditions_missed(rule, review);
    const Closeness closeness = missed.front().closeness;
    const bool is_nearer = !nearest || missed.size() < fewest_misses ||
                           (missed.size() == fewest_misses && closeness > closest);
    if (!is_nearer) continue;
    nearest = "rule " + in_quotes(rule.name) + ' ' + missed.front().words;
    fewest_misses = missed.size();
    closest = closeness;
  }
  return nearest;
}

}  // namespace

std::optional<std::string> why_no_rule_selects(const Policy& policy, const Question& question) {
  const kube::AdmissionRequest& request = question.request;
  if (!request.is_core("Service") || !request.sub_resource.empty() ||
      policy.model().services.empty())
    return std::nullopt;
  const Review review{question, in_namespace(policy, question).model()};
  const bool is_exempted = is_exempt(review.model.exempt, request);
  if (const WantedAnnotations wanted(review, request.object);
      !is_exempted && !wanted.hits().empty())
    return skipped_by_annotation(wanted, request.object);
  if (!is_recognized(policy, request.object) || is_left_out_by_presets(request.object))
    return std::nullopt;
  if (is_exempted) return "the policy exempts this namespace or user";
  return miss_of_nearest_rule(review);
}

}  // namespace tempo_admission::policy
