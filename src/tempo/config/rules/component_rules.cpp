// What Tempo's own check says of its components: distributor, frontend, scheduler, block builder,
// overrides.
#include <algorithm>
#include <array>
#include <string>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

// A boolean that is worth a warning while it is on.
struct SwitchRow {
  std::string_view path;
  const FindingInfo* code;
  std::string_view message;
  std::string_view hint = "for debugging only: remove it in production";
};

constexpr auto switch_rows = std::to_array<SwitchRow>({
    {"distributor.log_received_spans.enabled", &code::config_span_logging,
     "every received span is logged"},
    {"distributor.log_discarded_spans.enabled", &code::config_span_logging,
     "every discarded span is logged"},
    {"query_frontend.mcp_server.enabled", &code::config_mcp_server,
     "the MCP server is enabled: trace data may reach a language model",
     "turn it off, unless that is intended"},
});

constexpr std::array<std::string_view, 2> shard_paths = {
    "query_frontend.trace_by_id.concurrent_shards", "query_frontend.trace_by_id.query_shards"};

// Since 3.1 the number of blocks decides the number of shards, unless this field is 0.
constexpr std::string_view blocks_per_shard = "query_frontend.trace_by_id.blocks_per_shard";

bool shards_by_blocks(const ConfigReading& reading) {
  return reading.number(blocks_per_shard).value_or(0) != 0;
}

void check_query_shards(const ConfigReading& reading) {
  if (!shards_by_blocks(reading) ||
      reading.number(shard_paths[1]) == reading.default_number(shard_paths[1]))
    return;
  reading.warn(
      code::config_query_shards, {shard_paths[1]},
      Message{"'query_shards' has no effect: since Tempo 3.1, 'blocks_per_shard' decides",
              "remove the line, or set " + in_quotes(blocks_per_shard) + " to 0, which 3.0 refuses"}
          .about({blocks_per_shard}));
}

void check_concurrent_shards(const ConfigReading& reading) {
  const auto concurrent = reading.number(shard_paths[0]);
  const auto shards = reading.number(shard_paths[1]);
  if (!concurrent || !shards || *concurrent <= *shards) return;
  reading.warn(
      code::config_concurrent_shards, {shard_paths[0], shard_paths[1]},
      {"'concurrent_shards' (" + std::to_string(*concurrent) + ") is above 'query_shards' (" +
           std::to_string(*shards) + "): Tempo " +
           (shards_by_blocks(reading) ? "logs a warning" : "uses the lower number for both"),
       "write at most " + std::to_string(*shards) + ", or remove the line"});
}

constexpr std::array<std::string_view, 2> prune_paths = {"backend_scheduler.work.prune_age",
                                                         "storage.trace.blocklist_poll"};

void check_prune_age(const ConfigReading& reading) {
  const auto age = reading.duration(prune_paths[0]);
  const auto poll = reading.duration(prune_paths[1]);
  // Go's product wraps around.
  const auto wrapped = [](std::int64_t number) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(number) * 2);
  };
  if (!age || !poll || *age > wrapped(*poll)) return;
  reading.warn(code::config_prune_age, {prune_paths[0], prune_paths[1]},
               {"'backend_scheduler.work.prune_age' (" + duration_text(*age) +
                    ") is not above twice 'storage.trace.blocklist_poll' (" + duration_text(*poll) +
                    "): the scheduler may plan work for blocks that are already compacted",
                "write more than " + duration_text(wrapped(*poll))});
}

constexpr std::array<std::string_view, 2> version_paths = {"block_builder.block.version",
                                                           "block_builder.wal.version"};

void check_block_versions(const ConfigReading& reading) {
  const auto block = reading.text(version_paths[0]);
  if (block == reading.text(version_paths[1])) return;
  reading.warn(
      code::config_block_versions, {version_paths[1], version_paths[0]},
      Message{"the block builder's WAL has version " +
                  quoted_or_redacted(reading.text(version_paths[1])) + ", but its blocks have " +
                  quoted_or_redacted(block) + ": Tempo ignores the WAL's version",
              "write the same version in block_builder.block and block_builder.wal"}
          .quoting({reading.text(version_paths[1]), block}));
}

constexpr std::array<std::string_view, 2> partition_paths = {
    "block_builder.partitions_per_instance", "block_builder.assigned_partitions"};

// Removing `partitions_per_instance` from Helm values would only restore the chart's number.
void check_partitions(const ConfigReading& reading) {
  const bool is_assigned =
      std::ranges::any_of(reading.values().parts_of(partition_paths[1]),
                          [](yaml::GoNode map) { return !BlockFields(map).keys().empty(); });
  const auto per_instance = reading.number(partition_paths[0]);
  if (!per_instance || *per_instance <= 0 || !is_assigned) return;
  reading.warn(code::config_partition_assignment, {partition_paths[0]},
               {"'partitions_per_instance' and 'assigned_partitions' are mutually exclusive",
                "set 'partitions_per_instance' to 0, or remove 'assigned_partitions'"});
}

void check_transformations(const ConfigReading& reading) {
  static const std::vector<std::string_view> known = {"or_to_in", "all"};
  const Path path{.name = "query_frontend.skip_ast_transformations"};
  const auto list = reading.node(path.name);
  if (!list || list.kind() != yaml::NodeKind::sequence) return;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const auto name = list.item(i).as_string();
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    reading.report().add(code::config_ast_transformation, list.item(i).source().written_at(),
                         path.at(i), [&] {
                           return Message{"unknown AST transformation " + quoted_or_redacted(name),
                                          did_you_mean(name, known)}
                               .quoting({name});
                         });
  }
}

// Since 3.0 they have to be enabled: see start/start_overrides.cpp.
void check_legacy_overrides(const ConfigReading& reading) {
  if (!reading.values().has_legacy_overrides() || reading.has_disabled_overrides()) return;
  reading.warn(code::config_legacy_overrides, {"overrides"},
               Message{"limits in the deprecated legacy format",
                       "write them below 'overrides.defaults' in the scoped format, in sections "
                       "such as 'ingestion'"}
                   .about({"overrides.defaults"}));
}

}  // namespace

void check_component_values(const ConfigReading& reading) {
  for (const auto& [path, info, message, hint] : switch_rows)
    if (reading.flag(path)) reading.warn(*info, {path}, {std::string(message), std::string(hint)});
  check_query_shards(reading);
  if (reading.version() >= Version::v2_7) check_concurrent_shards(reading);
  if (reading.version() >= Version::v2_9) check_prune_age(reading);
  if (reading.version() < Version::v3_0) check_block_versions(reading);
  check_partitions(reading);
  check_transformations(reading);
  check_legacy_overrides(reading);
}

}  // namespace tempo_admission::tempo
