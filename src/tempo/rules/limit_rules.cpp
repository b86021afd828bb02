// Limits that Tempo loads and users regret: switches, values that nothing reads, unknown
// forwarders.
#include <algorithm>
#include <cmath>

#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::int64_t max_artificial_delay = 5 * second;

void warn(const Reading& reading, const FindingInfo& code, std::string_view message,
          std::string_view hint) {
  reading.report.add(code, reading.value.position, reading.path,
                     [&] { return Message{std::string(message), std::string(hint)}; });
}

std::string affected_tenants(const Reading& reading) {
  return reading.is_default() ? "tenants without an entry" : "this tenant";
}

void check_query_hints(const Reading& reading) {
  if (!std::get<bool>(reading.value.value)) return;
  warn(reading, code::overrides_dangerous_switch,
       "unsafe_query_hints lets every query of " + affected_tenants(reading) +
           " change how Tempo executes it",
       "turn it on only while debugging");
}

void check_compaction_disabled(const Reading& reading) {
  if (!std::get<bool>(reading.value.value)) return;
  warn(reading, code::overrides_dangerous_switch,
       "compaction_disabled leaves " + affected_tenants(reading) +
           " with many small blocks, which slow down queries",
       "use it only during a migration, and remove it afterwards");
}

void check_artificial_delay(const Reading& reading) {
  if (std::get<std::int64_t>(reading.value.value) <= max_artificial_delay) return;
  warn(reading, code::overrides_dangerous_switch,
       "artificial_delay delays every push of " + affected_tenants(reading) + " by " +
           reading.value.text,
       "keep it to a few seconds: collectors time out and retry");
}

// Tempo 2.4 asks the tenant "*" first.
void check_rate_strategy(const Reading& reading) {
  if (reading.is_default()) return;
  if (reading.tenant == "*" && reading.is_among(VersionSet::before(Version::v2_5))) return;
  warn(reading, code::overrides_ignored_field,
       "rate_strategy has no effect in a tenant: Tempo reads it only from the defaults",
       "remove it, and set it in the defaults in tempo.yaml");
}

void check_condition_groups(const Reading& reading) {
  if (reading.is_default()) return;
  warn(reading, code::overrides_ignored_field,
       "max_condition_groups_per_tag_query has no effect in a tenant: Tempo reads it only from the "
       "defaults",
       "remove it, and set it in the defaults in tempo.yaml");
}

void check_global_traces(const Reading& reading) {
  if (reading.value.text == "0" || !reading.is_among(VersionSet::since(Version::v3_0))) return;
  warn(reading, code::overrides_ignored_field,
       "Tempo " + std::string(to_string(reading.settings.version)) +
           " does not enforce max_global_traces_per_user",
       "use max_traces_per_user, which applies to each live-store");
}

void check_forwarders(const Reading& reading) {
  const auto& known = reading.settings.forwarders;
  if (known.empty() && !reading.is_default()) return;
  const auto& names = std::get<std::vector<std::string>>(reading.value.value);
  constexpr std::uint64_t for_comparison = 30;  // instructions
  const auto steps = steps_of(names.size() * known.size() * for_comparison);
  if (!reading.settings.yaml.effort->spend(steps, "checking the forwarders")) return;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (std::find(known.begin(), known.end(), names[i]) != known.end()) continue;
    if (has_env_reference(reading.node.item(i))) continue;
    reading.report.add(code::overrides_unknown_forwarder, position_of(reading.node.item(i)),
                       reading.path.at(i), [&] {
                         const std::vector<std::string_view> candidates(known.begin(), known.end());
                         return Message{"unknown forwarder " + quoted_excerpt(names[i]),
                                        did_you_mean(names[i], candidates),
                                        nearest_fix(names[i], candidates)}
                             .quoting({names[i]});
                       });
  }
}

// Go truncates a float that is stored in an integer.
bool is_cut(double written, const FieldValue& value) {
  if (const auto* held = std::get_if<std::int64_t>(&value.value))
    return static_cast<double>(*held) != written;
  const auto* held = std::get_if<std::uint64_t>(&value.value);
  return held != nullptr && static_cast<double>(*held) != written;
}

