// Numbers and durations that end Tempo while it starts. The bounds are those of its sources and of
// the libraries it starts with.
#include <optional>
#include <string>
#include <variant>

#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using From = ConfigValue::From;

enum class Bound : std::uint8_t {
  ticker,          // above 0
  pausing_ticker,  // 0 turns it off
  above_zero,
  below_one,
  not_zero,
  not_negative,
  shards,
  port,
  channel,
  connection_age
};

struct NumberRow {
  std::string_view path;
  Modules modules;
  Bound bound;
  StartCondition only_if = &StartScene::always;
  VersionSet versions = VersionSet::all();  // a negative interval is fatal in all
};

// In the other releases, a heartbeat of 0 is turned off (dskit, LifecyclerConfig.Validate()).
constexpr auto checks_heartbeats =
    VersionSet::of(Version::v2_8_4) | VersionSet::since(Version::v2_9_3);
constexpr auto checks_bloom_rate = VersionSet::since(Version::v2_8);
constexpr auto checks_metrics_queries = VersionSet::since(Version::v2_5);

constexpr Modules pollers = module::querier | module::query_frontend | module::compactor |
                            module::backend_scheduler | module::backend_worker;

constexpr auto number_rows = std::to_array<NumberRow>({
    // Tickers.
    {"overrides.per_tenant_override_period", module::overrides, Bound::ticker,
     &StartScene::has_overrides_file},
    {"overrides.user_configurable_overrides.poll_interval", module::overrides, Bound::ticker,
     &StartScene::has_user_overrides},
    {"ingester_client.pool_config.checkinterval", module::distributor | module::querier,
     Bound::ticker, &StartScene::is_2_x},
    {"metrics_generator_client.pool_config.checkinterval", module::distributor, Bound::ticker,
     &StartScene::is_2_x},
    {"live_store_client.pool_config.checkinterval", module::querier, Bound::ticker,
     &StartScene::is_3_x},
    {"ingester.lifecycler.heartbeat_period", module::ingester, Bound::ticker, &StartScene::always,
     checks_heartbeats},
    {"distributor.ring.heartbeat_period", module::distributor, Bound::ticker,
     &StartScene::has_global_rates, checks_heartbeats},
    {"metrics_generator.ring.heartbeat_period", module::metrics_generator, Bound::pausing_ticker,
     &StartScene::has_generator_ring},
    {"live_store.ring.heartbeat_period", module::live_store, Bound::pausing_ticker},
    {"compactor.ring.heartbeat_period", module::compactor, Bound::pausing_ticker,
     &StartScene::has_compactor_ring},
    {"backend_worker.ring.heartbeat_period", module::backend_worker, Bound::pausing_ticker,
     &StartScene::has_worker_ring},
    {"storage.trace.blocklist_poll", pollers, Bound::pausing_ticker},
    {"backend_scheduler.backend_flush_interval", module::backend_scheduler, Bound::ticker},
    {"backend_scheduler.maintenance_interval", module::backend_scheduler, Bound::ticker},
    {"backend_scheduler.provider.redaction.poll_interval", module::backend_scheduler,
     Bound::ticker},
    {"backend_scheduler.provider.retention.interval", module::backend_scheduler, Bound::ticker},
    // What modules check.
    {"ingester.lifecycler.heartbeat_timeout", module::ingester, Bound::not_zero,
     &StartScene::always, checks_heartbeats},
    {"distributor.ring.heartbeat_timeout", module::distributor, Bound::above_zero,
     &StartScene::has_global_rates, since_3_1},
    {"ingester.concurrent_flushes", module::ingester, Bound::not_negative},
    {"compactor.compaction.compaction_window", module::compactor, Bound::not_zero,
     &StartScene::has_compaction},
    {"backend_scheduler.provider.compaction.max_jobs_per_tenant", module::backend_scheduler,
     Bound::above_zero},
    {"backend_scheduler.provider.compaction.measure_interval", module::backend_scheduler,
     Bound::above_zero},
    {"backend_scheduler.provider.compaction.min_cycle_interval", module::backend_scheduler,
     Bound::above_zero},
    {"backend_scheduler.work.prune_age", module::backend_scheduler, Bound::above_zero},
    {"backend_worker.backoff.min_period", module::backend_worker, Bound::above_zero},
    {"backend_worker.backoff.max_period", module::backend_worker, Bound::above_zero},
    {"backend_worker.backoff.max_retries", module::backend_worker, Bound::not_negative},
    {"metrics_generator.ingest_concurrency", module::metrics_generator, Bound::not_zero,
     &StartScene::has_generator},
    {"metrics_generator.processor.local_blocks.concurrency", module::metrics_generator,
     Bound::not_zero, &StartScene::has_generator},
    {"query_frontend.max_batch_size", module::query_frontend, Bound::above_zero},
    {"query_frontend.metrics.concurrent_jobs", module::query_frontend, Bound::above_zero,
     &StartScene::always, checks_metrics_queries},
    {"query_frontend.metrics.interval", module::query_frontend, Bound::above_zero,
     &StartScene::always, checks_metrics_queries},
    {"query_frontend.metrics.target_bytes_per_job", module::query_frontend, Bound::above_zero,
     &StartScene::always, checks_metrics_queries},
    {"query_frontend.search.concurrent_jobs", module::query_frontend, Bound::above_zero},
    {"query_frontend.search.most_recent_shards", module::query_frontend, Bound::above_zero},
    {"query_frontend.search.target_bytes_per_job", module::query_frontend, Bound::above_zero},
    {"query_frontend.trace_by_id.query_shards", module::query_frontend, Bound::shards},
    {"storage.trace.block.bloom_filter_false_positive", module::store, Bound::above_zero},
    {"storage.trace.block.bloom_filter_false_positive", module::store, Bound::below_one,
     &StartScene::always, checks_bloom_rate},
    {"storage.trace.block.bloom_filter_shard_size_bytes", module::store, Bound::above_zero},
    {"storage.trace.block.v2_index_downsample_bytes", module::store, Bound::above_zero},
    {"storage.trace.block.v2_index_page_size_bytes", module::store, Bound::above_zero},
    {"block_builder.block.bloom_filter_false_positive", module::block_builder, Bound::above_zero},
    {"block_builder.block.bloom_filter_false_positive", module::block_builder, Bound::below_one,
     &StartScene::always, checks_bloom_rate},
    {"block_builder.block.bloom_filter_shard_size_bytes", module::block_builder, Bound::above_zero},
    {"block_builder.block.v2_index_downsample_bytes", module::block_builder, Bound::above_zero},
    {"block_builder.block.v2_index_page_size_bytes", module::block_builder, Bound::above_zero},
    // What the runtime and the network refuse.
    {"storage.trace.pool.queue_depth", module::store, Bound::channel},
    {"storage.trace.background_cache.writeback_buffer", module::store, Bound::channel,
     &StartScene::has_storage_cache},
    {"cache.background.writeback_buffer", module::store, Bound::channel, &StartScene::has_caches},
    {"server.http_listen_port", module::server, Bound::port},
    {"server.grpc_listen_port", module::server, Bound::port},
    {"internal_server.http_listen_port", module::server, Bound::port,
     &StartScene::has_internal_server},
    {"internal_server.grpc_listen_port", module::server, Bound::port,
     &StartScene::has_internal_server},
    {"server.grpc_server_max_connection_age", module::server, Bound::connection_age},
    {"server.grpc_server_num_workers", module::server, Bound::not_negative},
    {"internal_server.grpc_server_num_workers", module::server, Bound::not_negative,
     &StartScene::has_internal_server},
});

