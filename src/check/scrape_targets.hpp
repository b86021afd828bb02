// The targets that Prometheus has for one group of pods. Sources: the jobs kubernetes-pods and
// kubernetes-service-endpoints of the chart prometheus, and the CRDs of its operator. Knows nothing
// of Tempo or of findings.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::check {

// A workload, a Service or a monitor.
struct ScrapeObject {
  kube::Object object;
  std::string kind;
  std::map<std::string, std::string> added = {};  // the annotations that the webhook gives it

  [[nodiscard]] bool is_workload() const { return kind != "Service" && !kind.ends_with("Monitor"); }
  // The template of a workload's pods; absent for other kinds.
  [[nodiscard]] kube::Object pod() const { return kube::Object(object.json()["spec"]["template"]); }
};

struct ScrapeTarget {
  // Of two ways to the same pods, the later one is easier to do without.
  enum class Mechanism : std::uint8_t {
    service_monitor,
    pod_monitor,
    pod_annotations,
    service_annotations,
    added_annotations
  };

  Mechanism mechanism = Mechanism::service_monitor;
  const ScrapeObject* source = nullptr;   // that asks for it
  const ScrapeObject* service = nullptr;  // through which it is found; may be null
  std::int64_t port = 0;
  bool has_tls = false;
  std::string path;

  [[nodiscard]] bool is_by_monitor() const {
    return mechanism == Mechanism::service_monitor || mechanism == Mechanism::pod_monitor;
  }
  [[nodiscard]] bool is_by_service_annotations() const {
    return mechanism == Mechanism::service_annotations || mechanism == Mechanism::added_annotations;
  }
};

// nullopt stands for every namespace.
using NamespaceOrAll = std::optional<std::string_view>;

// The namespaces in which a monitor or a Service selects objects.
[[nodiscard]] std::vector<NamespaceOrAll> selected_namespaces(const kube::Object& selecting);

// Whether a monitor's selectors take an object of this namespace with these labels.
[[nodiscard]] bool monitor_selects(const kube::Object& monitor, std::string_view namespace_name,
                                   const kube::StringMap& labels);
// Whether an item of a ServiceMonitor's `endpoints` is for this port, which leads to the
// container's port with this number and name.
[[nodiscard]] bool is_endpoint_for(kube::JsonValue endpoint, const kube::ServicePort& port,
                                   std::int64_t pod_port, std::string_view pod_port_name);

[[nodiscard]] bool selects_pods(const ScrapeObject& service, const ScrapeObject& workload);

// `workload` is null if the Service's pods are not known.
[[nodiscard]] std::vector<ScrapeTarget> scrape_targets_via_service(
    const ScrapeObject& service, const ScrapeObject* workload,
    std::span<const ScrapeObject* const> monitors);
// Those that need no Service.
[[nodiscard]] std::vector<ScrapeTarget> direct_scrape_targets(
    const ScrapeObject& workload, std::span<const ScrapeObject* const> monitors);

}  // namespace tempo_admission::check
