// The built-in rules find Tempo's files by a label and by their usual keys. A file that is stored
// elsewhere needs an additional rule, which specifies the ConfigMap and the key.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// Returns whether the file goes unchecked because its `key` in the ConfigMap is one that no rule
// expects. That is, some rule for this `format` selects the request's ConfigMap, or would select it
// with Tempo's label, but reads a different key.
[[nodiscard]] bool is_file_under_unexpected_key(const Model& model,
                                                const kube::AdmissionRequest& request,
                                                std::string_view key, TextFormat format);

// The webhook refers the user to `scan` for the missing rule. Printing the rule here would reveal
// parts of the policy.
inline constexpr const char* advice_for_other_key =
    "add the rule that tempo-admission scan prints for it";

struct RuleToAdd {
  std::string advice;
  std::string item;  // The rule as a one-line YAML list item, ready to paste into the policy.
};

// Returns a rule that checks this file with the same settings and limits as the rule for the usual
// key. Returns nullopt if the policy would not check the file even with Tempo's label and the usual
// key.
[[nodiscard]] std::optional<RuleToAdd> suggest_rule_for_file(const Model& model,
                                                             const kube::AdmissionRequest& request,
                                                             std::string_view key,
                                                             TextFormat format);

}  // namespace tempo_admission::policy
