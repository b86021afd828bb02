// Works out which tenants a request adds, keeps, moves and removes in the overrides files of a
// ConfigMap. Other code decides whether the policy's rule allows that.
//
// A rule lists the ConfigMap keys of its files. Each file can be there in two forms: plain under
// the listed key, such as "overrides.yaml", and gzipped under "overrides.yaml.gz".
//
// A review has a budget of work, so that a huge file cannot stall the webhook.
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
  std::vector<FileDiff> files;  // There is a FileDiff for each form that is written or removed.
  bool has_new_content = false;
  // This names the form that was too costly to compare, such as "overrides.yaml.gz", or is empty.
  std::string too_costly;
  // These stored tenants are removed, or may be: the rule finds them in neither new form.
  std::vector<std::string> lost;
  // This says whether `lost` is complete. It is false if some stored tenants could not be read.
  bool are_lost_known = true;
  // The ConfigMap keeps tenants, but the rule no longer selects it.
  bool leaves_by_labels = false;
};

// Compares the stored and the new file under the key, and charges the budget for that.
[[nodiscard]] TenantDiff diff_tenants(const ConfigMapUnderRule& config_map, const std::string& key);

// A tenant that is added to a file had settings before, and a rule may restrict how they change.
// This finds those earlier settings, given the diffs of all the rule's keys. It returns one new
// FileDiff per file, which lists only the added tenants:
// - `moved` has the tenants whose entry was under another key.
// - `first_entries` has the tenants that had no entry, and so ran with the stored entry "*".
[[nodiscard]] std::vector<FileDiff> added_tenants(const std::vector<TenantDiff>& diffs);

// Picks from the plain and the gzipped form of a file the form whose key is `key`. If only the
// other form exists, Tempo is assumed to read that, and it is returned. Returns null for no forms.
[[nodiscard]] const ConfigMapText* read_as(const std::string& key,
                                           std::span<const ConfigMapText> forms);

// Returns what comparing this parsed file with another file costs, in steps of the budget.
[[nodiscard]] std::uint64_t steps_to_compare(const tempo::OverridesJudgement& file,
                                             const ChangeRules& rules);

}  // namespace tempo_admission::policy
