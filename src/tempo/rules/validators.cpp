// What Tempo's runtimeConfigValidator refuses in each version, and warnings for versions that do
// not check it. Source: cmd/tempo/app/overrides_validation.go and modules/generator/validation.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>

#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/rules/validators.hpp"
#include "tempo/schema/entry_cursor.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace code {

constexpr FindingInfo histogram_mode{
    .code = "overrides/histogram-mode",
    .effect = Effect::refused,
    .meaning = "an unknown histogram mode",
    .why = R"(
`generate_native_histograms` is `classic`, `native` or `both`.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {generate_native_histograms: exponential})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {generate_native_histograms: native})"},
};

constexpr FindingInfo span_name_sanitization{
    .code = "overrides/span-name-sanitization",
    .effect = Effect::refused,
    .meaning = "an unknown span name sanitization mode",
    .why = R"(
`span_name_sanitization` is `dry_run` or `enabled`, or left out.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {span_name_sanitization: "on"})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {span_name_sanitization: enabled})"},
};

constexpr FindingInfo bucket_factor{
    .code = "overrides/bucket-factor",
    .effect = Effect::refused,
    .meaning = "a native histogram bucket factor that is not greater than 1",
    .why = R"(
`native_histogram_bucket_factor` is greater than 1. Tempo refuses other values since 2.10.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {native_histogram_bucket_factor: 0.9})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator: {native_histogram_bucket_factor: 1.1})"},
};

constexpr FindingInfo histogram_buckets{
    .code = "overrides/histogram-buckets",
    .effect = Effect::refused,
    .meaning = "histogram buckets that are not in ascending order",
    .why = R"(
Each bucket is larger than the one before. An empty item counts as 0. Tempo refuses other lists
since 2.10.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    metrics_generator:
      processor:
        span_metrics: {histogram_buckets: [0.1, 10, 1]})"},
    .good = {{}, R"(
overrides:
  "team-a":
    metrics_generator:
      processor:
        span_metrics: {histogram_buckets: [0.1, 1, 10]})"},
};

constexpr FindingInfo cost_attribution_label{
    .code = "overrides/cost-attribution-label",
    .effect = Effect::refused,
    .meaning = "a cost attribution dimension whose label is reserved or already used",
    .why = R"(
Each dimension of `cost_attribution.dimensions` becomes a Prometheus label: its own name if it has
none, without the scope, with `_` for characters that a label cannot have. Two that become the
same, and one that begins with `__`, are refused since 2.10.)",
    .bad = {{}, R"(
overrides:
  "team-a":
    cost_attribution:
      dimensions: {service.name: service, k8s.pod.name: service})"},
    .good = {{}, R"(
overrides:
  "team-a":
    cost_attribution:
      dimensions: {service.name: service, k8s.pod.name: pod})"},
};

constexpr FindingInfo tenant_shard_size{
    .code = "overrides/tenant-shard-size",
    .effect = Effect::refused,
    .meaning = "a shard size below the replication factor",
    .why = R"(
On 2.x, `tenant_shard_size` is 0 or at least the replication factor of the ingesters' ring.)",
    .bad = {"version=2.10 replication-factor=3", R"(
overrides:
  "team-a":
    ingestion: {tenant_shard_size: 2})"},
    .good = {"version=2.10 replication-factor=3", R"(
overrides:
  "team-a":
    ingestion: {tenant_shard_size: 3})"},
};

constexpr FindingInfo small_shard_size{
    .code = "overrides/small-tenant-shard-size",
    .effect = Effect::warning,
    .meaning = "a shard size of 1 or 2, which the charts' replication factor of 3 refuses",
    .why = R"(
On 2.x, a `tenant_shard_size` of 1 or 2. Tempo's default replication factor is 1, but the charts
run 3, and there it is refused.)",
    .bad = {"version=2.10", R"(
overrides:
  "team-a":
    ingestion: {tenant_shard_size: 1})"},
    .good = {"version=2.10", R"(
overrides:
  "team-a":
    ingestion: {tenant_shard_size: 3})"},
};

constexpr FindingInfo unchecked_value{
    .code = "overrides/unchecked-value",
    .effect = Effect::warning,
    .meaning = "a value that this version accepts unchecked and a later one refuses",
    .why = R"(
A value that a later version of Tempo refuses, and this one loads unchecked.)",
    .bad = {"version=2.9", R"(
overrides:
  "team-a":
    metrics_generator: {native_histogram_bucket_factor: 0.9})"},
    .good = {"version=2.9", R"(
overrides:
  "team-a":
    metrics_generator: {native_histogram_bucket_factor: 1.1})"},
};

}  // namespace code

