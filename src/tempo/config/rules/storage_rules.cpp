// What Tempo's own check says of storage, blocks and their retention.
#include <algorithm>
#include <array>
#include <string>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view poll = "storage.trace.blocklist_poll";

// A duration that should not be less than the time between two polls.
void check_above_poll(const ConfigReading& reading, const FindingInfo& code, std::string_view path,
                      std::string_view consequence) {
  const auto value = reading.duration(path);
  const auto least = reading.duration(poll);
  if (!value || !least || *value >= *least) return;
  reading.warn(code, {path, poll},
               {in_quotes(path) + " (" + duration_text(*value) + ") is below " + in_quotes(poll) +
                    " (" + duration_text(*least) + "): " + std::string(consequence),
                "write " + duration_text(*least) + " or more"});
}

bool uses_local_blocks(const ConfigReading& reading) {
  for (const char* path : {"overrides.defaults.metrics_generator.processors",
                           "overrides.<legacy>.metrics_generator_processors"}) {
    const auto list = reading.node(path);
    if (!list || list.kind() != yaml::NodeKind::sequence) continue;
    for (std::size_t i = 0; i < list.size(); ++i)
      if (list.item(i).as_string() == "local-blocks") return true;
  }
  return false;
}

// Sources: QueryRange() in modules/livestore/instance_search.go, and before Tempo 3 in
// modules/generator/processor/localblocks.
void check_metrics_window(const ConfigReading& reading) {
  constexpr std::int64_t tolerance = 300'000'000'000;  // five minutes
  constexpr std::string_view after = "query_frontend.metrics.query_backend_after";
  const bool is_2_x = reading.version() < Version::v3_0;
  if (is_2_x && !uses_local_blocks(reading)) return;
  const std::string_view timeout =
      is_2_x ? "metrics_generator.processor.local_blocks.complete_block_timeout"
             : "live_store.complete_block_timeout";
  const std::string keepers = is_2_x ? "metrics-generators" : "live-stores";
  const auto asked = reading.duration(after);
  const auto kept = reading.duration(timeout);
  if (!asked || !kept) return;
  if (*asked < tolerance || *asked - tolerance < *kept) return;
  reading.warn(code::config_metrics_window, {after, timeout},
               Message{"metrics queries fail: they need the last " + duration_text(*asked) +
                           ", but " + keepers + " keep only " + duration_text(*kept),
                       "lower " + in_quotes(after) + " to " + duration_text(*kept) + ", or raise " +
                           in_quotes(timeout) + " to " + duration_text(*asked)}
                   .about({after, timeout}));
}

void check_not_zero(const ConfigReading& reading, std::string_view path) {
  if (reading.number(path) != 0) return;
  reading.warn(
      code::config_zero_concurrency, {path},
      {in_quotes(path) + " must be 1 or more; with 0 Tempo uses its default", "remove the line"});
}

constexpr std::string_view backend = "storage.trace.backend";

void check_unused_bucket(const ConfigReading& reading) {
  for (const auto& [kind, bucket] : {std::pair("s3", "storage.trace.s3.bucket"),
                                     std::pair("gcs", "storage.trace.gcs.bucket_name"),
                                     std::pair("azure", "storage.trace.azure.container_name")}) {
    const auto name = reading.node(bucket);
    if (!name || name.is_null() || name.as_string().empty()) continue;
    return reading.warn(
        code::config_unused_bucket, {bucket},
        Message{"this bucket gets no traces, because the backend is local",
                "set " + in_quotes(backend) + " to " + kind + ", or remove the bucket"}
            .about({backend}));
  }
}

void check_local_backend(const ConfigReading& reading) {
  const auto targets = reading.targets();
  const auto part = std::find_if(targets.begin(), targets.end(),
                                 [](std::string_view target) { return target != "all"; });
  if (reading.text(backend) != "local") return;
  if (part == targets.end()) return check_unused_bucket(reading);
  reading.warn(code::config_local_backend, {backend},
               Message{"local storage with target " + quoted_or_redacted(*part) +
                           ": traces are not found unless all pods share one disk",
                       "set " + in_quotes(backend) + " to an object store, or run a single binary"}
                   .quoting({*part})
                   .about({backend}));
}

constexpr std::string_view out_buffer = "compactor.compaction.v2_out_buffer_bytes";

