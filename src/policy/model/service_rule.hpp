// A compiled rule for Services: which ones it selects, and the annotations they should have.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/model/port_list.hpp"
#include "policy/model/value_template.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// A value from a mounted file. It may be secret: it appears in the patch and nowhere else.
struct InjectedValue {
  std::string file;
  std::string value;
  bool is_known = true;
};

struct AnnotationRule {
  std::string key;
  std::variant<ValueTemplate, InjectedValue> value;
};

struct ServiceRule : Rule {
  PortList ports;                   // the Service has one of these; empty: any
  PortList without_ports;           // and none of these
  std::vector<std::string> types;   // of spec.type; empty: any
  std::optional<bool> is_headless;  // nullopt: either
  // A Service with one of these annotations gets none of the rule's own.
  std::vector<LabelGlobs> skip_when_annotation;
  bool required = false;  // a missing annotation is an error on the final object
  bool is_exact = false;  // another value of one of its own annotations is an error
  std::vector<AnnotationRule> annotations;

  // Such a rule judges every write. Its `operations` decide only when it adds.
  [[nodiscard]] bool makes_demands() const { return required || is_exact; }
  [[nodiscard]] bool looks_at_ports() const { return !ports.empty() || !without_ports.empty(); }
};

// Whether the rule adds prometheus.io/scrape: "true".
[[nodiscard]] bool asks_for_scrapes(const ServiceRule& rule);

// Returns whether the Service meets the rule's `types`.
[[nodiscard]] bool has_listed_type(const ServiceRule& rule, const kube::Object& service);
// Whether the Service meets `types` and `headless`.
[[nodiscard]] bool takes_type(const ServiceRule& rule, const kube::Object& service);

// Whether a Service with these ports meets `ports` and `withoutPorts`.
[[nodiscard]] bool takes_ports(const ServiceRule& rule,
                               const std::vector<kube::ServicePort>& ports);

// A condition of a rule that a Service's `spec` does not meet.
struct UnmetSpecCondition {
  enum class Kind : std::uint8_t { type, ports, without_ports };

  Kind kind;
  std::string description;  // It follows the rule's name: "needs a TCP port named http-metrics".
};

// Returns every such condition, in the order of `Kind`. Reports use this to explain why the rule
// does not apply.
[[nodiscard]] std::vector<UnmetSpecCondition> find_unmet_spec_conditions(
    const ServiceRule& rule, const kube::Object& service);

}  // namespace tempo_admission::policy
