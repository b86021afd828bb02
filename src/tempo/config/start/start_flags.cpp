#include "tempo/config/start/start_flags.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/effective/field_flags.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/modules.hpp"

namespace tempo_admission::tempo {
namespace {

// More flags that override fields, needed only by the startup checks. They are kept out of
// `field_flags`, because a policy that restricts a field in that table also restricts its flag. For
// example, forbidding a password in the file must not forbid the flag that takes it from a Secret.
constexpr auto startup_field_flags = std::to_array<FieldFlag>({
    {"querier.frontend_worker.frontend_address", "querier.frontend-address", module::querier},
    {"server.http_listen_port", "server.http-listen-port", module::server},
    {"server.grpc_listen_port", "server.grpc-listen-port", module::server},
    {"overrides.per_tenant_override_period", "config.per-user-override-period", module::overrides},
    {"storage.trace.wal.path", "storage.trace.wal.path", module::store},
    {"storage.trace.blocklist_poll", "storage.trace.blocklist_poll", module::store},
    {"storage.trace.pool.queue_depth", "storage.trace.pool.queue-depth", module::store},
    {"storage.trace.block.bloom_filter_false_positive",
     "storage.trace.block.v2-bloom-filter-false-positive", module::store},
    {"storage.trace.block.bloom_filter_shard_size_bytes",
     "storage.trace.block.v2-bloom-filter-shard-size-bytes", module::store},
    {"live_store.wal.path", "live-store.wal.path", module::live_store},
    {"live_store.shutdown_marker_dir", "live-store.shutdown_marker_dir", module::live_store},
    {"live_store.ring.kvstore.store", "live-storestore", module::live_store},
    {"live_store.partition_ring.kvstore.store", "live-store.partition-ring.store",
     module::live_store},
});

bool is_flag_set_in_all_relevant_containers(const FieldFlag& row, const ConfigReading& reading) {
  bool is_used = false;
  for (const TempoContainer& container : reading.settings().containers) {
    if ((modules_of(target_of(container, reading), reading.version()) & row.used_by) == 0) continue;
    if (!container.may_set(row.flag) && !container.may_set(row.flag_in_2_8)) return false;
    is_used = true;
  }
  return is_used;
}

}  // namespace

bool is_left_to_flag(std::string_view field, const ConfigReading& reading) {
  // tempo-distributed passes the credentials of an `existingSecret` for Kafka as flags.
  if (reading.settings().containers.empty())
    return reading.settings().is_distributed && field.starts_with("ingest.kafka.sasl_") &&
           !field.ends_with("_mechanism");
  // The flag for `ingest.kafka.a_b` is -ingest.a-b. Only the distributor's flags matter, because
  // the startup rules check only its Kafka client.
  if (constexpr std::string_view kafka = "ingest.kafka."; field.starts_with(kafka)) {
    std::string flag = "ingest." + std::string(field.substr(kafka.size()));
    std::ranges::replace(flag, '_', '-');
    return is_flag_set_in_all_relevant_containers({field, flag, module::distributor}, reading);
  }
  const FieldFlag* row = std::ranges::find(startup_field_flags, field, &FieldFlag::field);
  if (row == startup_field_flags.end()) row = find_field_flag(field);
  return row != nullptr && is_flag_set_in_all_relevant_containers(*row, reading);
}

}  // namespace tempo_admission::tempo
