// What an installation shows to its neighbours. Knows nothing of other installations.
#include <utility>
#include "discovery/installations/found.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/mentions.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/helm/tenant_files.hpp"
#include "tempo_admission/tempo/version.hpp"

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

// Source: "tempo.fullname" in the charts' _helpers.tpl. Flux puts a target namespace before the
// name of a release.
Door door_of_release(const Found& found, const Value& values, Documents& documents) {
  const Installation& one = found.installation;
  Door door{Door::Kind::of_chart, one.tool == Tool::values ? "tempo" : one.name};
  for (const Value* object : helm::objects_in(document_at(found.declared, documents))) {
    const Value* own = mapping_on_line(*object, found.declared.line, documents);
    if (own == nullptr) continue;
    const auto target = text_at(*object, "spec.targetNamespace");
    if (one.tool == Tool::flux && !target.empty()) door.name.insert(0, target + '-');
    door.name = text_or(*own, "releaseName", text_or(*own, "helm.releaseName", door.name));
    door.namespace_name = text_or(*own, "namespace", target_namespace(*object));
  }
  if (door.namespace_name.empty()) door.namespace_name = found.declared.namespace_name;
  const auto name = text_or(values, "nameOverride", "tempo");
  if (!has_any_word(door.name, {name})) door.name += '-' + name;
  door.name = text_or(values, "fullnameOverride", door.name);
  return door;
}

// The first of a container's ports is that for HTTP. The gateway is not a door: it has its own
// ports, and may name the tenant.
void add_chart_doors(Door door, const Value& values, const helm::TenantFile& config, Found& found) {
  if (config.tempo.containers.empty() || config.tempo.containers[0].ports.empty()) return;
  const auto& ports = config.tempo.containers[0].ports;
  Door frontend = door;
  for (const ExposedPort& port : ports) door.targets[port.number] = port.number;
  if (!config.chart.starts_with("tempo-distributed")) return found.doors.push_back(std::move(door));
  door.name += "-distributor";
  frontend.name += "-query-frontend";
  const auto http =
      text_or(values, "queryFrontend.service.httpMetricsPort", std::to_string(ports[0].number));
  frontend.targets[last_number(http, 0)] = ports[0].number;
  frontend.pods = last_number(text_at(values, "queryFrontend.replicas"), 1);
  append(found.doors, {door, frontend});
}

Process process_of_release(Found& found, Documents& documents) {
  Installation& one = found.installation;
  const MergedValues merged = merge_values(*one.release, documents);
  const Value* values = find_path(merged.values.merged, one.release->subchart);
  if (!merged.is_enabled) return {};
  if (values == nullptr) values = &documents.keep({});
  const Door door = door_of_release(found, *values, documents);
  const auto made = helm::tenant_files(merged.values, documents.texts(), {.is_search = true});
  const bool is_known =
      one.tool != Tool::values && made.unread.empty() && !made.configs.empty() &&
      !made.configs[0].back().chart.empty() &&
      std::ranges::count(merged.gaps, Lack::variable, &Gap::lack) == std::ssize(merged.gaps);
  if (!is_known) {
    for (const char* suffix : {"", "-distributor", "-query-frontend"})
      found.doors.emplace_back(door).name += suffix;
    return {};
  }
  const helm::TenantFile& config = made.configs[0].back();
  add_chart_doors(door, *values, config, found);
  const auto& text =
      std::get<std::string>(documents.keep({.scalar = config.text, .members = {}}).scalar);
  auto parsed =
      config.origin
          ? documents.texts().read(text, *config.origin).value_or(std::vector<Value>(1)).back()
          : documents.texts().read_made(text, {});
  return {&documents.keep(std::move(parsed)), config.tempo.containers};
}

bool may_set(const Process& process, std::string_view flag) {
  return std::ranges::any_of(process.containers, [&](auto& one) { return one.may_set(flag); });
}

// Tempo's HTTP port is 3200 by default since 2.8.
std::map<std::int64_t, Use> listeners_of(const Process& process, const std::string& tag) {
  constexpr std::string_view path = "server.http_listen_port";
  const Value& config = *process.config;
  std::size_t usual = 0;
  if (const auto version = tempo::parse_version(tag); version && !find_path(config, path))
    usual = version->version < tempo::Version::v2_8 ? 80 : 3200;
  std::map<std::int64_t, Use> listeners;
  if (!may_set(process, "server.http-listen-port"))
    listeners[last_number(text_at(config, path), usual)] = Use::query;
  for (const Member& own : members_at(config, "distributor.receivers.otlp.protocols")) {
    const bool is_grpc = own.key == "grpc";
    listeners[last_number(text_at(own.value, "endpoint"), is_grpc ? 4317 : 4318)] =
        is_grpc ? Use::otlp_grpc : Use::otlp_http;
  }
  listeners.erase(0);
  return listeners;
}

// A flag wins over the file.
bool is_enabled(const Process& process, const std::string& name) {
  const auto flag = name + ".enabled";
  if (!may_set(process, flag))
    return is_listed(text_at(*process.config, name + "_enabled"), "true True yes on");
  return std::ranges::any_of(process.containers, [&](auto& one) { return one.enables(flag); });
}

// `auth` is the old name of multitenancy. Enterprise Traces takes the tenant from a token. Without
// a cluster IP, each port leads to itself.
void add_settings(const Process& process, const std::string& tag, Door& door) {
  const Value& config = *process.config;
  const bool is_on = is_enabled(process, "multitenancy") || is_enabled(process, "auth");
  door.needs_tenant = is_on && !find_member(config, "auth") && !find_member(config, "license");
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
  if (std::ranges::all_of(process.containers, [&](const TempoContainer& one) {
        const auto target = one.value_of("target");
        return (target.empty() ? text_or(config, "target", "all") : std::string(target)) == "all";
      }))
    return own;
  add(Use::frontends, find_path(config, "querier.frontend_worker.frontend_address"));
  for (const Value& member : items_at(config, "memberlist.join_members"))
    add(Use::members, &member);
  add(Use::ring, unlabelled_ring(config));
  return own;
}

}  // namespace

std::vector<Mention> describe_doors(Found& found, Documents& documents) {
  const Installation& one = found.installation;
  Process process =
      one.release ? process_of_release(found, documents) : Process{documents.find(found.config)};
  for (const Reader& reader : one.readers) process.containers.push_back(reader.process);
  const auto lacks = [&](Lack lack) { return std::ranges::count(one.gaps, lack, &Gap::lack) > 0; };
  const bool is_known = process.config && !process.config->members.empty() &&
                        !lacks(Lack::values) && !lacks(Lack::patch);
  for (Door& door : found.doors) {
    door.place = one.place;
    door.is_known = is_known || (door.kind == Door::Kind::cluster_ip && !lacks(Lack::patch));
    if (is_known) add_settings(process, one.tempo_version, door);
  }
  if (!is_known || one.tool == Tool::compose) return {};
  return own_addresses(process, one.place, documents);
}

}  // namespace tempo_admission::discovery
