#include "policy/services/unscraped_port.hpp"

#include <algorithm>
#include <cstddef>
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
#include "policy/services/service_findings.hpp"
#include "policy/services/wanted_annotations.hpp"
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
constexpr std::string_view rule_by_port_number = "http-port-metrics";
constexpr const char* if_scraped_already =
    "if its pods are scraped already, set prometheus.io/scrape=false";

struct UnscrapedPort {
  const ServiceRule* rule;  // It would annotate the Service but for the obstacle.
  std::string obstacle;
  std::string policy_step;  // This is empty if no line in the policy would help.
  std::string command;
};

const ServiceRule* service_rule_named(std::string_view name, const Model& model) {
  const auto rule = std::ranges::find(model.services, name, &Rule::name);
  return rule == model.services.end() ? nullptr : &*rule;
}

bool selects_apart_from_ports(const ServiceRule& rule, const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  const std::string_view type =
      request.object.json()["spec"]["type"].string().value_or("ClusterIP");
  return asks_for_scrapes(rule) && review.is_covered_by(rule.filter) &&
         selects(rule.filter, request.object, request) &&
         (rule.types.empty() || is_one_of(type, rule.types)) &&
         !has_any(rule.skip_when_annotation, request.object.annotations());
}

// Returns the policy's rule that is meant for such a Service, or null if the policy does not want
// the Service scraped. The built-in rule by number says which Services are written by hand.
const ServiceRule* rule_for_unscraped_port(const Review& review, DesiredAnnotations& wanted) {
  if (http_ports_of_tempo.first_in(wanted.ports()) == nullptr ||
      is_one_of(rule_by_port_number, review.model.removed_rules))
    return nullptr;
  const ServiceRule* rule = service_rule_named(rule_by_port_number, review.model);
  if (rule == nullptr || rule->mode == Mode::off || !asks_for_scrapes(*rule))
    rule = service_rule_named(rule_by_port_name, review.model);
  if (rule == nullptr || rule->mode == Mode::off || !selects_apart_from_ports(*rule, review))
    return nullptr;
  const ServiceRule& built_in =
      *std::ranges::find(built_in_model().services, rule_by_port_number, &Rule::name);
  const bool is_written_by_hand =
      selects_apart_from_ports(built_in, review) && takes_ports(built_in, wanted.ports());
  return is_written_by_hand ? rule : nullptr;
}

std::optional<UnscrapedPort> find_unscraped_port(const Review& review, DesiredAnnotations& wanted) {
  const kube::AdmissionRequest& request = review.request;
  if (wanted.has_claim_on(kube::scrape_annotation) ||
      request.object.annotations().contains(kube::scrape_annotation))
    return std::nullopt;
  const ServiceRule* rule = rule_for_unscraped_port(review, wanted);
  if (rule == nullptr) return std::nullopt;
  const std::string port = port_number(http_ports_of_tempo, wanted.ports()).value_or("");
  // A Service with generateName gets its name before the validating phase.
  UnscrapedPort unscraped{.rule = rule,
                          .obstacle = "it is headless",
                          .policy_step = {},
                          .command = review.terms.kubectl
                                         .with({"-n", request.namespace_name, "annotate", "service",
                                                request.object.name(), "prometheus.io/scrape=true",
                                                "prometheus.io/port=" + port})
                                         .text()};
  if (is_headless(request.object)) return unscraped;
  // Any other obstacle is one that the policy's author has added to the rule.
  if (rule->ports.names.empty() || rule->ports.first_in(wanted.ports()) != nullptr)
    return std::nullopt;
  unscraped.obstacle = "its port " + port + " is not " + rule->ports.words();
  if (review.model.extends_preset &&
      service_rule_named(rule_by_port_number, review.model) == nullptr)
    unscraped.policy_step =
        "add {name: " + std::string(rule_by_port_number) + "} to the policy's services, or ";
  return unscraped;
}

}  // namespace

std::optional<NotSelectedReason> explain_unscraped_port(const Review& review,
                                                        DesiredAnnotations& wanted) {
  const auto unscraped = find_unscraped_port(review, wanted);
  if (!unscraped) return std::nullopt;
  return NotSelectedReason{
      .reason = "it gets no annotations for Prometheus, because " + unscraped->obstacle,
      .hint = if_scraped_already + ("; otherwise " + unscraped->policy_step) + "run:\n" +
              unscraped->command};
}

// The warning waits for the validating phase, because another webhook may still annotate.
void warn_of_unscraped_port(const Review& review, DesiredAnnotations& wanted, Decision& decision) {
  // A longer command leaves no room for the policy's line in the 256 bytes of a warning.
  constexpr std::size_t max_command_bytes_beside_step = 170;
  const kube::AdmissionRequest& request = review.request;
  if (review.phase != kube::Phase::validate || !review.has_writer() ||
      request.old_object.labels().find(name_label) == "tempo")
    return;
  auto unscraped = find_unscraped_port(review, wanted);
  if (!unscraped) return;
  if (unscraped->command.size() > max_command_bytes_beside_step) unscraped->policy_step.clear();
  Finding finding =
      annotation_finding(*unscraped->rule, code::service_not_scraped, kube::scrape_annotation,
                         "Service " + std::string(request.object.name()) +
                             " gets no annotations for Prometheus, because " + unscraped->obstacle +
                             "; " + if_scraped_already,
                         "otherwise " + unscraped->policy_step + "run: " + unscraped->command);
  finding.step = Step();
  finding.evidence.add(Evidence::advice);
  review.collector().add(std::move(finding), decision);
}

}  // namespace tempo_admission::policy