constexpr std::int64_t max_shards = 100'000;
constexpr std::int64_t last_port = 65'535;
// gRPC adds a random tenth, and panics if a tenth is not a whole nanosecond.
constexpr std::int64_t min_age = 10;

bool is_out_of(Bound bound, std::int64_t value) {
  if (bound == Bound::ticker || bound == Bound::above_zero) return value <= 0;
  if (bound == Bound::below_one) return value > 1;  // See sign_of().
  if (bound == Bound::not_zero) return value == 0;
  if (bound == Bound::connection_age) return value != 0 && value < min_age;
  if (bound == Bound::shards) return value < 2 || value > max_shards;
  if (value < 0) return true;
  if (bound == Bound::port) return value > last_port;
  return bound == Bound::channel && value > longest_channel;
}

std::string requirement(Bound bound, bool is_duration) {
  const std::string zero = is_duration ? "0s" : "0";
  switch (bound) {
    case Bound::ticker:
    case Bound::above_zero:
      return "must be above " + zero;
    case Bound::below_one:
      return "must be below 1";
    case Bound::not_zero:
      return "must not be " + zero;
    case Bound::shards:
      return "must be 2 to " + std::to_string(max_shards);
    case Bound::port:
      return "must be 0 to " + std::to_string(last_port);
    case Bound::connection_age:
      return "must be 0s, or 10ns or more";
    default:
      return "must be " + zero + " or more";
  }
}

