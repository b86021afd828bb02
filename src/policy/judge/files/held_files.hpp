// A rule of the policy normally finds Tempo's files by a ConfigMap's labels and data keys. But a
// file may be known to be Tempo's anyway, because Tempo mounts it or a chart generates it. These
// functions ensure that such a file is checked even if its labels and its key match no rule.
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

// Returns the rules for a file that is not in a ConfigMap yet, as indexes into `model.texts`.
// `format` is the kind of file, such as tempo.yaml. The rules are matched against `planned`, the
// ConfigMap that a chart or kustomize will generate. If no rule matches, a second search ignores
// label selectors and keys. Pass an empty namespace if the namespace is unknown.
[[nodiscard]] std::vector<std::size_t> find_rules_for_planned_object(
    const Model& model, TextFormat format, const kube::PlannedObject& planned,
    std::string_view namespace_name);

// Returns whether the rule's `skipWhenLabel` excludes the ConfigMap that will be generated.
[[nodiscard]] bool skips_planned_object(const TextRule& rule, const kube::PlannedObject& planned);

// Returns a copy of the policy's rules (`model.texts`), adapted so that they check a file that is
// known to be Tempo's. The order is kept. `question.holder` says where the file is:
// - In a Kubernetes object. If no rule checks the file's key, the rules for that kind of file get
//   this key and lose their label selectors.
// - Outside any object, as with a tempo.yaml on disk. Only the rules from
//   find_rules_for_planned_object() stay on. If none is left, a rule is appended that only warns of
//   errors.
[[nodiscard]] std::vector<TextRule> rules_for_holder(const Model& model, const Question& question);

}  // namespace tempo_admission::policy
