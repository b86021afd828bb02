#include "policy/lint/annotation_lint.hpp"

#include <charconv>
#include <cstdint>

#include "policy/lint/known_annotations.hpp"
#include "policy/model/value_template.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view aws_type = "service.beta.kubernetes.io/aws-load-balancer-type";
constexpr std::string_view aws_prefix = "service.beta.kubernetes.io/aws-load-balancer-";
constexpr std::string_view azure_interval =
    "service.beta.kubernetes.io/azure-load-balancer-health-probe-interval";
constexpr std::string_view azure_probes =
    "service.beta.kubernetes.io/azure-load-balancer-health-probe-num-of-probe";
constexpr std::string_view prometheus_port = "prometheus.io/port";
constexpr std::size_t max_shown_bytes = 40;

// One that may be a credential, or is long, is not repeated.
std::string value_in_words(std::string_view value) {
  if (value.size() > max_shown_bytes || tempo::looks_like_secret(value)) return "this value";
  return in_quotes(value, '"');
}

class Linter {
 public:
  Linter(const kube::Object& service, const kube::Object& stored)
      : service_(service), stored_(stored) {}

  std::vector<AnnotationFault> lint() {
    for (const auto& [key, value] : service_.annotations().entries()) {
      if (faults_.size() >= max_annotation_faults) break;
      if (const auto entry = find_annotation(key)) check(*entry, key, value.string_or_empty());
    }
    if (keeps_balancer()) check_removed();
    return std::move(faults_);
  }

 private:
  void check(const AnnotationEntry& entry, std::string_view key, std::string_view value) {
    const auto& known = *entry.annotation;
    if (!entry.family->new_prefix.empty()) check_prefix(entry, key);
    if (known.read_on == ReadOn::nothing) return check_written_by_controller(entry, key);
    if (known.read_on == ReadOn::ingress || known.read_on == ReadOn::pod)
      return add(entry, code::annotation_wrong_object, key,
                 std::string(key) + " has no effect on a Service: " + entry.family->reader +
                     " reads it on " + (known.read_on == ReadOn::pod ? "pods" : "an Ingress"),
                 "move it there");
    if (is_headless() && known.read_on != ReadOn::service) return add_headless(entry, key);
    if (keeps_balancer() && known.is_fixed && stored_.annotations().find(key) != value)
      add_fixed(entry, key);
    check_value(entry, key, value);
  }

  // A Service whose load balancer this update creates or deletes may get any annotation.
  [[nodiscard]] bool keeps_balancer() const {
    const auto has_one = [](const kube::Object& service) {
      return service.json()["spec"]["type"].string_or_empty() == "LoadBalancer";
    };
    return has_one(stored_) && has_one(service_);
  }

  void check_value(const AnnotationEntry& entry, std::string_view key, std::string_view value) {
    const auto& known = *entry.annotation;
    if (!grammar_of(known).accepts(value)) return add_bad_value(entry, key, value);
    if (key == azure_probes) check_probe_time(entry, key);
    if (known.successor.empty()) return;
    if (known.old_value.empty() || equals_ignoring_case(known.old_value, value))
      add_deprecated(entry, key, value);
  }

  [[nodiscard]] const Grammar& grammar_of(const KnownAnnotation& known) const {
    if (known.aws_types.empty()) return known.grammar;
    return is_one_of(aws_balancer_type(), known.aws_types) ? known.narrower : known.grammar;
  }

  // The controller's class, which its own webhook sets on new Services, outranks the annotation.
  [[nodiscard]] std::string_view aws_balancer_type() const {
    if (service_.json()["spec"]["loadBalancerClass"].string_or_empty() == "service.k8s.aws/nlb")
      return "external";
    return service_.annotations().find(aws_type).value_or("");
  }

  // Each of the two numbers can be in its range while their product is not.
  void check_probe_time(const AnnotationEntry& entry, std::string_view key) {
    constexpr std::int64_t limit_seconds = 120;
    if (number_in(azure_interval) * number_in(azure_probes) < limit_seconds) return;
    add(entry, code::annotation_bad_value, key,
        std::string(key) + " is rejected by " + entry.family->reader +
            ": with this interval the probes take 120 seconds or more",
        "lower the number of probes or their interval");
  }

