// Computes the Services and addresses of a single installation.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/installations/chart_access.hpp"
#include "discovery/installations/draft.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/client_addresses.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/links.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/tempo/config_excerpt.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/listening.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

// The configuration and the containers with which Tempo runs.
struct TempoProcess {
  const Value* config = nullptr;
  std::vector<TempoContainer> containers = {};
};

// Parses the number after the last colon, such as a port. Returns `fallback` for an empty string,
// and 0 for anything that is not a number, such as a variable.
std::int64_t parse_trailing_number(const std::string& text, std::size_t fallback) {
  const auto last = text.substr(text.rfind(':') + 1);
  return static_cast<std::int64_t>(text.empty() ? fallback : parse_index(last).value_or(0));
}

const Value* find_mapping_on_line(const Value& value, std::uint32_t line,
                                  const Documents& documents) {
  if (!value.members.empty() && documents.place(value).line == line) return &value;
  for (const Value& item : value.items)
    if (const Value* found = find_mapping_on_line(item, line, documents)) return found;
  for (const Member& member : value.members)
    if (const Value* found = find_mapping_on_line(member.value, line, documents)) return found;
  return nullptr;
}

// Returns the YAML document that contains `place`. This narrows the caller's search, because a file
// may have thousands of releases.
const Value& find_document_at(const Place& place, Documents& documents) {
  static const Value none{};
  const Value* last = &none;
  const Documents::Parsed& parsed = documents.parsed(place.file);
  for (std::size_t i = 0; parsed && i < parsed->size(); ++i) {
    const Value& document = (*parsed)[i];
    if (document.members.empty() && document.items.empty()) continue;
    if (documents.place(document).line > place.line) break;
    last = &document;
  }
  return *last;
}

// Returns an endpoint with the release's name and namespace. Flux prefixes the name with the target
// namespace.
ServiceEndpoint make_endpoint_named_after_release(const InstallationDraft& draft,
                                                  Documents& documents) {
  const Installation& installation = draft.installation;
  ServiceEndpoint endpoint{.kind = ServiceEndpoint::Kind::of_chart,
                           .name = installation.tool == Tool::values ? "tempo" : installation.name};
  for (const Value* object : helm::objects_in(find_document_at(draft.declared_place, documents))) {
    const Value* declaration = find_mapping_on_line(*object, draft.declared_place.line, documents);
    if (declaration == nullptr) continue;
    const auto target = text_at(*object, "spec.targetNamespace");
    if (installation.tool == Tool::flux && !target.empty()) endpoint.name.insert(0, target + '-');
    endpoint.name = text_at_or(*declaration, "releaseName",
                               text_at_or(*declaration, "helm.releaseName", endpoint.name));
    endpoint.namespace_name = text_at_or(*declaration, "namespace", target_namespace(*object));
  }
  if (endpoint.namespace_name.empty())
    endpoint.namespace_name = draft.declared_place.namespace_name;
  return endpoint;
}

// Returns the Services that the chart creates. A container's first port is its HTTP port. The
// gateway is left out, because it has separate ports and may set the tenant header.
std::vector<ServiceEndpoint> build_chart_service_endpoints(ServiceEndpoint endpoint,
                                                           const Value& values,
                                                           const helm::TenantFile& config) {
  if (config.tempo.containers.empty() || config.tempo.containers[0].ports.empty()) return {};
  const auto& ports = config.tempo.containers[0].ports;
  ServiceEndpoint frontend = endpoint;
  for (const ExposedPort& port : ports)
    if (port.is_of_chart) endpoint.targets[port.number] = port.number;
  for (const TempoContainer& container : config.tempo.containers)
    if (container.is_scaled_to_zero() &&
        is_one_of(container.value_of("target"), {"", "distributor"}))
      endpoint.pods = 0;
  if (!config.chart.starts_with("tempo-distributed")) return {endpoint};
  endpoint.name += "-distributor";
  frontend.name += "-query-frontend";
  const auto http =
      text_at_or(values, "queryFrontend.service.httpMetricsPort", std::to_string(ports[0].number));
  frontend.targets[parse_trailing_number(http, 0)] = ports[0].number;
  frontend.pods = parse_trailing_number(text_at(values, "queryFrontend.replicas"), 1);
  return {endpoint, frontend};
}

void add_commonly_mistaken_service_names(const ServiceEndpoint& base_endpoint,
                                         std::vector<ServiceEndpoint>& endpoints) {
  if (endpoints.size() == 2) {
    endpoints.emplace_back(base_endpoint).suggested_service =
        in_quotes(endpoints[0].name) + " for spans, and " + in_quotes(endpoints[1].name) +
        " for queries";
  } else if (endpoints.size() == 1) {
    for (const char* suffix : {"-distributor", "-query-frontend", "-gateway"}) {
      endpoints.emplace_back(base_endpoint).name += suffix;
      endpoints.back().suggested_service = in_quotes(base_endpoint.name);
    }
  }
}

