#include "policy/load/rule_readers.hpp"

#include <charconv>

#include "policy/load/allowed_names.hpp"
#include "policy/load/name_globs.hpp"
#include "policy/model/glob_sets.hpp"
#include "policy/model/limit_value.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_pattern = 1024;
constexpr std::int64_t pattern_memory_bytes = 1 << 20;
constexpr std::int64_t max_tenant_name = 150;  // dskit tenant.MaxTenantIDLength

// A plain scalar stays plain, so that Tempo resolves it; anything else is quoted.
std::string as_yaml(const yaml::Node& scalar) {
  const auto text = scalar.text();
  const bool is_simple =
      scalar.style() == yaml::ScalarStyle::plain && !text.empty() &&
      text.find_first_not_of(
          "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+-._") == text.npos;
  if (is_simple) return std::string(text);
  std::string quoted = "'";
  for (const char c : text) quoted += c == '\'' ? std::string("''") : std::string(1, c);
  return quoted + "'";
}

// For a retention, which nobody sets to a few minutes.
void warn_if_months(const Location& location) {
  constexpr int most_months = 36;
  const std::string_view text = location.node.text();
  int count = 0;
  const auto [unit, error] = std::from_chars(text.begin(), text.end(), count);
  if (std::string_view(unit, text.end()) != "m" || count < 1 || count > most_months) return;
  location.warning(code::policy_no_effect,
                   in_quotes(text) + " is " + counted(static_cast<std::size_t>(count), "minute") +
                       ": a duration has no unit for months",
                   "write " + std::to_string(count * 30) + "d, or " + std::to_string(count * 60) +
                       "s if you mean it");
}

void warn_if_octal(const Location& location, const tempo::FieldValue& value) {
  const std::string_view text = location.node.text();
  if (text.size() > 2 && text.starts_with('0') && std::ranges::all_of(text, is_digit) &&
      number_in(value) > 0)
    location.warning(code::policy_no_effect, "a number with a leading 0 is octal",
                     "remove the leading 0");
}

std::optional<tempo::FieldValue> read_bound(const Location& location, const std::string& path,
                                            const LimitedFields& fields) {
  if (!location.is(yaml::NodeKind::scalar))
    return location.error(code::policy_wrong_type, "must be a single value");
  auto value = read_limit_value(path, as_yaml(location.node), fields.read);
  if (!value) return location.bad_value(value.error().message);
  const auto second = fields.read(path, "1s");
  const bool is_duration = second && number_in(*second);
  if (is_duration && std::ranges::none_of(location.node.text(), is_letter) &&
      number_in(*value) != 0)
    location.warning(code::policy_no_effect, "a duration without a unit counts nanoseconds",
                     "write, for example, 30s, 36h or 30d");
  if (path.ends_with("block_retention") && !path.ends_with("compacted_block_retention"))
    warn_if_months(location);
  warn_if_octal(location, *value);
  return std::move(*value);
}

Pattern read_pattern(const Location& location) {
  const auto text = read_string(location);
  if (!text) return nullptr;
  if (const auto form = parse_template(*text); form && !form->literal())
    location.warning(code::policy_no_effect,
                     "a template is not filled in here: the pattern matches its braces",
                     "only tenantIds.allow takes {{ namespace }}");
  re2::RE2::Options options;
  options.set_log_errors(false);
  options.set_max_mem(pattern_memory_bytes);
  auto pattern = std::make_shared<const re2::RE2>(*text, options);
  if (text->size() <= max_pattern && pattern->ok()) return pattern;
  location.error(code::policy_bad_pattern,
                 text->size() > max_pattern
                     ? "a pattern must be at most 1024 bytes long"
                     : "not a valid regular expression (RE2): " + pattern->error());
  return nullptr;
}

void check_bounds(const Limit& limit, const Section& section) {
  if (limit.min && limit.max && compare(*limit.min, *limit.max) > 0)
    section.find("max")->bad_value("max must not be below min");
  if (limit.is_section && limit.pattern)
    section.find("pattern")->bad_value(
        "a section has no value: only required and forbidden apply to it");
  if (limit.required && limit.forbidden)
    section.find("forbidden")->bad_value("a field cannot be both required and forbidden");
}

std::vector<tempo::FieldValue> read_listed_values(const Location& location, const std::string& path,
                                                  const LimitedFields& fields) {
  std::vector<tempo::FieldValue> values;
  for (const auto& item : read_list(location))
    if (auto value = read_bound(item, path, fields)) values.push_back(std::move(*value));
  return values;
}

