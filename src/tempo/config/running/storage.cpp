// Settings of the store, and of the user-configurable overrides' own store, that have no default,
// and a retention that the store does not get.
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

struct StorageRow {
  std::string_view backend;  // that needs it
  std::string_view field;
  std::string_view hint;
  bool is_of_traces = true;  // too: then it has a flag, named like its path
};

constexpr auto storage_rows = std::to_array<StorageRow>({
    {"", "backend",
     "write local, s3, gcs or azure, and configure that backend in the block of the same name"},
    {"local", "local.path", "write a directory, such as /var/tempo/"},
    {"s3", "s3.bucket", "write the name of the bucket"},
    {"s3", "s3.endpoint", "write a host, such as s3.eu-west-1.amazonaws.com"},
    {"gcs", "gcs.bucket_name", "write the name of the bucket", false},
    {"azure", "azure.container_name", "write the name of the container", false},
});

// A file with neither receivers nor settings of a backend is taken for a part of one.
bool looks_whole(const ConfigValues& values) {
  constexpr std::array blocks = {"distributor.receivers", "storage.trace.local",
                                 "storage.trace.s3",      "storage.trace.gcs",
                                 "storage.trace.azure",   "storage.trace.backend"};
  return std::ranges::any_of(blocks, [&](const char* path) { return values.mentions(path); });
}

// The rules about starting report a backend that the file leaves empty, and an empty block.
bool is_missing(const StorageRow& row, const std::string& block, const ConfigReading& reading) {
  const auto path = block + std::string(row.field);
  if (reading.text(block + "backend") != row.backend || !reading.text(path).empty()) return false;
  const auto from = reading.values().at(path).from;
  if (row.backend.empty() || path == "storage.trace.local.path")
    return from == ConfigValue::From::default_value;
  return block == "storage.trace." ||
         reading.values().at(block + std::string(row.backend)).from != ConfigValue::From::zero;
}

std::string hint_of(const StorageRow& row, std::string_view directory) {
  return std::string(row.hint).append(row.hint.ends_with('/') ? directory : "");
}

// modules/overrides/userconfigurable/client/client.go: it has no flags.
void check_overrides_storage(const StartReport& report) {
  const auto& reading = report.reading();
  if (!report.scene().runs(module::overrides) || !report.scene().has_user_overrides()) return;
  const auto block = reading.in_form("overrides.user_configurable_overrides.client.");
  for (const StorageRow& row : storage_rows)
    if (is_missing(row, block, reading))
      report_at(code::config_empty_value, block + std::string(row.field),
                {"'user_configurable_overrides' has no 'client." + std::string(row.field) +
                     "': Tempo would not start; the value is not inherited from 'storage.trace'",
                 hint_of(row, "overrides")},
                report);
}

// The client adds the bucket to the host or to the path (minio/minio issue 18427).
void check_s3_endpoint(const StartReport& report) {
  constexpr std::string_view path = "storage.trace.s3.endpoint";
  const auto& reading = report.reading();
  const std::string_view host = reading.text(path);
  const std::string start = std::string(reading.text("storage.trace.s3.bucket")) + ".s3";
  const bool is_of_bucket = (host.starts_with(start + '.') || host.starts_with(start + '-')) &&
                            host.find(".amazonaws.com") != host.npos;
  if (!is_of_bucket || reading.text("storage.trace.backend") != "s3" ||
      may_have_flag(path, reading))
    return;
  report_at(
      code::config_bucket_in_endpoint, path,
      {"the endpoint starts with the bucket, which Tempo adds again: it cannot list its blocks",
       "remove the bucket from the endpoint, so that it starts with 's3'"},
      report);
}

constexpr std::string_view of_worker = "backend_worker.compaction.block_retention";

// A variable, a flag and a default of the overrides each win over what the file shows there.
bool has_other_retention(const ConfigReading& reading) {
  for (const auto* const path :
       {"overrides.defaults.compaction.block_retention", "overrides.<legacy>.block_retention"})
    if (reading.node(path) && reading.duration(path) != 0) return true;
  return has_env_syntax(reading.node(of_worker)) ||
         may_have_flag("backend-worker.compaction.block-retention", reading);
}

// tempodb/retention.go runs in the worker, with the worker's settings.
void check_retention(const StartReport& report) {
  constexpr std::string_view of_scheduler =
      "backend_scheduler.provider.compaction.compaction.block_retention";
  constexpr std::int64_t hour = 3'600'000'000'000;
  const auto& reading = report.reading();
  if (!reading.node(of_scheduler) || !report.scene().runs(module::backend_worker)) return;
  const auto wanted = reading.duration(of_scheduler);  // none of a variable
  const auto kept = reading.duration(of_worker);
  // Beside the worker's own value, the default of Tempo or of the chart is not the user's wish.
  const bool is_wish =
      !reading.node(of_worker) || (wanted > kept && wanted != 336 * hour && wanted != 48 * hour);
  if (!kept || wanted == kept || !is_wish || has_other_retention(reading)) return;
  report_at(code::config_scheduler_retention, of_scheduler,
            Message{"traces are deleted after " + duration_text(*kept) +
                        ": the retention of the scheduler has no effect, and " +
                        in_quotes(of_worker) + " decides",
                    "set " + in_quotes(of_worker) + " to " +
                        (wanted ? duration_text(*wanted) : "the same value")}
                .about({of_worker}),
            report);
}

}  // namespace

void check_storage(const StartReport& report) {
  check_overrides_storage(report);
  check_retention(report);
  check_s3_endpoint(report);
  const auto& reading = report.reading();
  const std::string block = "storage.trace.";
  if (!report.scene().runs(module::store) || may_have_flag(block + "backend", reading)) return;
  const bool knows_flags = !reading.settings().containers.empty();
  if (!knows_flags && !looks_whole(reading.values())) return;
  for (const StorageRow& row : storage_rows) {
    const auto path = block + std::string(row.field);
    if (!row.is_of_traces || !is_missing(row, block, reading) || may_have_flag(path, reading))
      continue;
    report_at(knows_flags ? code::config_empty_value : code::config_incomplete_storage, path,
              {in_quotes(path) + " is not set: Tempo would not start" +
                   (knows_flags ? "" : ", unless a flag sets it"),
               hint_of(row, "blocks")},
              report);
  }
}

}  // namespace tempo_admission::tempo