// Returns the Services that either chart could create. Only their names are known.
std::vector<ServiceEndpoint> guess_endpoints_for_unknown_chart(const ServiceEndpoint& endpoint) {
  std::vector<ServiceEndpoint> endpoints;
  for (const char* suffix : {"", "-distributor", "-query-frontend"})
    endpoints.emplace_back(endpoint).name += suffix;
  return endpoints;
}

// Returns the tempo.yaml that the chart generates. Returns null if the chart version is unknown, or
// if anything other than a variable is unknown in the values or in the generated files.
const helm::TenantFile* find_generated_tempo_yaml(const RenderedRelease& release) {
  const helm::TenantFiles& rendered_files = release.rendered_files;
  const auto is_variable = [](const Gap& gap) { return gap.kind == GapKind::variable; };
  if (release.installation.tool == Tool::values || !rendered_files.unread.empty() ||
      rendered_files.configs.empty() || !std::ranges::all_of(release.values_gaps, is_variable))
    return nullptr;
  const helm::TenantFile& config = rendered_files.configs.front().back();
  // What Helm has rendered is more certain than the nearest record of a newer chart.
  const bool is_superseded =
      release.installation.is_rendered && !config.assumptions.release.empty();
  return config.chart.empty() || is_superseded ? nullptr : &config;
}

// Parses the rendered tempo.yaml. The result borrows from `config` and `documents`.
Value parse_config_tree(const helm::TenantFile& config, Documents& documents) {
  if (!config.origin) return documents.texts().read_made(config.text, {});
  auto parsed = documents.texts().read(config.text, *config.origin);
  return parsed ? std::move(parsed->back()) : Value();
}

std::map<std::int64_t, AddressUse> find_listening_ports(const TempoProcess& process,
                                                        const std::string& tag) {
  const auto find_setting = [&](std::string_view path) -> std::optional<std::string> {
    if (find_path(*process.config, path) == nullptr) return std::nullopt;
    return text_at(*process.config, path);
  };
  std::optional<tempo::Version> version;
  if (const auto parsed = tempo::parse_version(tag)) version = parsed->version;
  const tempo::ClientPorts ports = tempo::client_ports(find_setting, process.containers, version);
  std::map<std::int64_t, AddressUse> listeners;
  if (ports.http) listeners[*ports.http] = AddressUse::query;
  if (ports.otlp_grpc) listeners[*ports.otlp_grpc] = AddressUse::otlp_grpc;
  if (ports.otlp_http) listeners[*ports.otlp_http] = AddressUse::otlp_http;
  listeners.erase(0);
  return listeners;
}

// Returns whether clients must send a tenant header. Grafana Enterprise Traces takes the tenant
// from a token instead.
bool clients_need_tenant(const TempoProcess& process) {
  const Value& config = *process.config;
  tempo::ConfigExcerpt excerpt;
  for (const std::string_view field : tempo::multitenancy_fields)
    excerpt.add(field, is_listed(text_at(config, field), "true True yes on"));
  const tempo::EffectiveConfig effective = excerpt.effective_config(process.containers);
  const bool is_enterprise = find_member(config, "auth") || find_member(config, "license");
  return !is_enterprise && effective.multitenancy().is_on() && !effective.has_unknown_flags();
}

// Returns whether each OTLP receiver uses TLS. A `tls` block without a certificate may be a
// variable or a mistake, so its receiver is left out as unknown.
std::map<AddressUse, bool> read_receiver_tls(const Value& config) {
  std::map<AddressUse, bool> has_tls;
  for (const auto& [use, protocol] :
       {std::pair(AddressUse::otlp_grpc, "grpc"), {AddressUse::otlp_http, "http"}}) {
    const Value* tls =
        find_path(config, "distributor.receivers.otlp.protocols." + std::string(protocol) + ".tls");
    if (tls == nullptr || has_any_path(*tls, {"cert_file", "cert_pem"}))
      has_tls[use] = tls != nullptr;
  }
  return has_tls;
}

// Copies Tempo's settings into the endpoints. Headless and Compose services do not map ports, so
// each of Tempo's ports maps to itself.
void add_settings(const TempoProcess& process, const std::string& tag,
                  std::vector<ServiceEndpoint>& endpoints) {
  if (endpoints.empty()) return;
  const bool needs_tenant = clients_need_tenant(process);
  const auto has_tls = read_receiver_tls(*process.config);
  const auto listeners = find_listening_ports(process, tag);
  for (ServiceEndpoint& endpoint : endpoints) {
    endpoint.needs_tenant = needs_tenant;
    endpoint.has_tls = has_tls;
    endpoint.listeners = listeners;
    if (endpoint.kind < ServiceEndpoint::Kind::headless) continue;
    endpoint.targets.clear();
    for (const auto& [port, use] : listeners) endpoint.targets[port] = port;
  }
}

