#include "tempo/findings/foreign_fields.hpp"

#include <algorithm>
#include <array>

namespace tempo_admission::tempo {
namespace {

constexpr auto foreign = std::to_array<ForeignField>({
    {"ingestion_rate_mb", "Loki", "ingestion.rate_limit_bytes", "bytes per second"},
    {"ingestion_burst_size_mb", "Loki", "ingestion.burst_size_bytes", "bytes"},
    {"per_stream_rate_limit", "Loki"},
    {"per_stream_rate_limit_burst", "Loki"},
    {"retention_period", "Loki", "compaction.block_retention", "a duration such as 336h"},
    {"retention_stream", "Loki"},
    {"max_streams_per_user", "Loki", "ingestion.max_traces_per_user", "traces"},
    {"max_local_streams_per_user", "Loki", "ingestion.max_traces_per_user", "traces"},
    {"max_global_streams_per_user", "Loki"},
    {"max_line_size", "Loki"},
    {"max_entries_limit_per_query", "Loki"},
    {"max_chunks_per_query", "Loki"},
    {"reject_old_samples", "Loki"},
    {"reject_old_samples_max_age", "Loki"},
    {"split_queries_by_interval", "Loki"},
    {"allow_structured_metadata", "Loki"},
    {"volume_enabled", "Loki"},
    {"cardinality_limit", "Loki"},
    {"shard_streams", "Loki"},
    {"max_query_length", "Loki and Mimir", "read.max_search_duration", "a duration such as 168h"},
    {"max_query_lookback", "Loki and Mimir"},
    {"max_query_parallelism", "Loki and Mimir"},
    {"max_query_series", "Loki"},
    {"max_label_names_per_series", "Loki and Mimir"},
    {"max_label_name_length", "Loki and Mimir"},
    {"max_label_value_length", "Loki and Mimir"},
    {"ingestion_rate", "Mimir", "ingestion.rate_limit_bytes", "bytes per second"},
    {"request_rate", "Mimir"},
    {"request_burst_size", "Mimir"},
    {"max_global_series_per_user", "Mimir", "metrics_generator.max_active_series", "series"},
    {"max_global_series_per_metric", "Mimir"},
    {"max_global_exemplars_per_user", "Mimir"},
    {"max_fetched_series_per_query", "Mimir"},
    {"max_fetched_chunks_per_query", "Mimir"},
    {"compactor_blocks_retention_period", "Mimir", "compaction.block_retention",
     "a duration such as 336h"},
    {"compactor_split_and_merge_shards", "Mimir"},
    {"out_of_order_time_window", "Mimir"},
    {"accept_ha_samples", "Mimir"},
    {"ha_cluster_label", "Mimir"},
    {"ha_replica_label", "Mimir"},
    {"ruler_max_rules_per_rule_group", "Loki and Mimir"},
    {"ruler_max_rule_groups_per_tenant", "Loki and Mimir"},
    {"store_gateway_tenant_shard_size", "Mimir"},
});

constexpr std::string_view headers =
    "a tenant can have only metrics_generator.remote_write_headers";
constexpr std::string_view generator = "metrics_generator";

constexpr std::string_view service_graphs = "metrics_generator.processor.service_graphs";

constexpr std::array config_settings = {
    ConfigSetting{generator, "storage", "metrics_generator.storage", headers},
    ConfigSetting{generator, "remote_write", "metrics_generator.storage.remote_write", headers},
    ConfigSetting{generator, "registry", "metrics_generator.registry", ""},
    ConfigSetting{generator, "ring", "metrics_generator.ring", ""},
    ConfigSetting{generator, "traces_storage", "metrics_generator.traces_storage", ""},
    ConfigSetting{service_graphs, "max_items",
                  "metrics_generator.processor.service_graphs.max_items", ""},
    ConfigSetting{service_graphs, "wait", "metrics_generator.processor.service_graphs.wait", ""},
    ConfigSetting{service_graphs, "workers", "metrics_generator.processor.service_graphs.workers",
                  ""},
    ConfigSetting{"", "per_tenant_override_config", "overrides.per_tenant_override_config", ""},
    ConfigSetting{"", "per_tenant_override_period", "overrides.per_tenant_override_period", ""},
    ConfigSetting{"", "user_configurable_overrides", "overrides.user_configurable_overrides", ""},
    ConfigSetting{"", "enable_legacy_overrides", "overrides.enable_legacy_overrides", ""},
};

// Source: CHANGELOG.md of grafana/tempo, with the pull request that removed each.
constexpr auto retired = std::to_array<RetiredField>({
    {"ingestion_max_batch_size", "spans", "0.5", "ingestion.burst_size_bytes"},  // #445
    {"ingestion_burst_size", "spans", "0.7", "ingestion.burst_size_bytes"},      // #630
    {"ingestion_rate_limit", "spans", "0.7", "ingestion.rate_limit_bytes"},      // #630
    {"max_spans_per_trace", "spans", "0.7", "global.max_bytes_per_trace"},       // #612
    {"max_search_bytes_per_trace", "bytes", "2.1", ""},                          // #2159
    {"search_tags_allow_list", "", "2.1", ""},                                   // #2159
    {"search_tags_deny_list", "", "2.1", ""},                                    // #2159
});

}  // namespace

std::span<const ForeignField> foreign_fields() {
  return foreign;
}

const ForeignField* find_foreign_field(std::string_view name) {
  const auto* const found = std::ranges::find(foreign, name, &ForeignField::name);
  return found == foreign.end() ? nullptr : found;
}

const ConfigSetting* find_config_setting(std::string_view section, std::string_view name) {
  const auto* const found = std::find_if(
      config_settings.begin(), config_settings.end(), [&](const ConfigSetting& setting) {
        return setting.section == section && setting.name == name;
      });
  return found == config_settings.end() ? nullptr : found;
}

const ConfigSetting* config_setting_named_like(std::string_view limit) {
  const auto component = limit.substr(0, limit.find('.'));
  const auto name = limit.substr(limit.rfind('.') + 1);
  const auto* const found = std::ranges::find_if(config_settings, [&](const ConfigSetting& one) {
    return one.name == name && one.path.starts_with(component);
  });
  return found == config_settings.end() ? nullptr : found;
}

std::span<const RetiredField> retired_fields() {
  return retired;
}

const RetiredField* find_retired_field(std::string_view name) {
  const auto* const found = std::ranges::find(retired, name, &RetiredField::name);
  return found == retired.end() ? nullptr : found;
}

}  // namespace tempo_admission::tempo
