// Metrics-generator settings that Tempo's own API refuses but the runtime file accepts. Source:
// modules/generator/validation/fields.go.
#include <algorithm>
#include <array>
#include <optional>

#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/entry_cursor.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace code {

constexpr FindingInfo unknown_processor{
    .code = "overrides/unknown-processor",
    .effect = Effect::warning,
    .meaning = "an unknown processor",
    .why = R"(
Tempo logs a processor that it does not know and skips it. `local-blocks` was removed in 3.0.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {processors: [service-graphs, local-blocks]})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {processors: [service-graphs, span-metrics]})"},
};

constexpr FindingInfo collection_interval{
    .code = "overrides/collection-interval",
    .effect = Effect::warning,
    .meaning = "a collection interval outside 15 seconds to 5 minutes",
    .why = R"(
Tempo's own API for overrides accepts 15 seconds to 5 minutes; the file accepts anything.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {collection_interval: 10m})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {collection_interval: 15s})"},
};

constexpr FindingInfo ingestion_slack{
    .code = "overrides/ingestion-slack",
    .effect = Effect::warning,
    .meaning = "an ingestion slack of more than 12 hours",
    .why = R"(
Tempo's own API for overrides accepts an `ingestion_time_range_slack` of at most 12 hours; the
file accepts anything.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {ingestion_time_range_slack: 24h})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {ingestion_time_range_slack: 30s})"},
};

constexpr FindingInfo label_name{
    .code = "overrides/label-name",
    .effect = Effect::warning,
    .meaning = "not a valid Prometheus label or metric name",
    .why = R"(
A `trace_id_label_name`, or a `metric_name` of host-info, that is not a valid Prometheus name.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {trace_id_label_name: "trace id"})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {trace_id_label_name: trace_id})"},
};

constexpr FindingInfo intrinsic_dimension{
    .code = "overrides/intrinsic-dimension",
    .effect = Effect::warning,
    .meaning = "an unknown intrinsic dimension",
    .why = R"(
A key of `intrinsic_dimensions` that is not one of `service`, `span_name`, `span_kind`,
`status_code`, `status_message`.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator:
      processor:
        span_metrics:
          intrinsic_dimensions: {spanname: true})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator:
      processor:
        span_metrics:
          intrinsic_dimensions: {span_name: true})"},
};

constexpr FindingInfo dimension_mapping{
    .code = "overrides/dimension-mapping",
    .effect = Effect::warning,
    .meaning = "a dimension mapping without a name or source labels",
    .why = R"(
A dimension mapping needs a name and source labels.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator:
      processor:
        span_metrics:
          dimension_mappings: [{name: endpoint}])"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator:
      processor:
        span_metrics:
          dimension_mappings: [{name: endpoint, source_labels: [http.method, http.route], join: "/"}])"},
};

}  // namespace code

namespace {

using yaml::NodeKind;

constexpr std::int64_t minute = 60 * second;
constexpr std::int64_t hour = 60 * minute;

struct Processor {
  std::string_view name;
  Version since = known_versions.front();
  std::optional<Version> removed = std::nullopt;

