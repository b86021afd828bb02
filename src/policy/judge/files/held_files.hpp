// Finds the rules for files that are known to be Tempo's, because it mounts them or a chart makes
// them. Such a file is checked even if its labels and its key match no rule.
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

// Returns the policy's rules for files, in its order, adapted to the question's holder, which is
// what contains the files. If no rule selects a file that is in no object, a rule without
// requirements is appended.
[[nodiscard]] std::vector<TextRule> rules_for_holder(const Model& model, const Question& question);

// Returns the indexes in `model.texts` of the rules that will select a file which Tempo reads.
// Selectors and keys are ignored if they leave no rule. An empty namespace means an unknown one.
[[nodiscard]] std::vector<std::size_t> rules_selecting(const Model& model, TextFormat format,
                                                       const kube::PlannedObject& planned,
                                                       std::string_view namespace_name);

}  // namespace tempo_admission::policy
