// A rule of the policy normally finds Tempo's files by a ConfigMap's labels and data keys. But a
// file may be known to be Tempo's anyway, because Tempo mounts it or a chart makes it. These
// functions see to it that such a file is checked even if its labels and its key match no rule.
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

// Returns a copy of the policy's rules for files (`model.texts`), in the same order.
// `question.holder` lists the files of the request that are known to be Tempo's. The selectors and
// keys of the copied rules are rewritten to match these files.
//
// A file may be outside any Kubernetes object, like a plain tempo.yaml on disk. If no rule applies
// to such a file, a rule without limits is appended, so that the file is still checked for errors.
[[nodiscard]] std::vector<TextRule> rules_for_holder(const Model& model, const Question& question);

// `planned` is the ConfigMap that a chart or kustomize will make of a file, and `format` is the
// kind of that file, such as tempo.yaml. Returns the rules that will select the ConfigMap, as
// indexes into `model.texts`. If no rule matches, the search is repeated without regard to label
// selectors and keys. Pass an empty namespace if the namespace is unknown.
[[nodiscard]] std::vector<std::size_t> rules_selecting(const Model& model, TextFormat format,
                                                       const kube::PlannedObject& planned,
                                                       std::string_view namespace_name);

}  // namespace tempo_admission::policy
