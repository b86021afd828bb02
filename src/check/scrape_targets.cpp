#include "check/scrape_targets.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::check {
namespace {

using Mechanism = ScrapeTarget::Mechanism;

std::vector<kube::JsonValue> container_ports(const ScrapeObject& workload) {
  std::vector<kube::JsonValue> ports;
  for (const auto& [i, container] : workload.pod().json()["spec"]["containers"])
    for (const auto& [j, port] : container["ports"]) ports.push_back(port);
  return ports;
}

std::int64_t container_port_number(kube::JsonValue port) {
  return port["containerPort"].integer().value_or(0);
}

// Returns the container port that a Service port forwards to, or 0 if its targetPort is a name that
// the pods do not have.
std::int64_t resolve_target_port(const kube::ServicePort& port, const ScrapeObject* workload) {
  if (const auto number = port.target_port.value_or(0); number != 0) return number;
  if (port.target_name.empty() || workload == nullptr) return port.port;
  for (const kube::JsonValue container_port : container_ports(*workload))
    if (container_port["name"].string() == port.target_name)
      return container_port_number(container_port);
  return 0;
}

std::string_view target_port_name(const kube::ServicePort& port, const ScrapeObject* workload) {
  if (workload != nullptr)
    for (const kube::JsonValue container_port : container_ports(*workload))
      if (container_port_number(container_port) == resolve_target_port(port, workload))
        return container_port["name"].string_or_empty();
  return port.target_name;
}

// Matches a port name against a monitor's `port`, which prometheus-operator treats as a regular
// expression (pkg/prometheus/promcfg.go in version 0.93).
bool matches_port_name(std::string_view pattern, std::string_view name) {
  if (pattern == name) return true;
  const bool is_plain =
      std::ranges::all_of(pattern, [](char c) { return is_letter_or_digit(c) || c == '-'; });
  return !is_plain && RE2::FullMatch(std::string(name), RE2(std::string(pattern), RE2::Quiet));
}

// Returns true if a monitor endpoint without a port can be assumed to scrape all ports. An endpoint
// with `relabelings` cannot, because those may filter the ports, as Istio's do.
bool portless_endpoint_scrapes_all_ports(kube::JsonValue endpoint) {
  return endpoint["relabelings"].size_hint() == 0;
}

std::string metrics_path_or_default(std::string_view path) {
  return std::string(path.empty() ? "/metrics" : path);
}

// Returns the targets that the prometheus.io annotations of a Service or of a workload's pods
// produce. If prometheus.io/port is not a number, each of `ports` is a target.
std::vector<ScrapeTarget> targets_from_annotations(const ScrapeObject& source,
                                                   std::set<std::int64_t> ports) {
  const bool is_service = !source.is_workload();
  const auto value_of = [&](const std::string& key) -> std::string_view {
    const auto added = source.added.find(key);
    if (added != source.added.end()) return added->second;
    return (is_service ? source.object : source.pod()).annotations().find(key).value_or("");
  };
  std::vector<ScrapeTarget> targets;
  const std::string scrape(kube::scrape_annotation);
  if (value_of(scrape) != "true" && value_of("prometheus.io/scrape_slow") != "true") return targets;
  const std::string_view port_annotation = value_of("prometheus.io/port");
  std::int64_t number = 0;
  if (std::ranges::all_of(port_annotation, is_digit))
    std::from_chars(port_annotation.data(), port_annotation.data() + port_annotation.size(),
                    number);
  if (number > 0) ports = {number};
  ports.erase(0);
  const Mechanism service_mechanism =
      source.added.contains(scrape) ? Mechanism::added_annotations : Mechanism::service_annotations;
  for (const std::int64_t port : ports)
    targets.push_back({is_service ? service_mechanism : Mechanism::pod_annotations, &source,
                       is_service ? &source : nullptr, port,
                       value_of("prometheus.io/scheme") == "https",
                       metrics_path_or_default(value_of("prometheus.io/path"))});
  return targets;
}

ScrapeTarget target_from_endpoint(const ScrapeObject& monitor, kube::JsonValue endpoint,
                                  const ScrapeObject* service, std::int64_t port) {
  return {service != nullptr ? Mechanism::service_monitor : Mechanism::pod_monitor,
          &monitor,
          service,
          port,
          lower_case(endpoint["scheme"].string_or_empty()) == "https",
          metrics_path_or_default(endpoint["path"].string_or_empty())};
}

bool pod_endpoint_selects_port(kube::JsonValue endpoint, kube::JsonValue port) {
  for (const char* key : {"port", "portNumber", "targetPort"}) {
    if (const auto name = endpoint[key].string())
      return matches_port_name(*name, port["name"].string_or_empty());
    if (const auto number = endpoint[key].integer()) return container_port_number(port) == number;
  }
  return portless_endpoint_scrapes_all_ports(endpoint);
}

}  // namespace

