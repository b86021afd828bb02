#include "discovery/tools/client_addresses.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/prometheus.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr int max_nested_strings = 3;  // a file in values in a ConfigMap

bool may_have_addresses(std::string_view text) {
  return has_any_word(text, {"atasource", "ataSource", "exporters", "join_members"});
}

// A variable or an extension of the collector may supply any header.
bool may_name_tenant(const Value& client) {
  return std::ranges::any_of(client.members, [](const Member& member) {
    const auto text = lower_case(member.key + ' ' + text_at(member.value, ""));
    const bool is_open = text.starts_with("httpheadername") || text.starts_with("headers ");
    return has_any_word(text, {"x-scope-orgid", "authenticator "}) || member.key.starts_with('$') ||
           (is_open && has_any_word(text, {"$", "{{", "enc["})) || may_name_tenant(member.value) ||
           std::ranges::any_of(member.value.items, may_name_tenant);
  });
}

// Without pipelines, another layer of values has them.
bool is_in_pipeline(const Value& collector, const std::string& exporter) {
  const auto pipelines = members_at(collector, "service.pipelines");
  return pipelines.empty() || std::ranges::any_of(pipelines, [&](const Member& pipeline) {
           return std::ranges::any_of(items_at(pipeline.value, "exporters"),
                                      [&](auto& item) { return text_at(item, "") == exporter; });
         });
}

// Over HTTP, the scheme decides. Over gRPC, "http://" does not turn TLS off: only `insecure`
// without an authority does. Source: the Collector's configgrpc and configtls.
std::optional<bool> exporter_uses_tls(AddressUse use, const Value& exporter,
                                      const std::string& address) {
  if (address.starts_with("https://")) return true;
  if (use == AddressUse::otlp_http)
    return address.starts_with("http://") ? std::optional(false) : std::nullopt;
  if (has_any_path(exporter, {"tls.ca_file", "tls.ca_pem"})) return true;
  const auto insecure =
      lower_case(text_at_or(exporter, "tls.insecure", text_at(exporter, "insecure")));
  if (insecure == "true") return false;
  const bool is_off = insecure == "false" || (insecure.empty() && text_at(exporter, "tls").empty());
  return is_off ? std::optional(true) : std::nullopt;
}

struct AddressReader {
  Documents& documents;
  const Value& object;
  std::vector<AddressReference>& found;

  // Without pipelines in the `file`, another layer of values may have more settings of the client.
  void add_client(AddressUse use, const Value& client, std::string_view key,
                  const Value& file) const {
    const Value* address = find_member(client, key);
    if (address == nullptr) return;
    AddressReference reference = parse_address(use, *address, target_namespace(object), documents);
    reference.is_in_cluster = reference.is_in_cluster || is_object(object);
    reference.may_name_tenant = may_name_tenant(client);
    if (!members_at(file, "service.pipelines").empty())
      reference.uses_tls = exporter_uses_tls(use, client, lower_case(text_at(*address, "")));
    if (!reference.name.empty()) found.push_back(std::move(reference));
  }

  void add_clients(const Value& value) const {
    if (text_at(value, "type") == "tempo") add_client(AddressUse::query, value, "url", value);
    for (const Member& one : members_at(value, "exporters")) {
      const auto type = one.key.substr(0, one.key.find('/'));
      if (!is_in_pipeline(value, one.key)) continue;
      if (is_listed(type, "otlp otlp_grpc"))
        add_client(AddressUse::otlp_grpc, one.value, "endpoint", value);
      if (is_listed(type, "otlphttp otlp_http"))
        add_client(AddressUse::otlp_http, one.value,
                   find_member(one.value, "traces_endpoint") ? "traces_endpoint" : "endpoint",
                   value);
    }
  }

  void visit(const Value& value, int depth) const {
    add_clients(value);
    for (const Value& item : value.items) visit(item, depth);
    for (const Member& member : value.members) visit(member.value, depth);
    const auto* text = std::get_if<std::string>(&value.scalar);
    if (text == nullptr || depth == max_nested_strings || !may_have_addresses(*text)) return;
    if (const Documents::Parsed& inner = documents.inside(value))
      for (const Value& document : *inner) visit_document(document, depth + 1);
  }

  // Only a whole configuration shows that it has no label: a chart may add one to its values.
  void visit_document(const Value& document, int depth) const {
    const Value* ring = find_unlabelled_ring(document);
    if (ring && (find_member(document, "schema_config") || find_member(document, "blocks_storage")))
      found.push_back(parse_address(AddressUse::ring, *ring, {}, documents));
    visit(document, depth);
  }
};

}  // namespace

// Sources: Kubernetes' "DNS for Services and Pods", gRPC's naming.md, and dskit's dns/provider.go.
AddressReference parse_address(AddressUse use, const Value& address, std::string namespace_name,
                               const Documents& documents) {
  static const RE2 form(
      R"((?:(https?)://(?:[^/]*@)?|dns:///|dns[a-z]*\+(?:_[\w-]+\._tcp\.)?)?([\w-]+))"
      R"((?:\.([\w-]+)(\.svc(?:\.cluster\.local\.?)?)?)?(?::(\d{1,5}))?(?:(/[^?#]*).*)?)");
  AddressReference reference{use, documents.place(address), documents.position(address).column};
  std::string scheme;
  std::string space;
  std::string domain;
  std::string port;
  RE2::FullMatch(lower_case(text_at(address, "")), form, &scheme, &reference.name, &space, &domain,
                 &port, &reference.path);
  if (port.empty() && !scheme.empty()) port = scheme == "http" ? "80" : "443";
  reference.port = static_cast<std::int64_t>(parse_index(port).value_or(0));
  reference.is_in_cluster = !space.empty();
  reference.may_be_outside = !space.empty() && domain.empty();
  reference.place.namespace_name = space.empty() ? std::move(namespace_name) : space;
  return reference;
}

std::string target_namespace(const Value& object) {
  return text_at_or(
      object, "spec.destination.namespace",
      text_at_or(object, "spec.targetNamespace", text_at(object, "metadata.namespace")));
}

const Value* find_unlabelled_ring(const Value& config) {
  const Value* members = find_path(config, "memberlist.join_members");
  if (members == nullptr || !text_at(config, "memberlist.cluster_label").empty()) return nullptr;
  if (!members->items.empty()) return members->items.data();
  return text_at(*members, "").empty() ? nullptr : members;
}

std::vector<AddressReference> find_addresses(const std::string& file, Documents& documents) {
  std::vector<AddressReference> found;
  const auto text = documents.text(file).value_or("");
  if (has_any_word(text, {"-memberlist.cluster-label"}))
    found.push_back({AddressUse::ring_flag, {file}});
  if (may_have_addresses(text))
    for (const Object& object : read_objects(file, documents))
      AddressReader{documents, *object.tree, found}.visit_document(*object.tree, 0);
  if (may_concern_prometheus(text))
    for (const Object& object : read_objects(file, documents))
      add_prometheus_references(*object.tree, documents, found);
  return found;
}

}  // namespace tempo_admission::discovery
