// The rules for files that are known to be Tempo's, because it mounts them or a chart makes them.
// Labels and keys only guess at that, so they do not count here.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// The policy's rules for files, in its order, as they apply to the holder of the question. For a
// file that is in no object, a rule without requirements follows them if none of them selects it.
[[nodiscard]] std::vector<TextRule> rules_for_holder(const Model& model, const Question& question);

// The indexes in `model.texts` of the rules that will select a file which Tempo reads. As for a
// mounted key, selectors and keys are ignored if they leave no rule. An empty namespace is not
// known.
[[nodiscard]] std::vector<std::size_t> rules_selecting(const Model& model, TextFormat format,
                                                       const kube::PlannedObject& planned,
                                                       std::string_view namespace_name);

}  // namespace tempo_admission::policy
