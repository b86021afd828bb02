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

std::int64_t number_of_port(kube::JsonValue port) {
  return port["containerPort"].integer().value_or(0);
}

// 0 if the pods have no port of the target's name.
std::int64_t port_behind(const kube::ServicePort& port, const ScrapeObject* workload) {
  if (const auto number = port.target_port.value_or(0); number != 0) return number;
  if (port.target_name.empty() || workload == nullptr) return port.port;
  for (const kube::JsonValue one : container_ports(*workload))
    if (one["name"].string() == port.target_name) return number_of_port(one);
  return 0;
}

std::string_view name_of_pod_port(const kube::ServicePort& port, const ScrapeObject* workload) {
  if (workload != nullptr)
    for (const kube::JsonValue one : container_ports(*workload))
      if (number_of_port(one) == port_behind(port, workload)) return one["name"].string_or_empty();
  return port.target_name;
}

// The operator makes the name a pattern of Prometheus. Source: its pkg/prometheus/promcfg.go, 0.93.
bool is_port_named(std::string_view pattern, std::string_view name) {
  if (pattern == name) return true;
  const bool is_plain =
      std::ranges::all_of(pattern, [](char c) { return is_letter_or_digit(c) || c == '-'; });
  return !is_plain && RE2::FullMatch(std::string(name), RE2(std::string(pattern), RE2::Quiet));
}

// An endpoint without a port takes all ports. Its relabelings may choose among them, as Istio's do.
bool takes_every_port(kube::JsonValue endpoint) {
  return endpoint["relabelings"].size_hint() == 0;
}

std::string path_or_default(std::string_view path) {
  return std::string(path.empty() ? "/metrics" : path);
}

// Without a number in prometheus.io/port, each of `ports` is a target.
std::vector<ScrapeTarget> by_annotations_of(const ScrapeObject& source,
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
  const std::string_view named = value_of("prometheus.io/port");
  std::int64_t number = 0;
  if (std::ranges::all_of(named, is_digit))
    std::from_chars(named.data(), named.data() + named.size(), number);
  if (number > 0) ports = {number};
  ports.erase(0);
  const Mechanism of_service =
      source.added.contains(scrape) ? Mechanism::added_annotations : Mechanism::service_annotations;
  for (const std::int64_t port : ports)
    targets.push_back({is_service ? of_service : Mechanism::pod_annotations, &source,
                       is_service ? &source : nullptr, port,
                       value_of("prometheus.io/scheme") == "https",
                       path_or_default(value_of("prometheus.io/path"))});
  return targets;
}

ScrapeTarget by_endpoint(const ScrapeObject& monitor, kube::JsonValue endpoint,
                         const ScrapeObject* service, std::int64_t port) {
  return {service != nullptr ? Mechanism::service_monitor : Mechanism::pod_monitor,
          &monitor,
          service,
          port,
          lower_case(endpoint["scheme"].string_or_empty()) == "https",
          path_or_default(endpoint["path"].string_or_empty())};
}

bool is_pod_endpoint_for(kube::JsonValue endpoint, kube::JsonValue port) {
  for (const char* key : {"port", "portNumber", "targetPort"}) {
    if (const auto name = endpoint[key].string())
      return is_port_named(*name, port["name"].string_or_empty());
    if (const auto number = endpoint[key].integer()) return number_of_port(port) == number;
  }
  return takes_every_port(endpoint);
}

}  // namespace

std::vector<NamespaceOrAll> selected_namespaces(const kube::Object& selecting) {
  const auto names = selecting.json()["spec"]["namespaceSelector"];
  if (names["any"].boolean().value_or(false)) return {std::nullopt};
  std::vector<NamespaceOrAll> reached;
  for (const auto& [i, name] : names["matchNames"]) reached.emplace_back(name.string_or_empty());
  if (reached.empty()) reached.emplace_back(selecting.namespace_name());
  return reached;
}

bool monitor_selects(const kube::Object& monitor, std::string_view namespace_name,
                     const kube::StringMap& labels) {
  const auto has_object = [&](NamespaceOrAll reached) {
    return !reached || reached == namespace_name;
  };
  return std::ranges::any_of(selected_namespaces(monitor), has_object) &&
         kube::matches(kube::read_label_selector(monitor.json()["spec"]["selector"]), labels);
}

bool is_endpoint_for(kube::JsonValue endpoint, const kube::ServicePort& port, std::int64_t pod_port,
                     std::string_view pod_port_name) {
  if (const auto name = endpoint["port"].string()) return is_port_named(*name, port.name);
  const auto target = endpoint["targetPort"];
  if (const auto name = target.string()) return is_port_named(*name, pod_port_name);
  if (const auto number = target.integer()) return number == pod_port;
  return takes_every_port(endpoint);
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
  std::erase_if(ports, [&](const kube::ServicePort& one) {
    return !one.can_serve_http() || port_behind(one, workload) == 0;
  });
  std::set<std::int64_t> numbers;
  for (const kube::ServicePort& port : ports) numbers.insert(port_behind(port, workload));
  std::vector<ScrapeTarget> targets = by_annotations_of(service, numbers);
  for (const ScrapeObject* monitor : monitors) {
    if (!monitor_selects(monitor->object, service.object.namespace_name(), service.object.labels()))
      continue;
    for (const auto& [i, endpoint] : monitor->object.json()["spec"]["endpoints"])
      for (const kube::ServicePort& port : ports)
        if (const auto number = port_behind(port, workload);
            is_endpoint_for(endpoint, port, number, name_of_pod_port(port, workload)))
          targets.push_back(by_endpoint(*monitor, endpoint, &service, number));
  }
  return targets;
}

std::vector<ScrapeTarget> direct_scrape_targets(const ScrapeObject& workload,
                                                std::span<const ScrapeObject* const> monitors) {
  const auto ports = container_ports(workload);
  std::set<std::int64_t> numbers;
  for (const kube::JsonValue port : ports) numbers.insert(number_of_port(port));
  std::vector<ScrapeTarget> targets = by_annotations_of(workload, numbers);
  for (const ScrapeObject* monitor : monitors) {
    if (!monitor_selects(monitor->object, workload.object.namespace_name(),
                         workload.pod().labels()))
      continue;
    for (const auto& [i, endpoint] : monitor->object.json()["spec"]["podMetricsEndpoints"])
      for (const kube::JsonValue port : ports)
        if (is_pod_endpoint_for(endpoint, port))
          targets.push_back(by_endpoint(*monitor, endpoint, nullptr, number_of_port(port)));
  }
  return targets;
}

}  // namespace tempo_admission::check
