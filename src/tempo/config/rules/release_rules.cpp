// Fields that Tempo's main branch no longer has, for releases newer than those known here. They go
// to gone_fields.cpp once such a release is known. Source: the upgrade notes of Tempo 3.1.
#include <array>
#include <string>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;

struct Leaving {
  std::string_view name;
  std::string_view successor;  // empty: none
};

constexpr auto of_redis = std::to_array<Leaving>({{"idle_timeout", "conn_max_idle_time"},
                                                  {"max_connection_age", "conn_max_lifetime"},
                                                  {"master_name", ""},
                                                  {"sentinel_username", ""},
                                                  {"sentinel_password", ""}});

void report_leaving(const Leaving& field, GoNode value, const Path& path,
                    const ConfigReading& reading) {
  if (!value) return;
  reading.report().add(code::config_leaving_field, position_of(value), path, [&] {
    return Message{"Tempo after " + std::string(to_string(reading.version())) + " has no field " +
                       quoted_excerpt(field.name),
                   field.successor.empty()
                       ? "remove it"
                       : "it is called " + quoted_excerpt(field.successor) + " now"};
  });
}

constexpr std::array<std::string_view, 1> storage_paths = {"storage.trace.redis"};

void check_storage_redis(const ConfigReading& reading) {
  if (!reading.settings().is_newer) return;
  const Path block{.name = storage_paths[0]};
  for (const auto& field : of_redis) {
    const auto value = reading.node(std::string(storage_paths[0]) + "." + std::string(field.name));
    report_leaving(field, value, block.below(field.name), reading);
  }
}

constexpr std::array<std::string_view, 1> named_caches = {"cache.caches"};

void check_cache_redis(const ConfigReading& reading) {
  const auto list = reading.node(named_caches[0]);
  if (!reading.settings().is_newer || !list || list.kind() != yaml::NodeKind::sequence) return;
  const Path caches{.name = named_caches[0]};
  for (std::size_t i = 0; i < list.size(); ++i) {
    const auto item = caches.at(i);
    const auto block = item.below("redis");
    const auto redis = BlockFields(list.item(i)).block("redis");
    for (const auto& field : of_redis)
      report_leaving(field, redis.last(field.name), block.below(field.name), reading);
  }
}

constexpr std::array<std::string_view, 1> subprocessor_paths = {
    "metrics_generator.processor.span_metrics.subprocessors"};

void check_subprocessors(const ConfigReading& reading) {
  if (!reading.settings().is_newer) return;
  report_leaving({"subprocessors", ""}, reading.values().at(subprocessor_paths[0]).node,
                 Path{.name = subprocessor_paths[0]}, reading);
}

}  // namespace

std::span<const ConfigRule> config_release_rules() {
  static constexpr std::array rules = {
      ConfigRule{storage_paths, check_storage_redis},
      ConfigRule{named_caches, check_cache_redis},
      ConfigRule{subprocessor_paths, check_subprocessors},
  };
  return rules;
}

}  // namespace tempo_admission::tempo
