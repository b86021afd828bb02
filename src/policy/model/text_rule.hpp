// A compiled rule for a kind of file in ConfigMaps: which objects it selects, and what it requires
// of the file.
#pragma once

#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/model/value_template.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

using Pattern = std::shared_ptr<const re2::RE2>;  // matched against the whole string

struct EndedException {
  Globs tenants;  // empty: every tenant
  std::chrono::sys_days last_day;
};

// One entry of `limits`: the allowed values of one field. Bounds are inclusive and in the unit in
// which Tempo reads the field.
struct Limit {
  std::string path;         // scoped, without the tenant
  bool is_section = false;  // the path is a block of fields: only `required` and `forbidden` apply
  bool is_text = false;     // the field is a string
  Globs tenants;            // empty: every tenant, the wildcard too
  Globs except;
  bool is_for_listed_tenants = false;  // of a retention: its globs match only tenants with an entry
  Globs namespaces = {};               // empty: every namespace
  Mode mode = Mode::enforce;           // that of its rule is a ceiling
  // Values that Tempo expands from the environment pass unchecked.
  bool placeholders_allowed = false;
  std::optional<tempo::FieldValue> min;
  std::optional<tempo::FieldValue> max;
  std::vector<tempo::FieldValue> allowed;                // empty: anything
  std::vector<tempo::FieldValue> forbidden_values = {};  // the key `forbidden`, if it is a list
  std::optional<tempo::FieldValue> zero;  // what a tenant's null is decoded to, if to a value
  Pattern pattern;
  bool required = false;
  bool forbidden = false;
  // A rule's `allowedFields` is a limit with only these, and no path. It forbids all other fields.
  std::vector<std::string> allowed_fields = {};
  std::string reason;
  bool is_exception = false;                          // its min and max replace those of others
  std::optional<std::chrono::sys_days> until = {};    // the last day of an exception, in UTC
  std::vector<EndedException> ended_exceptions = {};  // that replaced this limit; see limits_at()
  Position written_at =
      {};  // in the merged policy; equal for the places of a setting that has moved
  // Those that have the field. A limit on a setting that has moved is one of these for each of its
  // places.
  tempo::VersionSet versions = tempo::VersionSet::all();

  // Tempo's API for overrides is known to be on, and can give any tenant a processor.
  bool may_gain_processors = false;

  [[nodiscard]] std::size_t listed_values() const {
    return allowed.size() + forbidden_values.size();
  }

  // A pattern alone judges the text as written. A string is set whatever a reference in it
  // becomes, and so is a list that has one as an item.
  [[nodiscard]] bool refuses_placeholder(const tempo::FieldValue& value) const {
    const bool is_set = is_text || std::holds_alternative<std::vector<std::string>>(value.value);
    return !placeholders_allowed && (min || max || listed_values() > 0 || (required && !is_set));
  }
};

// A key by which a limit demands something of a value.
struct Demand {
  std::string_view key;
  const FindingInfo* breach;  // what a written value gets that does not meet it
  bool (*is_made_by)(const Limit& limit);
  void (*remove_from)(Limit& limit);
};

// tests/functional/policy/test_every_key.py holds each of these to the schema, to a refusal, and to
// a row of `policy validate`.
inline constexpr auto limit_demands = std::to_array<Demand>({
    {"min", &code::tenants_below_minimum, [](const Limit& limit) { return limit.min.has_value(); },
     [](Limit& limit) { limit.min.reset(); }},
    {"max", &code::tenants_above_maximum, [](const Limit& limit) { return limit.max.has_value(); },
     [](Limit& limit) { limit.max.reset(); }},
    // A list under `forbidden` allows all other values, and so makes the same demand.
    {"allowed", &code::tenants_value_not_allowed,
     [](const Limit& limit) { return limit.listed_values() > 0; },
     [](Limit& limit) { limit.allowed = limit.forbidden_values = {}; }},
    {"required", &code::tenants_required_field, [](const Limit& limit) { return limit.required; },
     [](Limit& limit) { limit.required = false; }},
    {"forbidden", &code::tenants_forbidden_field,
     [](const Limit& limit) { return limit.forbidden; },
     [](Limit& limit) { limit.forbidden = false; }},
    {"pattern", &code::tenants_pattern_mismatch,
     [](const Limit& limit) { return limit.pattern != nullptr; },
     [](Limit& limit) { limit.pattern.reset(); }},
});

[[nodiscard]] inline bool demands_something(const Limit& limit) {
  return !limit.allowed_fields.empty() ||
         std::ranges::any_of(limit_demands,
                             [&](const Demand& demand) { return demand.is_made_by(limit); });
}

