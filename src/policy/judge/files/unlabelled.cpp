// Rules usually select Tempo's ConfigMaps by the name label, app.kubernetes.io/name: tempo, which a
// hand-written ConfigMap may lack. This file recognizes such an "unlabelled" ConfigMap by its name
// and contents, without mistaking the overrides.yaml of Loki or Mimir for Tempo's.
#include "policy/judge/files/unlabelled.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/recognition.hpp"

namespace tempo_admission::policy {
namespace {

using FileKind = tempo::Recognition::Kind;

bool mentions_non_tempo_product(std::string_view name) {
  constexpr auto products = std::to_array<std::string_view>(
      {"loki", "mimir", "cortex", "pyroscope", "temporal", "tempo-admission"});
  return std::ranges::any_of(
      products, [&](std::string_view product) { return name.find(product) != name.npos; });
}

// Returns whether the key holds a Tempo file of this kind. A file that could also be another
// product's counts only if the ConfigMap's `name` mentions no such product. `readings` provides the
// ConfigMap's files, and the budget of work for reading them.
bool key_holds_tempo_file(FileKind kind, const std::string& key, std::string_view name,
                          Readings& readings) {
  constexpr std::size_t steps_per_byte = 8;  // The cost for a file full of short keys.
  return std::ranges::any_of(readings.texts(key), [&](const ConfigMapText& file) {
    const auto bytes = std::min(file.text().size(), tempo::max_recognition_bytes);
    if (!readings.effort().spend(bytes * steps_per_byte, "recognizing a file")) return false;
    const auto recognition = tempo::recognize(std::string_view(file.text()).substr(0, bytes), kind);
    return recognition.kind == kind &&
           (recognition.is_evident || !mentions_non_tempo_product(name));
  });
}

}  // namespace

// Returns whether the labels identify another product, or the memcached that Tempo's charts
// install.
bool is_of_other_product(const kube::Object& object) {
  const auto& labels = object.labels();
  return labels.find("app.kubernetes.io/component").value_or("").starts_with("memcached") ||
         mentions_non_tempo_product(labels.find(name_label).value_or(""));
}

// Returns whether the text is another product's file: it has `top_level_key`, such as
// "datasources:", and its keys fit neither tempo.yaml nor Tempo's overrides file.
bool is_foreign_file(std::string_view text, std::string_view top_level_key) {
  // No budget of work limits this function, so only the start of the file is read.
  text = text.substr(0, 2048);
  const bool has_key =
      text.starts_with(top_level_key) || text.find('\n' + std::string(top_level_key)) != text.npos;
  return has_key && tempo::recognize(text).kind == FileKind::other;
}

// Returns whether the key holds a Grafana data source. The data source for Tempo is often called
// tempo.yaml or tempo.yml, like Tempo's own configuration.
bool holds_data_source(const kube::Object& object, std::string_view key) {
  return key.starts_with("tempo.y") && object.labels().find(name_label) != "tempo" &&
         is_foreign_file(object.data().find(key).value_or(""), "datasources:");
}

bool takes_unlabelled(const Model& model, const TextRule& rule) {
  return model.recognizes_unlabelled && rule.filter.asks_for_tempo &&
         (rule.format == TextFormat::overrides || rule.format == TextFormat::config);
}

bool may_be_unlabelled_under(const Model& model, const TextRule& rule,
                             const kube::AdmissionRequest& request) {
  const auto& object = request.object;
  return takes_unlabelled(model, rule) && request.is_core("ConfigMap") && object.present() &&
         lacks_only_the_name_label(rule.filter, object, request) && !is_of_other_product(object);
}

// Returns whether the rule applies to the request's ConfigMap although the name label is missing.
// Both the ConfigMap as a whole and the file under one of the rule's keys must look like Tempo's.
bool is_unlabelled_under(const Model& model, const TextRule& rule,
                         const kube::AdmissionRequest& request, Readings& readings) {
  const auto& object = request.object;
  if (!may_be_unlabelled_under(model, rule, request)) return false;
  const auto name = object.name().empty() ? object.generate_name() : object.name();
  const auto kind = rule.format == TextFormat::config ? FileKind::config : FileKind::overrides;
  const auto is_tempo_file = [&](const std::string& key) {
    return key_holds_tempo_file(kind, key, name, readings);
  };
  const bool is_tempo_config_map =
      name.find("tempo") != name.npos ||
      key_holds_tempo_file(FileKind::config, "tempo.yaml", name, readings);
  return is_tempo_config_map && std::ranges::any_of(rule.keys, is_tempo_file);
}

}  // namespace tempo_admission::policy