void read_bounds(const Section& section, const LimitedFields& fields, Limit& limit) {
  const auto word = fields.read(limit.path, "word");
  limit.is_text = word && std::holds_alternative<std::string>(word->value);
  if (const auto location = section.find("min"))
    limit.min = read_bound(*location, limit.path, fields);
  if (const auto location = section.find("max"))
    limit.max = read_bound(*location, limit.path, fields);
  section.read_restriction("allowed", "allows every value", limit.allowed, read_listed_values,
                           limit.path, fields);
  for (const auto& [key, bound] : {std::pair("min", &limit.min), std::pair("max", &limit.max)}) {
    if (!*bound || !std::holds_alternative<std::vector<std::string>>((*bound)->value)) continue;
    section.find(key)->warning(code::policy_no_effect,
                               std::string(key) + " does not apply to a list, and counts no items",
                               "restrict the items with allowed or pattern");
    bound->reset();
  }
}

void read_forbidden(const Location& location, const LimitedFields& fields, Limit& limit) {
  if (!location.is(yaml::NodeKind::sequence))
    limit.forbidden = read_bool_as(location, "true or false, or a list of values").value_or(false);
  else if (location.is_empty_list())
    location.warning(code::policy_bad_value, "an empty list forbids no value",
                     "list the values, or write true to forbid the field");
  else if (!limit.path.empty())
    limit.forbidden_values = read_listed_values(location, limit.path, fields);
}

void read_exception(const Section& section, Limit& limit) {
  section.read("exception", limit.is_exception, read_bool);
  section.read("until", limit.until, read_date);
  limit.is_exception = limit.is_exception || limit.until;
  if (!limit.is_exception) return;
  const Location& mark = *section.find(limit.until ? "until" : "exception");
  if (limit.tenants.empty() && limit.namespaces.empty())
    mark.bad_value("an exception needs tenants or namespaces",
                   "name at least one, or remove this limit while nobody needs it");
  else if (!limit.except.empty())
    mark.bad_value("an exception takes no except", "narrow its tenants instead");
  else if (!section.find("min") && !section.find("max"))
    mark.bad_value("an exception needs min or max");
}

// Reads to whom a limit applies, and why.
void read_scope(const Section& section, Limit& limit) {
  const bool is_exception = section.find("until") || section.find("exception");
  const std::string widens =
      is_exception ? "makes this an exception for all " : "applies this to all ";
  section.read_restriction("tenants", widens + "tenants", limit.tenants, read_name_globs,
                           NameOf::tenant);
  section.read("except", limit.except, read_name_globs, NameOf::tenant);
  section.read("placeholders", limit.placeholders_allowed, read_choice,
               Words{"refused", "allowed"});
  section.read_restriction("namespaces", widens + "namespaces", limit.namespaces, read_name_globs,
                           NameOf::namespace_name);
  section.read("mode", limit.mode, read_mode);
  section.read("reason", limit.reason, read_reason);
  if (!limit.except.empty() && includes(limit.except, limit.tenants))
    section.find("except")->warning(
        code::policy_no_effect, "except exempts every tenant of this limit",
        "as a glob, \"*\" matches all tenants, and not only the entry of that name");
  read_exception(section, limit);
}

Limit read_limit(const Location& location, const LimitedFields& fields) {
  Words demands;
  for (const Demand& demand : limit_demands) demands.push_back(demand.key);
  Words keys{"path",         "tenants", "except",    "namespaces", "mode",
             "placeholders", "reason",  "exception", "until"};
  keys.insert(keys.begin() + 1, demands.begin(), demands.end());
  const Section section(location, keys);
  Limit limit;
  limit.written_at = location.node.written_at();
  if (const auto path = section.require("path"))
    limit.path = read_path(*path, fields, PathOf::field_or_section);
  limit.is_section = fields.is_section(limit.path);
  if (!limit.path.empty()) read_bounds(section, fields, limit);
  for (const auto* key : {"tenants", "except", "until"})
    if (const auto* p = section.find(key); p && !fields.of_tenants)
      p->bad_value(std::string(key) + " is only valid in rules for tenants");
  section.read("pattern", limit.pattern, read_pattern);
  section.read("required", limit.required, read_bool);
  if (const Location* forbidden = section.find("forbidden"))
    read_forbidden(*forbidden, fields, limit);
  read_scope(section, limit);
  const auto is_made = [&](std::string_view demand) { return section.find(demand) != nullptr; };
  if (std::ranges::none_of(demands, is_made) && location.is(yaml::NodeKind::mapping))
    location.error(code::policy_missing_key, "a limit must have one of " + joined(demands));
  check_bounds(limit, section);
  return limit;
}