// A name with a variable may become any name.
[[nodiscard]] inline bool is_under_limit(std::string_view tenant, const Limit& limit) {
  if (tenant.find('$') != std::string_view::npos) return true;
  return (limit.tenants.empty() || matches_any(limit.tenants, tenant)) &&
         !matches_any(limit.except, tenant);
}

// Whether a limit on tenants also holds for the defaults of tempo.yaml. Its other demands say how
// to write an entry: `forbidden: true` often means "use the defaults".
[[nodiscard]] inline bool binds_defaults(const Limit& limit) {
  return (limit.max || limit.listed_values() > 0) && limit.tenants.empty() &&
         !matches_any(limit.except, "*");
}

// The path of the entries of `retention`, which limit how long tenants keep their traces, wherever
// Tempo takes that from.
inline constexpr std::string_view retention_path = "retention";
inline constexpr std::string_view retention_field = "compaction.block_retention";  // of an entry
inline constexpr std::string_view processors_field = "metrics_generator.processors";

enum class NameCharset : std::uint8_t { any, tempo, admin_api, dns_label };
enum class WildcardTenant : std::uint8_t { allowed, required, forbidden };

// Allowed tenant names. The wildcard "*" is not a name: only `wildcard` applies to it.
struct TenantNameRules {
  NameCharset charset = NameCharset::any;
  std::size_t min_length = 0;
  std::optional<std::size_t> max_length;
  Pattern pattern;
  std::vector<std::string> reserved;
  Globs allow;  // empty: every name; "*" stands in for {{ namespace }}
  // The items of `allow` as they are written, if one has {{ namespace }}; otherwise empty.
  std::vector<ValueTemplate> allow_by_namespace;
  Globs deny;
  WildcardTenant wildcard = WildcardTenant::allowed;
};

struct MaximumChange {
  std::string path;
  std::int64_t percent = 0;  // of the old value, up or down
  Globs tenants;
};

// What an UPDATE may do to existing tenants.
struct ChangeRules {
  std::vector<std::string> immutable;  // field paths
  std::vector<MaximumChange> maximum;
  std::string
      removal_annotation;  // on the new object, listing removed tenants; empty: not required
};

// What a rule demands, as YAML in flow style, so that a hint can repeat it for another file.
struct WrittenDemands {
  std::vector<std::string> settings;  // such as "mode: warn"
  std::vector<std::string> limits;    // for the first items of TextRule::limits
};

struct TextRule : Rule {
  std::vector<std::string> keys;
  TextFormat format = TextFormat::overrides;
  std::optional<tempo::ParsedVersion> tempo_version;
  std::vector<Limit> limits;
  TenantNameRules names;
  std::optional<std::size_t> max_tenants;
  std::vector<std::string> forwarders;
  Users allowed_changers;  // empty: anybody
  ChangeRules changes;
  bool delete_protection = false;
  bool ratchet = true;
  bool wants_secrets = false;                     // a webhook sends Secrets, too
  tempo::DeclaredTenantsSettings declared;        // for declared tenants
  std::shared_ptr<const WrittenDemands> written;  // null unless the rule asks for Tempo's label
};

// Whether an old finding in this mode is tolerated. A rule in a lower mode is only being tried, so
// its `ratchet: false` does not reach that finding.
[[nodiscard]] inline bool has_ratchet_in(Mode mode, const TextRule& rule) {
  return rule.ratchet || rule.mode < mode;
}

// Only these keys concern a deletion: the first two may refuse it, the last records it. Without
// them it is not judged, and DELETE need not be registered.
[[nodiscard]] inline bool judges_deletion(const TextRule& rule) {
  return rule.delete_protection || !rule.allowed_changers.empty() ||
         !rule.changes.removal_annotation.empty();
}

// True if no series of writes can replace the only entry of a file, once that entry has an error.
[[nodiscard]] inline bool keeps_last_entry(const TextRule& rule) {
  const bool admits_second_entry = rule.ratchet && rule.max_tenants != 1;
  return rule.delete_protection && rule.changes.removal_annotation.empty() && !admits_second_entry;
}

[[nodiscard]] inline bool protects_fields(const TextRule& rule) {
  return !rule.changes.immutable.empty() || !rule.changes.maximum.empty();
}

// True if the rule says who may change or remove tenants, or how. Any other rule only asks for
// valid files, and refuses nothing because tenants may be elsewhere.
[[nodiscard]] inline bool protects_tenants(const TextRule& rule) {
  return judges_deletion(rule) || protects_fields(rule);
}

}  // namespace tempo_admission::policy