std::vector<NamespaceOrAll> selected_namespaces(const kube::Object& selecting_object) {
  const auto names = selecting_object.json()["spec"]["namespaceSelector"];
  if (names["any"].boolean().value_or(false)) return {std::nullopt};
  std::vector<NamespaceOrAll> namespaces;
  for (const auto& [i, name] : names["matchNames"]) namespaces.emplace_back(name.string_or_empty());
  if (namespaces.empty()) namespaces.emplace_back(selecting_object.namespace_name());
  return namespaces;
}

bool monitor_selects(const kube::Object& monitor, std::string_view namespace_name,
                     const kube::StringMap& labels) {
  const auto includes_namespace = [&](NamespaceOrAll selected) {
    return !selected || selected == namespace_name;
  };
  return std::ranges::any_of(selected_namespaces(monitor), includes_namespace) &&
         kube::matches(kube::read_label_selector(monitor.json()["spec"]["selector"]), labels);
}

bool is_endpoint_for(kube::JsonValue endpoint, const kube::ServicePort& port, std::int64_t pod_port,
                     std::string_view pod_port_name) {
  if (const auto name = endpoint["port"].string()) return matches_port_name(*name, port.name);
  const auto target = endpoint["targetPort"];
  if (const auto name = target.string()) return matches_port_name(*name, pod_port_name);
  if (const auto number = target.integer()) return number == pod_port;
  return portless_endpoint_scrapes_all_ports(endpoint);
}

bool selects_pods(const ScrapeObject& service, const ScrapeObject& workload) {
  const auto selector = service.object.json()["spec"]["selector"];
  const kube::Object pod = workload.pod();
  for (const auto& [key, value] : selector)
    if (pod.labels().find(key) != value.string()) return false;
  return selector.size_hint() > 0;
}

std::vector<ScrapeTarget> scrape_targets_via_service(
    const ScrapeObject& service, const ScrapeObject* workload,
    std::span<const ScrapeObject* const> monitors) {
  auto ports = service.object.service_ports();
  std::erase_if(ports, [&](const kube::ServicePort& service_port) {
    return !service_port.can_serve_http() || resolve_target_port(service_port, workload) == 0;
  });
  std::set<std::int64_t> numbers;
  for (const kube::ServicePort& port : ports) numbers.insert(resolve_target_port(port, workload));
  std::vector<ScrapeTarget> targets = targets_from_annotations(service, numbers);
  for (const ScrapeObject* monitor : monitors) {
    if (!monitor_selects(monitor->object, service.object.namespace_name(), service.object.labels()))
      continue;
    for (const auto& [i, endpoint] : monitor->object.json()["spec"]["endpoints"])
      for (const kube::ServicePort& port : ports)
        if (const auto number = resolve_target_port(port, workload);
            is_endpoint_for(endpoint, port, number, target_port_name(port, workload)))
          targets.push_back(target_from_endpoint(*monitor, endpoint, &service, number));
  }
  return targets;
}

std::vector<ScrapeTarget> scrape_targets_without_service(
    const ScrapeObject& workload, std::span<const ScrapeObject* const> monitors) {
  const auto ports = container_ports(workload);
  std::set<std::int64_t> numbers;
  for (const kube::JsonValue port : ports) numbers.insert(container_port_number(port));
  std::vector<ScrapeTarget> targets = targets_from_annotations(workload, numbers);
  for (const ScrapeObject* monitor : monitors) {
    if (!monitor_selects(monitor->object, workload.object.namespace_name(),
                         workload.pod().labels()))
      continue;
    for (const auto& [i, endpoint] : monitor->object.json()["spec"]["podMetricsEndpoints"])
      for (const kube::JsonValue port : ports)
        if (pod_endpoint_selects_port(endpoint, port))
          targets.push_back(
              target_from_endpoint(*monitor, endpoint, nullptr, container_port_number(port)));
  }
  return targets;
}

}  // namespace tempo_admission::check
