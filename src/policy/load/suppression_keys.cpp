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

// tests/functional/policy/test_suppressed_tenants.py holds this to the findings themselves.
bool may_have_tenant(const std::string& name) {
  if (is_one_of(name, {code::manifest_tenant_twice.code, code::manifest_tenant_name.code,
                       code::manifest_team_without_rate.code, code::manifest_no_retry_hint.code,
                       code::manifest_webhook_refuses.code}))
    return true;
  const Globs of_whole_objects{"annotation/*",    "config/*",         "manifest/*",
                               "scan/*",          "service/*",        "tempo/*",
                               "configmap/bad-*", "configmap/*not-*", "*document*"};
  return !matches_any(of_whole_objects, name) &&
         !is_one_of(name,
                    {code::configmap_leaves_rule.code, code::overrides_apply_limit.code,
                     code::overrides_configmap_limit.code, code::tenants_changer_not_allowed.code,
                     code::tenants_delete_protected.code, code::tenants_too_many.code,
                     code::values_ignored_key.code, code::values_one_string.code});
}

bool may_have_path(const std::string& name, const std::string& path) {
  if (path == retention_path) return name.starts_with("tenants/");
  if (name.starts_with("config/"))
    return tempo::is_config_field(path) || tempo::is_config_section(path);
  return !matches_any({"annotation/*", "declared/*", "scan/*", "service/*", "tempo/*",
                       "tenants/name-*", "tenants/wildcard-*"},
                      name) &&
         !is_one_of(name, {code::tenants_too_many.code, code::tenants_removed.code});
}

bool has_idle_tenants(const Suppression& one) {
  return !one.tenants.empty() && !may_have_tenant(one.code);
}

bool has_idle_path(const Suppression& one) {
  return !one.paths.empty() && !may_have_path(one.code, one.paths.back());
}

}  // namespace

bool has_idle_key(const Suppression& one) {
  return has_idle_tenants(one) || has_idle_path(one);
}

void warn_of_idle_keys(const Section& section, const Suppression& one) {
  const auto warn = [&](const std::string& key, const std::string& what) {
    section.find(key)->warning(
        code::policy_no_effect,
        "this suppression never applies, because " + one.code + " is never about " + what,
        "remove " + key + ", and narrow it with namespaces if you need to");
  };
  if (has_idle_tenants(one)) warn("tenants", "one tenant");
  if (has_idle_path(one)) warn("path", in_quotes(one.paths.back()));
}

}  // namespace tempo_admission::policy
