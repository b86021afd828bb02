// What an installation shows to its neighbours. Knows nothing of other installations.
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

// What Tempo runs with.
struct Process {
  const Value* config = nullptr;
  std::vector<TempoContainer> containers = {};
};

// `otherwise` is for no text at all; a variable gives 0.
std::int64_t last_number(const std::string& text, std::size_t otherwise) {
  const auto last = text.substr(text.rfind(':') + 1);
  return static_cast<std::int64_t>(text.empty() ? otherwise : parse_index(last).value_or(0));
}

const Value* mapping_on_line(const Value& value, std::uint32_t line, const Documents& documents) {
  if (!value.members.empty() && documents.place(value).line == line) return &value;
  for (const Value& item : value.items)
    if (const Value* found = mapping_on_line(item, line, documents)) return found;
  for (const Member& member : value.members)
    if (const Value* found = mapping_on_line(member.value, line, documents)) return found;
  return nullptr;
}

// A file may have thousands of releases, so only the document with this line is searched.
const Value& document_at(const Place& place, Documents& documents) {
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

// Has the name and the namespace of the release. Flux puts a target namespace before that name.
ServiceEndpoint release_endpoint(const InstallationDraft& found, Documents& documents) {
  const Installation& one = found.installation;
  ServiceEndpoint endpoint{.kind = ServiceEndpoint::Kind::of_chart,
                           .name = one.tool == Tool::values ? "tempo" : one.name};
  for (const Value* object : helm::objects_in(document_at(found.declared, documents))) {
    const Value* own = mapping_on_line(*object, found.declared.line, documents);
    if (own == nullptr) continue;
    const auto target = text_at(*object, "spec.targetNamespace");
    if (one.tool == Tool::flux && !target.empty()) endpoint.name.insert(0, target + '-');
    endpoint.name =
        text_at_or(*own, "releaseName", text_at_or(*own, "helm.releaseName", endpoint.name));
    endpoint.namespace_name = text_at_or(*own, "namespace", target_namespace(*object));
  }
  if (endpoint.namespace_name.empty()) endpoint.namespace_name = found.declared.namespace_name;
  return endpoint;
}

// The first of a container's ports is that for HTTP. The gateway is not an endpoint: it has its own
// ports, and may name the tenant.
std::vector<ServiceEndpoint> chart_endpoints(ServiceEndpoint endpoint, const Value& values,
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
  frontend.targets[last_number(http, 0)] = ports[0].number;
  frontend.pods = last_number(text_at(values, "queryFrontend.replicas"), 1);
  return {endpoint, frontend};
}

void add_names_of_other_chart(const ServiceEndpoint& named,
                              std::vector<ServiceEndpoint>& endpoints) {
  if (endpoints.size() == 2) {
    endpoints.emplace_back(named).suggested_service = in_quotes(endpoints[0].name) +
                                                      " for spans, and " +
                                                      in_quotes(endpoints[1].name) + " for queries";
  } else if (endpoints.size() == 1) {
    for (const char* suffix : {"-distributor", "-query-frontend", "-gateway"}) {
      endpoints.emplace_back(named).name += suffix;
      endpoints.back().suggested_service = in_quotes(named.name);
    }
  }
}

// Only the names are known of them.
std::vector<ServiceEndpoint> possible_endpoints(const ServiceEndpoint& endpoint) {
  std::vector<ServiceEndpoint> endpoints;
  for (const char* suffix : {"", "-distributor", "-query-frontend"})
    endpoints.emplace_back(endpoint).name += suffix;
  return endpoints;
}

// Null unless the chart's release and all that it makes of the values are known.
const helm::TenantFile* known_config(const RenderedRelease& release) {
  const helm::TenantFiles& made = release.made;
  const auto is_variable = [](const Gap& gap) { return gap.kind == GapKind::variable; };
  if (release.installation.tool == Tool::values || !made.unread.empty() || made.configs.empty() ||
      !std::ranges::all_of(release.values_gaps, is_variable))
    return nullptr;
  const helm::TenantFile& config = made.configs.front().back();
  return config.chart.empty() ? nullptr : &config;
}

// The tree borrows from the file and from `documents`.
Value tree_of_config(const helm::TenantFile& config, Documents& documents) {
  if (!config.origin) return documents.texts().read_made(config.text, {});
  auto parsed = documents.texts().read(config.text, *config.origin);
  return parsed ? std::move(parsed->back()) : Value();
}

std::map<std::int64_t, AddressUse> listeners_of(const Process& process, const std::string& tag) {
  const auto written = [&](std::string_view path) -> std::optional<std::string> {
    if (find_path(*process.config, path) == nullptr) return std::nullopt;
    return text_at(*process.config, path);
  };
  std::optional<tempo::Version> version;
  if (const auto parsed = tempo::parse_version(tag)) version = parsed->version;
  const tempo::ClientPorts ports = tempo::client_ports(written, process.containers, version);
  std::map<std::int64_t, AddressUse> listeners;
  if (ports.http) listeners[*ports.http] = AddressUse::query;
  if (ports.otlp_grpc) listeners[*ports.otlp_grpc] = AddressUse::otlp_grpc;
  if (ports.otlp_http) listeners[*ports.otlp_http] = AddressUse::otlp_http;
  listeners.erase(0);
  return listeners;
}

// Enterprise Traces takes the tenant from a token.
bool clients_need_tenant(const Process& process) {
  const Value& config = *process.config;
  tempo::ConfigExcerpt excerpt;
  for (const std::string_view field : tempo::multitenancy_fields)
    excerpt.add(field, is_listed(text_at(config, field), "true True yes on"));
  const tempo::EffectiveConfig effective = excerpt.effective_config(process.containers);
  const bool is_enterprise = find_member(config, "auth") || find_member(config, "license");
  return !is_enterprise && effective.multitenancy().is_on() && !effective.has_unknown_flags();
}

// A `tls` without a certificate may be a variable, or be refused.
std::map<AddressUse, bool> tls_of_receivers(const Value& config) {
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

// Without a cluster IP, each port leads to itself.
void add_settings(const Process& process, const std::string& tag, ServiceEndpoint& endpoint) {
  endpoint.needs_tenant = clients_need_tenant(process);
  endpoint.has_tls = tls_of_receivers(*process.config);
  endpoint.listeners = listeners_of(process, tag);
  if (endpoint.kind < ServiceEndpoint::Kind::headless) return;
  endpoint.targets.clear();
  for (const auto& [port, use] : endpoint.listeners) endpoint.targets[port] = port;
}

// A single binary does not gossip, and has its query-frontend in the same process.
std::vector<AddressReference> own_addresses(const Process& process, const Place& place,
                                            const Documents& documents) {
  const Value& config = *process.config;
  std::vector<AddressReference> own;
  const auto add = [&](AddressUse use, const Value* address) {
    if (address == nullptr) return;
    AddressReference& reference = own.emplace_back(parse_address(use, *address, {}, documents));
    if (reference.place.file.empty()) reference.place = place;  // the chart has written it
  };
  tempo::ConfigExcerpt excerpt;
  excerpt.add("target", text_at_or(config, "target", "all"));
  if (process.containers.empty() || excerpt.effective_config(process.containers).is_single_binary())
    return own;
  add(AddressUse::frontends, find_path(config, "querier.frontend_worker.frontend_address"));
  for (const Value& member : items_at(config, "memberlist.join_members"))
    add(AddressUse::members, &member);
  add(AddressUse::ring, find_unlabelled_ring(config));
  return own;
}

// A name is looked up in the namespace of the Tempo, which its endpoints know best.
void add_remote_writes(const Installation& one, const Value& config, const Documents& documents,
                       ExposedServices& exposed) {
  const std::string& space = exposed.endpoints.empty() ? one.place.namespace_name
                                                       : exposed.endpoints.front().namespace_name;
  for (const Value& target : items_at(config, "metrics_generator.storage.remote_write")) {
    const Value* url = find_member(target, "url");
    if (url == nullptr || has_any_path(target, {"proxy_url"})) continue;
    AddressReference write = parse_address(AddressUse::remote_write, *url, space, documents);
    if (one.tool == Tool::compose && write.is_in_cluster) continue;
    write.is_in_cluster = one.tool != Tool::compose;
    if (write.place.file.empty()) {  // the chart has written it
      write.place.file = one.place.file;
      write.place.line = one.place.line;
    }
    exposed.addresses.push_back(std::move(write));
  }
}

ExposedServices described_services(const Installation& one, const Process& process,
                                   std::vector<ServiceEndpoint> endpoints,
                                   const Documents& documents) {
  const auto lacks = [&](GapKind kind) {
    return std::ranges::count(one.gaps, kind, &Gap::kind) > 0;
  };
  const bool is_known = process.config && !process.config->members.empty() &&
                        !lacks(GapKind::values) && !lacks(GapKind::patch);
  for (ServiceEndpoint& endpoint : endpoints) {
    endpoint.place = one.place;
    endpoint.is_known =
        is_known || (endpoint.kind == ServiceEndpoint::Kind::cluster_ip && !lacks(GapKind::patch));
    if (is_known) add_settings(process, one.tempo_version, endpoint);
  }
  ExposedServices exposed{.place = one.place,
                          .endpoints = std::move(endpoints),
                          .is_known = is_known,
                          .is_output = one.exposed.is_output};
  if (is_known && one.tool != Tool::compose)
    exposed.addresses = own_addresses(process, one.place, documents);
  if (is_known) add_remote_writes(one, *process.config, documents, exposed);
  return exposed;
}

}  // namespace

ExposedServices describe_declared_services(const InstallationDraft& found, Documents& documents) {
  const Installation& one = found.installation;
  if (one.release) return {.place = one.place, .endpoints = {release_endpoint(found, documents)}};
  Process process{.config = documents.find(found.config)};
  for (const WorkloadContainer& reader : one.readers) process.containers.push_back(reader.process);
  return described_services(one, process, found.endpoints, documents);
}

ExposedServices find_release_services(const RenderedRelease& release, Documents& documents) {
  const Installation& one = release.installation;
  if (one.exposed.endpoints.empty()) return {};
  const Value none{};
  const Value* of_subchart = find_path(release.values.merged, one.release->subchart);
  const Value& values = of_subchart == nullptr ? none : *of_subchart;
  ServiceEndpoint endpoint = one.exposed.endpoints.front();
  endpoint.name = helm_fullname(endpoint.name, values);
  const helm::TenantFile* config = known_config(release);
  if (config == nullptr)
    return described_services(one, {}, possible_endpoints(endpoint), documents);
  const Value tree = tree_of_config(*config, documents);
  const Process process{.config = &tree, .containers = config->tempo.containers};
  auto endpoints = chart_endpoints(endpoint, values, *config);
  if (items_at(values, "extraObjects").empty()) add_names_of_other_chart(endpoint, endpoints);
  return described_services(one, process, std::move(endpoints), documents);
}

}  // namespace tempo_admission::discovery