// Returns the addresses through which Tempo's components reach each other. A single binary has
// none: it does not gossip, and its query-frontend runs in the same process.
std::vector<AddressReference> find_internal_addresses(const TempoProcess& process,
                                                      const Place& place,
                                                      const Documents& documents) {
  const Value& config = *process.config;
  std::vector<AddressReference> addresses;
  const auto add = [&](AddressUse use, const Value* address) {
    if (address == nullptr) return;
    AddressReference& reference =
        addresses.emplace_back(parse_address(use, *address, {}, documents));
    if (reference.place.file.empty()) reference.place = place;  // generated by the chart
  };
  tempo::ConfigExcerpt excerpt;
  excerpt.add("target", text_at_or(config, "target", "all"));
  if (process.containers.empty() || excerpt.effective_config(process.containers).is_single_binary())
    return addresses;
  add(AddressUse::frontends, find_path(config, "querier.frontend_worker.frontend_address"));
  for (const Value& member : items_at(config, "memberlist.join_members"))
    add(AddressUse::members, &member);
  add(AddressUse::ring, find_join_member_without_cluster_label(config));
  return addresses;
}

// Adds the metrics-generator's remote-write addresses. A host without a namespace resolves in
// Tempo's namespace, which is taken from Tempo's Services if there are any.
void add_remote_writes(const Installation& installation, const Value& config,
                       const Documents& documents, ExposedServices& exposed) {
  const std::string& namespace_name = exposed.endpoints.empty()
                                          ? installation.place.namespace_name
                                          : exposed.endpoints.front().namespace_name;
  for (const Value& target : items_at(config, "metrics_generator.storage.remote_write")) {
    const Value* url = find_member(target, "url");
    if (url == nullptr || has_any_path(target, {"proxy_url"})) continue;
    AddressReference write =
        parse_address(AddressUse::remote_write, *url, namespace_name, documents);
    if (installation.tool == Tool::compose && write.is_in_cluster) continue;
    write.is_in_cluster = installation.tool != Tool::compose;
    if (write.place.file.empty()) {  // generated by the chart
      write.place.file = installation.place.file;
      write.place.line = installation.place.line;
    }
    exposed.addresses.push_back(std::move(write));
  }
}

ExposedServices build_exposed_services(const Installation& installation,
                                       const TempoProcess& process,
                                       std::vector<ServiceEndpoint> endpoints,
                                       const Documents& documents) {
  const auto has_gap = [&](GapKind kind) {
    return std::ranges::count(installation.gaps, kind, &Gap::kind) > 0;
  };
  const bool is_known = process.config && !process.config->members.empty() &&
                        !has_gap(GapKind::values) && !has_gap(GapKind::patch);
  for (ServiceEndpoint& endpoint : endpoints) {
    endpoint.place = installation.place;
    endpoint.is_known = is_known || (endpoint.kind == ServiceEndpoint::Kind::cluster_ip &&
                                     !has_gap(GapKind::patch));
  }
  if (is_known) add_settings(process, installation.tempo_version, endpoints);
  ExposedServices exposed{.place = installation.place,
                          .endpoints = std::move(endpoints),
                          .is_known = is_known,
                          .is_output = installation.exposed.is_output};
  if (is_known && installation.tool != Tool::compose)
    exposed.addresses = find_internal_addresses(process, installation.place, documents);
  if (is_known) add_remote_writes(installation, *process.config, documents, exposed);
  return exposed;
}

}  // namespace

ExposedServices describe_declared_services(const InstallationDraft& draft, Documents& documents) {
  const Installation& installation = draft.installation;
  if (installation.release)
    return {.place = installation.place,
            .endpoints = {make_endpoint_named_after_release(draft, documents)}};
  TempoProcess process{.config = documents.find(draft.config)};
  for (const WorkloadContainer& reader : installation.readers)
    process.containers.push_back(reader.process);
  return build_exposed_services(installation, process, draft.endpoints, documents);
}

ExposedServices find_release_services(const RenderedRelease& release, Documents& documents) {
  const Installation& installation = release.installation;
  if (installation.exposed.endpoints.empty()) return {};
  const Value none{};
  const Value* subchart_values = find_path(release.values.merged, installation.release->subchart);
  const Value& values = subchart_values == nullptr ? none : *subchart_values;
  ServiceEndpoint endpoint = installation.exposed.endpoints.front();
  endpoint.name = helm_fullname(endpoint.name, values);
  const helm::TenantFile* config = find_generated_tempo_yaml(release);
  if (config == nullptr)
    return build_exposed_services(installation, {}, guess_endpoints_for_unknown_chart(endpoint),
                                  documents);
  const Value tree = parse_config_tree(*config, documents);
  const TempoProcess process{.config = &tree, .containers = config->tempo.containers};
  auto endpoints = build_chart_service_endpoints(endpoint, values, *config);
  if (items_at(values, "extraObjects").empty())
    add_commonly_mistaken_service_names(endpoint, endpoints);
  return build_exposed_services(installation, process, std::move(endpoints), documents);
}

}  // namespace tempo_admission::discovery
