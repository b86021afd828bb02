// What a tenant gets for a limit. Sources: runtime_config_overrides.go and
// user_configurable_overrides.go in modules/overrides of Tempo, and the callers of their getters.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

// The field of tempo.yaml that takes effect where a limit is missing or zero.
struct LimitFallback {
  std::string_view limit;  // a part of its path
  std::string_view field;  // an asterisk stands for the limit's path
  Version since = Version::v2_4;
};
constexpr std::string_view in_defaults = "overrides.defaults.*";
// The first row counts whose field the version has.
constexpr auto limit_fallbacks = std::to_array<LimitFallback>({
    {"compaction_window", "compactor.*"},
    {"compaction_window", "backend_scheduler.provider.compaction.*"},
    {"max_attribute_bytes", "distributor.max_attribute_bytes"},
    {"cost_attribution.max_", "distributor.usage.*"},
    {"max_search_duration", "query_frontend.search.max_duration"},
    {"max_metrics_duration", "query_frontend.metrics.max_duration"},
    {"collection_interval", "metrics_generator.registry.collection_interval"},
    {"time_range_slack", "metrics_generator.metrics_ingestion_time_range_slack"},
    {".native_histogram_", in_defaults},
    {"span_name_sanitization", in_defaults},
    {"retry_info_enabled", in_defaults, Version::v3_1},
    {"engine_bytes_tracking", in_defaults, Version::v3_1},
    {".enable_", "*", Version::v2_8_3},
    {"dimension_mappings", "*", Version::v2_10},
    {"excluded_dimensions", "*", Version::v2_10},
    {".processor.", "*"},
});

std::string field_for_limit(std::string_view pattern, std::string_view limit) {
  std::string field(pattern);
  if (field.ends_with('*')) field.replace(field.size() - 1, 1, limit);
  return field;
}

// Empty if a missing limit is Go's zero value.
std::string fallback_of_limit(std::string_view limit, const EffectiveConfig& config) {
  for (const LimitFallback& row : limit_fallbacks) {
    if (limit.find(row.limit) == limit.npos) continue;
    if (!VersionSet::since(row.since).contains(config.version())) break;
    const bool is_of_idle_compactor =
        row.field.starts_with("compactor") && config.runs(module::backend_worker);
    std::string field = field_for_limit(row.field, limit);
    if (!is_of_idle_compactor && is_config_field(field, config.version())) return field;
  }
  return {};
}

// All switches but one are pointers, for which Tempo can tell `false` from a missing value.
bool counts_as_missing(const Setting& setting, std::string_view limit) {
  if (!setting.is_known()) return false;
  if (!setting.value || setting.origin == Setting::Origin::builtin) return true;
  return std::visit(
      [limit](const auto& held) {
        using Held = std::decay_t<decltype(held)>;
        if constexpr (std::is_same_v<Held, bool>)
          return !held && limit.ends_with("client_server_prefix");
        else
          return !std::is_same_v<Held, std::vector<std::string>> && held == Held();
      },
      *setting.value);
}

}  // namespace

Setting EffectiveConfig::config_value_as_limit(const std::string& field) const {
  // The processors fill these by default, with items that the table of fields does not have.
  constexpr std::array filled_lists = {"histogram_buckets", "peer_attributes", "host_identifiers"};
  Setting setting = value(field);
  setting.field = {};
  const bool is_filled = field.starts_with("metrics_generator.") &&
                         is_one_of(names_in_path(field).back(), filled_lists);
  if (setting.origin == Setting::Origin::builtin && is_filled)
    setting.missing = "Tempo's own list is not recorded";
  if (setting.origin == Setting::Origin::flag)
    setting.missing = "a flag sets it, and only for its own component";
  return setting;
}

bool EffectiveConfig::is_user_configurable(std::string_view limit) {
  constexpr std::array not_of_users = {"generator.max_", ".forwarder.", "ring_size", "_headers",
                                       "local_blocks"};
  const auto has = [limit](const char* part) { return limit.find(part) != limit.npos; };
  return limit == "forwarders" || has("cost_attribution.dimensions") ||
         (has("metrics_generator") && std::ranges::none_of(not_of_users, has));
}

bool EffectiveConfig::ignores_tenant_overrides(std::string_view field) {
  return is_one_of(field, {"ingestion.rate_strategy", "read.max_condition_groups_per_tag_query"});
}

bool EffectiveConfig::inherits_default(std::string_view field) const {
  return ignores_tenant_overrides(field) ||
         fallback_of_limit(field, *this).starts_with("overrides.defaults.");
}

Setting EffectiveConfig::limit(const Tenant* block, std::string_view field) const {
  if (has_config() && is_user_configurable(field) &&
      value("overrides.user_configurable_overrides.enabled").may_be_on())
    return {.missing = "users can set it through Tempo's API"};
  Setting own = block == nullptr || ignores_tenant_overrides(field)
                    ? config_value_as_limit(field_for_limit(in_defaults, field))
                    : setting_from_tenant(*block, field).value_or(Setting());
  if (!counts_as_missing(own, field)) return own;
  const std::string fallback = fallback_of_limit(field, *this);
  return fallback.empty() ? own : config_value_as_limit(fallback);
}

}  // namespace tempo_admission::tempo
