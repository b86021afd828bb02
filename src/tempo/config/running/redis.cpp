// Reports Redis settings with which Tempo starts but cannot use the cache. Up to Tempo 3.0, one
// address means a single server, and several mean a cluster. Since 3.1, Tempo assumes a cluster
// unless `single_node` is set (pkg/cache/redis_client.go).
#include <algorithm>
#include <array>
#include <string_view>

#include "tempo/config/rules/cache_clients.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

// Returns whether the user has chosen between a single server and a cluster, by setting
// `single_node` or an option that only a cluster has. A single address proves nothing, because a
// cluster may have just one.
bool has_explicit_redis_mode(const BlockFields& redis) {
  constexpr auto cluster_options =
      std::to_array<std::string_view>({"route_by_latency", "route_randomly", "read_only"});
  return redis.has("single_node") ||
         std::ranges::any_of(cluster_options, [&](auto name) { return redis.flag(name); });
}

void check_redis_mode(const ClientBlock& redis, Report& report) {
  const auto endpoint = redis.fields.text("endpoint");
  const auto report_endpoint = [&](const char* message, const char* hint) {
    report.add(code::config_redis_mode, position_of(redis.fields.last("endpoint")),
               Path{.name = redis.path}.below("endpoint"), [&] { return Message{message, hint}; });
  };
  const bool has_several_addresses = endpoint.find(',') != std::string_view::npos;
  if (has_several_addresses && redis.fields.flag("single_node"))
    report_endpoint("the cache fails: with 'single_node', Tempo takes this list for one address",
                    "remove 'single_node' for a cluster, or write one address");
  if (!has_several_addresses && !endpoint.empty() && !has_explicit_redis_mode(redis.fields))
    report_endpoint(
        "a plain Redis fails without 'single_node': since 3.1, Tempo takes it for a cluster",
        "add single_node: true, or false for a cluster; older versions refuse that field, so "
        "change it together with the image");
}

}  // namespace

void check_redis(const StartReport& report) {
  const auto& reading = report.reading();
  if (reading.version() < Version::v3_1 || !report.scene().runs(module::store)) return;
  for (const ClientBlock& redis : cache_clients(reading, "redis"))
    check_redis_mode(redis, reading.report());
}

}  // namespace tempo_admission::tempo