std::optional<tempo::FieldValue> read_retention_bound(const Location& location) {
  auto value = read_duration(as_yaml(location.node));
  warn_if_months(location);
  if (location.is(yaml::NodeKind::scalar) && value && number_in(*value) > 0)
    return *std::move(value);
  return location.bad_value("must be a duration above 0", "write, for example, 30d or 36h");
}

Limit read_retention_limit(const Location& location, const InheritedMode& inherited) {
  const Section section(location, {"min", "max", "tenants", "except", "namespaces", "mode",
                                   "placeholders", "reason", "exception", "until"});
  Limit one;
  one.written_at = location.node.written_at();
  one.mode = inherited.mode;
  one.path = retention_path;
  section.read("min", one.min, read_retention_bound);
  section.read("max", one.max, read_retention_bound);
  read_scope(section, one);
  one.mode = under_ceiling(one.mode, inherited.ceiling);
  if (!section.find("min") && !section.find("max") && location.is(yaml::NodeKind::mapping))
    location.error(code::policy_missing_key, "a limit on the retention must have min or max");
  check_bounds(one, section);
  return one;
}

void warn_of_idle_names(const Section& section, const TenantNameRules& names) {
  const auto warn = [&](std::string_view key, const std::string& why, const char* hint) {
    section.find(key)->warning(code::policy_no_effect, why, hint);
  };
  if (names.pattern && names.pattern->pattern().empty())
    warn("pattern", "an empty pattern refuses every name", "write a pattern, or remove the key");
  for (const std::string& name : names.reserved)
    if (name.find_first_of("*?") != std::string::npos)
      warn("reserved", in_quotes(name) + " is read as one name, not as a glob",
           "move it to deny, which takes globs");
  if (!names.deny.empty() && includes(names.deny, names.allow))
    warn("deny", "deny refuses every name that is allowed", "deny wins over allow, so narrow it");
}

}  // namespace

const LimitedFields tenant_fields{.is_field = tempo::is_known_field,
                                  .is_section = tempo::is_known_section,
                                  .paths = [] { return Words(tempo::known_fields()); },
                                  .read = tempo::read_field_text,
                                  .example = "ingestion.rate_limit_bytes"};

std::string read_path(const Location& location, const LimitedFields& fields, PathOf what) {
  auto path = read_string(location);
  if (!path) return {};
  if (fields.is_field(*path) || (what == PathOf::field_or_section && fields.is_section(*path)))
    return *path;
  const std::string form = fields.of_tenants ? "scoped path without the tenant" : "path";
  location.error(code::policy_unknown_field,
                 "unknown field '" + *path + "'" + did_you_mean(*path, fields.paths()),
                 "write a " + form + ", for example " + std::string(fields.example));
  return {};
}

std::vector<Limit> read_limits(const Location& location, const LimitedFields& fields) {
  std::vector<Limit> limits;
  const auto items = read_list(location);
  limits.reserve(items.size());
  for (const auto& item : items) limits.push_back(read_limit(item, fields));
  return limits;
}

std::vector<Limit> read_retention(const Location& location, const InheritedMode& inherited) {
  std::vector<Limit> limits;
  const auto items = read_list(location);
  limits.reserve(items.size());
  for (const auto& item : items) limits.push_back(read_retention_limit(item, inherited));
  return limits;
}

TenantNameRules read_tenant_id_rules(const Location& location) {
  const Section section(location, {"charset", "minLength", "maxLength", "pattern", "reserved",
                                   "allow", "deny", "wildcard"});
  TenantNameRules names;
  section.read("charset", names.charset, read_choice,
               Words{"any", "tempo", "admin-api", "dns-label"});
  section.read("minLength", names.min_length, read_integer, 0, max_tenant_name);
  section.read("maxLength", names.max_length, read_integer, 1, max_tenant_name);
  if (names.max_length && *names.max_length < names.min_length)
    section.find("maxLength")->bad_value("maxLength must not be below minLength");
  section.read("pattern", names.pattern, read_pattern);
  section.read("reserved", names.reserved, read_strings);
  read_allowed_names(section, names);
  section.read("deny", names.deny, read_name_globs, NameOf::tenant);
  section.read("wildcard", names.wildcard, read_choice, Words{"allowed", "required", "forbidden"});
  warn_of_idle_names(section, names);
  return names;
}

}  // namespace tempo_admission::policy
