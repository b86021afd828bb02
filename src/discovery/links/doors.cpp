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
#include "discovery/installations/found.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/mentions.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/links.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/tempo/config_excerpt.hpp"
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
  return static_cast<std::int64_t>(text.empty() ? otherwise : index_of(last).value_or(0));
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
Door bare_door(const Found& found, Documents& documents) {
  const Installation& one = found.installation;
  Door door{.kind = Door::Kind::of_chart, .name = one.tool == Tool::values ? "tempo" : one.name};
  for (const Value* object : helm::objects_in(document_at(found.declared, documents))) {
    const Value* own = mapping_on_line(*object, found.declared.line, documents);
    if (own == nullptr) continue;
    const auto target = text_at(*object, "spec.targetNamespace");
    if (one.tool == Tool::flux && !target.empty()) door.name.insert(0, target + '-');
    door.name = text_or(*own, "releaseName", text_or(*own, "helm.releaseName", door.name));
    door.namespace_name = text_or(*own, "namespace", target_namespace(*object));
  }
  if (door.namespace_name.empty()) door.namespace_name = found.declared.namespace_name;
  return door;
}

// Source: "tempo.fullname" in the charts' _helpers.tpl.
Door with_full_name(Door door, const Value& values) {
  const auto name = text_or(values, "nameOverride", "tempo");
  if (!has_any_word(door.name, {name})) door.name += '-' + name;
  door.name = text_or(values, "fullnameOverride", door.name);
  return door;
}

// The first of a container's ports is that for HTTP. The gateway is not a door: it has its own
// ports, and may name the tenant.
std::vector<Door> chart_doors(Door door, const Value& values, const helm::TenantFile& config) {
  if (config.tempo.containers.empty() || config.tempo.containers[0].ports.empty()) return {};
  const auto& ports = config.tempo.containers[0].ports;
  Door frontend = door;
  for (const ExposedPort& port : ports) door.targets[port.number] = port.number;
  if (!config.chart.starts_with("tempo-distributed")) return {door};
  door.name += "-distributor";
  frontend.name += "-query-frontend";
  const auto http =
      text_or(values, "queryFrontend.service.httpMetricsPort", std::to_string(ports[0].number));
  frontend.targets[last_number(http, 0)] = ports[0].number;
  frontend.pods = last_number(text_at(values, "queryFrontend.replicas"), 1);
  return {door, frontend};
}

// Only the names are known of them.
std::vector<Door> possible_doors(const Door& door) {
  std::vector<Door> doors;
  for (const char* suffix : {"", "-distributor", "-query-frontend"})
    doors.emplace_back(door).name += suffix;
  return doors;
}

