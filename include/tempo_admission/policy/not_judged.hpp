// What looks like Tempo's and is not judged: for people who wonder why nothing was said. Knows
// nothing of files.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

struct NotJudged {
  std::string key;     // of a ConfigMap or Secret
  std::string reason;  // "rule 'overrides' needs the label app.kubernetes.io/name: tempo"
  std::vector<std::string> labels = {};  // of unguarded(): those that it lacks, as "KEY=VALUE" each
  bool lacks_rule = false;  // of not_judged(): it would be judged if a rule selected it
  std::optional<TextFormat> under_other_key =
      {};  // of not_judged(): its kind, if that is the cause
};

// Whether the object only stands for another ConfigMap, and no container is known to read it. It is
// no part of any Tempo, so not_judged() and judged_keys() are empty for it.
[[nodiscard]] bool is_copy(const Policy& policy, const Question& question);

// The keys of a ConfigMap or Secret that are called as Tempo's files are or hold tenants, where
// decide() has no rule for them. Empty for other kinds, which hold none of Tempo's settings.
[[nodiscard]] std::vector<NotJudged> not_judged(const Policy& policy, const Question& question);

// Why no rule selects this key of a ConfigMap for the request's operation; no reason if one does.
[[nodiscard]] NotJudged unguarded(const Policy& policy, const kube::AdmissionRequest& request,
                                  const std::string& key);

// Whether the API server sends the request's Secret to a rule for this key.
[[nodiscard]] bool guards_secret(const Policy& policy, const kube::AdmissionRequest& request,
                                 std::string_view key);

// The keys of a ConfigMap that decide() judges; empty for other kinds.
[[nodiscard]] std::vector<std::string> judged_keys(const Policy& policy, const Question& question);

}  // namespace tempo_admission::policy