namespace {

// The charts set a replication factor of three; Tempo's own default is one.
constexpr int charts_replication_factor = 3;

void check_shard_size(const Reading& reading) {
  if (reading.settings.version >= Version::v3_0) return;  // 3.0 has no ingester ring
  const auto size = std::get<std::int64_t>(reading.value.value);
  const auto too_small_for = [&](int replicas) { return size != 0 && size < replicas; };
  const auto words = [&](int replicas) {
    return Message{"tenant_shard_size " + reading.value.text +
                       " is less than a replication factor of " + std::to_string(replicas),
                   "write 0 (no sharding) or at least " + std::to_string(replicas)};
  };
  if (too_small_for(reading.settings.replication_factor))
    reading.report.add(code::tenant_shard_size, reading.value.position, reading.path,
                       [&] { return words(reading.settings.replication_factor); });
  else if (too_small_for(charts_replication_factor))
    reading.report.add(code::small_shard_size, reading.value.position, reading.path, [&] {
      auto warning = words(charts_replication_factor);
      warning.message += ", the default of the charts: Tempo would refuse the file there";
      return warning;
    });
}

void check_histogram_mode(const Reading& reading) {
  constexpr std::array<std::string_view, 4> modes = {"", "classic", "native", "both"};
  const auto& mode = std::get<std::string>(reading.value.value);
  if (std::find(modes.begin(), modes.end(), mode) != modes.end()) return;
  reading.report.add(code::histogram_mode, reading.value.position, reading.path, [&] {
    return Message{"generate_native_histograms cannot be " + quoted_excerpt(mode),
                   "write classic, native or both"};
  });
}

void check_sanitization(const Reading& reading) {
  constexpr std::array<std::string_view, 3> modes = {"", "dry_run", "enabled"};
  const auto& mode = std::get<std::string>(reading.value.value);
  if (std::find(modes.begin(), modes.end(), mode) != modes.end()) return;
  reading.report.add(code::span_name_sanitization, reading.value.position, reading.path, [&] {
    return Message{"span_name_sanitization cannot be " + quoted_excerpt(mode),
                   "write dry_run or enabled, or remove it"};
  });
}

void check_bucket_factor(const Reading& reading) {
  const double factor = std::get<double>(reading.value.value);
  if (factor == 0 || !(factor <= 1)) return;
  refuse_since(
      Version::v2_10, code::bucket_factor, reading, reading.value.position, reading.path, [&] {
        return Message{
            "native_histogram_bucket_factor must be greater than 1, not " + reading.value.text,
            "write a number above 1, or remove the line to use Tempo's default of 1.1"};
      });
}

double bucket_at(const Reading& reading, std::size_t index) {
  return go_float(reading.node.item(index).value()).value_or(0);
}

void check_buckets(const Reading& reading) {
  for (std::size_t i = 1; i < reading.node.size(); ++i) {
    const double before = bucket_at(reading, i - 1);
    const double bucket = bucket_at(reading, i);
    if (!(bucket <= before)) continue;
    return refuse_since(
        Version::v2_10, code::histogram_buckets, reading, position_of(reading.node.item(i)),
        reading.path.at(i), [&] {
          return Message{"histogram_buckets must be in ascending order: " + number_text(bucket) +
                             " comes after " + number_text(before),
                         "sort them, and remove duplicates and nulls"};
        });
  }
}

// The label that Tempo derives from a dimension.
std::string cost_label(std::string_view attribute, std::string_view label) {
  if (!label.empty()) return sanitized_label(label);
  for (const std::string_view scope : {"resource.", "span."}) {
    if (!attribute.starts_with(scope)) continue;
    return sanitized_label(attribute.substr(scope.size()));
  }
  return sanitized_label(attribute);
}

using SeenLabels = std::map<std::string, std::string_view>;  // to their attributes

// nullopt for what is not a string, or not known yet.
std::optional<std::string> cost_label_of(const Reading& reading, const yaml::GoEntry& entry) {
  const auto& [key, value, merged] = entry;
  if (value.kind() != yaml::NodeKind::scalar) return std::nullopt;
  if (reading.settings.expand_env && (has_env_reference(key) || has_env_reference(value)))
    return std::nullopt;
  return cost_label(key.as_string(), value.as_string());
}

void check_cost_dimensions(const Reading& reading) {
  SeenLabels seen;
  EntryCursor entries(reading.node, reading.before);
  while (const auto* entry = entries.next()) {
    const auto key = entry->key;
    const auto known = cost_label_of(reading, *entry);
    if (!known) continue;
    const auto& label = *known;
    const auto shown = [&] {
      const bool may_show = may_repeat(key.as_string()) && may_repeat(entry->value.as_string());
      return may_show ? quoted_excerpt(label) : "'<redacted>'";
    };
    const auto [first, fresh] = seen.emplace(label, key.as_string());
    const auto refuse = [&](const std::string& message, const std::string& hint) {
      refuse_since(Version::v2_10, code::cost_attribution_label, reading, position_of(key),
                   reading.path.below(key.as_string()), [&] { return Message{message, hint}; });
    };
    if (!fresh)
      refuse("duplicate label " + shown() + ": from " + quoted_excerpt(key.as_string()) + " and " +
                 quoted_excerpt(first->second),
             "give each one its own label");
    else if (label.starts_with("__"))
      refuse(quoted_excerpt(key.as_string()) + " becomes the label " + shown() +
                 ", but Prometheus reserves labels that start with __",
             "map it to a label of letters, digits and single underscores");
  }
}

}  // namespace

const std::vector<FieldRule>& validator_rules() {
  static const std::vector<FieldRule> rules = {
      {"ingestion.tenant_shard_size", check_shard_size},
      {"metrics_generator.generate_native_histograms", check_histogram_mode},
      {"metrics_generator.span_name_sanitization", check_sanitization},
      {"metrics_generator.native_histogram_bucket_factor", check_bucket_factor},
      {"metrics_generator.processor.service_graphs.histogram_buckets", check_buckets},
      {"metrics_generator.processor.span_metrics.histogram_buckets", check_buckets},
      {"cost_attribution.dimensions", check_cost_dimensions},
  };
  return rules;
}

FindingList validator_findings() {
  static constexpr std::array list = {&code::histogram_mode,         &code::span_name_sanitization,
                                      &code::bucket_factor,          &code::histogram_buckets,
                                      &code::cost_attribution_label, &code::tenant_shard_size,
                                      &code::small_shard_size,       &code::unchecked_value};
  return list;
}

}  // namespace tempo_admission::tempo