  // 0 if the annotation is absent or not a number.
  [[nodiscard]] std::int64_t number_in(std::string_view key) const {
    const auto text = without_blanks_around(service_.annotations().find(key).value_or(""));
    std::int32_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
  }

  // A Service that has the annotation under both prefixes works with every version of the reader.
  void check_prefix(const AnnotationEntry& entry, std::string_view key) {
    const auto new_key = entry.family->new_prefix + entry.annotation->name;
    if (service_.annotations().contains(new_key)) return;
    add(entry, code::annotation_deprecated, key, std::string(key) + obsolescence(entry),
        "add " + new_key + " with the same value");
  }

  static std::string obsolescence(const AnnotationEntry& entry) {
    const auto& since = entry.family->ignored_since;
    if (since.empty()) return " is deprecated";
    return " is ignored by " + entry.family->reader + " since " + since;
  }

  // A controller's own annotations are there after every update.
  void check_written_by_controller(const AnnotationEntry& entry, std::string_view key) {
    if (stored_.present()) return;
    add(entry, code::annotation_wrong_object, key,
        std::string(key) + " is written by a controller of " + entry.family->reader, "remove it");
  }

  void check_removed() {
    if (service_.annotations().contains(aws_type) || !stored_.annotations().contains(aws_type))
      return;
    if (const auto entry = find_annotation(aws_type)) add_fixed(*entry, aws_type);
  }

  void add_headless(const AnnotationEntry& entry, std::string_view key) {
    const bool is_record = entry.annotation->read_on == ReadOn::dns_record;
    add(entry, code::annotation_headless_service, key,
        std::string(key) + (is_record ? " on a headless Service: each of its pods gets a DNS record"
                                      : " has no effect on a headless Service: it never gets a "
                                        "load balancer"),
        "set it on the Service that has a cluster IP");
  }

  void add_fixed(const AnnotationEntry& entry, std::string_view key) {
    add(entry, code::annotation_fixed_at_creation, key,
        std::string(key) + " must not change after the Service was created",
        "put the old value back, or create a new Service");
  }

  void add_bad_value(const AnnotationEntry& entry, std::string_view key, std::string_view value) {
    const bool is_ignored = entry.annotation->bad_value == BadValue::ignored;
    add(entry, code::annotation_bad_value, key,
        value_in_words(value) + " in " + std::string(key) +
            (is_ignored ? " is ignored by " : " is rejected by ") + entry.family->reader,
        "write " + wanted(entry, key, value));
  }

  // Prometheus wants the number of a port that people like to name.
  [[nodiscard]] std::string wanted(const AnnotationEntry& entry, std::string_view key,
                                   std::string_view value) const {
    if (key == prometheus_port)
      if (const auto number =
              port_number({.names = {std::string(value)}}, service_.service_ports()))
        return '"' + *number + "\", the number of that port";
    return grammar_of(*entry.annotation).description();
  }

  // The provider that is built into Kubernetes knows the old annotations of AWS only.
  void add_deprecated(const AnnotationEntry& entry, std::string_view key, std::string_view value) {
    const auto type = aws_balancer_type();
    const bool is_aws = key.starts_with(aws_prefix);
    if (is_aws && type == "nlb") return;
    const auto what = entry.annotation->old_value.empty()
                          ? std::string(key)
                          : value_in_words(value) + " in " + std::string(key);
    add(entry, code::annotation_deprecated, key, what + obsolescence(entry),
        "write " + entry.annotation->successor +
            (is_aws && type.empty() ? ", if " + entry.family->reader + " manages this Service"
                                    : ""));
  }

  void add(const AnnotationEntry& entry, const FindingInfo& info, std::string_view key,
           std::string message, const std::string& hint) {
    if (faults_.size() >= max_annotation_faults) return;
    faults_.push_back({&info, key, std::move(message), hint + "; see " + entry.family->address});
  }

  [[nodiscard]] bool is_headless() const {
    return service_.json()["spec"]["clusterIP"].string_or_empty() == "None";
  }

  const kube::Object& service_;
  const kube::Object& stored_;
  std::vector<AnnotationFault> faults_;
};

}  // namespace

std::vector<AnnotationFault> lint_annotations(const kube::Object& service,
                                              const kube::Object& stored) {
  return Linter(service, stored).lint();
}

}  // namespace tempo_admission::policy
