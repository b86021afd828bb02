// The built-in rules find Tempo's files by a label and by their usual keys. A file in another place
// needs a rule of its own, which names the ConfigMap and the key.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// Returns whether a rule for this kind of file is meant for the request's ConfigMap, labelled or
// not, and no rule checks the file because of its key.
[[nodiscard]] bool is_under_other_key(const Model& model, const kube::AdmissionRequest& request,
                                      std::string_view key, TextFormat format);

// The webhook does not print the rule, because it quotes the policy.
inline constexpr const char* advice_for_other_key =
    "add the rule that tempo-admission scan prints for it";

struct RuleToAdd {
  std::string advice;
  std::string item;  // for the policy's list of rules, in one line
};

// Returns a rule that makes the demands of the built-in one on this file. Returns nullopt if the
// policy would not check the file even with Tempo's label and the usual key.
[[nodiscard]] std::optional<RuleToAdd> suggest_rule_for_file(const Model& model,
                                                             const kube::AdmissionRequest& request,
                                                             std::string_view key,
                                                             TextFormat format);

}  // namespace tempo_admission::policy
