#include "tempo_admission/check/endpoints.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "check/scrape_targets.hpp"
#include "check/selector_index.hpp"

namespace tempo_admission::check {
namespace {

constexpr std::int64_t memberlist_port = 7946;

std::int64_t pod_port(const kube::ServicePort& port) {
  const auto target = port.target_port.value_or(0);
  return target != 0 ? target : port.port;
}

std::string or_else(std::string_view text, std::string_view otherwise) {
  return std::string(text.empty() ? otherwise : text);
}

std::string annotation(const kube::Object& service, std::string_view key) {
  return std::string(service.annotations().find(key).value_or(""));
}

Endpoint endpoint_of(const kube::Object& service, const kube::ServicePort& port) {
  return {.namespace_name = std::string(service.namespace_name()),
          .service = std::string(service.name()),
          .port_name = std::string(port.name),
          .port = pod_port(port)};
}

std::vector<kube::ServicePort> http_ports(const kube::Object& service) {
  auto ports = service.service_ports();
  std::erase_if(ports, [](const kube::ServicePort& port) { return !port.can_serve_http(); });
  return ports;
}

// With `port`, Prometheus replaces that of the target; without it, it scrapes each one.
std::vector<Endpoint> by_annotation(const kube::Object& service) {
  if (annotation(service, "prometheus.io/scrape") != "true") return {};
  auto wanted = annotation(service, "prometheus.io/port");
  if (wanted.find_first_not_of("0123456789") != std::string::npos) wanted.clear();  // ignored
  std::vector<Endpoint> endpoints;
  for (const auto& port : http_ports(service))
    if (pod_port(port) != memberlist_port &&
        (wanted.empty() || wanted == std::to_string(pod_port(port))))
      endpoints.push_back(endpoint_of(service, port));
  const bool is_port = !wanted.empty() && wanted.size() < 6;
  if (endpoints.empty() && is_port && wanted != std::to_string(memberlist_port)) {
    endpoints.push_back(endpoint_of(service, {}));
    endpoints.back().port = std::stoll(wanted);
  }
  for (Endpoint& endpoint : endpoints) {
    endpoint.path = or_else(annotation(service, "prometheus.io/path"), "/metrics");
    endpoint.scheme = or_else(annotation(service, "prometheus.io/scheme"), "http");
    endpoint.scraped_by = {std::string(by_annotations)};
  }
  return endpoints;
}

std::vector<Endpoint> by_monitor(const kube::Object& monitor, const kube::Object& service) {
  const auto spec = monitor.json()["spec"];
  if (!monitor_selects(monitor, service.namespace_name(), service.labels())) return {};
  std::vector<Endpoint> endpoints;
  for (const auto& [key, wanted] : spec["endpoints"])
    for (const auto& port : http_ports(service)) {
      if (!is_endpoint_for(wanted, port, pod_port(port), port.target_name)) continue;
      auto endpoint = endpoint_of(service, port);
      endpoint.path = or_else(wanted["path"].string_or_empty(), "/metrics");
      endpoint.scheme = or_else(wanted["scheme"].string_or_empty(), "http");
      endpoint.scraped_by = {"ServiceMonitor " + std::string(monitor.name())};
      endpoints.push_back(std::move(endpoint));
    }
  return endpoints;
}

// Two ways to the same metrics are one endpoint.
void merge(std::vector<Endpoint>& endpoints, std::vector<Endpoint> more) {
  for (Endpoint& endpoint : more) {
    const auto known = std::ranges::find_if(endpoints, [&](const Endpoint& other) {
      return other.port == endpoint.port && other.path == endpoint.path;
    });
    if (known == endpoints.end())
      endpoints.push_back(std::move(endpoint));
    else
      known->scraped_by.push_back(std::move(endpoint.scraped_by.front()));
  }
}

// The port that most likely serves metrics.
kube::ServicePort metrics_port(const kube::Object& service) {
  const auto ports = http_ports(service);
  const auto named = std::ranges::find_if(ports, [](const kube::ServicePort& port) {
    return port.name.find("metrics") != std::string_view::npos || port.name == "http";
  });
  if (named != ports.end()) return *named;
  return ports.empty() ? kube::ServicePort{} : ports.front();
}

bool is_headless(const kube::Object& service) {
  return service.json()["spec"]["clusterIP"].string_or_empty() == "None";
}

bool have_same_pods(const kube::Object& a, const kube::Object& b) {
  const auto wanted = a.json()["spec"]["selector"];
  const auto other = b.json()["spec"]["selector"];
  if (wanted.size_hint() == 0 || wanted.size_hint() != other.size_hint()) return false;
  for (const auto& [key, value] : wanted)
    if (other[key].string() != value.string()) return false;
  return a.namespace_name() == b.namespace_name();
}

std::string why_nobody(const kube::Object& service, const std::string& twin) {
  if (!twin.empty()) return "headless, with the same pods as " + twin;
  const auto ports = http_ports(service);
  const bool is_gossip = std::ranges::all_of(
      ports, [](const kube::ServicePort& port) { return pod_port(port) == memberlist_port; });
  if (ports.empty()) return "it has no TCP port";
  if (is_gossip) return "port 7946 speaks memberlist, not HTTP";
  const auto scrape = annotation(service, "prometheus.io/scrape");
  if (scrape == "true")
    return "prometheus.io/port is \"" + annotation(service, "prometheus.io/port") + '"';
  if (!scrape.empty()) return "prometheus.io/scrape is \"" + scrape + '"';
  return "no annotation asks for it, and no ServiceMonitor selects it";
}

}  // namespace

void RenderedObjects::add(std::string json) {
  Parsed parsed;
  const auto value = parsed.reader.read({json, 0});
  if (!value) return;
  parsed.object = kube::Object(*value);
  const auto kind = (*value)["kind"].string_or_empty();
  if (kind == "Service")
    services_.push_back(std::move(parsed));
  else if (kind == "ServiceMonitor")
    monitors_.push_back(std::move(parsed));
}

void RenderedObjects::add(RenderedObjects others) {
  std::move(others.services_.begin(), others.services_.end(), std::back_inserter(services_));
  std::move(others.monitors_.begin(), others.monitors_.end(), std::back_inserter(monitors_));
}

std::vector<Endpoint> RenderedObjects::endpoints() const {
  SelectorIndex monitors;
  SelectorIndex services;
  for (const Parsed& one : monitors_) monitors.add(one.object);
  for (const Parsed& one : services_) services.add(one.object);
  const auto name_of_twin = [&](const kube::Object& service) {
    if (!is_headless(service)) return std::string();
    const kube::StringMap selector(service.json()["spec"]["selector"]);
    for (const std::size_t number : services.candidates(service.namespace_name(), selector))
      if (const kube::Object& other = services_[number].object;
          !is_headless(other) && have_same_pods(service, other))
        return std::string(other.name());
    return std::string();
  };
  std::vector<Endpoint> all;
  for (const Parsed& one : services_) {
    const kube::Object& service = one.object;
    auto own = by_annotation(service);
    for (const std::size_t number : monitors.candidates(service.namespace_name(), service.labels()))
      merge(own, by_monitor(monitors_[number].object, service));
    if (own.empty()) {
      own.push_back(endpoint_of(service, metrics_port(service)));
      own.back().reason = why_nobody(service, name_of_twin(service));
    }
    std::ranges::move(own, std::back_inserter(all));
  }
  return all;
}

}  // namespace tempo_admission::check
