#include "admission/written_config_map.hpp"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {
namespace {

using Entries = std::map<std::string_view, std::string_view>;

constexpr std::string_view managed_by_label = "app.kubernetes.io/managed-by";

// If both maps have a key, the first wins.
Entries entries_of(const kube::StringMap& first, const kube::StringMap& second = {}) {
  Entries entries;
  for (const kube::StringMap& map : {first, second})
    for (const auto& [key, value] : map.entries()) entries.emplace(key, value.string_or_empty());
  return entries;
}

void write_entries(JsonWriter& json, const JsonName& name, const Entries& entries) {
  json.begin_object(name);
  for (const auto& [key, value] : entries) json.key(key).item(value);
  json.end_object();
}

bool has_more_keys(const kube::StringMap& stored, const kube::StringMap& planned,
                   std::initializer_list<std::string_view> ignored = {}) {
  const Entries planned_entries = entries_of(planned);
  return std::ranges::any_of(entries_of(stored), [&](const auto& entry) {
    return !planned_entries.contains(entry.first) && !is_one_of(entry.first, ignored);
  });
}

}  // namespace

std::string written_config_map(const kube::Object& planned, const kube::Object& kept,
                               const std::vector<kube::PatchOp>& patch) {
  Entries labels = entries_of(planned.labels(), kept.labels());
  labels[managed_by_label] = "Helm";
  Entries annotations = entries_of(planned.annotations(), kept.annotations());
  // The webhook adds one annotation. The object always has a map for it, so the value is a string.
  const std::string added_key = patch.empty() ? "" : kube::last_token(patch.front().path);
  if (const auto* value = patch.empty() ? nullptr : std::get_if<std::string>(&patch.front().value))
    annotations[added_key] = *value;

  TextBuffer text;
  JsonWriter json(text);
  json.begin_object().text("apiVersion", "v1").text("kind", "ConfigMap");
  json.boolean("immutable", planned.json()["immutable"].boolean().value_or(false));
  json.begin_object("metadata").text("name", planned.name());
  write_entries(json, "labels", labels);
  write_entries(json, "annotations", annotations);
  json.end_object();
  write_entries(json, "data", entries_of(planned.data(), kept.data()));
  write_entries(json, "binaryData", entries_of(planned.binary_data(), kept.binary_data()));
  json.end_object();
  return text.take();
}

bool have_same_labels(const kube::Object& left, const kube::Object& right) {
  const auto labels_of = [](const kube::Object& object) {
    Entries labels = entries_of(object.labels());
    labels.erase(managed_by_label);
    return labels;
  };
  return labels_of(left) == labels_of(right);
}

bool have_same_data_and_labels(const kube::Object& left, const kube::Object& right) {
  return have_same_labels(left, right) && entries_of(left.data()) == entries_of(right.data()) &&
         entries_of(left.binary_data()) == entries_of(right.binary_data());
}

bool has_unplanned_key(const kube::Object& stored, const kube::Object& planned) {
  return has_more_keys(stored.data(), planned.data()) ||
         has_more_keys(stored.binary_data(), planned.binary_data());
}

bool has_unplanned_entry(const kube::Object& stored, const kube::Object& planned) {
  return has_unplanned_key(stored, planned) ||
         has_more_keys(stored.labels(), planned.labels(), {managed_by_label}) ||
         has_more_keys(stored.annotations(), planned.annotations(),
                       {"meta.helm.sh/release-name", "meta.helm.sh/release-namespace",
                        "tempo-admission.io/last-change"});
}

}  // namespace tempo_admission::admission
