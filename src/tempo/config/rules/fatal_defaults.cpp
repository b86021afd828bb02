// Settings outside `overrides` that tenants fall back to: Tempo starts with them, and crashes when
// a tenant uses them.
#include <array>
#include <string_view>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/rules/fatal_values.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::array<std::string_view, 2> window_paths = {
    "compactor.compaction.compaction_window",
    "backend_scheduler.provider.compaction.compaction.compaction_window"};

void check_fallback_windows(const ConfigReading& reading) {
  for (const auto path : window_paths) {
    const auto node = reading.node(path);
    const auto window = reading.duration(path);
    if (!node || !window) continue;
    FieldValue value;
    value.value = *window;
    value.text = duration_text(*window);
    value.position = position_of(node);
    check_fatal_value(
        "compaction.compaction_window",
        {{}, reading.report(), {}, {.name = path}, node, value, {}, LimitsOf::defaults});
  }
}

// modules/generator/registry/registry.go, collectionInterval(): nothing replaces a 0 here.
void check_fallback_interval(const ConfigReading& reading) {
  constexpr std::string_view path = "metrics_generator.registry.collection_interval";
  const auto node = reading.node(path);
  const auto interval = reading.duration(path);
  if (!node || !interval || *interval > 0) return;
  report_fatal(LimitsOf::defaults,
               {"an interval of 0 or less makes the metrics-generator panic",
                "write 15s to 5m, or remove the line to use Tempo's default"},
               position_of(node), {.name = path}, reading.report());
}

}  // namespace

void check_fatal_defaults(const ConfigReading& reading) {
  check_fallback_windows(reading);
  check_fallback_interval(reading);
}

}  // namespace tempo_admission::tempo
