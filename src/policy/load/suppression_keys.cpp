// A suppression hides the findings with one code, and its keys `tenants` and `path` narrow it. This
// file finds "idle" keys, which no finding with that code can match.
#include "policy/load/suppression_keys.hpp"

#include <string>

#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/tempo/config_contents.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether a finding with this code can be about one tenant.
// tests/functional/policy/test_suppressed_tenants.py checks this function against real findings.
bool may_have_tenant(const std::string& finding_code) {
  const FindingInfo* info = find_finding(finding_code);
  if (info != nullptr && info->may_have_tenant.has_value()) return *info->may_have_tenant;
  const Globs object_level_codes{"annotation/*", "config/*",  "manifest/*",
                                 "scan/*",       "service/*", "tempo/*"};
  return !matches_any(object_level_codes, finding_code);
}

// Returns whether a finding with this code can be about the setting at this path.
bool finding_may_concern_path(const std::string& finding_code, const std::string& path) {
  // The path "retention" is not a setting of Tempo. It refers to the policy's limits on retention.
  if (path == retention_path) return finding_code.starts_with("tenants/");
  if (finding_code.starts_with("config/"))
    return tempo::is_config_field(path) || tempo::is_config_section(path);
  return !matches_any({"annotation/*", "declared/*", "scan/*", "service/*", "tempo/*",
                       "tenants/name-*", "tenants/wildcard-*"},
                      finding_code) &&
         !is_one_of(finding_code, {code::tenants_too_many.code, code::tenants_removed.code});
}

bool has_unmatchable_tenants_filter(const Suppression& suppression) {
  return !suppression.tenants.empty() && !may_have_tenant(suppression.code);
}

// Checks the last item of `paths`, which is the path that the user wrote. The other items are the
// paths of the same setting in later versions of Tempo.
bool has_unmatchable_path_filter(const Suppression& suppression) {
  return !suppression.paths.empty() && !suppression.may_lift &&
         !finding_may_concern_path(suppression.code, suppression.paths.back());
}

}  // namespace

bool has_unmatchable_filter(const Suppression& suppression) {
  return has_unmatchable_tenants_filter(suppression) || has_unmatchable_path_filter(suppression);
}

void warn_of_idle_keys(const Section& section, const Suppression& suppression) {
  const auto warn = [&](const std::string& key, const std::string& subject) {
    section.find(key)->warning(code::policy_no_effect,
                               "this suppression never applies, because " + suppression.code +
                                   " is never about " + subject,
                               "remove " + key + ", and narrow it with namespaces if you need to");
  };
  if (has_unmatchable_tenants_filter(suppression)) warn("tenants", "one tenant");
  if (has_unmatchable_path_filter(suppression)) warn("path", in_quotes(suppression.paths.back()));
}

}  // namespace tempo_admission::policy
