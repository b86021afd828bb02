// Finds a partly configured metrics-generator that silently makes no metrics.
#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {
namespace {

// What is true of the generator, a bit for each.
namespace setup {
constexpr unsigned started = 1U;         // by some target
constexpr unsigned left_out = 1U << 1U;  // by all containers
constexpr unsigned alone = 1U << 2U;     // it is a target, so without a path it does not start
constexpr unsigned path = 1U << 3U;
constexpr unsigned remote_write = 1U << 4U;
constexpr unsigned traces_path = 1U << 5U;
constexpr unsigned series = 1U << 6U;        // a processor of the defaults makes series
constexpr unsigned local_blocks = 1U << 7U;  // is a processor of the defaults
constexpr unsigned tenants = 1U << 8U;       // may have processors of their own
}  // namespace setup

constexpr std::string_view generator_path = "metrics_generator.storage.path";
constexpr std::string_view remote_write_path = "metrics_generator.storage.remote_write";
constexpr std::string_view traces_path = "metrics_generator.traces_storage.path";

struct IdleRow {
  unsigned all_of;
  unsigned any_of;
  unsigned none_of;
  std::string_view at;  // empty: the processors
  std::string_view message;
  std::string_view hint;
  std::string_view hint_path = {};
};

constexpr unsigned any_processor = setup::series | setup::local_blocks;

// The first row that holds is the cause.
constexpr auto idle_rows = std::to_array<IdleRow>({
    {setup::left_out, any_processor, 0, "",
     "no container runs the metrics-generator, so these processors make no metrics",
     "add a workload with -target=metrics-generator (metricsGenerator.enabled in the chart)"},
    {setup::started, any_processor | setup::remote_write, setup::path | setup::alone,
     generator_path, "the metrics-generator is off and makes no metrics: it has no storage.path",
     "set 'metrics_generator.storage.path' to a directory, such as /var/tempo/generator/wal",
     generator_path},
    {setup::started, setup::path, any_processor | setup::tenants, generator_path,
     "the metrics-generator makes no metrics: no processors are enabled",
     "set 'overrides.defaults.metrics_generator.processors' to [service-graphs, span-metrics]",
     "overrides.defaults.metrics_generator.processors"},
    {setup::started | setup::path, setup::local_blocks, setup::traces_path, "",
     "the metrics-generator makes no metrics: 'local-blocks' needs traces_storage.path",
     "set 'metrics_generator.traces_storage.path' to a directory, such as "
     "/var/tempo/generator/traces",
     traces_path},
    {setup::started | setup::path, setup::series, setup::remote_write, generator_path,
     "the metrics-generator sends its metrics nowhere: it has no remote_write",
     "add {url: URL} for Prometheus to 'metrics_generator.storage.remote_write'",
     remote_write_path},
});

// A variable in place of a list may have any items.
bool has_items(yaml::GoNode list) {
  return list && (list.size() > 0 || has_env_syntax(list));
}

unsigned setup_of_processors(yaml::GoNode list, Version version) {
  if (!has_items(list)) return 0;
  if (list.kind() != yaml::NodeKind::sequence) return setup::tenants;
  unsigned found = 0;
  for (std::size_t i = 0; i < list.size(); ++i) {
    if (has_env_syntax(list.item(i)))
      found |= setup::tenants;
    else if (list.item(i).as_string() != "local-blocks")
      found |= setup::series;
    else  // 3.0 ignores it, which is a finding of its own
      found |= version < Version::v3_0 ? setup::local_blocks : setup::tenants;
  }
  return found;
}

bool may_have_tenants(const StartScene& scene) {
  const auto& reading = scene.reading();
  const auto file = reading.text(reading.in_form("overrides.per_tenant_override_config"));
  return scene.has_user_overrides() ||
         (!file.empty() && std::ranges::count(reading.settings().files_without_tenants, file) == 0);
}

unsigned setup_of(const StartScene& scene) {
  const auto& reading = scene.reading();
  const auto is_generator = [&](const TempoContainer& container) {
    return runs(container, "metrics-generator", reading);
  };
  const auto is_own = [](std::string_view target) { return target.starts_with("metrics-gen"); };
  const auto bit = [](unsigned value, bool holds) { return holds ? value : 0U; };
  return bit(setup::started, scene.runs(module::metrics_generator)) |
         bit(setup::left_out,
             knows_all_components(reading) &&
                 std::ranges::none_of(reading.settings().containers, is_generator)) |
         bit(setup::alone, std::ranges::any_of(reading.targets(), is_own)) |
         bit(setup::path, scene.has_generator()) |
         bit(setup::remote_write, has_items(reading.node(remote_write_path))) |
         bit(setup::traces_path, !reading.text(traces_path).empty()) |
         bit(setup::tenants, may_have_tenants(scene));
}

}  // namespace

void check_generator(const StartReport& report) {
  const auto& reading = report.reading();
  const std::string_view processors = reading.values().has_legacy_overrides()
                                          ? "overrides.<legacy>.metrics_generator_processors"
                                          : "overrides.defaults.metrics_generator.processors";
  const unsigned facts =
      setup_of(report.scene()) | setup_of_processors(reading.node(processors), reading.version());
  const auto* const row = std::ranges::find_if(idle_rows, [&](const IdleRow& one) {
    return (facts & one.all_of) == one.all_of && (facts & one.any_of) != 0 &&
           (facts & one.none_of) == 0;
  });
  if (row == idle_rows.end()) return;
  const bool has_place = !row->at.empty() && reading.values().mentions("metrics_generator");
  report_at(code::config_idle_generator, has_place ? row->at : processors,
            Message{std::string(row->message), std::string(row->hint)}.about({row->hint_path}),
            report);
}

}  // namespace tempo_admission::tempo
