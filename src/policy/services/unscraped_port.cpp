#include "policy/services/unscraped_port.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/port_list.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/value_template.hpp"
#include "policy/services/desired_annotations.hpp"
#include "policy/services/service_findings.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view rule_by_port_name = "component-metrics";
constexpr const char* already_scraped_hint =
    "if its pods are scraped already, set prometheus.io/scrape=false";

struct UnscrapedPort {
  const ServiceRule* rule;  // The rule that would otherwise annotate the Service.
  std::string obstacle;
  std::string command;
};

const ServiceRule* find_service_rule(std::string_view name, const Model& model) {
  const auto rule = std::ranges::find(model.services, name, &Rule::name);
  return rule == model.services.end() ? nullptr : &*rule;
}

bool would_scrape_ignoring_ports(const ServiceRule& rule, const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  return asks_for_scrapes(rule) && review.is_covered_by(rule.filter) &&
         selects(rule.filter, request.object, request) && has_listed_type(rule, request.object) &&
         !has_any(rule.skip_when_annotation, request.object.annotations());
}

// Returns the rule that would add Prometheus annotations to this hand-written Service if its port
// had the right name and it were not headless. Returns null if the policy does not want it scraped.
// A Service counts as hand-written if the built-in rule http-port-metrics would select it.
const ServiceRule* find_scrape_rule_meant_for_service(const Review& review,
                                                      DesiredAnnotations& desired_annotations) {
  if (http_ports_of_tempo.first_in(desired_annotations.ports()) == nullptr ||
      is_one_of(fallback_service_rule, review.model.removed_rules))
    return nullptr;
  const ServiceRule* rule = find_service_rule(fallback_service_rule, review.model);
  if (rule == nullptr || rule->mode == Mode::off || !asks_for_scrapes(*rule))
    rule = find_service_rule(rule_by_port_name, review.model);
  if (rule == nullptr || rule->mode == Mode::off || !would_scrape_ignoring_ports(*rule, review))
    return nullptr;
  const ServiceRule& built_in =
      *std::ranges::find(built_in_model().services, fallback_service_rule, &Rule::name);
  const bool is_written_by_hand = would_scrape_ignoring_ports(built_in, review) &&
                                  takes_ports(built_in, desired_annotations.ports());
  return is_written_by_hand ? rule : nullptr;
}

std::optional<UnscrapedPort> find_unscraped_port(const Review& review,
                                                 DesiredAnnotations& desired_annotations) {
  const kube::AdmissionRequest& request = review.request;
  if (desired_annotations.contains_key(kube::scrape_annotation) ||
      request.object.annotations().contains(kube::scrape_annotation))
    return std::nullopt;
  const ServiceRule* rule = find_scrape_rule_meant_for_service(review, desired_annotations);
  if (rule == nullptr) return std::nullopt;
  const std::string port =
      port_number(http_ports_of_tempo, desired_annotations.ports()).value_or("");
  // The command needs the Service's name. Even with generateName, the name is known by the
  // validating phase.
  UnscrapedPort unscraped{.rule = rule,
                          .obstacle = "it is headless",
                          .command = review.terms.kubectl
                                         .with({"-n", request.namespace_name, "annotate", "service",
                                                request.object.name(), "prometheus.io/scrape=true",
                                                "prometheus.io/port=" + port})
                                         .text()};
  if (is_headless(request.object)) return unscraped;
  // Only a wrong port name remains to be explained. If the port matches, the Service fails a
  // condition that the policy's author added on purpose.
  if (rule->ports.names.empty() || rule->ports.first_in(desired_annotations.ports()) != nullptr)
    return std::nullopt;
  unscraped.obstacle = "its port " + port + " is not " + rule->ports.words();
  return unscraped;
}

}  // namespace

std::optional<NotSelectedReason> explain_unscraped_port(const Review& review,
                                                        DesiredAnnotations& desired_annotations) {
  const auto unscraped = find_unscraped_port(review, desired_annotations);
  if (!unscraped) return std::nullopt;
  return NotSelectedReason{
      .reason = "it gets no annotations for Prometheus, because " + unscraped->obstacle,
      .hint = already_scraped_hint + ("; otherwise run:\n" + unscraped->command)};
}

// The warning waits for the validating phase, because another webhook may still add the
// annotations.
void warn_of_unscraped_port(const Review& review, DesiredAnnotations& desired_annotations,
                            ReviewResult& result) {
  const kube::AdmissionRequest& request = review.request;
  if (review.phase != kube::Phase::validate || !review.has_writer() ||
      request.old_object.labels().find(name_label) == "tempo")
    return;
  const auto unscraped = find_unscraped_port(review, desired_annotations);
  if (!unscraped) return;
  Finding finding =
      make_annotation_finding(*unscraped->rule, code::service_not_scraped, kube::scrape_annotation,
                              "Service " + std::string(request.object.name()) +
                                  " gets no annotations for Prometheus, because " +
                                  unscraped->obstacle + "; " + already_scraped_hint,
                              "otherwise run: " + unscraped->command);
  finding.step = Step();
  finding.evidence.add(Evidence::advice);
  review.collector().add(std::move(finding), result);
}

}  // namespace tempo_admission::policy