bool is_ticker(Bound bound) {
  return bound == Bound::ticker || bound == Bound::pausing_ticker;
}

// The lifecyclers of rings check for 0 themselves.
bool is_panic(const NumberRow& row, std::int64_t value) {
  if (row.path.ends_with(".heartbeat_period")) return value < 0;
  return is_ticker(row.bound) || row.bound == Bound::channel ||
         row.bound == Bound::connection_age || row.path == "ingester.concurrent_flushes";
}

const GoType& type_of(const ConfigValue& value) {
  return config_fields().type_of(*value.row);
}

bool is_duration(const ConfigValue& value) {
  const auto& type = type_of(value);
  return type.kind == GoKind::duration || type.name == "model.Duration";
}

std::optional<std::int64_t> parse_duration(const ConfigValue& value, std::string_view text) {
  return type_of(value).name == "model.Duration" ? parse_prometheus_duration(text)
                                                 : parse_go_duration(text);
}

struct Number {
  std::int64_t value = 0;  // of a fraction: its sign, but 2 if it is 1 or more
  std::string text;
};

Number sign_of(double number) {
  if (number >= 1) return {2, number_text(number)};
  return {number <= 0 ? (number < 0 ? -1 : 0) : 1, number_text(number)};
}

std::optional<Number> duration_in(const ConfigValue& value) {
  const auto scalar = value.node.value();
  const auto* const text = std::get_if<std::string>(&scalar);
  const auto number = text != nullptr ? parse_duration(value, *text) : go_int(scalar);
  if (!number) return std::nullopt;
  return Number{*number, duration_text(*number)};
}

std::optional<Number> number_in(const ConfigValue& value) {
  if (value.from == From::zero) return Number{0, is_duration(value) ? "0s" : "0"};
  if (value.node.kind() != yaml::NodeKind::scalar) return std::nullopt;
  if (is_duration(value)) return duration_in(value);
  if (type_of(value).kind == GoKind::float64) {
    const auto number = go_float(value.node.value());
    return number ? std::optional(sign_of(*number)) : std::nullopt;
  }
  const auto number = go_int(value.node.value());
  if (!number) return std::nullopt;
  return Number{*number, std::to_string(*number)};
}

// The default, if it is one that a user could write.
std::string hint_for(const ConfigValue& value) {
  constexpr std::int64_t year = std::int64_t{365} * 24 * 3600 * 1'000'000'000;
  const auto given = value.row->default_value;
  if (!is_duration(value))
    return "write " + std::string(given) + ", the default, or remove the line";
  const auto number = parse_duration(value, given);
  if (!number || *number <= 0 || *number > year) return "remove the line";
  return "write " + duration_text(*number) + ", the default, or remove the line";
}

void check_row(const NumberRow& row, StartReport& report) {
  const auto& scene = report.scene();
  if (!scene.runs(row.modules) || !(scene.*row.only_if)()) return;
  const auto value = report.written(row.path);
  if (value.row == nullptr) return;
  const auto number = number_in(value);
  if (!number || !is_out_of(row.bound, number->value)) return;
  const auto& code = is_ticker(row.bound) ? code::config_interval : code::config_out_of_range;
  const auto name = last_of(row.path);
  const auto versions =
      is_ticker(row.bound) && number->value < 0 ? VersionSet::all() : row.versions;
  report.add_for(
      versions, code, row.path, value,
      {quoted_excerpt(name) + " " + requirement(row.bound, is_duration(value)) + ", found " +
           number->text + ": the " + std::string(scene.name_of(row.modules)) +
           (is_panic(row, number->value) ? " would panic at startup" : " would not start"),
       hint_for(value)});
}

}  // namespace

void check_start_numbers(StartReport& report) {
  for (const auto& row : number_rows) check_row(row, report);
}

}  // namespace tempo_admission::tempo
