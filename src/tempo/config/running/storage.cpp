// Reports missing settings of the trace storage and of the storage for user-configurable overrides,
// a bucket name in the S3 endpoint, and a retention that is set where it has no effect.
#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "tempo/config/config_values.hpp"
#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/modules.hpp"

namespace tempo_admission::tempo {
namespace {

struct RequiredStorageField {
  std::string_view backend;  // the backend that requires the field; empty for `backend` itself
  std::string_view field;
  std::string_view hint;
  // If true, the field is also required in `storage.trace`, and not only for user-configurable
  // overrides. There it can also be set by a flag that is named like its path.
  bool applies_to_traces = true;
};

constexpr auto required_storage_fields = std::to_array<RequiredStorageField>({
    {"", "backend",
     "write local, s3, gcs or azure, and configure that backend in the block of the same name"},
    {"local", "local.path", "write a directory, such as /var/tempo/"},
    {"s3", "s3.bucket", "write the name of the bucket"},
    {"s3", "s3.endpoint", "write a host, such as s3.eu-west-1.amazonaws.com"},
    {"gcs", "gcs.bucket_name", "write the name of the bucket", false},
    {"azure", "azure.container_name", "write the name of the container", false},
});

// A file with neither receivers nor backend settings is assumed to be a fragment of a tempo.yaml.
bool looks_like_complete_config(const ConfigValues& values) {
  constexpr std::array blocks = {"distributor.receivers", "storage.trace.local",
                                 "storage.trace.s3",      "storage.trace.gcs",
                                 "storage.trace.azure",   "storage.trace.backend"};
  return std::ranges::any_of(blocks, [&](const char* path) { return values.mentions(path); });
}

// Returns whether the selected backend needs the field, and `block` does not set it. An explicitly
// empty backend or section does not count, because the startup rules already report it.
bool is_storage_field_missing(const RequiredStorageField& row, const std::string& block,
                              const ConfigReading& reading) {
  const auto path = block + std::string(row.field);
  if (reading.text(block + "backend") != row.backend || !reading.text(path).empty()) return false;
  const auto origin = reading.values().at(path).from;
  if (row.backend.empty() || path == "storage.trace.local.path")
    return origin == ConfigValue::From::default_value;
  return block == "storage.trace." ||
         reading.values().at(block + std::string(row.backend)).from != ConfigValue::From::zero;
}

std::string storage_field_hint(const RequiredStorageField& row, std::string_view directory) {
  return std::string(row.hint).append(row.hint.ends_with('/') ? directory : "");
}

// Reports missing settings in the storage for user-configurable overrides. No flags can set these
// fields. Source: modules/overrides/userconfigurable/client/client.go.
void check_overrides_storage(const StartReport& report) {
  const auto& reading = report.reading();
  if (!report.scene().runs(module::overrides) || !report.scene().has_user_overrides()) return;
  const auto block = reading.in_form("overrides.user_configurable_overrides.client.");
  for (const RequiredStorageField& row : required_storage_fields)
    if (is_storage_field_missing(row, block, reading))
      report_at_field(
          code::config_empty_value, block + std::string(row.field),
          {"'user_configurable_overrides' has no 'client." + std::string(row.field) +
               "': Tempo would not start; the value is not inherited from 'storage.trace'",
           storage_field_hint(row, "overrides")},
          report);
}

// The S3 client adds the bucket to the host or the path by itself, so the endpoint must not contain
// it (minio/minio issue 18427).
void check_s3_endpoint(const StartReport& report) {
  constexpr std::string_view path = "storage.trace.s3.endpoint";
  const auto& reading = report.reading();
  const std::string_view host = reading.text(path);
  const std::string bucket_prefix = std::string(reading.text("storage.trace.s3.bucket")) + ".s3";
  const bool starts_with_bucket =
      (host.starts_with(bucket_prefix + '.') || host.starts_with(bucket_prefix + '-')) &&
      host.find(".amazonaws.com") != host.npos;
  if (!starts_with_bucket || reading.text("storage.trace.backend") != "s3" ||
      may_have_flag(path, reading))
    return;
  report_at_field(
      code::config_bucket_in_endpoint, path,
      {"the endpoint starts with the bucket, which Tempo adds again: it cannot list its blocks",
       "remove the bucket from the endpoint, so that it starts with 's3'"},
      report);
}

constexpr std::string_view worker_retention_path = "backend_worker.compaction.block_retention";

// Returns whether a variable, a flag or overrides.defaults may override the worker's retention.
bool may_override_worker_retention(const ConfigReading& reading) {
  for (const auto* const path :
       {"overrides.defaults.compaction.block_retention", "overrides.<legacy>.block_retention"})
    if (reading.node(path) && reading.duration(path) != 0) return true;
  return has_env_syntax(reading.node(worker_retention_path)) ||
         may_have_flag("backend-worker.compaction.block-retention", reading);
}

// Reports a retention on the scheduler, which has no effect: tempodb/retention.go runs in the
// worker, with the worker's settings.
void check_scheduler_retention(const StartReport& report) {
  constexpr std::string_view scheduler_retention_path =
      "backend_scheduler.provider.compaction.compaction.block_retention";
  constexpr std::int64_t hour = 3'600'000'000'000;
  const auto& reading = report.reading();
  if (!reading.node(scheduler_retention_path) || !report.scene().runs(module::backend_worker))
    return;
  const auto scheduler_value =
      reading.duration(scheduler_retention_path);  // nullopt for a variable
  const auto worker_value = reading.duration(worker_retention_path);
  // Decide whether the user meant the scheduler's retention to apply. That is assumed if the
  // worker's is not set. Otherwise the scheduler's must be longer, and must not be just Tempo's
  // default (336h) or the chart's (48h).
  const bool is_intended = !reading.node(worker_retention_path) ||
                           (scheduler_value > worker_value && scheduler_value != 336 * hour &&
                            scheduler_value != 48 * hour);
  if (!worker_value || scheduler_value == worker_value || !is_intended ||
      may_override_worker_retention(reading))
    return;
  report_at_field(
      code::config_scheduler_retention, scheduler_retention_path,
      Message{"traces are deleted after " + duration_text(*worker_value) +
                  ": the retention of the scheduler has no effect, and " +
                  in_quotes(worker_retention_path) + " decides",
              "set " + in_quotes(worker_retention_path) + " to " +
                  (scheduler_value ? duration_text(*scheduler_value) : "the same value")}
          .about({worker_retention_path}),
      report);
}

}  // namespace

void check_storage(const StartReport& report) {
  check_overrides_storage(report);
  check_scheduler_retention(report);
  check_s3_endpoint(report);
  const auto& reading = report.reading();
  const std::string block = "storage.trace.";
  if (!report.scene().runs(module::store) || may_have_flag(block + "backend", reading)) return;
  const bool knows_flags = !reading.settings().containers.empty();
  if (!knows_flags && !looks_like_complete_config(reading.values())) return;
  for (const RequiredStorageField& row : required_storage_fields) {
    const auto path = block + std::string(row.field);
    if (!row.applies_to_traces || !is_storage_field_missing(row, block, reading) ||
        may_have_flag(path, reading))
      continue;
    report_at_field(knows_flags ? code::config_empty_value : code::config_incomplete_storage, path,
                    {in_quotes(path) + " is not set: Tempo would not start" +
                         (knows_flags ? "" : ", unless a flag sets it"),
                     storage_field_hint(row, "blocks")},
                    report);
  }
}

}  // namespace tempo_admission::tempo
