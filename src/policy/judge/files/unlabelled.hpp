// Decides which product a ConfigMap belongs to, if its labels do not say that it is Tempo's.
#pragma once

#include <string_view>
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns true for the labels of products with files and Services like Tempo's, of this program,
// and of the caches in Tempo's charts.
[[nodiscard]] bool is_of_other_product(const kube::Object& object);
// Returns true if the text has this top-level key, and its keys say that it is not Tempo's.
[[nodiscard]] bool is_foreign_file(std::string_view text, std::string_view top_level_key);
// Returns whether the key holds Grafana's data sources, whose file is often called tempo.yaml too.
[[nodiscard]] bool holds_data_source(const kube::Object& object, std::string_view key);

// Returns true if `recognize.unlabelled` applies to the rule: it judges a file that Tempo reads,
// and selects objects by Tempo's name label.
[[nodiscard]] bool takes_unlabelled(const Model& model, const TextRule& rule);

// Returns true if the rule would select the new ConfigMap but for that label, and one of its files
// is evidently Tempo's: the ConfigMap has a tempo.yaml of Tempo or `tempo` in its name, and the
// file has the keys of its kind. `readings` has the new object's files, and its budget pays for
// this.
[[nodiscard]] bool is_unlabelled_under(const Model& model, const TextRule& rule,
                                       const kube::AdmissionRequest& request, Readings& readings);

}  // namespace tempo_admission::policy
