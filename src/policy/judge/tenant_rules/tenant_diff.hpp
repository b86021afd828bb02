// What a request does to the tenants in overrides files. A key and its gzip variant are one file in
// two forms, and a rule may have several keys. Knows nothing of what is allowed.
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

// For one of the rule's keys. Tenants point into the readings of the review.
struct TenantDiff {
  std::vector<FileDiff> files;  // one for each form that is written or removed
  bool has_new_content = false;
  // The key of the form whose comparison used up the effort of the new object; else empty.
  std::string too_costly;
  // The stored tenants that are not known to remain under the rule, in either form.
  std::vector<std::string> lost;
  bool are_lost_known = true;     // false if a stored file may have other tenants, too
  bool leaves_by_labels = false;  // the ConfigMap keeps tenants, but the rule no longer selects it
};

// Charges the comparison to the effort of the readings.
[[nodiscard]] TenantDiff diff_tenants(const ConfigMapUnderRule& config_map, const std::string& key);

// For each file, where the tenants that it gains come from: another of the rule's keys, or the
// entry "*".
[[nodiscard]] std::vector<FileDiff> added_tenants(const std::vector<TenantDiff>& diffs);

// The file that a Tempo gets that is configured to read `key`; null if there is none. The Tempo's
// configuration is not known here, so a form that is there alone counts as both.
[[nodiscard]] const ConfigMapText* read_as(const std::string& key,
                                           std::span<const ConfigMapText> forms);

// What comparing this file with another one costs, in steps of an Effort.
[[nodiscard]] std::uint64_t steps_to_compare(const tempo::OverridesJudgement& judgement,
                                             const ChangeRules& rules);

}  // namespace tempo_admission::policy
