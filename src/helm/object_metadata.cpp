// Sources: "tempo.fullname" and "tempo.labels" in the _helpers.tpl of Tempo's charts, and the
// templates of charts/tempo-tenants.
#include "helm/object_metadata.hpp"

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include "helm/installation.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"

namespace tempo_admission::helm {
namespace {

constexpr const char* app_label = "app.kubernetes.io/name";

bool is_literal(std::string_view text) {
  return !text.empty() && text.find_first_of("${ ") == text.npos;
}

void set_label(const std::string& key, std::string_view value, kube::PlannedObject& object) {
  if (is_literal(value))
    object.labels[key] = value;
  else
    object.unknown_labels.insert(key);
}

const char* data_key_for_kind(TenantFile::Kind kind) {
  if (kind == TenantFile::Kind::overrides) return "overrides.yaml";
  return kind == TenantFile::Kind::declared_tenants ? "tenants.yaml" : "tempo.yaml";
}

kube::PlannedObject make_object_with_helm_labels(const Release& release, const TenantFile& file) {
  kube::PlannedObject object{.labels = {{"app.kubernetes.io/managed-by", "Helm"}},
                             .may_have_more_labels = !release.is_complete};
  object.key = data_key_for_kind(file.kind);
  set_label("app.kubernetes.io/instance", release.name, object);
  set_label("helm.sh/chart", file.chart, object);
  set_label(std::string(kube::version_label), file.chart.empty() ? "" : file.tempo.label, object);
  return object;
}

std::string app_name_of(const Value& values) {
  const auto name_override = string_of(find_member(values, "nameOverride"));
  return std::string(name_override.empty() ? "tempo" : name_override);
}

// Returns the name of the object in which tempo-distributed stores `file`. Returns "" if that name
// depends on a Helm release name that is unknown.
std::string distributed_chart_object_name(const Installation& installation,
                                          const TenantFile& file) {
  const Value& values = *installation.values;
  const bool has_tenants = file.kind == TenantFile::Kind::overrides;
  if (const Value* external_name = find_member(
          values, has_tenants ? "externalRuntimeConfigName" : "externalConfigSecretName"))
    return std::string(string_of(external_name));
  if (installation.release->name.empty() && !is_true(find_member(values, "fullnameOverride")))
    return {};
  return full_name_of(installation) + (has_tenants ? "-runtime" : "-config");
}

void add_labels_from_values(const Installation& installation, kube::PlannedObject& object) {
  const Value& values = *installation.values;
  const bool is_distributed = installation.chart != "tempo";
  const auto add_labels = [&](const Value* parent, std::string_view path) {
    if (parent == nullptr) return;
    for (const Member& label : members_at(*parent, path))
      set_label(label.key, string_of(&label.value), object);
  };
  if (!is_distributed) add_labels(&values, "extraLabels");
  for (const Value* global : {find_member(values, "global"), installation.outer_global}) {
    add_labels(global, "commonLabels");
    if (is_distributed) add_labels(global, "labels");
  }
}

}  // namespace

std::string full_name_of(const Installation& installation) {
  const Value& values = *installation.values;
  if (const auto name_override = string_of(find_member(values, "fullnameOverride"));
      !name_override.empty())
    return std::string(name_override);
  const std::string name = app_name_of(values);
  const std::string release =
      installation.release->name.empty() ? "tempo" : installation.release->name;
  return release.find(name) == std::string::npos ? release + '-' + name : release;
}

std::set<std::string> selector_labels_of(const Installation& installation,
                                         std::string_view container) {
  std::set<std::string> labels{std::string(app_label) + '=' + app_name_of(*installation.values),
                               "app.kubernetes.io/instance=" + installation.release->name};
  if (container != "tempo") labels.insert("app.kubernetes.io/component=" + std::string(container));
  return labels;
}

kube::PlannedObject object_in_tempo_chart(const Installation& installation,
                                          const TenantFile& file) {
  if (installation.chart.empty() || file.kind == TenantFile::Kind::declared_tenants) {
    kube::PlannedObject unknown;
    set_label("helm.sh/chart", file.chart, unknown);
    return unknown;
  }
  const Value& values = *installation.values;
  const bool is_distributed = installation.chart != "tempo";
  kube::PlannedObject object = make_object_with_helm_labels(*installation.release, file);
  add_labels_from_values(installation, object);
  // The name is unknown if values are missing. It is also unknown if the chart `tempo` is a
  // subchart, because it then names its objects after its alias in the umbrella chart.
  const bool may_be_renamed =
      !installation.is_complete || (!is_distributed && !installation.release->subchart.empty());
  set_label(app_label, may_be_renamed ? "" : app_name_of(values), object);
  const std::string name =
      is_distributed ? distributed_chart_object_name(installation, file) : app_name_of(values);
  if (!may_be_renamed && is_literal(name)) object.name = name;
  return object;
}

kube::PlannedObject predict_tenants_chart_config_map(const Release& release,
                                                     const TenantFile& file) {
  kube::PlannedObject object = make_object_with_helm_labels(release, file);
  if (file.kind == TenantFile::Kind::overrides) {
    if (is_literal(file.config_map)) object.name = file.config_map;
    object.labels.insert({{app_label, "tempo"}, {"app.kubernetes.io/component", "tenant-limits"}});
    return object;
  }
  constexpr std::size_t max_unhashed_bytes = 52;
  const std::string chart(tenants_chart);
  const std::string name =
      release.name.find(chart) == std::string::npos ? release.name + '-' + chart : release.name;
  if (is_literal(release.name) && release.subchart.empty() && name.size() <= max_unhashed_bytes)
    object.name = name;
  set_label(app_label, release.subchart.empty() ? chart : "", object);
  object.labels["tempo-admission.io/tenants"] = "true";
  return object;
}

}  // namespace tempo_admission::helm
