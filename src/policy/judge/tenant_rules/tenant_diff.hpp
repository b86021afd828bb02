// Works out which tenants a request adds, keeps, moves and removes in the overrides files of a
// ConfigMap. Other code decides whether the policy's rule allows that.
//
// A rule lists the ConfigMap keys of its files. Each file can be there in two forms: plain under
// the listed key, such as "overrides.yaml", and gzipped under "overrides.yaml.gz".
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

// Describes the changes of one file. It points into the review's parsed files.
struct TenantDiff {
  // The file can be stored plain, gzipped or both. Each variant that changes gets a FileDiff with
  // its stored and its new entries.
  std::vector<FileDiff> files;
  bool has_new_content = false;  // Merely packing or unpacking a file gives no new content.
  // The data key that was too costly to compare, such as "overrides.yaml.gz", or empty.
  std::string too_costly;
  // The stored tenants that the rule finds in neither the plain nor the gzipped new file.
  std::vector<std::string> lost;
  // True if `lost` is complete. It is false if some stored tenants could not be read.
  bool are_lost_known = true;
  // The file remains, but the rule no longer selects it, as when an update removes a label.
  bool leaves_by_labels = false;
};

// Compares the stored and the new file under the key, and charges the budget for that.
[[nodiscard]] TenantDiff diff_tenants(const ConfigMapUnderRule& config_map, const std::string& key);

// Returns each added entry together with the stored entry that applied to its tenant until now, so
// that a rule can restrict the change between the two. The stored entry is either the tenant's own
// entry in another file, or the wildcard entry "*". `diffs` covers all of the rule's files. The
// result has one FileDiff for each changed data key.
[[nodiscard]] std::vector<FileDiff> added_tenants(const std::vector<TenantDiff>& diffs);

// Returns the plain or gzipped file that Tempo reads if it is configured with `form_key`, such as
// "overrides.yaml" or "overrides.yaml.gz". `forms` has the variants that exist. If there is only
// one, it is returned for either key. If there is none, the result is null.
[[nodiscard]] const ConfigMapText* read_as(const std::string& form_key,
                                           std::span<const ConfigMapText> forms);

// Returns what comparing this parsed file with another file costs, in steps of the budget.
// `rules` has the restrictions on changes, and each restriction adds to the cost.
[[nodiscard]] std::uint64_t steps_to_compare(const tempo::OverridesJudgement& file,
                                             const ChangeRules& rules);

}  // namespace tempo_admission::policy
