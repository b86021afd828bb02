// The flags that set fields of tempo.yaml. Source: Tempo's RegisterFlagsAndApplyDefaults functions.
// tempo_flags.inc lists the releases that have each flag.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>
#include "tempo_admission/tempo/modules.hpp"

namespace tempo_admission::tempo {

struct FieldFlag {
  std::string_view field;
  std::string_view flag = field;
  Modules used_by = module::server;   // The flag has no effect without one of these modules.
  std::string_view flag_in_2_8 = {};  // the flag's name in Tempo 2.8 to 2.10, if different
};

inline constexpr auto field_flags = std::to_array<FieldFlag>({
    {"target"},
    {"auth_enabled", "auth.enabled"},
    {"multitenancy_enabled", "multitenancy.enabled"},
    {"compactor.disabled", "compactor.disabled", module::compactor},
    {"compactor.compaction.block_retention", "compactor.compaction.block-retention",
     module::compactor, "compactor.compaction.compaction.block-retention"},
    {"compactor.compaction.compaction_window", "compactor.compaction.compaction-window",
     module::compactor, "compactor.compaction.compaction.compaction-window"},
    {"backend_worker.compaction.block_retention", "backend-worker.compaction.block-retention",
     module::backend_worker, "backend-worker.compaction.compaction.block-retention"},
    {"backend_scheduler.provider.compaction.compaction.compaction_window",
     "backend-scheduler.provider.work.compaction.compaction-window", module::backend_scheduler,
     "backend-scheduler.provider.work.compaction.compaction.compaction-window"},
    {"storage.trace.backend"},
    {"storage.trace.local.path"},
    {"storage.trace.s3.bucket"},
    {"storage.trace.s3.prefix"},
    {"storage.trace.s3.endpoint"},
    {"storage.trace.gcs.prefix"},
    {"storage.trace.azure.container_name"},
    {"storage.trace.azure.storage_account_name"},
    {"storage.trace.azure.prefix"},
    {"storage.trace.gcs.bucket_name", "storage.trace.gcs.bucket"},
    {"storage.trace.azure.endpoint_suffix", "storage.trace.azure.endpoint"},
    {"overrides.per_tenant_override_config", "config.per-user-override-config"},
    {"overrides.enable_legacy_overrides", "config.enable-legacy-overrides"},
    {"overrides.defaults.ingestion.rate_strategy", "distributor.rate-limit-strategy",
     module::distributor},
    {"overrides.defaults.ingestion.rate_limit_bytes", "distributor.ingestion-rate-limit-bytes",
     module::distributor},
    {"overrides.defaults.ingestion.burst_size_bytes", "distributor.ingestion-burst-size-bytes",
     module::distributor},
    {"overrides.defaults.ingestion.max_traces_per_user", "ingester.max-traces-per-user"},
    {"overrides.defaults.ingestion.max_global_traces_per_user",
     "ingester.max-global-traces-per-user"},
    {"overrides.defaults.global.max_bytes_per_trace", "ingester.max-bytes-per-trace"},
    {"overrides.defaults.read.max_bytes_per_tag_values_query",
     "querier.max-bytes-per-tag-values-query"},
    {"overrides.defaults.read.max_blocks_per_tag_values_query",
     "querier.max-blocks-per-tag-values-query"},
    {"overrides.defaults.read.max_condition_groups_per_tag_query",
     "querier.max-condition-groups-per-tag-query"},
    {"overrides.defaults.metrics_generator.native_histogram_bucket_factor",
     "metrics-generator.native-histogram-bucket-factor"},
    {"overrides.defaults.metrics_generator.native_histogram_max_bucket_number",
     "metrics-generator.native-histogram-max-bucket-number"},
    {"overrides.defaults.metrics_generator.native_histogram_min_reset_duration",
     "metrics-generator.native-histogram-min-reset-duration"},
});

// Returns null if no flag sets the field.
[[nodiscard]] constexpr const FieldFlag* find_field_flag(std::string_view field) {
  const auto row = std::ranges::find(field_flags, field, &FieldFlag::field);
  return row == field_flags.end() ? nullptr : &*row;
}

}  // namespace tempo_admission::tempo
