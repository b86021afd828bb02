// Reads the objects that declare tokens, guard Tempo's pods or lead to them. Knows nothing of other
// objects.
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

using AccessKind = AccessObject::Kind;

std::string annotation_at(const Value& object, std::string_view key) {
  for (const Member& member : members_at(object, "metadata.annotations"))
    if (member.key == key) return text_at(member.value, "");
  return {};
}

kube::LabelSelector pod_selector_of(const Value& policy) {
  auto selector = selector_for_labels(members_at(policy, "spec.podSelector.matchLabels"));
  for (const Value& written : items_at(policy, "spec.podSelector.matchExpressions")) {
    auto& added = selector.requirements.emplace_back();
    added.key = text_at(written, "key");
    added.op = kube::parse_selector_operator(text_at(written, "operator"))
                   .value_or(kube::SelectorOperator::in);
    for (const Value& value : items_at(written, "values"))
      added.values.push_back(text_at(value, ""));
  }
  return selector;
}

// A gateway is for the pods of its own release, if it names one.
kube::LabelSelector pods_of_release(const Value& object) {
  const std::string key = "app.kubernetes.io/instance";
  const std::string release = label_at(object, key);
  if (release.empty()) return {};
  return {{{key, kube::SelectorOperator::in, {release}}}};
}

// Tempo serves its API on the port of its metrics, so only that for gossip is harmless.
bool admits_everybody(const Value& rule) {
  const auto peers = items_at(rule, "from");
  const auto ports = items_at(rule, "ports");
  const auto is_gossip = [](const Value& port) {
    return is_listed(text_at(port, "port"), "7946 http-memberlist");
  };
  return (peers.empty() || std::ranges::any_of(peers, is_allow_all_peer)) &&
         (ports.empty() || !std::ranges::all_of(ports, is_gossip));
}

void add_network_policy(const Value& object, AccessObject one, std::vector<AccessObject>& all) {
  const auto types = items_at(object, "spec.policyTypes");
  if (types.size() == 1 && text_at(types.front(), "") == "Egress") return;
  const bool is_open = std::ranges::any_of(items_at(object, "spec.ingress"), admits_everybody);
  one.kind = is_open ? AccessKind::open_policy : AccessKind::network_policy;
  one.pods = pod_selector_of(object);
  all.push_back(std::move(one));
}

std::set<std::string> services_behind(const Value& route) {
  std::set<std::string> names{text_at(route, "spec.defaultBackend.service.name")};
  for (const Value& rule : items_at(route, "spec.rules")) {
    for (const Value& path : items_at(rule, "http.paths"))
      names.insert(text_at(path, "backend.service.name"));
    for (const Value& backend : items_at(rule, "backendRefs"))
      names.insert(text_at(backend, "name"));
  }
  return names;
}

void add_access_config_map(const Value& object, const Place& place,
                           std::vector<AccessObject>& all) {
  const bool is_declaration =
      label_at(object, "tempo-admission.io/tenants") == "true" &&
      annotation_at(object, tempo::backend_annotation) == tempo::gateway_backend;
  if (is_declaration) all.push_back({AccessKind::declaration, place});
  if (label_at(object, "app.kubernetes.io/component") == "tenant-limits")
    all.push_back({AccessKind::limits, place, text_at(object, "metadata.name")});
  const auto files = members_at(object, "data");
  if (std::ranges::count(files, "nginx.conf", &Member::key) == 0) return;
  std::string config;
  for (const Member& file : files) config += text_at(file.value, "") + '\n';
  if (helm::is_token_gateway(config, helm::Passwords::unknown))
    all.push_back({classify_gateway(config), place, {}, pods_of_release(object)});
}

bool mounts_passwords(const Value& workload) {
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

AccessObject::Kind classify_gateway(std::string_view ours) {
  return helm::check_gateway(ours).empty() ? AccessKind::gateway_rules : AccessKind::gateway;
}

void add_access_object(const Value& object, const Place& place, std::vector<AccessObject>& all) {
  const std::string kind = text_at(object, "kind");
  const std::string name = kind + ' ' + in_quotes(text_at(object, "metadata.name"));
  const auto selector = members_at(object, "spec.selector");
  if (kind == "ConfigMap")
    add_access_config_map(object, place, all);
  else if (kind == "NetworkPolicy")
    add_network_policy(object, {.place = place, .name = name}, all);
  else if (is_listed(kind, "Ingress HTTPRoute GRPCRoute"))
    all.push_back({AccessKind::ingress, place, name, {}, services_behind(object)});
  else if (kind == "Service" && !selector.empty() &&
           is_listed(text_at(object, "spec.type"), "LoadBalancer NodePort"))
    all.push_back({AccessKind::external_service, place, name, selector_for_labels(selector)});
  else if (mounts_passwords(object))
    all.push_back({AccessKind::gateway, place, name, pods_of_release(object)});
}

}  // namespace tempo_admission::discovery
