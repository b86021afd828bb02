#include "tempo/config/gone_fields.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/tempo/moved_fields.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view for_v2_blocks = "remove it; v2 blocks are no longer supported";
constexpr std::string_view one_block =
    "write it in 'storage.trace.block', which all components use now";
constexpr std::string_view no_local_blocks = "remove it; live-stores keep recent traces";
constexpr std::string_view no_ingesters = "remove it; distributors no longer write to ingesters";
constexpr std::string_view no_serverless = "remove it; serverless search was removed";
constexpr std::string_view always_on = "remove it; it is always on";
constexpr std::string_view no_sentinel =
    "remove it; Sentinel is no longer supported, so 'endpoint' must name a Redis Cluster, or one "
    "server with single_node: true";

constexpr auto gone_rows = std::to_array<GoneField>({
    // The new Redis client of 3.1.
    {"cache.caches.redis.idle_timeout", "3.1", "cache.caches.redis.conn_max_idle_time", ""},
    {"cache.caches.redis.max_connection_age", "3.1", "cache.caches.redis.conn_max_lifetime", ""},
    {"storage.trace.redis.idle_timeout", "3.1", "storage.trace.redis.conn_max_idle_time", ""},
    {"storage.trace.redis.max_connection_age", "3.1", "storage.trace.redis.conn_max_lifetime", ""},
    {"*.redis.master_name", "3.1", "", no_sentinel},
    {"*.redis.sentinel_password", "3.1", "", no_sentinel},
    {"*.redis.sentinel_username", "3.1", "", no_sentinel},
    {"metrics_generator.processor.span_metrics.subprocessors", "3.1", "",
     "remove it; choose metrics with processors such as span-metrics-count"},
    // Blocks that went with 3.0's new architecture.
    {"compactor",
     "3.0",
     "",
     "remove the block; write its 'compaction' in 'backend_scheduler.provider.compaction' and in "
     "'backend_worker'",
     {"backend_scheduler.provider.compaction", "backend_worker"}},
    {"ingester", "3.0", "",
     "remove the block; live_store and block_builder replace it, with their own defaults"},
    {"ingester_client", "3.0", "",
     "remove the block; queriers ask live-stores (live_store_client)"},
    {"partition_ring_live_store", "3.0", "", "remove it; there is only one partition ring"},
    {"ingest.enabled", "3.0", "", "remove it; only 'target: all' runs without Kafka"},
    {"distributor.extend_writes", "3.0", "", no_ingesters},
    {"distributor.ingester_write_path_enabled", "3.0", "", no_ingesters},
    {"distributor.kafka_write_path_enabled", "3.0", "", no_ingesters},
    {"querier.query_live_store", "3.0", "", "remove it; queriers always ask live-stores"},
    {"query_frontend.search.query_ingesters_until", "3.0", "",
     "remove it; 'query_backend_after' alone sets the age at which the backend is queried"},
    {"block_builder.block", "3.0", "", one_block, {"storage.trace.block"}},
    {"live_store.block_config", "3.0", "", one_block, {"storage.trace.block"}},
    {"*.wal.version", "3.0", "", "remove it; the WAL uses the version of storage.trace.block"},
    {"*.search_encoding", "3.0", "", for_v2_blocks},
    {"*.search_page_size_bytes", "3.0", "", for_v2_blocks},
    {"*.v2_encoding", "3.0", "", for_v2_blocks},
    {"*.v2_in_buffer_bytes", "3.0", "", for_v2_blocks},
    {"*.v2_index_downsample_bytes", "3.0", "", for_v2_blocks},
    {"*.v2_index_page_size_bytes", "3.0", "", for_v2_blocks},
    {"*.v2_out_buffer_bytes", "3.0", "", for_v2_blocks},
    {"*.v2_prefetch_traces_count", "3.0", "", for_v2_blocks},
    {"metrics_generator.disable_grpc", "3.0", "", "remove it; generators read from Kafka"},
    {"metrics_generator.disable_local_blocks", "3.0", "", no_local_blocks},
    {"metrics_generator.processor.local_blocks", "3.0", "", no_local_blocks},
    {"metrics_generator.query_timeout", "3.0", "", no_local_blocks},
    {"metrics_generator.traces_query_storage", "3.0", "", no_local_blocks},
    {"metrics_generator.traces_storage", "3.0", "", no_local_blocks},
    {"overrides.defaults.metrics_generator.processor.local_blocks", "3.0", "", no_local_blocks},
    // Within 2.x and before it.
    {"backend_scheduler.provider.compaction.backoff", "2.9", "", "remove it"},
    {"backend_scheduler.tenant_measurement_interval", "2.9", "",
     "remove it; see backend_scheduler.provider.compaction.measure_interval"},
    {"querier.search.prefer_self", "2.8", "", no_serverless},
    {"querier.search.external_hedge_requests_at", "2.8", "", no_serverless},
    {"querier.search.external_hedge_requests_up_to", "2.8", "", no_serverless},
    {"querier.search.external_backend", "2.8", "", no_serverless},
    {"querier.search.google_cloud_run", "2.8", "", no_serverless},
    {"querier.search.external_endpoints", "2.8", "", no_serverless},
    {"distributor.max_span_attr_byte", "2.8", "distributor.max_attribute_bytes", ""},
    {"use_otel_tracer", "2.7", "", "remove it; set variables such as OTEL_TRACES_EXPORTER instead"},
    {"query_frontend.querier_forget_delay", "2.7", "", "remove it; it had no effect"},
    {"query_frontend.metrics.exemplars", "2.7", "", "remove it; see 'max_exemplars' beside it"},
    {"autocomplete_filtering_enabled", "2.6", "", always_on},
    {"*.azure.use_v2_sdk", "2.6", "", always_on},
    {"*.completedfilepath", "2.6", "", "remove it; it had no effect"},
    {"*.blocksfilepath", "2.6", "", "remove it; it had no effect"},
    {"query_frontend.trace_by_id.hedge_requests_at", "2.5", "", "remove it"},
    {"query_frontend.trace_by_id.hedge_requests_up_to", "2.5", "", "remove it"},
    {"distributor.log_received_traces", "2.4", "distributor.log_received_spans.enabled", ""},
    {"query_frontend.tolerate_failed_blocks", "2.2", "", "remove it"},
    {"storage.trace.s3.insecure_skip_verify", "2.2", "storage.trace.s3.tls_insecure_skip_verify",
     ""},
    {"search_enabled", "2.0", "", always_on},
    {"metrics_generator_enabled", "2.0", "", always_on},
    {"query_frontend.query_shards", "2.0", "query_frontend.trace_by_id.query_shards", ""},
    {"querier.query_timeout",
     "2.0",
     "",
     "write 'query_timeout' in 'querier.search' and in 'querier.trace_by_id'",
     {"querier.search", "querier.trace_by_id"}},
    {"ingester.use_flatbuffer_search", "2.0", "", "remove it"},
    {"compactor.compaction.chunk_size_bytes", "2.0", "compactor.compaction.v2_in_buffer_bytes", ""},
    {"compactor.compaction.flush_size_bytes", "2.0", "compactor.compaction.v2_out_buffer_bytes",
     ""},
    {"compactor.compaction.iterator_buffer_size", "2.0",
     "compactor.compaction.v2_prefetch_traces_count", ""},
    {"storage.trace.wal.encoding", "2.0", "storage.trace.wal.v2_encoding", ""},
    {"storage.trace.block.encoding", "2.0", "storage.trace.block.v2_encoding", ""},
    {"storage.trace.block.index_downsample_bytes", "2.0",
     "storage.trace.block.v2_index_downsample_bytes", ""},
    {"storage.trace.block.index_page_size_bytes", "2.0",
     "storage.trace.block.v2_index_page_size_bytes", ""},
    {"storage.trace.block.row_group_size_bytes", "2.0",
     "storage.trace.block.parquet_row_group_size_bytes", ""},
});

