// Sources: the templates of tempo 2.2.4 and tempo-distributed 3.3.0, and charts/tempo-tenants.
#include "discovery/installations/chart_access.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/tenants_chart.hpp"
#include "tempo_admission/helm/tenants_gateway.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr const char* pod_name_label = "app.kubernetes.io/name";

// A Helm value that exposes Tempo's own ports outside the cluster.
struct PortExposingHelmValue {
  std::string_view path;
  std::string_view values = "true";
  std::string_view required_switch = {};  // a second value that must also be true
};
constexpr auto exposing_keys = std::to_array<PortExposingHelmValue>({
    {"ingress.enabled"},
    {"queryFrontend.ingress.enabled", "true", "queryFrontend.query.enabled"},
    {"tempoQuery.ingress.enabled"},
    {"distributor.service.type", "LoadBalancer NodePort"},
    {"queryFrontend.service.type", "LoadBalancer NodePort"},
    {"service.type", "LoadBalancer NodePort"},
});

class AccessObjectCollector {
 public:
  AccessObjectCollector(const Installation& release, const Documents& documents,
                        ReleaseAccessObjects& access)
      : release_(release), documents_(documents), access_(access) {}

  void add_tenants_chart_access_objects(const Value& values) {
    const bool has_tokens =
        !members_at(values, "tenantsByName").empty() || !items_at(values, "tokens").empty();
    if (has_tokens && text_at_or(values, "backend", "gateway") == "gateway")
      access_.shared_objects.push_back({Kind::declaration, release_.place});
    if (const auto name = text_at(values, "limits.configMap"); !name.empty())
      access_.shared_objects.push_back({Kind::limits, place_of(values, "limits.configMap"), name});
    if (text_at(values, "networkPolicy.enabled") != "true") return;
    const auto labels = members_at(values, "networkPolicy.tempoLabels");
    kube::LabelSelector pods = selector_for_labels(labels);
    if (std::ranges::count(labels, pod_name_label, &Member::key) == 0)
      pods.requirements.push_back({pod_name_label, kube::SelectorOperator::in, {"tempo"}});
    const bool is_open =
        std::ranges::any_of(items_at(values, "networkPolicy.alsoFrom"), is_allow_all_peer);
    access_.shared_objects.push_back({is_open ? Kind::open_policy : Kind::network_policy,
                                      place_of(values, "networkPolicy.enabled"),
                                      "'networkPolicy.alsoFrom'", std::move(pods)});
  }

  void add_tempo_chart_pods_and_access(const Value& values) {
    add_component_pod_labels(values, "distributor", "distributor");
    add_component_pod_labels(values, "query-frontend", "queryFrontend");
    const std::string name = helm_fullname(release_name().value_or("tempo"), values);
    for (const char* suffix : {"", "-distributor", "-distributor-discovery", "-query-frontend",
                               "-query-frontend-discovery", "-querier"})
      access_.tempo.services.insert(name + suffix);
    if (const std::string config = helm::token_gateway_config(values); !config.empty())
      access_.own_objects.push_back({classify_gateway(config), release_.place});
    for (const PortExposingHelmValue& key : exposing_keys) add_ingress_if_enabled(values, key);
    for (const std::string routes : {"route", "queryFrontend.route"})
      for (const Member& route : members_at(values, routes))
        add_ingress_if_enabled(values, {routes + '.' + route.key + ".enabled"});
    for (const Value& object : items_at(values, "extraObjects"))
      add_access_object(object, place_of(object, "kind"), access_.own_objects);
  }

 private:
  using Kind = TenantAccessObject::Kind;

  [[nodiscard]] std::optional<std::string> release_name() const {
    if (release_.tool == Tool::values || release_.exposed.endpoints.empty()) return std::nullopt;
    return release_.exposed.endpoints.front().name;
  }

  // Returns the location of the value at `path`. Falls back to the release's location, because a
  // value from a command line has none.
  [[nodiscard]] Place place_of(const Value& values, std::string_view path) const {
    const Value* value = find_path(values, path);
    const Place place = value != nullptr ? documents_.place(*value) : Place();
    return place.file.empty() ? release_.place : place;
  }

  void add_component_pod_labels(const Value& values, const char* component,
                                const std::string& block) {
    PodLabels labels{{pod_name_label, text_at_or(values, "nameOverride", "tempo")},
                     {"app.kubernetes.io/instance", release_name()},
                     {"app.kubernetes.io/component", component},
                     {"app.kubernetes.io/part-of", "memberlist"},
                     {"app.kubernetes.io/managed-by", "Helm"},
                     {"app.kubernetes.io/version", std::nullopt},
                     {"helm.sh/chart", std::nullopt}};
    const std::string component_labels_path = block + ".podLabels";
    for (const char* path :
         {"global.commonLabels", "global.podLabels", "podLabels", "defaults.podLabels",
          "tempo.podLabels", component_labels_path.c_str()})
      for (const Member& label : members_at(values, path))
        labels[label.key] = text_at(label.value, "");
    access_.tempo.pods.push_back(std::move(labels));
  }

  void add_ingress_if_enabled(const Value& values, const PortExposingHelmValue& key) {
    if (is_listed(text_at(values, key.path), key.values) &&
        (key.required_switch.empty() || text_at(values, key.required_switch) == "true"))
      access_.own_objects.push_back(
          {Kind::ingress, place_of(values, key.path), in_quotes(key.path)});
  }

  const Installation& release_;
  const Documents& documents_;
  ReleaseAccessObjects& access_;
};

// Returns whether the missing information could add whole keys to the values. It cannot if it is an
// unknown variable or --set parameter, which affects only one value, such as a password.
bool may_hide_helm_value_keys(const Gap& gap) {
  return gap.kind == GapKind::patch || (gap.kind == GapKind::values && gap.only_value.empty());
}

}  // namespace

std::string helm_fullname(std::string release_name, const Value& values) {
  const auto name = text_at_or(values, "nameOverride", "tempo");
  if (!has_any_word(release_name, {name})) release_name += '-' + name;
  return text_at_or(values, "fullnameOverride", std::move(release_name));
}

ReleaseAccessObjects read_release_access_objects(const Installation& release,
                                                 Documents& documents) {
  const MergedValues merged = merge_values(release.release.value(), documents);
  if (!merged.is_enabled || !merged.failures.empty()) return {};
  ReleaseAccessObjects access{.is_complete =
                                  std::ranges::none_of(release.gaps, may_hide_helm_value_keys) &&
                                  std::ranges::none_of(merged.gaps, may_hide_helm_value_keys)};
  AccessObjectCollector chart(release, documents, access);
  if (const Value* values = helm::find_tenants_chart_values(merged.values))
    chart.add_tenants_chart_access_objects(*values);
  const Value none{};
  const Value* subchart_values = find_path(merged.values.merged, merged.values.release.subchart);
  const Value& values = subchart_values == nullptr ? none : *subchart_values;
  const bool is_standalone_tempo =
      release.tool == Tool::values && release.chart.name.empty() && access.shared_objects.empty();
  if (is_standalone_tempo ||
      is_listed(helm::base_name(release.chart.name), "tempo tempo-distributed"))
    chart.add_tempo_chart_pods_and_access(values);
  return access;
}

}  // namespace tempo_admission::discovery
