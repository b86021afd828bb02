// Reads the objects that declare tokens, protect Tempo's pods or expose them, one object at a time.
#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/helm/password_secret.hpp"
#include "tempo_admission/helm/tenants_gateway.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"

namespace tempo_admission::discovery {
namespace {

using AccessKind = TenantAccessObject::Kind;

std::string annotation_at(const Value& object, std::string_view key) {
  for (const Member& member : members_at(object, "metadata.annotations"))
    if (member.key == key) return text_at(member.value, "");
  return {};
}

kube::LabelSelector pod_selector_of(const Value& policy) {
  auto selector = selector_for_labels(members_at(policy, "spec.podSelector.matchLabels"));
  for (const Value& expression : items_at(policy, "spec.podSelector.matchExpressions")) {
    auto& added = selector.requirements.emplace_back();
    added.key = text_at(expression, "key");
    added.op = kube::parse_selector_operator(text_at(expression, "operator"))
                   .value_or(kube::SelectorOperator::in);
    for (const Value& value : items_at(expression, "values"))
      added.values.push_back(text_at(value, ""));
  }
  return selector;
}

// Returns a selector for the pods of the object's Helm release. Without an instance label, the
// selector matches all pods.
kube::LabelSelector release_pod_selector(const Value& object) {
  const std::string key = "app.kubernetes.io/instance";
  const std::string release = label_at(object, key);
  if (release.empty()) return {};
  return {{{key, kube::SelectorOperator::in, {release}}}};
}

// Returns whether a NetworkPolicy's ingress rule opens Tempo's API to everyone. A rule is harmless
// only if it is restricted to certain peers or to the gossip port. The metrics port is not
// harmless, because it also serves the API.
bool is_allow_all_rule(const Value& rule) {
  const auto peers = items_at(rule, "from");
  const auto ports = items_at(rule, "ports");
  const auto is_gossip = [](const Value& port) {
    return is_listed(text_at(port, "port"), "7946 http-memberlist");
  };
  return (peers.empty() || std::ranges::any_of(peers, is_allow_all_peer)) &&
         (ports.empty() || !std::ranges::all_of(ports, is_gossip));
}

void add_network_policy(const Value& object, TenantAccessObject policy,
                        std::vector<TenantAccessObject>& access_objects) {
  const auto types = items_at(object, "spec.policyTypes");
  if (types.size() == 1 && text_at(types.front(), "") == "Egress") return;
  const bool is_open = std::ranges::any_of(items_at(object, "spec.ingress"), is_allow_all_rule);
  policy.kind = is_open ? AccessKind::open_policy : AccessKind::network_policy;
  policy.pods = pod_selector_of(object);
  access_objects.push_back(std::move(policy));
}

std::set<std::string> backend_service_names(const Value& route) {
  std::set<std::string> names{text_at(route, "spec.defaultBackend.service.name")};
  for (const Value& rule : items_at(route, "spec.rules")) {
    for (const Value& path : items_at(rule, "http.paths"))
      names.insert(text_at(path, "backend.service.name"));
    for (const Value& backend : items_at(rule, "backendRefs"))
      names.insert(text_at(backend, "name"));
  }
  return names;
}

void add_tenant_or_gateway_config_map(const Value& object, const Place& place,
                                      std::vector<TenantAccessObject>& access_objects) {
  const bool is_declaration =
      label_at(object, "tempo-admission.io/tenants") == "true" &&
      annotation_at(object, tempo::backend_annotation) == tempo::gateway_backend;
  if (is_declaration) access_objects.push_back({AccessKind::declaration, place});
  if (label_at(object, "app.kubernetes.io/component") == "tenant-limits")
    access_objects.push_back({AccessKind::limits, place, text_at(object, "metadata.name")});
  const auto files = members_at(object, "data");
  if (std::ranges::count(files, "nginx.conf", &Member::key) == 0) return;
  std::string config;
  for (const Member& file : files) config += text_at(file.value, "") + '\n';
  if (helm::is_token_gateway(config, helm::Passwords::unknown))
    access_objects.push_back({classify_gateway(config), place, {}, release_pod_selector(object)});
}

bool mounts_token_password_secret(const Value& workload) {
  return std::ranges::any_of(
      items_at(workload, "spec.template.spec.volumes"), [](const Value& volume) {
        return text_at(volume, "secret.secretName") == helm::tokens_password_secret;
      });
}

}  // namespace

kube::LabelSelector selector_for_labels(std::span<const Member> labels) {
  kube::LabelSelector selector;
  for (const Member& label : labels)
    if (!is_null(label.value))
      selector.requirements.push_back(
          {label.key, kube::SelectorOperator::in, {text_at(label.value, "")}});
  return selector;
}

bool is_allow_all_peer(const Value& peer) {
  const auto selects_all = [&](const std::string& selector) {
    return members_at(peer, selector + ".matchLabels").empty() &&
           items_at(peer, selector + ".matchExpressions").empty();
  };
  if (text_at(peer, "ipBlock.cidr").ends_with("/0")) return true;
  return find_path(peer, "namespaceSelector") != nullptr && selects_all("namespaceSelector") &&
         selects_all("podSelector");
}

TenantAccessObject::Kind classify_gateway(std::string_view nginx_config) {
  return helm::check_gateway(nginx_config).empty() ? AccessKind::gateway_rules
                                                   : AccessKind::gateway;
}

void add_access_object(const Value& object, const Place& place,
                       std::vector<TenantAccessObject>& access_objects) {
  const std::string kind = text_at(object, "kind");
  const std::string name = kind + ' ' + in_quotes(text_at(object, "metadata.name"));
  const auto selector = members_at(object, "spec.selector");
  if (kind == "ConfigMap")
    add_tenant_or_gateway_config_map(object, place, access_objects);
  else if (kind == "NetworkPolicy")
    add_network_policy(object, {.place = place, .name = name}, access_objects);
  else if (is_listed(kind, "Ingress HTTPRoute GRPCRoute"))
    access_objects.push_back({AccessKind::ingress, place, name, {}, backend_service_names(object)});
  else if (kind == "Service" && !selector.empty() &&
           is_listed(text_at(object, "spec.type"), "LoadBalancer NodePort"))
    access_objects.push_back(
        {AccessKind::external_service, place, name, selector_for_labels(selector)});
  else if (mounts_token_password_secret(object))
    access_objects.push_back({AccessKind::gateway, place, name, release_pod_selector(object)});
}

}  // namespace tempo_admission::discovery