// A field, or what is below it, with the places that read its value now.
struct NewPlaces {
  std::string_view path;
  std::string_view to;
  std::string_view also_to = {};
  std::string_view part = {};  // the only entry of the block that has a new place
};

constexpr auto new_place_rows = std::to_array<NewPlaces>({
    // Workers delete and compact blocks; the scheduler chooses which ones.
    {"compactor", "backend_worker.compaction", "backend_scheduler.provider.compaction.compaction",
     "compaction"},
    {"block_builder.block", "storage.trace.block"},
    {"live_store.block_config", "storage.trace.block"},
    {"querier.query_timeout", "querier.search.query_timeout", "querier.trace_by_id.query_timeout"},
});

// How much of `path` the row is about; 0 if it is about something else.
std::size_t match(const GoneField& row, std::string_view path) {
  if (row.path.starts_with('*')) return path.ends_with(row.path.substr(1)) ? path.size() + 1 : 0;
  if (!path.starts_with(row.path)) return 0;
  const bool is_whole = path.size() == row.path.size() || path[row.path.size()] == '.';
  return is_whole ? row.path.size() : 0;
}

// What is at or below `from` is now at or below `to`.
struct MovedPath {
  std::string from;
  std::string to;
};

std::vector<MovedPath> moved_paths() {
  std::vector<MovedPath> moves;
  for (const GoneField& row : gone_rows)
    if (!row.successor.empty())
      moves.push_back({std::string(row.path), std::string(row.successor)});
  for (const NewPlaces& row : new_place_rows) {
    const auto from = std::string(row.path).append(row.part.empty() ? "" : ".").append(row.part);
    for (const std::string_view to : {row.to, row.also_to})
      if (!to.empty()) moves.push_back({from, std::string(to)});
  }
  return moves;
}

