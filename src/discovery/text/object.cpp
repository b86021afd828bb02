#include "discovery/text/object.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/helm/operator_files.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

void add_objects(const Value& tree, const Address& address, const Documents& documents,
                 std::vector<Object>& objects) {
  auto kind = text_at(tree, "kind");
  if (kind.ends_with("List") && find_member(tree, "items") != nullptr) {
    std::size_t number = 0;
    for (const Value& item : items_at(tree, "items"))
      add_objects(item, address.child("items").child(std::to_string(number++)), documents, objects);
    return;
  }
  Place place{address.file, documents.place(tree).line, text_at(tree, "metadata.namespace")};
  objects.push_back({.tree = &tree,
                     .address = address,
                     .origin = {std::move(place)},
                     .kind = std::move(kind),
                     .name = text_at(tree, "metadata.name"),
                     .original_namespace = text_at(tree, "metadata.namespace"),
                     .manifests = {{&tree, address}}});
}

// The keys with which tools patch a chart's output.
constexpr std::string_view patch_keys = "postRenderers jsonPatches strategicMergePatches";
// Keys that can change or remove anything, such as by running a plugin.
constexpr std::string_view unrestricted_keys =
    "transformers vars openapi plugin kustomize postRenderer valuesMerge";
// Other keys and flags that supply settings or choose the chart, in any tool. A name that contains
// "value" need not be listed.
constexpr std::string_view supplying_keys =
    "secrets setTemplate setStringTemplate inherit env installedTemplate dependencies directory "
    "postRendererArgs helm.fileParameters patchesFrom chart.git chart.path chart.ref chartContent "
    "setFiles artifactOverrides imageStrategy packaged post_renderer postrender transformations "
    "transforms path tags set set_sensitive set_list set_wo volumes_from imageTags "
    "helmChartInflationGenerator patchesStrategicMerge patchesJson6902 --post-renderer-args";

bool is_empty(const Value& value) {
  return value.kind == NodeKind::scalar ? is_null(value)
                                        : value.items.empty() && value.members.empty();
}

// Returns whether the key is known, empty, or an extension ("x-"). `known_keys` may allow a key
// with only one value, as in "valuesMerge=override".
bool is_known_or_ignorable_key(const std::string& path, const Value& value,
                               std::string_view known_keys) {
  return is_listed(path, known_keys) || is_listed(path + '=' + text_at(value, ""), known_keys) ||
         is_empty(value) || path.starts_with("x-");
}

void report_unsupported_keys(const Value& mapping, const std::string& prefix,
                             std::string_view known_keys, const Documents& documents,
                             GapKind least_kind, std::vector<Gap>& gaps) {
  for (const Member& member : mapping.members) {
    const std::string path = prefix + member.key;
    if (is_known_or_ignorable_key(path, member.value, known_keys)) continue;
    const bool has_known_keys =
        member.value.kind == NodeKind::mapping && has_any_word(known_keys, {' ' + path + '.'});
    if (has_known_keys) {
      report_unsupported_keys(member.value, path + '.', known_keys, documents, least_kind, gaps);
      continue;
    }
    const bool is_patch = is_listed(path, patch_keys);
    if (is_patch && !may_patch_affect_tempo(member.value)) continue;
    const bool may_change_anything = is_patch || is_listed(path, unrestricted_keys);
    gaps.push_back(make_unsupported_key_gap(
        documents.place(member), path,
        may_change_anything ? GapKind::patch : std::max(least_kind, kind_of_unlisted_key(path))));
  }
}

Installation read_operator_resource(const Object& object) {
  Installation installation{.place = object.origin.place,
                            .tool = Tool::tempo_operator,
                            .name = object.name,
                            .resource_kind = std::string(helm::kind_of_resource(*object.tree)),
                            .tempo_version = helm::tempo_of_resource(*object.tree),
                            .gaps = object.origin.gaps,
                            .build = object.origin.build,
                            .storage_secret = "Secret/" + helm::storage_secret_of(*object.tree)};
  if (installation.resource_kind.empty())
    installation.gaps.push_back(
        {installation.place, "its kind is neither TempoStack nor TempoMonolithic", GapKind::file});
  return installation;
}

}  // namespace

std::vector<Object> read_objects(const std::string& file, Documents& documents) {
  std::vector<Object> objects;
  const Documents::Parsed& parsed = documents.parsed(file);
  for (std::size_t number = 0; parsed && number < parsed->size(); ++number)
    add_objects((*parsed)[number], {file, number}, documents, objects);
  return objects;
}

std::string release_label_of(const Value& object) {
  const auto name = label_at(object, "app.kubernetes.io/name");
  const auto instance = label_at(object, "app.kubernetes.io/instance");
  return name.empty() || instance.empty() ? "" : name + '/' + instance;
}

Gap make_unsupported_key_gap(Place place, std::string_view key, GapKind kind) {
  return {std::move(place), in_quotes(key) + " is not followed, and may change Tempo's settings",
          kind};
}

GapKind kind_of_unlisted_key(std::string_view key) {
  const bool may_supply_settings =
      is_listed(key, supplying_keys) ||
      has_any_word(lower_case(key), {"value", "--set", "dynamic.", "$", "{", "<<"});
  return may_supply_settings ? GapKind::values : GapKind::assumed;
}

std::string value_path_of_parameter(std::string_view parameter) {
  if (has_any_word(parameter, {"$", "{{"})) return {};
  return std::string(parameter.substr(0, parameter.find('[')));
}

std::string relative_to_subchart(const std::string& path, const std::string& subchart) {
  if (path == subchart) return {};
  return path.starts_with(subchart + '.') ? path.substr(subchart.size() + 1) : path;
}

bool may_patch_affect_tempo(const Value& patch) {
  return mentions(patch, {"ConfigMap", ".yaml", "image", "args", "command", "configMap"});
}

void report_unsupported_keys(const Value& mapping, std::string_view known_keys,
                             const Documents& documents, std::vector<Gap>& gaps,
                             GapKind least_kind) {
  report_unsupported_keys(mapping, {}, ' ' + std::string(known_keys), documents, least_kind, gaps);
}

void add_declarations(const Object& object, Documents& documents, Declarations& declared) {
  add_access_object(*object.tree, object.origin.place, declared.access);
  if (object.kind == "ConfigMap" || object.kind == "Secret")
    return declared.config_objects.push_back(read_config_object(object, documents));
  if (object.kind == "PersistentVolumeClaim")
    return declared.claims.push_back({object.origin, "claim " + in_quotes(object.name),
                                      text_at(*object.tree, "spec.storageClassName")});
  if (object.kind == "Service") return declared.services.push_back(read_service_object(object));
  if (helm::is_for_operator(*object.tree))
    return declared.resources.push_back(read_operator_resource(object));
  append(declared.containers, find_tempo_containers(object, documents));
  add_releases_and_chart_sources(object, documents, declared);
}

}  // namespace tempo_admission::discovery
