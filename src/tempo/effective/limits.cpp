// Computes a tenant's effective limits. Sources: runtime_config_overrides.go and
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

// The tempo.yaml field that Tempo falls back to if a tenant's limit is missing or zero.
struct LimitFallback {
  std::string_view limit;  // a substring of the limit's path
  std::string_view field;  // A trailing asterisk is replaced with the limit's path.
  Version since = Version::v2_4;
};
constexpr std::string_view defaults_field_pattern = "overrides.defaults.*";
// The first matching row whose field exists in the Tempo version applies.
constexpr auto limit_fallbacks = std::to_array<LimitFallback>({
    {"compaction_window", "compactor.*"},
    {"compaction_window", "backend_scheduler.provider.compaction.*"},
    {"max_attribute_bytes", "distributor.max_attribute_bytes"},
    {"cost_attribution.max_", "distributor.usage.*"},
    {"max_search_duration", "query_frontend.search.max_duration"},
    {"max_metrics_duration", "query_frontend.metrics.max_duration"},
    {"collection_interval", "metrics_generator.registry.collection_interval"},
    {"time_range_slack", "metrics_generator.metrics_ingestion_time_range_slack"},
    {".native_histogram_", defaults_field_pattern},
    {"span_name_sanitization", defaults_field_pattern},
    {"retry_info_enabled", defaults_field_pattern, Version::v3_1},
    {"engine_bytes_tracking", defaults_field_pattern, Version::v3_1},
    {".enable_", "*", Version::v2_8_3},
    {"dimension_mappings", "*", Version::v2_10},
    {"excluded_dimensions", "*", Version::v2_10},
    {".processor.", "*"},
});

std::string substitute_limit_into_field_pattern(std::string_view pattern, std::string_view limit) {
  std::string field(pattern);
  if (field.ends_with('*')) field.replace(field.size() - 1, 1, limit);
  return field;
}

// Returns the tempo.yaml field that Tempo uses if a tenant's `limit` is missing. Returns "" if
// Tempo uses Go's zero value instead.
std::string find_fallback_field(std::string_view limit, const EffectiveConfig& config) {
  for (const LimitFallback& row : limit_fallbacks) {
    if (limit.find(row.limit) == limit.npos) continue;
    if (!VersionSet::since(row.since).contains(config.version())) break;
    const bool is_unused_compactor_field =
        row.field.starts_with("compactor") && config.runs(module::backend_worker);
    std::string field = substitute_limit_into_field_pattern(row.field, limit);
    if (!is_unused_compactor_field && is_config_field(field, config.version())) return field;
  }
  return {};
}

// Returns whether Tempo treats a tenant's limit as not set, which includes a zero value. An
// explicit `false` does count as set, because Tempo stores boolean limits as pointers. The
// exception is the limit that ends in `client_server_prefix`.
bool does_tempo_treat_as_unset(const Setting& setting, std::string_view limit) {
  if (!setting.is_known()) return false;
  if (!setting.value || setting.origin == Setting::Origin::builtin) return true;
  return std::visit(
      [limit](const auto& typed_value) {
        using ValueType = std::decay_t<decltype(typed_value)>;
        if constexpr (std::is_same_v<ValueType, bool>)
          return !typed_value && limit.ends_with("client_server_prefix");
        else
          return !std::is_same_v<ValueType, std::vector<std::string>> && typed_value == ValueType();
      },
      *setting.value);
}

}  // namespace

Setting EffectiveConfig::tenant_limit_from_config_field(const std::string& field) const {
  // Tempo has default items for these lists of the metrics-generator, but the built-in table of
  // fields does not record them.
  constexpr std::array lists_with_defaults = {"histogram_buckets", "peer_attributes",
                                              "host_identifiers"};
  Setting setting = value(field);
  setting.field = {};
  const bool has_default_items = field.starts_with("metrics_generator.") &&
                                 is_one_of(names_in_path(field).back(), lists_with_defaults);
  if (setting.origin == Setting::Origin::builtin && has_default_items)
    setting.missing = "Tempo's own list is not recorded";
  if (setting.origin == Setting::Origin::flag)
    setting.missing = "a flag sets it, and only for its own component";
  return setting;
}

bool EffectiveConfig::is_user_configurable(std::string_view limit) {
  constexpr std::array non_configurable_parts = {"generator.max_", ".forwarder.", "ring_size",
                                                 "_headers", "local_blocks"};
  const auto limit_contains = [limit](const char* part) { return limit.find(part) != limit.npos; };
  return limit == "forwarders" || limit_contains("cost_attribution.dimensions") ||
         (limit_contains("metrics_generator") &&
          std::ranges::none_of(non_configurable_parts, limit_contains));
}

bool EffectiveConfig::ignores_tenant_overrides(std::string_view field) {
  return is_one_of(field, {"ingestion.rate_strategy", "read.max_condition_groups_per_tag_query"});
}

bool EffectiveConfig::inherits_default(std::string_view field) const {
  return ignores_tenant_overrides(field) ||
         find_fallback_field(field, *this).starts_with("overrides.defaults.");
}

Setting EffectiveConfig::limit(const Tenant* block, std::string_view field) const {
  if (has_config() && is_user_configurable(field) &&
      value("overrides.user_configurable_overrides.enabled").may_be_on())
    return {.missing = "users can set it through Tempo's API"};
  Setting setting = block == nullptr || ignores_tenant_overrides(field)
                        ? tenant_limit_from_config_field(
                              substitute_limit_into_field_pattern(defaults_field_pattern, field))
                        : setting_from_tenant(*block, field).value_or(Setting());
  if (!does_tempo_treat_as_unset(setting, field)) return setting;
  const std::string fallback = find_fallback_field(field, *this);
  return fallback.empty() ? setting : tenant_limit_from_config_field(fallback);
}

}  // namespace tempo_admission::tempo