  [[nodiscard]] bool known_to(Version version) const {
    return since <= version && (!removed || version < *removed);
  }
};

constexpr std::array processors = {
    Processor{"service-graphs"},
    Processor{"service-graphs-request", Version::v3_0},
    Processor{"service-graphs-latency", Version::v3_0},
    Processor{"span-metrics"},
    Processor{"span-metrics-count"},
    Processor{"span-metrics-latency"},
    Processor{"span-metrics-size"},
    Processor{"host-info"},
    Processor{"local-blocks", known_versions.front(), Version::v3_0},
};

constexpr std::array<std::string_view, 5> intrinsic_dimensions = {
    "service", "span_name", "span_kind", "status_code", "status_message"};

std::vector<std::string_view> processors_of(Version version) {
  std::vector<std::string_view> names;
  for (const auto& processor : processors)
    if (processor.known_to(version)) names.push_back(processor.name);
  return names;
}

// `name` is one that this version does not know.
std::optional<yaml::ScalarFix> processor_fix(std::string_view name, Version version) {
  const auto* const other = std::ranges::find(processors, name, &Processor::name);
  if (other == processors.end()) return nearest_fix(name, processors_of(version));
  if (version < other->since) return std::nullopt;
  return yaml::ScalarFix{std::string(name), ""};
}

Message processor_words(std::string_view name, Version version) {
  const auto* const other = std::ranges::find(processors, name, &Processor::name);
  if (other == processors.end())
    return {"unknown processor " + quoted_excerpt(name) + ": Tempo logs it and ignores it",
            did_you_mean(name, processors_of(version)), processor_fix(name, version)};
  if (other->removed && *other->removed <= version)
    return {"processor " + quoted_excerpt(name) + " was removed in Tempo " +
                std::string(to_string(*other->removed)) + ": Tempo logs it and ignores it",
            "remove it; TraceQL metrics work without it", processor_fix(name, version)};
  return {"processor " + quoted_excerpt(name) + " needs Tempo " +
              std::string(to_string(other->since)) + ": older versions log it and ignore it",
          "remove it, or upgrade first"};
}

void check_processors(const Reading& reading) {
  const auto& names = std::get<std::vector<std::string>>(reading.value.value);
  const auto version = reading.settings.version;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const bool known = std::any_of(processors.begin(), processors.end(), [&](const auto& p) {
      return p.name == names[i] && p.known_to(version);
    });
    const auto item = reading.node.item(i);
    if (known || has_env_reference(item)) continue;
    reading.report.add(code::unknown_processor, position_of(item), reading.path.at(i),
                       [&] { return processor_words(names[i], version); });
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
  reading.report.add(code::collection_interval, reading.value.position, reading.path, [&] {
    return Message{
        "collection_interval " + reading.value.text + " is outside the range 15s to 5m",
        "write 15s to 60s, as is usual; Tempo's overrides API refuses values outside the range"};
  });
}

void check_slack(const Reading& reading) {
  const auto slack = std::get<std::int64_t>(reading.value.value);
  if (slack >= 0 && slack <= 12 * hour) return;
  reading.report.add(code::ingestion_slack, reading.value.position, reading.path, [&] {
    return Message{
        "ingestion_time_range_slack " + reading.value.text + " is outside the range 0s to 12h",
        "write a value such as 30s, the default; Tempo's overrides API refuses values outside the "
        "range"};
  });
}

void check_label_name(const Reading& reading) {
  const auto& name = std::get<std::string>(reading.value.value);
  if (name.empty() || is_label_name(name)) return;
  reading.report.add(code::label_name, reading.value.position, reading.path, [&] {
    constexpr std::size_t max_corrected_bytes = 256;
    if (name.size() > max_corrected_bytes || !may_repeat(name))
      return Message{"this is not a valid Prometheus label or metric name",
                     "write letters, digits and '_'"};
    return Message{quoted_excerpt(name) + " is not a valid Prometheus label or metric name",
                   "write " + sanitized_label(name), yaml::ScalarFix{name, sanitized_label(name)}};
  });
}

void check_intrinsic_dimensions(const Reading& reading) {
  EntryCursor entries(reading.node, reading.before);
  while (const auto* entry = entries.next()) {
    const auto key = entry->key;
    const auto name = key.as_string();
    const auto& known = intrinsic_dimensions;
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    reading.report.add(code::intrinsic_dimension, position_of(key), reading.path.below(name), [&] {
      return Message{"unknown intrinsic dimension " + quoted_excerpt(name) + ": it has no effect",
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
    reading.report.add(code::dimension_mapping, position_of(mapping), reading.path.at(i), [&] {
      return Message{
          "a mapping without " + std::string(named ? "source_labels" : "a name") +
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

FindingList generator_findings() {
  static constexpr std::array list = {&code::unknown_processor,   &code::collection_interval,
                                      &code::ingestion_slack,     &code::label_name,
                                      &code::intrinsic_dimension, &code::dimension_mapping};
  return list;
}

}  // namespace tempo_admission::tempo
