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

constexpr int max_nested_strings = 3;  // enough for a file inside values inside a ConfigMap

bool may_have_addresses(std::string_view text) {
  return has_any_word(text, {"atasource", "ataSource", "exporters", "join_members"});
}

// Returns whether the client may send a tenant header. A variable or a collector extension could
// supply any header.
bool may_send_tenant_header(const Value& client) {
  return std::ranges::any_of(client.members, [](const Member& member) {
    const auto text = lower_case(member.key + ' ' + text_at(member.value, ""));
    const bool defines_header = text.starts_with("httpheadername") || text.starts_with("headers ");
    return has_any_word(text, {"x-scope-orgid", "authenticator "}) || member.key.starts_with('$') ||
           (defines_header && has_any_word(text, {"$", "{{", "enc["})) ||
           may_send_tenant_header(member.value) ||
           std::ranges::any_of(member.value.items, may_send_tenant_header);
  });
}

// Returns whether a pipeline uses the exporter. Returns true if there are no pipelines, because
// another layer of values then defines them.
bool is_exporter_in_pipeline(const Value& collector, const std::string& exporter) {
  const auto pipelines = members_at(collector, "service.pipelines");
  return pipelines.empty() || std::ranges::any_of(pipelines, [&](const Member& pipeline) {
           return std::ranges::any_of(items_at(pipeline.value, "exporters"),
                                      [&](auto& item) { return text_at(item, "") == exporter; });
         });
}

// Returns whether the exporter uses TLS, or nullopt if that is unknown. Over HTTP, the scheme
// decides. Over gRPC, "http://" does not turn TLS off; only `insecure` without a CA certificate
// does. Source: the Collector's configgrpc and configtls.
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
  std::vector<AddressReference>& references;

  // Adds the address at `key` of `client`, a data source or collector exporter. TLS is recorded
  // only if `file` defines pipelines. Without them, `file` is incomplete, and another layer of
  // values may add TLS settings.
  void add_client_address(AddressUse use, const Value& client, std::string_view key,
                          const Value& file) const {
    const Value* address = find_member(client, key);
    if (address == nullptr) return;
    AddressReference reference = parse_address(use, *address, target_namespace(object), documents);
    reference.is_in_cluster = reference.is_in_cluster || is_object(object);
    reference.may_name_tenant = may_send_tenant_header(client);
    if (!members_at(file, "service.pipelines").empty())
      reference.uses_tls = exporter_uses_tls(use, client, lower_case(text_at(*address, "")));
    if (!reference.name.empty()) references.push_back(std::move(reference));
  }

  void add_data_source_and_exporter_addresses(const Value& value) const {
    if (text_at(value, "type") == "tempo")
      add_client_address(AddressUse::query, value, "url", value);
    for (const Member& exporter : members_at(value, "exporters")) {
      const auto type = exporter.key.substr(0, exporter.key.find('/'));
      if (!is_exporter_in_pipeline(value, exporter.key)) continue;
      if (is_listed(type, "otlp otlp_grpc"))
        add_client_address(AddressUse::otlp_grpc, exporter.value, "endpoint", value);
      if (is_listed(type, "otlphttp otlp_http"))
        add_client_address(
            AddressUse::otlp_http, exporter.value,
            find_member(exporter.value, "traces_endpoint") ? "traces_endpoint" : "endpoint", value);
    }
  }

  void visit(const Value& value, int depth) const {
    add_data_source_and_exporter_addresses(value);
    for (const Value& item : value.items) visit(item, depth);
    for (const Member& member : value.members) visit(member.value, depth);
    const auto* text = std::get_if<std::string>(&value.scalar);
    if (text == nullptr || depth == max_nested_strings || !may_have_addresses(*text)) return;
    if (const Documents::Parsed& inner = documents.parse_embedded(value))
      for (const Value& document : *inner) visit_document(document, depth + 1);
  }

  // Records a ring only for a complete Loki or Mimir configuration. Helm values are not enough,
  // because the chart may add a cluster label.
  void visit_document(const Value& document, int depth) const {
    const Value* ring = find_join_member_without_cluster_label(document);
    if (ring && (find_member(document, "schema_config") || find_member(document, "blocks_storage")))
      references.push_back(parse_address(AddressUse::ring, *ring, {}, documents));
    visit(document, depth);
  }
};

}  // namespace

// Sources: Kubernetes' "DNS for Services and Pods", gRPC's naming.md, and dskit's dns/provider.go.
AddressReference parse_address(AddressUse use, const Value& address, std::string namespace_name,
                               const Documents& documents) {
  static const RE2 address_pattern(
      R"((?:(https?)://(?:[^/]*@)?|dns:///|dns[a-z]*\+(?:_[\w-]+\._tcp\.)?)?([\w-]+))"
      R"((?:\.([\w-]+)(\.svc(?:\.cluster\.local\.?)?)?)?(?::(\d{1,5}))?(?:(/[^?#]*).*)?)");
  AddressReference reference{use, documents.place(address), documents.position(address).column};
  std::string scheme;
  std::string host_namespace;
  std::string domain;
  std::string port;
  RE2::FullMatch(lower_case(text_at(address, "")), address_pattern, &scheme, &reference.name,
                 &host_namespace, &domain, &port, &reference.path);
  if (port.empty() && !scheme.empty()) port = scheme == "http" ? "80" : "443";
  reference.port = static_cast<std::int64_t>(parse_index(port).value_or(0));
  reference.is_in_cluster = !host_namespace.empty();
  reference.may_be_outside = !host_namespace.empty() && domain.empty();
  reference.place.namespace_name =
      host_namespace.empty() ? std::move(namespace_name) : host_namespace;
  return reference;
}

std::string target_namespace(const Value& object) {
  return text_at_or(
      object, "spec.destination.namespace",
      text_at_or(object, "spec.targetNamespace", text_at(object, "metadata.namespace")));
}

const Value* find_join_member_without_cluster_label(const Value& config) {
  const Value* members = find_path(config, "memberlist.join_members");
  if (members == nullptr || !text_at(config, "memberlist.cluster_label").empty()) return nullptr;
  if (!members->items.empty()) return members->items.data();
  return text_at(*members, "").empty() ? nullptr : members;
}

std::vector<AddressReference> find_addresses(const std::string& file, Documents& documents) {
  std::vector<AddressReference> references;
  const auto text = documents.text(file).value_or("");
  if (has_any_word(text, {"-memberlist.cluster-label"}))
    references.push_back({AddressUse::ring_flag, {file}});
  if (may_have_addresses(text))
    for (const Object& object : read_objects(file, documents))
      AddressReader{documents, *object.tree, references}.visit_document(*object.tree, 0);
  if (may_concern_prometheus(text))
    for (const Object& object : read_objects(file, documents))
      add_prometheus_references(*object.tree, documents, references);
  return references;
}

}  // namespace tempo_admission::discovery