void check_s3_flush_size(const ConfigReading& reading) {
  constexpr std::int64_t least = 5242880;
  const auto size = reading.number(out_buffer);
  if (!size || *size >= least || reading.text(backend) != "s3") return;
  reading.warn(code::config_s3_flush_size, {out_buffer, backend},
               {in_quotes(out_buffer) + " should be 5242880 or more: S3 rejects smaller parts",
                "remove the line"});
}

constexpr std::string_view block_version = "storage.trace.block.version";
constexpr std::array<std::string_view, 5> v2_paths = {
    "storage.trace.block.v2_index_downsample_bytes", "storage.trace.block.v2_index_page_size_bytes",
    "compactor.compaction.v2_in_buffer_bytes", out_buffer,
    "compactor.compaction.v2_prefetch_traces_count"};

void check_v2_settings(const ConfigReading& reading) {
  if (reading.text(block_version) == "v2") return;
  for (const auto path : v2_paths) {
    if (reading.number(path) == reading.default_number(path)) continue;
    reading.warn(code::config_v2_setting, {path},
                 Message{in_quotes(path) + " has no effect: blocks have version " +
                             quoted_or_redacted(reading.text(block_version)) + ", not v2",
                         "remove the line"}
                     .quoting({reading.text(block_version)}));
  }
}

// Where a backend keeps its objects, below both blocks.
struct StorageLocation {
  std::string_view backend;
  std::array<std::string_view, 2> fields;
};
constexpr std::array storage_locations = {
    StorageLocation{"local", {"local.path", ""}},
    StorageLocation{"gcs", {"gcs.bucket_name", "gcs.prefix"}},
    StorageLocation{"s3", {"s3.bucket", "s3.prefix"}},
    StorageLocation{"azure", {"azure.container_name", "azure.prefix"}}};

constexpr std::string_view trace_storage = "storage.trace.";
constexpr std::string_view overrides_storage = "overrides.user_configurable_overrides.client.";

std::string_view text_below(const ConfigReading& reading, std::string_view block,
                            std::string_view field) {
  return reading.text(std::string(block) + std::string(field));
}

void check_shared_storage(const ConfigReading& reading) {
  const auto kind = reading.text(backend);
  const auto path = std::string(overrides_storage) + "backend";
  if (reading.text(path) != kind) return;
  for (const auto& location : storage_locations) {
    if (location.backend != kind) continue;
    for (const auto field : location.fields)
      if (!field.empty() && text_below(reading, trace_storage, field) !=
                                text_below(reading, overrides_storage, field))
        return;
    reading.warn(code::config_shared_storage, {path},
                 {"user-configurable overrides are stored in the same place as traces",
                  "use another bucket, prefix or path"});
  }
}

void check_deprecated(const ConfigReading& reading) {
  constexpr std::string_view auth = "storage.trace.s3.native_aws_auth_enabled";
  if (reading.flag(auth) && reading.text(backend) == "s3")
    reading.warn(code::config_native_aws_auth, {auth},
                 {in_quotes(auth) + " is deprecated and has no effect", "remove the line"});
  constexpr std::string_view cache = "storage.trace.cache";
  if (!reading.text(cache).empty())
    reading.warn(code::config_legacy_cache, {cache},
                 {in_quotes(cache) + " is deprecated and will be removed",
                  "use the top-level block 'cache'"});
}

void check_block_retention(const ConfigReading& reading, const std::string& path) {
  const auto value = reading.duration(path);
  if (!value || *value != std::decay_t<decltype(*value)>{})
    return check_above_poll(reading, code::config_block_retention, path,
                            "queriers may read blocks that were deleted");
  reading.warn(code::config_block_retention, {path},
               {in_quotes(path) + " is 0: Tempo deletes every trace; 0 does not mean for ever",
                "write how long to keep traces, such as 720h"});
}

}  // namespace

void check_storage_values(const ConfigReading& reading) {
  const bool is_2_x = reading.version() < Version::v3_0;
  const std::string compaction = is_2_x ? "compactor.compaction." : "backend_worker.compaction.";
  check_above_poll(reading, code::config_block_timeout,
                   is_2_x ? "ingester.complete_block_timeout" : "live_store.complete_block_timeout",
                   "flushed traces are not found for a while");
  check_metrics_window(reading);
  check_block_retention(reading, compaction + "block_retention");
  check_not_zero(reading, compaction + "retention_concurrency");
  check_not_zero(reading, "storage.trace.blocklist_poll_concurrency");
  check_local_backend(reading);
  check_s3_flush_size(reading);
  check_v2_settings(reading);
  check_shared_storage(reading);
  check_deprecated(reading);
}

}  // namespace tempo_admission::tempo