bool is_negative(const FieldValue& value) {
  const auto* held = std::get_if<std::int64_t>(&value.value);
  return held != nullptr && *held < 0;
}

void warn_of_negative(const Reading& reading) {
  reading.report.add(code::overrides_negative_number, reading.value.position, reading.path, [&] {
    return Message{"Tempo accepts " + reading.value.text + ", but negative limits are undefined",
                   "write 0 or more"};
  });
}

void check_bare_duration(const Reading& reading) {
  if (!reading.node.is_plain() || reading.value.text == "0s") return;
  if (reading.is_default() && std::holds_alternative<std::string>(reading.node.value())) return;
  reading.report.add(code::overrides_bare_duration, reading.value.position, reading.path, [&] {
    const auto number = std::string(reading.node.text());
    return Message{
        number + " has no unit; Tempo reads it as " + reading.value.text + " (nanoseconds)",
        "write " + number + "s if you mean seconds"};
  });
}

void check_cut(const Reading& reading) {
  const auto written = reading.node.value();
  const auto* real = std::get_if<double>(&written);
  if (real == nullptr || !is_cut(*real, reading.value)) return;
  reading.report.add(code::overrides_cut_float, reading.value.position, reading.path, [&] {
    return Message{std::string(reading.node.text()) +
                       " is not a whole number; Tempo truncates it to " + reading.value.text,
                   "write a whole number"};
  });
}

// Returns what a span with nothing but its two IDs counts against the limit at this path, as
// measured in tests/functional/outages. A rate only refills the burst, so any rate admits a span.
std::int64_t smallest_span_bytes(std::string_view path) {
  if (path.ends_with("burst_size_bytes")) return 42;
  return path.ends_with("max_bytes_per_trace") ? 40 : 0;
}

// Tempo 3.0.3 answers 429 to a push above the burst. It answers 200 to a trace above its size, and
// drops the spans.
void check_size_in_bytes(const Reading& reading) {
  constexpr std::int64_t smallest_useful_bytes = 1000;
  const auto* bytes = std::get_if<std::int64_t>(&reading.value.value);
  if (bytes == nullptr || *bytes <= 0 || *bytes >= smallest_useful_bytes) return;
  reading.report.add(code::overrides_tiny_size, reading.value.position, reading.path, [&] {
    const std::string& number = reading.value.text;
    const bool fits_no_span = *bytes < smallest_span_bytes(reading.path.text());
    const std::string spans = fits_no_span ? "no span" : "hardly a span";
    return Message{"the unit is bytes, so " + spans + " fits into " + number,
                   "write " + number + "000000 if you mean " + number + " MB"}
        .with(outage_if(fits_no_span && !reading.value.has_placeholder));
  });
}

}  // namespace

void check_number(const FieldSpec& spec, const Reading& reading) {
  if (check_fatal_value(spec.path, reading)) return;
  if (!is_integer(spec.type) && spec.type != FieldType::go_duration) return;
  if (is_negative(reading.value)) warn_of_negative(reading);
  // A flat default without a unit is reported as config/bare-duration.
  const bool is_flat_default = reading.is_default() && spec.is_flat;
  if (spec.type == FieldType::go_duration && !is_flat_default) check_bare_duration(reading);
  if (is_integer(spec.type) && reading.node.as_string() != reading.value.text) check_cut(reading);
}

const std::vector<FieldRule>& limit_rules() {
  static const std::vector<FieldRule> rules = {
      {"read.unsafe_query_hints", check_query_hints},
      {"compaction.compaction_disabled", check_compaction_disabled},
      {"ingestion.artificial_delay", check_artificial_delay},
      {"ingestion.rate_strategy", check_rate_strategy},
      {"read.max_condition_groups_per_tag_query", check_condition_groups},
      {"ingestion.max_global_traces_per_user", check_global_traces},
      {"ingestion.rate_limit_bytes", check_size_in_bytes},
      {"ingestion.burst_size_bytes", check_size_in_bytes},
      {"global.max_bytes_per_trace", check_size_in_bytes},
      {"forwarders", check_forwarders},
  };
  return rules;
}

}  // namespace tempo_admission::tempo
