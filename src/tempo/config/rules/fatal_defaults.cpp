// Defaults of tempo.yaml that Tempo starts with, and crashes on when a tenant uses them.
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/rules/fatal_values.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

void report_fatal_default(std::string_view path, Position position, const Message& words,
                          const ConfigReading& reading) {
  reading.report().add(code::config_fatal_default, position, Path{.name = path}, [&] {
    return Message{"once a tenant uses it, " + words.message, words.hint};
  });
}

// The default limits that may be fatal, as those of a tenant.
Tenant risky_defaults(const ConfigReading& reading) {
  Tenant defaults;
  for (const auto path : fatal_paths()) {
    const auto& spec = *Schema::compiled_in().find(path);
    const auto node = reading.node(reading.values().has_legacy_overrides()
                                       ? std::string("overrides.<legacy>.").append(spec.legacy_path)
                                       : std::string(defaults_prefix).append(path));
    if (!node || has_env_syntax(node)) continue;
    if (auto value = read_value(spec, node))
      defaults.fields.push_back({std::string(path), *std::move(value)});
  }
  return defaults;
}

void check_fatal_limits(const ConfigReading& reading) {
  const auto defaults = risky_defaults(reading);
  for (const auto& [path, words] :
       fatal_fields(defaults, reading.version(), reading.report().versions())) {
    const auto written =
        reading.values().has_legacy_overrides()
            ? std::string("overrides.").append(Schema::compiled_in().find(path)->legacy_path)
            : std::string(defaults_prefix).append(path);
    report_fatal_default(written, defaults.field(path)->value.position, words, reading);
  }
}

constexpr std::array<std::string_view, 2> window_paths = {
    "compactor.compaction.compaction_window",
    "backend_scheduler.provider.compaction.compaction.compaction_window"};

void check_fallback_windows(const ConfigReading& reading) {
  for (const auto path : window_paths) {
    const auto node = reading.node(path);
    const auto window = reading.duration(path);
    if (!node || !window) continue;
    Tenant tenant;
    auto& field = tenant.fields.emplace_back();
    field.path = "compaction.compaction_window";
    field.value.value = *window;
    field.value.text = duration_text(*window);
    for (const auto& fatal : fatal_fields(tenant, reading.version(), reading.report().versions()))
      report_fatal_default(path, position_of(node), fatal.words, reading);
  }
}

// modules/generator/registry/registry.go, collectionInterval(): nothing replaces a 0 here.
void check_fallback_interval(const ConfigReading& reading) {
  constexpr std::string_view path = "metrics_generator.registry.collection_interval";
  const auto node = reading.node(path);
  const auto interval = reading.duration(path);
  if (!node || !interval || *interval > 0) return;
  report_fatal_default(path, position_of(node),
                       {"an interval of 0 or less makes the metrics-generator panic",
                        "write 15s to 5m, or remove the line to use Tempo's default"},
                       reading);
}

}  // namespace

void check_fatal_defaults(const ConfigReading& reading) {
  if (reading.values().at("overrides").node) check_fatal_limits(reading);
  check_fallback_windows(reading);
  check_fallback_interval(reading);
}

}  // namespace tempo_admission::tempo
