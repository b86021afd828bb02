// Reports rings that cannot form, because their members cannot find each other or are too few.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/live_stores.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view join_members = "memberlist.join_members";

// A "dns+" address needs an explicit port, because A records have none (dskit's dns/resolver.go).
void check_join_member(yaml::GoNode member, const Path& path, Impact impact,
                       const ConfigReading& reading) {
  const auto name = member.as_string();
  if (!name.starts_with("dns+") || name.find_first_of(":,$") != std::string_view::npos) return;
  reading.report().add(code::config_broken_ring, position_of(member), path, [&] {
    const auto port = reading.number("memberlist.bind_port");
    const auto suffix = ':' + std::to_string(port.value_or(7946));
    Message message{"'dns+' needs a port: the pods do not find each other, and traces are refused",
                    "add " + suffix + " to the name"};
    message.impact = impact;
    if (port) message.fix = {std::string(name), quoted_if_needed(std::string(name) + suffix), true};
    return message;
  });
}

void check_join_members(const StartReport& report) {
  const auto& reading = report.reading();
  const auto members = reading.node(join_members);
  const Path path{.name = join_members};
  const Impact sole_member_impact = outage_if(are_all_tempo_components_known(reading));
  if (members && members.kind() == yaml::NodeKind::scalar)
    return check_join_member(members, path, sole_member_impact, reading);
  if (members && members.size() > 0) {
    for (std::size_t i = 0; i < members.size(); ++i)
      check_join_member(members.item(i), path.at(i),
                        members.size() == 1 ? sole_member_impact : Impact::ordinary, reading);
    return;
  }
  const auto store =
      reading.text(reading.version() < Version::v3_0 ? "ingester.lifecycler.ring.kvstore.store"
                                                     : "live_store.partition_ring.kvstore.store");
  if (store != "memberlist" || !are_all_tempo_components_known(reading)) return;
  if (may_have_flag("memberlist.host-port", reading)) return;
  report_at_field(
      code::config_broken_ring, join_members,
      Message{"no join_members: the pods do not find each other, and traces are refused",
              "list a headless Service of all pods in 'memberlist.join_members', as dns+NAME:7946"}
          .about({join_members}),
      report);
}

// Reports too few ingesters for the replication factor. A write needs a majority of its replicas,
// such as 2 of 3, but for a factor of 2 one ingester suffices (pkg/ring/ring.go). A single binary
// is skipped, because its private ring has a factor of 1.
void check_quorum(const StartReport& report) {
  constexpr std::string_view path = "ingester.lifecycler.ring.replication_factor";
  const auto& reading = report.reading();
  const auto factor = reading.number(path);
  if (!factor || reading.flag("ingest.enabled")) return;
  std::int64_t ingesters = 0;
  for (const TempoContainer& container : reading.settings().containers) {
    if (target_of(container, reading) == "all" || !runs_target(container, "ingester", reading))
      continue;
    if (!container.replicas) return;
    ingesters += *container.replicas;
  }
  const auto needed = *factor == 2 ? 1 : *factor / 2 + 1;
  if (ingesters == 0 || ingesters >= needed) return;
  report_at_field(
      code::config_broken_ring, path,
      Message{"every trace is refused: replication factor " + std::to_string(*factor) + " needs " +
                  std::to_string(needed) + " ingesters, and the workloads have " +
                  std::to_string(ingesters),
              "run " + std::to_string(*factor) + " ingesters, or set " + in_quotes(path) + " to 1"}
          .about({path}),
      report);
}

// Reports a single binary with several replicas. They cannot find each other, because the target
// `all` keeps its rings in memory, regardless of tempo.yaml (cmd/tempo/main.go).
void check_single_binary_replicas(const StartReport& report) {
  const auto& reading = report.reading();
  for (const TempoContainer& container : reading.settings().containers)
    if (target_of(container, reading) == "all" && container.replicas > 1)
      report_at_field(
          code::config_broken_ring, "target",
          Message{std::to_string(*container.replicas) + " replicas of " + container.name +
                      " run the target 'all' and do not know each other: a query misses the recent "
                      "traces of the other pods",
                  "run one replica, or Tempo's components apart, as tempo-distributed does; with "
                  "local storage, the traces of a removed pod stay on its volume"}
              .with(Impact::ordinary),
          report);
}