// Null unless the chart's release and all that it makes of the values are known.
const helm::TenantFile* known_config(const MadeRelease& release) {
  const helm::TenantFiles& made = release.made;
  const auto is_variable = [](const Gap& gap) { return gap.lack == Lack::variable; };
  if (release.installation.tool == Tool::values || !made.unread.empty() || made.configs.empty() ||
      !std::ranges::all_of(release.gaps_of_values, is_variable))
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

std::map<std::int64_t, Use> listeners_of(const Process& process, const std::string& tag) {
  const auto written = [&](std::string_view path) -> std::optional<std::string> {
    if (find_path(*process.config, path) == nullptr) return std::nullopt;
    return text_at(*process.config, path);
  };
  std::optional<tempo::Version> version;
  if (const auto parsed = tempo::parse_version(tag)) version = parsed->version;
  const tempo::ClientPorts ports = tempo::client_ports(written, process.containers, version);
  std::map<std::int64_t, Use> listeners;
  if (ports.http) listeners[*ports.http] = Use::query;
  if (ports.otlp_grpc) listeners[*ports.otlp_grpc] = Use::otlp_grpc;
  if (ports.otlp_http) listeners[*ports.otlp_http] = Use::otlp_http;
  listeners.erase(0);
  return listeners;
}

// Enterprise Traces takes the tenant from a token.
bool clients_need_tenant(const Process& process) {
  const Value& config = *process.config;
  tempo::ConfigExcerpt excerpt;
  for (const std::string_view field : tempo::multitenancy_fields)
    excerpt.add(field, is_listed(text_at(config, field), "true True yes on"));
  const tempo::EffectiveConfig effective = excerpt.with(process.containers);
  const bool is_enterprise = find_member(config, "auth") || find_member(config, "license");
  return !is_enterprise && effective.multitenancy().is_on() && !effective.has_unknown_flags();
}

// A `tls` without a certificate may be a variable, or be refused.
std::map<Use, bool> tls_of_receivers(const Value& config) {
  std::map<Use, bool> has_tls;
  for (const auto& [use, protocol] :
       {std::pair(Use::otlp_grpc, "grpc"), {Use::otlp_http, "http"}}) {
    const Value* tls =
        find_path(config, "distributor.receivers.otlp.protocols." + std::string(protocol) + ".tls");
    if (tls == nullptr || has_any_path(*tls, {"cert_file", "cert_pem"}))
      has_tls[use] = tls != nullptr;
  }
  return has_tls;
}

// Without a cluster IP, each port leads to itself.
void add_settings(const Process& process, const std::string& tag, Door& door) {
  door.needs_tenant = clients_need_tenant(process);
  door.has_tls = tls_of_receivers(*process.config);
  door.listens = listeners_of(process, tag);
  if (door.kind < Door::Kind::headless) return;
  door.targets.clear();
  for (const auto& [port, use] : door.listens) door.targets[port] = port;
}

// A single binary does not gossip, and has its query-frontend in the same process.
std::vector<Mention> own_addresses(const Process& process, const Place& place,
                                   const Documents& documents) {
  const Value& config = *process.config;
  std::vector<Mention> own;
  const auto add = [&](Use use, const Value* address) {
    if (address == nullptr) return;
    Mention& mention = own.emplace_back(mention_of(use, *address, {}, documents));
    if (mention.place.file.empty()) mention.place = place;  // the chart has written it
  };
  tempo::ConfigExcerpt excerpt;
  excerpt.add("target", text_or(config, "target", "all"));
  if (process.containers.empty() || excerpt.with(process.containers).is_single_binary()) return own;
  add(Use::frontends, find_path(config, "querier.frontend_worker.frontend_address"));
  for (const Value& member : items_at(config, "memberlist.join_members"))
    add(Use::members, &member);
  add(Use::ring, unlabelled_ring(config));
  return own;
}

// A name is looked up in the namespace of the Tempo, which its doors know best.
void add_remote_writes(const Installation& one, const Value& config, const Documents& documents,
                       Frontage& frontage) {
  const std::string& space =
      frontage.doors.empty() ? one.place.namespace_name : frontage.doors.front().namespace_name;
  for (const Value& target : items_at(config, "metrics_generator.storage.remote_write")) {
    const Value* url = find_member(target, "url");
    if (url == nullptr || has_any_path(target, {"proxy_url"})) continue;
    Mention write = mention_of(Use::remote_write, *url, space, documents);
    if (one.tool == Tool::compose && write.is_in_cluster) continue;
    write.is_in_cluster = one.tool != Tool::compose;
    if (write.place.file.empty()) {  // the chart has written it
      write.place.file = one.place.file;
      write.place.line = one.place.line;
    }
    frontage.addresses.push_back(std::move(write));
  }
}

Frontage described_frontage(const Installation& one, const Process& process,
                            std::vector<Door> doors, const Documents& documents) {
  const auto lacks = [&](Lack lack) { return std::ranges::count(one.gaps, lack, &Gap::lack) > 0; };
  const bool is_known = process.config && !process.config->members.empty() &&
                        !lacks(Lack::values) && !lacks(Lack::patch);
  for (Door& door : doors) {
    door.place = one.place;
    door.is_known = is_known || (door.kind == Door::Kind::cluster_ip && !lacks(Lack::patch));
    if (is_known) add_settings(process, one.tempo_version, door);
  }
  Frontage frontage{.place = one.place,
                    .doors = std::move(doors),
                    .is_known = is_known,
                    .is_output = one.frontage.is_output};
  if (is_known && one.tool != Tool::compose)
    frontage.addresses = own_addresses(process, one.place, documents);
  if (is_known) add_remote_writes(one, *process.config, documents, frontage);
  return frontage;
}

}  // namespace

Frontage frontage_as_written(const Found& found, Documents& documents) {
  const Installation& one = found.installation;
  if (one.release) return {.place = one.place, .doors = {bare_door(found, documents)}};
  Process process{.config = documents.find(found.config)};
  for (const Reader& reader : one.readers) process.containers.push_back(reader.process);
  return described_frontage(one, process, found.doors, documents);
}

Frontage frontage_of(const MadeRelease& release, Documents& documents) {
  const Installation& one = release.installation;
  if (one.frontage.doors.empty()) return {};
  const Value none{};
  const Value* of_subchart = find_path(release.values.merged, one.release->subchart);
  const Value& values = of_subchart == nullptr ? none : *of_subchart;
  const Door door = with_full_name(one.frontage.doors.front(), values);
  const helm::TenantFile* config = known_config(release);
  if (config == nullptr) return described_frontage(one, {}, possible_doors(door), documents);
  const Value tree = tree_of_config(*config, documents);
  const Process process{.config = &tree, .containers = config->tempo.containers};
  return described_frontage(one, process, chart_doors(door, values, *config), documents);
}

}  // namespace tempo_admission::discovery
