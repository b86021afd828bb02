// What each tenant gets from the files of its installation. Knows nothing of output formats.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

// The value that takes effect. It holds no credential.
struct Limit {
  enum class From : std::uint8_t { unknown, tenant, wildcard, defaults, builtin, unset };

  From from = From::unknown;
  nlohmann::json value = {};
  std::string text = "unknown";          // in units that people read; equal for equal values
  std::uint64_t size = 0;                // in bytes or nanoseconds
  Place place = {{}, 0};                 // without a file, the user did not write it
  std::string uninherited_default = {};  // the text of the default that it does not inherit
};
[[nodiscard]] constexpr std::string_view to_string(Limit::From from) {
  constexpr std::array names = {"unknown", "tenant", "wildcard", "defaults", "builtin", "unset"};
  return names.at(static_cast<std::size_t>(from));
}
using Limits = std::map<std::string, Limit, std::less<>>;  // by path

// The limits that a table of tenants always has.
struct MainLimit {
  std::string_view path;
  std::string_view title;
  bool is_number = true;
};
inline constexpr auto main_limits = std::to_array<MainLimit>({
    {"ingestion.rate_limit_bytes", "rate"},
    {"ingestion.burst_size_bytes", "burst"},
    {"ingestion.max_traces_per_user", "live traces"},
    {"global.max_bytes_per_trace", "trace size"},
    {"compaction.block_retention", "retention"},
    {.path = "metrics_generator.processors", .title = "processors", .is_number = false},
});

// The title of a main limit, or else the path itself.
[[nodiscard]] std::string title_of_field(std::string_view path);

struct TenantLimits {
  discovery::Installation installation;
  std::set<std::string> notes = {};                   // why something is unknown
  std::map<std::string, Limits> tenants = {};         // what each block sets; "*" is for all others
  Limits omitted = {};                                // every field, for a block that omits it
  std::map<std::string, nlohmann::json> tokens = {};  // the active ones, of each declared tenant
  // These three are true only if they are certain.
  bool lacks_persistent_volume = false;  // The local backend loses its traces with the pod.
  bool sends_retry_hints = false;        // to the tenants that have retry_info_enabled
  bool has_overrides_api = false;

  // The limit of a tenant, whether or not it has a block. `omitted` must have the path.
  [[nodiscard]] const Limit& of(const std::string& tenant, std::string_view path) const {
    const Limits& block = tenants.at(tenants.contains(tenant) ? tenant : "*");
    const auto own = block.find(path);
    return (own != block.end() ? own : omitted.find(path))->second;
  }
  [[nodiscard]] bool is_rate_per_distributor() const {
    return of("*", "ingestion.rate_strategy").value == "local";
  }
};

// A value is known only if all versions and charts that may run agree on it.
[[nodiscard]] TenantLimits compute_tenant_limits(const policy::Policy& policy,
                                                 const policy::Terms& terms,
                                                 const ResolvedInstallation& one);

// The same for each Tempo, with its tokens.
[[nodiscard]] std::vector<TenantLimits> tenant_limits(const policy::Policy& policy,
                                                      const policy::Terms& terms,
                                                      const ResolvedInstallations& all);

}  // namespace tempo_admission::check
