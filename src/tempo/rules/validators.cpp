// What Tempo's runtimeConfigValidator refuses in each version, and warnings for versions that do
// not check it. Source: cmd/tempo/app/overrides_validation.go and modules/generator/validation.
#include <array>
#include <map>
#include <optional>

#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

// The charts set a replication factor of three; Tempo's own default is one.
constexpr int charts_replication_factor = 3;

void check_shard_size(const Reading& reading) {
  constexpr auto with_ingesters = VersionSet::before(Version::v3_0);
  const auto size = std::get<std::int64_t>(reading.value.value);
  const auto too_small_for = [&](int factor) { return size != 0 && size < factor; };
  const auto words = [&](int factor) {
    return Message{"tenant_shard_size " + reading.value.text +
                       " is less than a replication factor of " + std::to_string(factor),
                   "write 0 (no sharding) or at least " + std::to_string(factor)};
  };
  // The defaults are in the same file as the replication factor, so it need not be guessed.
  const int replicas = reading.settings.replication_factor;
  if (too_small_for(replicas) && (reading.is_default() ? reading.is_among(with_ingesters)
                                                       : reading.is_stopped_in(with_ingesters)))
    refuse_in_tenant(code::overrides_tenant_shard_size, reading, reading.value.position,
                     reading.path, [&] { return words(replicas); });
  else if (!reading.is_default() && too_small_for(charts_replication_factor) &&
           reading.is_among(with_ingesters))
    reading.report.add(
        code::overrides_small_tenant_shard_size, reading.value.position, reading.path, [&] {
          auto warning = words(charts_replication_factor);
          warning.message +=
              ", the default of the Helm charts: with that factor, Tempo refuses the file";
          return warning;
        });
}

void check_histogram_mode(const Reading& reading) {
  const auto& mode = std::get<std::string>(reading.value.value);
  constexpr auto modes = std::to_array<std::string_view>({"", "classic", "native", "both"});
  if (is_one_of(mode, modes)) return;
  refuse_in_tenant(about_name(code::overrides_histogram_mode, may_be_new_name(mode, modes)),
                   reading, reading.value.position, reading.path, [&] {
                     return Message{"generate_native_histograms cannot be " + quoted_excerpt(mode),
                                    "write classic, native or both"}
                         .quoting({mode});
                   });
}

void check_sanitization(const Reading& reading) {
  const auto& mode = std::get<std::string>(reading.value.value);
  constexpr auto modes = std::to_array<std::string_view>({"", "dry_run", "enabled"});
  if (is_one_of(mode, modes)) return;
  refuse_in_tenant(about_name(code::overrides_span_name_sanitization, may_be_new_name(mode, modes)),
                   reading, reading.value.position, reading.path, [&] {
                     return Message{"span_name_sanitization cannot be " + quoted_excerpt(mode),
                                    "write dry_run or enabled, or remove it"}
                         .quoting({mode});
                   });
}

void check_bucket_factor(const Reading& reading) {
  const double factor = std::get<double>(reading.value.value);
  if (factor == 0 || !(factor <= 1)) return;
  refuse_since(
      Version::v2_10, code::overrides_bucket_factor, reading, reading.value.position, reading.path,
      [&] {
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
        Version::v2_10, code::overrides_histogram_buckets, reading,
        position_of(reading.node.item(i)), reading.path.at(i), [&] {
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
  for (const auto& entry : entries_of(reading.node, reading.before)) {
    const auto key = entry.key;
    const auto known = cost_label_of(reading, entry);
    if (!known) continue;
    const auto& label = *known;
    const auto may_show = [&] {
      return may_repeat(key.as_string()) && may_repeat(entry.value.as_string());
    };
    const auto shown = [&] { return may_show() ? quoted_excerpt(label) : "'<redacted>'"; };
    const auto [first, fresh] = seen.emplace(label, key.as_string());
    const auto refuse = [&](const std::string& message, const std::string& hint) {
      refuse_since(Version::v2_10, code::overrides_cost_attribution_label, reading,
                   position_of(key), reading.path.below(key.as_string()),
                   [&] { return Message{message, hint}.quoting({may_show() ? label : ""}); });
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

}  // namespace tempo_admission::tempo
