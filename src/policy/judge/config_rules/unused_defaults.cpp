#include "policy/judge/config_rules/unused_defaults.hpp"

#include <algorithm>
#include <string_view>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

bool may_be_unused_default(std::string_view path, const ReadConfig& config,
                           const ConfigMapUnderRule& config_map) {
  const Setup& setup = config_map.review.setup;
  const tempo::EffectiveConfig effective =
      effective_config({.version = config.contents.version, .layers = {config.layer()}}, setup);
  if (effective.has_unknown_flags() || !effective.flag_settings_for(path).empty()) return true;

  const tempo::Setting overrides_path = effective.value(tempo::overrides_path_field);
  if (!overrides_path.is_known()) return true;
  if (overrides_path.text.empty() || is_one_of(overrides_path.text, setup.files_without_tenants))
    return false;

  const TempoFile overrides = config_map.files.counterpart(config_map, Side::written);
  if (!overrides.is_usable() || overrides.tenants().hides_tenants) return true;
  const bool may_be_single_tenant = !effective.multitenancy().is_on();
  return std::ranges::any_of(overrides.tenants().tenants, [&](const tempo::Tenant& tenant) {
    return tenant.name == "*" || (may_be_single_tenant && tenant.name == "single-tenant");
  });
}

}  // namespace tempo_admission::policy
