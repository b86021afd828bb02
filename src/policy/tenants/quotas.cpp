#include "policy/tenants/quotas.hpp"

#include <string_view>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

bool lowers_quota(std::string_view path, long double before, long double after) {
  if (path == rate_path || path == burst_path) return after >= 0 && after < before;
  const bool is_cap =
      is_one_of(path, {"ingestion.max_traces_per_user", "ingestion.max_global_traces_per_user",
                       "global.max_bytes_per_trace", "metrics_generator.max_active_series",
                       "metrics_generator.max_active_entities"});
  return is_cap && after > 0 && (before <= 0 || after < before);
}

bool lowers_default_quota(std::string_view path, const tempo::EffectiveConfig& before,
                          const tempo::EffectiveConfig& after) {
  constexpr std::string_view section = "overrides.defaults.";
  if (!path.starts_with(section)) return false;
  const tempo::Setting old_setting = before.value(path);
  const tempo::Setting new_setting = after.value(path);
  return old_setting.is_known() && new_setting.is_known() &&
         lowers_quota(path.substr(section.size()), static_cast<long double>(old_setting.number),
                      static_cast<long double>(new_setting.number));
}

}  // namespace tempo_admission::policy
