// Computes the Prometheus scrape targets of a group of pods. It follows the jobs kubernetes-pods
// and kubernetes-service-endpoints of the prometheus chart, and the CRDs of prometheus-operator.
// Nothing here is specific to Tempo.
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

// A workload, a Service, a ServiceMonitor or a PodMonitor.
struct ScrapeObject {
  kube::Object object;
  std::string kind;
  std::map<std::string, std::string> added = {};  // the annotations that the webhook adds

  [[nodiscard]] bool is_workload() const { return kind != "Service" && !kind.ends_with("Monitor"); }
  // Returns a workload's pod template. For other kinds, present() is false for the result.
  [[nodiscard]] kube::Object pod() const { return kube::Object(object.json()["spec"]["template"]); }
};

struct ScrapeTarget {
  // How Prometheus discovers the target. The order matters: if two mechanisms scrape the same pods,
  // the one that is listed later is easier to remove.
  enum class Mechanism : std::uint8_t {
    service_monitor,
    pod_monitor,
    pod_annotations,
    service_annotations,
    added_annotations
  };

  Mechanism mechanism = Mechanism::service_monitor;
  const ScrapeObject* source = nullptr;   // the object that configures the scrape
  const ScrapeObject* service = nullptr;  // the Service that leads to the pods, or null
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

// A namespace, or nullopt for all namespaces.
using NamespaceOrAll = std::optional<std::string_view>;

// The namespaces in which a monitor or a Service selects objects.
[[nodiscard]] std::vector<NamespaceOrAll> selected_namespaces(const kube::Object& selecting_object);

// Returns true if the monitor selects an object with this namespace and these labels.
[[nodiscard]] bool monitor_selects(const kube::Object& monitor, std::string_view namespace_name,
                                   const kube::StringMap& labels);
// Returns true if an item of a ServiceMonitor's `endpoints` selects the Service port `port`.
// `pod_port` and `pod_port_name` identify the container port that `port` forwards to.
[[nodiscard]] bool is_endpoint_for(kube::JsonValue endpoint, const kube::ServicePort& port,
                                   std::int64_t pod_port, std::string_view pod_port_name);

[[nodiscard]] bool selects_pods(const ScrapeObject& service, const ScrapeObject& workload);

// Returns the targets that are discovered through the Service, by its annotations or by a
// ServiceMonitor. `workload` is null if the Service's pods are unknown.
[[nodiscard]] std::vector<ScrapeTarget> scrape_targets_via_service(
    const ScrapeObject& service, const ScrapeObject* workload,
    std::span<const ScrapeObject* const> monitors);
// Returns the targets that are discovered without a Service, by pod annotations or by a PodMonitor.
[[nodiscard]] std::vector<ScrapeTarget> scrape_targets_without_service(
    const ScrapeObject& workload, std::span<const ScrapeObject* const> monitors);

}  // namespace tempo_admission::check
