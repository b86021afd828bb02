// Tempo 2's ballast is memory that it allocates and never touches. Go counts it as live heap, and
// so lets an equal amount of garbage accumulate before it collects. Unlike the ballast, that
// garbage does use the container's memory. For 300,000 small spans in 75 seconds, Tempo 2.10.8
// peaked at 1,306 MiB of resident memory with a ballast of 1024 MiB, and at 259 MiB without one.
#include <string_view>
#include <vector>

#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/memory_ballast.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_number.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr double mebibyte = 1U << 20U;

double ballast_bytes_of(const TempoContainer& container) {
  return yaml::parse_go_float(container.value_of("mem-ballast-size-mbs")).value_or(0) * mebibyte;
}

// With GOMEMLIMIT or GOGC, Go may collect garbage before the container reaches its memory limit.
bool tunes_garbage_collector(const TempoContainer& container) {
  return container.environment.contains("GOMEMLIMIT") || container.environment.contains("GOGC");
}

}  // namespace

bool ballast_fills_memory_limit(const TempoContainer& container) {
  return container.memory_limit_bytes && !tunes_garbage_collector(container) &&
         ballast_bytes_of(container) >= *container.memory_limit_bytes;
}

void check_memory_ballast(const StartReport& report) {
  if (report.reading().version() >= Version::v3_0) return;
  std::vector<std::string_view> names;
  for (const TempoContainer& container : report.reading().settings().containers)
    if (ballast_fills_memory_limit(container)) names.emplace_back(container.name);
  if (names.empty()) return;
  report_at_field(
      code::manifest_memory_ballast, "-mem-ballast-size-mbs",
      {"the memory ballast of " + summarize_names(names) +
           " is at least its memory limit: it is OOM-killed under load, before Go collects garbage",
       "set the flag -mem-ballast-size-mbs to 0"},
      report);
}

}  // namespace tempo_admission::tempo
