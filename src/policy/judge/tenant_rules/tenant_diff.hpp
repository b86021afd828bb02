// Works out what a request does to the tenants in overrides files, and knows nothing of what is
// allowed. A key and its gzip variant are one file in two forms, and a rule may have several keys.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

// Describes the changes under one of the rule's keys. It points into the review's parsed files.
struct TenantDiff {
  std::vector<FileDiff> files;  // Each form that is written or removed has one.
  bool has_new_content = false;
  // This is the key of the form whose comparison used up the new object's budget of work, or "".
  std::string too_costly;
  // These stored tenants are not known to remain under the rule, in either form.
  std::vector<std::string> lost;
  bool are_lost_known = true;  // It is false if a stored file may have other tenants, too.
  // The ConfigMap keeps tenants, but the rule no longer selects it.
  bool leaves_by_labels = false;
};

// Compares the stored and the new file under the key, and spends both objects' budgets of work.
[[nodiscard]] TenantDiff diff_tenants(const ConfigMapUnderRule& config_map, const std::string& key);

// Returns for each file where the tenants that it gains come from: another of the rule's keys, or
// the entry "*".
[[nodiscard]] std::vector<FileDiff> added_tenants(const std::vector<TenantDiff>& diffs);

// Returns the form that Tempo gets if it is configured to read `key`, or null if there is none.
// Tempo's configuration is not known here, so a form that is there alone counts as both.
[[nodiscard]] const ConfigMapText* read_as(const std::string& key,
                                           std::span<const ConfigMapText> forms);

// Returns what comparing this file with another one costs, in steps of the budget of work.
[[nodiscard]] std::uint64_t steps_to_compare(const tempo::OverridesJudgement& judgement,
                                             const ChangeRules& rules);

}  // namespace tempo_admission::policy