std::vector<std::string> across_moves(std::string_view path, std::string MovedPath::* here,
                                      std::string MovedPath::* there) {
  std::vector<std::string> places;
  for (const MovedPath& move : moved_paths()) {
    if (!(std::string(path) + '.').starts_with(move.*here + '.')) continue;
    std::string place = move.*there + std::string(path.substr((move.*here).size()));
    if (!versions_with(place).empty()) places.push_back(std::move(place));
  }
  return places;
}

}  // namespace

VersionSet versions_with(std::string_view path) {
  VersionSet versions;
  for (const Version minor : known_versions)
    if (config_fields().find(path, minor) != nullptr) versions = versions | VersionSet::of(minor);
  const bool is_ignored_by_3 = path == "overrides.defaults.ingestion.max_global_traces_per_user";
  return is_ignored_by_3 ? versions & ~VersionSet::since(Version::v3_0) : versions;
}

std::vector<std::string> later_places_of(std::string_view path) {
  return across_moves(path, &MovedPath::from, &MovedPath::to);
}

std::vector<std::string> earlier_places_of(std::string_view path) {
  return across_moves(path, &MovedPath::to, &MovedPath::from);
}

const GoneField* find_gone_field(std::string_view path) {
  const auto* const best = std::max_element(
      gone_rows.begin(), gone_rows.end(),
      [&](const GoneField& a, const GoneField& b) { return match(a, path) < match(b, path); });
  return match(*best, path) > 0 ? &*best : nullptr;
}

std::optional<yaml::Move> new_places_of(std::string_view path, Version version) {
  for (const NewPlaces& row : new_place_rows) {
    if (!path.starts_with(row.path)) continue;
    auto to = std::string(row.to).append(path.substr(row.path.size()));
    if (config_fields().find(to, version) == nullptr) continue;
    return yaml::Move{std::string(path), std::move(to), std::string(row.also_to),
                      std::string(row.part)};
  }
  return std::nullopt;
}

std::span<const GoneField> gone_fields() {
  return gone_rows;
}

}  // namespace tempo_admission::tempo