// Builds the message for a wrong number of block-builders. The hint never suggests removing any,
// because the Kafka partitions of removed live-stores may still receive traces.
Message wrong_block_builder_count_message(std::int64_t live_stores, std::int64_t needed,
                                          std::int64_t builders) {
  const std::string counts = std::to_string(live_stores) + " live-stores need " +
                             std::to_string(live_stores) + " partitions and " +
                             std::to_string(needed) + " block-builders, not " +
                             std::to_string(builders);
  if (builders < needed)
    return {.message = counts + "; some traces would never be stored",
            .hint = "set the block-builder's replicas to " + std::to_string(needed),
            .detail = Detail::advises_replicas,
            .impact = Impact::outage};
  return {
      .message =
          counts +
          ": the others fail in every cycle, or store partitions that have lost their live-store",
      .hint =
          "run a live-store for each partition; keep every block-builder whose partition a "
          "distributor's /partition-ring still lists",
      .detail = Detail::advises_replicas};
}

// Returns whether something other than `partitions_per_instance` in the file may decide which
// partitions a block-builder reads.
bool may_assign_partitions_otherwise(const ConfigReading& reading) {
  const auto assigned = reading.node("block_builder.assigned_partitions");
  return (assigned && (assigned.size() > 0 || has_env_syntax(assigned))) ||
         may_have_flag("block-builder.partitions-per-instance", reading) ||
         may_have_flag("block-builder.assigned-partitions", reading);
}

std::optional<std::int64_t> max_replicas_of(std::string_view target, const ConfigReading& reading) {
  return max_replicas(reading.settings().containers, [&](const TempoContainer& container) {
    return target_of(container, reading) == target;
  });
}

// Source: Validate in modules/blockbuilder/config.go, since Tempo 2.10.
void check_builder_has_partitions(const StartReport& report) {
  constexpr std::string_view per_instance_path = "block_builder.partitions_per_instance";
  const auto& reading = report.reading();
  const auto is_builder = [&](const TempoContainer& container) {
    return target_of(container, reading) == "block-builder" && !container.is_scaled_to_zero();
  };
  if (reading.version() < Version::v2_10 || reading.number(per_instance_path).value_or(1) > 0 ||
      std::ranges::none_of(reading.settings().containers, is_builder) ||
      may_assign_partitions_otherwise(reading))
    return;
  report_at_field(
      code::config_kafka_partitions, per_instance_path,
      Message{.message = "the block-builder has no partitions: it would not start, and no trace "
                         "would reach the storage",
              .hint = "set " + in_quotes(per_instance_path) +
                      " to 1, and run a block-builder for each live-store",
              .detail = Detail::fails_to_start,
              .impact = Impact::outage}
          .about({per_instance_path}),
      report);
}

// Checks that the numbers of Kafka partitions, live-stores and block-builders match. A live-store
// reads the partition that matches its ordinal, so with several zones only the largest zone counts.
// A block-builder reads `partitions_per_instance` partitions (modules/blockbuilder/config.go).
void check_partitions(const StartReport& report) {
  constexpr std::string_view topic_partitions_path =
      "ingest.kafka.auto_create_topic_default_partitions";
  constexpr std::string_view per_instance_path = "block_builder.partitions_per_instance";
  const auto& reading = report.reading();
  const auto live_stores = max_replicas_of("live-store", reading).value_or(0);
  const auto partitions = reading.number(topic_partitions_path).value_or(0);
  const auto live_store_count = std::to_string(live_stores);
  if (partitions > 0 && partitions < live_stores &&
      reading.flag("ingest.kafka.auto_create_topic_enabled"))
    report_at_field(
        code::config_kafka_partitions, topic_partitions_path,
        Message{.message = live_store_count + " live-stores need " + live_store_count +
                           " partitions, but the topic is created with " +
                           std::to_string(partitions) + "; some traces would never be stored",
                .hint = "set " + in_quotes(topic_partitions_path) + " to " + live_store_count +
                        ", and add partitions to a topic that exists",
                .detail = Detail::lacks_partitions}
            .about({topic_partitions_path}),
        report);
  const auto partitions_per_builder =
      std::min(reading.number(per_instance_path).value_or(0), live_stores);
  const auto builders = max_replicas_of("block-builder", reading);
  if (partitions_per_builder <= 0 || !builders || may_assign_partitions_otherwise(reading)) return;
  if (const auto needed = (live_stores + partitions_per_builder - 1) / partitions_per_builder;
      *builders != needed)
    report_at_field(code::config_kafka_partitions, per_instance_path,
                    wrong_block_builder_count_message(live_stores, needed, *builders), report);
}

}  // namespace

void check_ring(const StartReport& report) {
  check_join_members(report);
  check_quorum(report);
  check_single_binary_replicas(report);
  check_partitions(report);
  check_builder_has_partitions(report);
}

}  // namespace tempo_admission::tempo
