// Items of lists that Tempo does not start with: the distributor's forwarders, and caches
// (modules/cache/config.go, Validate).
#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::string_view forwarders = "distributor.forwarders";
constexpr std::string_view caches = "cache.caches";
constexpr std::string_view no_start = ": Tempo would not start";

constexpr auto known_roles = std::to_array<std::string_view>(
    {"bloom", "parquet-footer", "parquet-column-idx", "parquet-offset-idx", "trace-id-index",
     "frontend-search", "parquet-page"});

void check_forwarder(GoNode item, const Path& path, StartReport& report) {
  const BlockFields fields(item);
  if (fields.text("name").empty())
    report.add(code::config_empty_value, path, fields.place_of("name"),
               {"forwarder without a name: the distributor would not start",
                "add the name that tenants use in 'forwarders', for example name: collector"});
  const auto backend = fields.text("backend");
  constexpr auto known = std::to_array<std::string_view>({"otlpgrpc"});
  if (is_one_of(backend, known) || has_env_syntax(fields.last("backend"))) return;
  report.add(about_name(code::config_unknown_value, may_be_new_name(backend, known)), path,
             fields.place_of("backend"),
             Message{(backend.empty()
                          ? "forwarder without a backend"
                          : "unknown backend " + quoted_or_redacted(backend) + " of a forwarder") +
                         ": the distributor would not start",
                     "write backend: otlpgrpc"}
                 .quoting({backend}));
}

void check_forwarders(StartReport& report) {
  const auto list = report.reading().node(forwarders);
  if (!list || list.kind() != NodeKind::sequence) return;
  const Path path{.name = forwarders};
  for (std::size_t i = 0; i < list.size(); ++i) check_forwarder(list.item(i), path.at(i), report);
}

using Roles = std::vector<std::string_view>;

// `claimed` has the known roles so far, each once.
void check_role(GoNode role, const Path& path, Roles& claimed, StartReport& report) {
  if (has_env_syntax(role)) return;
  const auto name = role.as_string();
  const auto unknown = about_name(code::config_unknown_value, may_be_new_name(name, known_roles));
  if (!is_one_of(name, known_roles))
    return report.reading().report().add(unknown, position_of(role), path, [&] {
      const Roles known(known_roles.begin(), known_roles.end());
      return Message{
          "unknown role " + quoted_or_redacted(name) + " of a cache" + std::string(no_start),
          did_you_mean(name, known), nearest_fix(name, known)}
          .quoting({name});
    });
  if (is_one_of(name, claimed))
    return report.add(
        code::config_contradiction, path, role,
        Message{"role " + quoted_excerpt(name) + " of two caches" + std::string(no_start),
                "remove it from one of them"}
            .quoting({name}));
  claimed.push_back(name);
}

// A null is not given: Go's pointer stays nil.
void check_cache(GoNode item, const Path& path, Roles& claimed, StartReport& report) {
  const BlockFields fields(item);
  if (fields.has("memcached") && fields.has("redis"))
    report.add(code::config_contradiction, path, fields.last("redis"),
               {"cache with both 'memcached' and 'redis'" + std::string(no_start),
                "keep one of them, or write a cache for each with roles of its own"});
  if (!fields.has("memcached") && !fields.has("redis"))
    report.add(code::config_empty_value, path, item,
               {"cache without 'memcached' or 'redis'" + std::string(no_start),
                "add one of them, for example memcached: {host: memcached}"});
  const GoNode roles = fields.has("roles") ? fields.last("roles") : GoNode();
  if (!roles || roles.size() == 0)
    return report.add(code::config_empty_value, path, roles ? roles : item,
                      {"cache without a role" + std::string(no_start),
                       "name what it caches, for example roles: [bloom, frontend-search]"});
  for (std::size_t i = 0; i < roles.size(); ++i) check_role(roles.item(i), path, claimed, report);
}

void check_caches(StartReport& report) {
  constexpr std::uint64_t for_cache = 4'000;  // instructions: an empty one has two findings
  const auto items = report.reading().items(caches, for_cache);
  const Path path{.name = caches};
  Roles claimed;
  for (std::size_t i = 0; i < items.size(); ++i) check_cache(items[i], path.at(i), claimed, report);
}

}  // namespace

void check_start_lists(StartReport& report) {
  if (report.scene().runs(module::distributor)) check_forwarders(report);
  if (report.scene().runs(module::store)) check_caches(report);
}

}  // namespace tempo_admission::tempo
