// Metrics-generator settings that Tempo's own API refuses but the runtime file accepts. Source:
// modules/generator/validation/fields.go.
#include <algorithm>
#include <array>
#include <optional>

#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::NodeKind;

constexpr std::int64_t minute = 60 * second;
constexpr std::int64_t hour = 60 * minute;

struct Processor {
  std::string_view name;
  VersionSet versions = VersionSet::all();
};

constexpr std::array processors = {
    Processor{"service-graphs"},
    Processor{"service-graphs-connection-info", VersionSet::since(Version::v3_1)},
    Processor{"service-graphs-latency", VersionSet::since(Version::v3_1)},
    Processor{"service-graphs-request", VersionSet::since(Version::v3_1)},
    Processor{"span-metrics"},
    Processor{"span-metrics-count"},
    Processor{"span-metrics-latency"},
    Processor{"span-metrics-size"},
    Processor{"host-info", VersionSet::since(Version::v2_8)},
    Processor{"local-blocks", VersionSet::before(Version::v3_0)},
};

constexpr std::array<std::string_view, 5> intrinsic_dimensions = {
    "service", "span_name", "span_kind", "status_code", "status_message"};

std::vector<std::string_view> processors_of(Version version) {
  std::vector<std::string_view> names;
  for (const auto& processor : processors)
    if (processor.versions.contains(version)) names.push_back(processor.name);
  return names;
}

// `name` is one that this version does not know.
std::optional<yaml::ScalarFix> processor_fix(std::string_view name, Version version) {
  const auto* const other = std::ranges::find(processors, name, &Processor::name);
  if (other == processors.end()) return nearest_fix(name, processors_of(version));
  if (version < other->versions.first()) return std::nullopt;
  return yaml::ScalarFix{std::string(name), ""};
}

// modules/generator/instance.go: before 3.0, an unknown name ends the update with an error.
Message processor_words(std::string_view name, Version version) {
  const std::string effect = version >= Version::v3_0
                                 ? ": Tempo logs it and ignores it"
                                 : ": Tempo fails to set up this tenant's processors";
  const auto* const other = std::ranges::find(processors, name, &Processor::name);
  if (other == processors.end())
    return {"unknown processor " + quoted_excerpt(name) + effect,
            did_you_mean(name, processors_of(version)), processor_fix(name, version)};
  const Version first = other->versions.first();
  if (version < first)
    return {"processor " + quoted_excerpt(name) + " needs Tempo " + exact_name(first) + effect,
            "remove it, or upgrade first"};
  const Version removed = other->versions.end();
  return {
      "processor " + quoted_excerpt(name) + " was removed in Tempo " + exact_name(removed) + effect,
      "remove it; TraceQL metrics work without it", processor_fix(name, version)};
}

void check_processors(const Reading& reading) {
  const auto& names = std::get<std::vector<std::string>>(reading.value.value);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto* const known = std::ranges::find(processors, names[i], &Processor::name);
    const auto item = reading.node.item(i);
    if ((known != processors.end() && reading.is_among(known->versions)) || has_env_reference(item))
      continue;
    reading.report.add(
        code::overrides_unknown_processor, position_of(item), reading.path.at(i),
        [&] { return processor_words(names[i], reading.settings.version).quoting({names[i]}); });
  }
}

void check_collection_interval(const Reading& reading) {
  const auto interval = std::get<std::int64_t>(reading.value.value);
  if (interval < 0) return;  // fatal: reported elsewhere
  const bool by_default = interval == 0;
  // A bare number of nanoseconds is reported by another rule.
  const bool bare = interval < second && reading.node.is_plain() &&
                    !std::holds_alternative<std::string>(reading.node.value());
  if (by_default || bare || (interval >= 15 * second && interval <= 5 * minute)) return;
  reading.report.add(
      code::overrides_collection_interval, reading.value.position, reading.path, [&] {
        return Message{
            "collection_interval " + reading.value.text + " is outside the range 15s to 5m",
            "write 15s to 60s, as is usual; Tempo's overrides API refuses values outside the "
            "range"};
      });
}

void check_slack(const Reading& reading) {
  const auto slack = std::get<std::int64_t>(reading.value.value);
  if (slack >= 0 && slack <= 12 * hour) return;
  reading.report.add(code::overrides_ingestion_slack, reading.value.position, reading.path, [&] {
    return Message{
        "ingestion_time_range_slack " + reading.value.text + " is outside the range 0s to 12h",
        "write a value such as 30s, the default; Tempo's overrides API refuses values outside the "
        "range"};
  });
}

void check_label_name(const Reading& reading) {
  const auto& name = std::get<std::string>(reading.value.value);
  if (name.empty() || is_label_name(name)) return;
  reading.report.add(code::overrides_label_name, reading.value.position, reading.path, [&] {
    constexpr std::size_t max_corrected_bytes = 256;
    if (name.size() > max_corrected_bytes || !may_repeat(name))
      return Message{"this is not a valid Prometheus label or metric name",
                     "write letters, digits and '_'"};
    return Message{quoted_excerpt(name) + " is not a valid Prometheus label or metric name",
                   "write " + sanitized_label(name), yaml::ScalarFix{name, sanitized_label(name)}}
        .quoting({name});
  });
}

void check_intrinsic_dimensions(const Reading& reading) {
  for (const auto& entry : entries_of(reading.node, reading.before)) {
    const auto key = entry.key;
    const auto name = key.as_string();
    const auto& known = intrinsic_dimensions;
    if (is_one_of(name, known)) continue;
    reading.report.add(
        code::overrides_intrinsic_dimension, position_of(key), reading.path.below(name), [&] {
          return Message{
              "unknown intrinsic dimension " + quoted_excerpt(name) + ": it has no effect",
              did_you_mean(name, {known.begin(), known.end()}),
              nearest_fix(name, {known.begin(), known.end()})};
        });
  }
}

void check_dimension_mappings(const Reading& reading) {
  for (std::size_t i = 0; i < reading.node.size(); ++i) {
    const auto mapping = reading.node.item(i);
    if (mapping.kind() != NodeKind::mapping) continue;
    const auto name = value_at(mapping, "name");
    const auto labels = value_at(mapping, "source_labels");
    const bool named = name && (name.kind() != NodeKind::scalar || !name.as_string().empty());
    const bool has_labels = labels && labels.kind() == NodeKind::sequence && labels.size() > 0;
    if (named && has_labels) continue;
    reading.report.add(
        code::overrides_dimension_mapping, position_of(mapping), reading.path.at(i), [&] {
          return Message{
              "a dimension mapping without " + std::string(named ? "source_labels" : "a name") +
                  " produces no label",
              "for example {name: endpoint, source_labels: [http.method, http.route], join: /}"};
        });
  }
}

}  // namespace

const std::vector<FieldRule>& generator_rules() {
  static const std::vector<FieldRule> rules = {
      {"metrics_generator.processors", check_processors},
      {"metrics_generator.collection_interval", check_collection_interval},
      {"metrics_generator.ingestion_time_range_slack", check_slack},
      {"metrics_generator.trace_id_label_name", check_label_name},
      {"metrics_generator.processor.host_info.metric_name", check_label_name},
      {"metrics_generator.processor.span_metrics.intrinsic_dimensions", check_intrinsic_dimensions},
      {"metrics_generator.processor.span_metrics.dimension_mappings", check_dimension_mappings},
  };
  return rules;
}

}  // namespace tempo_admission::tempo
