// The policy's rules usually select Tempo's ConfigMaps by the label app.kubernetes.io/name: tempo.
// A hand-written ConfigMap may lack that label, and is then called "unlabelled". These functions
// recognize such a ConfigMap, without mistaking another product's files for Tempo's.
#pragma once

#include <string_view>
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns whether the labels identify a product that could be mistaken for Tempo, such as Loki,
// Mimir, this webhook, or the memcached of Tempo's charts.
[[nodiscard]] bool is_of_other_product(const kube::Object& object);

// Returns whether the YAML text only resembles one of Tempo's files: it has a line that starts with
// `top_level_key`, but its fields are not Tempo's. For example, Loki's overrides start with
// "overrides:" like Tempo's, but set other fields.
[[nodiscard]] bool is_foreign_file(std::string_view text, std::string_view top_level_key);

// Returns whether this data key of the ConfigMap holds a Grafana data source. The data source for
// Tempo is often called tempo.yaml, like Tempo's own configuration.
[[nodiscard]] bool holds_data_source(const kube::Object& object, std::string_view key);

// Returns whether the rule also checks ConfigMaps that lack Tempo's label. The policy must have the
// option `recognize.unlabelled`. The rule must select by Tempo's label, and must be for tempo.yaml
// or for the overrides file.
[[nodiscard]] bool takes_unlabelled(const Model& model, const TextRule& rule);

// Returns whether is_unlabelled_under() may hold, without reading a file.
[[nodiscard]] bool may_be_unlabelled_under(const Model& model, const TextRule& rule,
                                           const kube::AdmissionRequest& request);

// Returns whether the rule checks the request's new ConfigMap although Tempo's label is missing.
// All of these conditions must hold:
// - takes_unlabelled() is true, and the rule would select the ConfigMap if it had the label.
// - The ConfigMap's labels do not identify another product.
// - The ConfigMap has "tempo" in its name, or holds Tempo's tempo.yaml.
// - The file that the rule would check, such as "overrides.yaml", looks like Tempo's.
//
// `readings` provides the files of the new ConfigMap, and bounds the work of reading them.
[[nodiscard]] bool is_unlabelled_under(const Model& model, const TextRule& rule,
                                       const kube::AdmissionRequest& request, Readings& readings);

}  // namespace tempo_admission::policy
