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

}  // namespace

void check_leaving_fields(const ConfigReading& reading) {
  if (!reading.settings().is_newer) return;
  const Path of_storage{.name = "storage.trace.redis"};
  for (const auto& field : of_redis) {
    const auto path = of_storage.below(field.name);
    report_leaving(field, reading.node(path.text()), path, reading);
  }
  const Path caches{.name = "cache.caches"};
  const auto list = reading.node(caches.name);
  for (std::size_t i = 0; list && list.kind() == yaml::NodeKind::sequence && i < list.size(); ++i) {
    const auto item = caches.at(i);
    const auto block = item.below("redis");
    const auto redis = BlockFields(list.item(i)).block("redis");
    for (const auto& field : of_redis)
      report_leaving(field, redis.last(field.name), block.below(field.name), reading);
  }
  const Path path{.name = "metrics_generator.processor.span_metrics.subprocessors"};
  report_leaving({"subprocessors", ""}, reading.values().at(path.name).node, path, reading);
}

}  // namespace tempo_admission::tempo
