// Finds a partly configured metrics-generator that silently produces no metrics.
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

// Facts about the metrics-generator, as bits of a mask. `storage_path`, `remote_write` and
// `traces_path` each mean that tempo.yaml sets that field.
namespace generator_fact {
constexpr unsigned started = 1U;             // Some target starts it.
constexpr unsigned not_deployed = 1U << 1U;  // No container runs it.
constexpr unsigned own_target = 1U << 2U;    // It is named in -target, so a missing path is fatal.
constexpr unsigned storage_path = 1U << 3U;
constexpr unsigned remote_write = 1U << 4U;
constexpr unsigned traces_path = 1U << 5U;
constexpr unsigned series_processor = 1U << 6U;    // A default processor produces time series.
constexpr unsigned local_blocks = 1U << 7U;        // local-blocks is a default processor.
constexpr unsigned unknown_processors = 1U << 8U;  // Tenants or variables may add processors.
}  // namespace generator_fact

constexpr std::string_view generator_path = "metrics_generator.storage.path";
constexpr std::string_view remote_write_path = "metrics_generator.storage.remote_write";
constexpr std::string_view traces_path = "metrics_generator.traces_storage.path";

// A misconfiguration of the metrics-generator. It applies if the `generator_fact` bits include all
// of `all_of`, at least one of `any_of`, and none of `none_of`.
struct IdleGeneratorRule {
  unsigned all_of;
  unsigned any_of;
  unsigned none_of;
  std::string_view field;  // where to report it; if empty, at the list of processors
  std::string_view message;
  std::string_view hint;
  std::string_view hint_path = {};
};

constexpr unsigned any_processor = generator_fact::series_processor | generator_fact::local_blocks;

// Only the first matching rule is reported.
constexpr auto idle_generator_rules = std::to_array<IdleGeneratorRule>({
    {generator_fact::not_deployed, any_processor, 0, "",
     "no container runs the metrics-generator, so these processors make no metrics",
     "add a workload with -target=metrics-generator (metricsGenerator.enabled in the chart)"},
    {generator_fact::started, any_processor | generator_fact::remote_write,
     generator_fact::storage_path | generator_fact::own_target, generator_path,
     "the metrics-generator is off and makes no metrics: it has no storage.path",
     "set 'metrics_generator.storage.path' to a directory, such as /var/tempo/generator/wal",
     generator_path},
    {generator_fact::started, generator_fact::storage_path,
     any_processor | generator_fact::unknown_processors, generator_path,
     "the metrics-generator makes no metrics: no processors are enabled",
     "set 'overrides.defaults.metrics_generator.processors' to [service-graphs, span-metrics]",
     "overrides.defaults.metrics_generator.processors"},
    {generator_fact::started | generator_fact::storage_path, generator_fact::local_blocks,
     generator_fact::traces_path, "",
     "the metrics-generator makes no metrics: 'local-blocks' needs traces_storage.path",
     "set 'metrics_generator.traces_storage.path' to a directory, such as "
     "/var/tempo/generator/traces",
     traces_path},
    {generator_fact::started | generator_fact::storage_path, generator_fact::series_processor,
     generator_fact::remote_write, generator_path,
     "the metrics-generator sends its metrics nowhere: it has no remote_write",
     "add {url: URL} for Prometheus to 'metrics_generator.storage.remote_write'",
     remote_write_path},
});

// A variable in place of the list may expand to any items.
bool may_have_items(yaml::GoNode list) {
  return list && (list.size() > 0 || has_env_syntax(list));
}

unsigned processor_fact_bits(yaml::GoNode list, Version version) {
  if (!may_have_items(list)) return 0;
  if (list.kind() != yaml::NodeKind::sequence) return generator_fact::unknown_processors;
  unsigned facts = 0;
  for (std::size_t i = 0; i < list.size(); ++i) {
    if (has_env_syntax(list.item(i)))
      facts |= generator_fact::unknown_processors;
    else if (list.item(i).as_string() != "local-blocks")
      facts |= generator_fact::series_processor;
    else  // Tempo 3.0 ignores local-blocks, which another rule reports.
      facts |= version < Version::v3_0 ? generator_fact::local_blocks
                                       : generator_fact::unknown_processors;
  }
  return facts;
}

bool may_have_tenant_overrides(const StartScene& scene) {
  const auto& reading = scene.reading();
  const auto file = reading.text(reading.in_form("overrides.per_tenant_override_config"));
  return scene.has_user_overrides() ||
         (!file.empty() && std::ranges::count(reading.settings().files_without_tenants, file) == 0);
}

unsigned generator_fact_bits(const StartScene& scene) {
  const auto& reading = scene.reading();
  const auto is_generator = [&](const TempoContainer& container) {
    return runs_target(container, "metrics-generator", reading);
  };
  const auto is_generator_target = [](std::string_view target) {
    return target.starts_with("metrics-gen");
  };
  const auto bit_if = [](unsigned mask, bool condition) { return condition ? mask : 0U; };
  return bit_if(generator_fact::started, scene.runs(module::metrics_generator)) |
         bit_if(generator_fact::not_deployed,
                are_all_tempo_components_known(reading) &&
                    std::ranges::none_of(reading.settings().containers, is_generator)) |
         bit_if(generator_fact::own_target,
                std::ranges::any_of(reading.targets(), is_generator_target)) |
         bit_if(generator_fact::storage_path, scene.has_generator()) |
         bit_if(generator_fact::remote_write, may_have_items(reading.node(remote_write_path))) |
         bit_if(generator_fact::traces_path, !reading.text(traces_path).empty()) |
         bit_if(generator_fact::unknown_processors, may_have_tenant_overrides(scene));
}

}  // namespace

void check_generator(const StartReport& report) {
  const auto& reading = report.reading();
  const std::string_view processors_path = reading.values().has_legacy_overrides()
                                               ? "overrides.<legacy>.metrics_generator_processors"
                                               : "overrides.defaults.metrics_generator.processors";
  const unsigned facts = generator_fact_bits(report.scene()) |
                         processor_fact_bits(reading.node(processors_path), reading.version());
  const auto* const rule =
      std::ranges::find_if(idle_generator_rules, [&](const IdleGeneratorRule& candidate) {
        return (facts & candidate.all_of) == candidate.all_of && (facts & candidate.any_of) != 0 &&
               (facts & candidate.none_of) == 0;
      });
  if (rule == idle_generator_rules.end()) return;
  const bool has_own_field = !rule->field.empty() && reading.values().mentions("metrics_generator");
  report_at_field(
      code::config_idle_generator, has_own_field ? rule->field : processors_path,
      Message{std::string(rule->message), std::string(rule->hint)}.about({rule->hint_path}),
      report);
}

}  // namespace tempo_admission::tempo
