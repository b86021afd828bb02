// Decides which product a ConfigMap belongs to, if its labels do not say that it is Tempo's.
#pragma once

#include <string_view>
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns whether the labels name a product that could be mistaken for Tempo, such as Loki, Mimir,
// this webhook, or the memcached of Tempo's charts.
[[nodiscard]] bool is_of_other_product(const kube::Object& object);
// Returns true if the text has this top-level key, and its keys say that it is not Tempo's.
[[nodiscard]] bool is_foreign_file(std::string_view text, std::string_view top_level_key);
// Returns whether the key holds Grafana's data sources, whose file is often called tempo.yaml too.
[[nodiscard]] bool holds_data_source(const kube::Object& object, std::string_view key);

// Returns whether the policy's option `recognize.unlabelled` is on and applies to the rule. It
// applies to rules for tempo.yaml or overrides that require Tempo's label app.kubernetes.io/name.
[[nodiscard]] bool takes_unlabelled(const Model& model, const TextRule& rule);

// Returns whether the new ConfigMap looks like Tempo's, and lacks only the label
// app.kubernetes.io/name to be selected by the rule. It must have `tempo` in its name or hold
// Tempo's tempo.yaml, and one of the rule's keys must hold a file of the rule's kind. `readings`
// provides the new object's files, and the budget of work for reading them.
[[nodiscard]] bool is_unlabelled_under(const Model& model, const TextRule& rule,
                                       const kube::AdmissionRequest& request, Readings& readings);

}  // namespace tempo_admission::policy
