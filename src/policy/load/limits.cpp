#include "policy/load/rule_readers.hpp"

#include "policy/load/glob_sets.hpp"
#include "policy/load/name_globs.hpp"
#include "policy/model/dated_limits.hpp"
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
  return std::move(*value);
}

Pattern read_pattern(const Location& location) {
  const auto text = read_string(location);
  if (!text) return nullptr;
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

void read_bounds(const Section& section, const LimitedFields& fields, Limit& limit) {
  const auto word = fields.read(limit.path, "word");
  limit.is_text = word && std::holds_alternative<std::string>(word->value);
  if (const auto location = section.find("min"))
    limit.min = read_bound(*location, limit.path, fields);
  if (const auto location = section.find("max"))
    limit.max = read_bound(*location, limit.path, fields);
  if (const auto location = section.find("allowed"))
    for (const auto& item : read_list(*location))
      if (auto value = read_bound(item, limit.path, fields))
        limit.allowed.push_back(std::move(*value));
}

// Reads to whom a limit applies, and why.
void read_scope(const Section& section, Limit& limit) {
  section.read("tenants", limit.tenants, read_name_globs, NameOf::tenant);
  section.read("except", limit.except, read_name_globs, NameOf::tenant);
  section.read("placeholders", limit.placeholders_allowed, read_choice,
               Words{"refused", "allowed"});
  section.read("namespaces", limit.namespaces, read_name_globs, NameOf::namespace_name);
  section.read("mode", limit.mode, read_mode);
  section.read("reason", limit.reason, read_string);
  if (!limit.except.empty() && includes(limit.except, limit.tenants))
    section.find("except")->warning(
        code::policy_no_effect, "except exempts every tenant of this limit",
        "as a glob, \"*\" matches all tenants, and not only the entry of that name");
  section.read("until", limit.until, read_date);
  if (limit.until) warn_of_empty_scope(section, "namespaces");
  const bool is_exception = !limit.tenants.empty() && limit.except.empty() &&
                            (section.find("min") || section.find("max"));
  if (limit.until && !is_exception)
    section.find("until")->bad_value(
        "a limit with until is an exception: it needs tenants and min or max, and takes no except");
}

Limit read_limit(const Location& location, const LimitedFields& fields) {
  const Section section(
      location, {"path", "min", "max", "allowed", "required", "forbidden", "pattern", "tenants",
                 "except", "namespaces", "mode", "placeholders", "reason", "until"});
  Limit limit;
  if (const auto path = section.require("path"))
    limit.path = read_path(*path, fields, PathOf::field_or_section);
  limit.is_section = fields.is_section(limit.path);
  if (!limit.path.empty()) read_bounds(section, fields, limit);
  for (const auto* key : {"tenants", "except", "until"})
    if (const auto* p = section.find(key); p && !fields.of_tenants)
      p->bad_value(std::string(key) + " is only valid in rules for tenants");
  section.read("pattern", limit.pattern, read_pattern);
  section.read("required", limit.required, read_bool);
  section.read("forbidden", limit.forbidden, read_bool);
  read_scope(section, limit);
  const Words demands{"min", "max", "allowed", "required", "forbidden", "pattern"};
  const auto is_made = [&](std::string_view demand) { return section.find(demand) != nullptr; };
  if (std::ranges::none_of(demands, is_made) && location.is(yaml::NodeKind::mapping))
    location.error(code::policy_missing_key, "a limit must have one of " + joined(demands));
  check_bounds(limit, section);
  return limit;
}

std::optional<tempo::FieldValue> read_retention_bound(const Location& location) {
  auto value = read_duration(as_yaml(location.node));
  if (location.is(yaml::NodeKind::scalar) && value && number_in(*value) > 0)
    return *std::move(value);
  return location.bad_value("must be a duration above 0", "write, for example, 30d or 36h");
}

Limit read_retention_limit(const Location& location, const InheritedMode& inherited) {
  const Section section(location, {"min", "max", "tenants", "except", "namespaces", "mode",
                                   "placeholders", "reason", "until"});
  Limit one;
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

void warn_of_lone_exceptions(const std::vector<Location>& items,
                             const std::vector<Limit>& entries) {
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Limit& exception = entries[i];
    const auto is_replaced = [&](const Limit& general) {
      const bool has_same_bound = (general.max && exception.max) || (general.min && exception.min);
      const bool leaves_them_out =
          !general.except.empty() && includes(general.except, exception.tenants);
      return may_replace(exception, general) &&
             may_overlap(general.namespaces, exception.namespaces) && has_same_bound &&
             !leaves_them_out && may_overlap(general.tenants, exception.tenants);
    };
    if (exception.until && std::ranges::none_of(entries, is_replaced))
      items[i].warning(code::policy_no_effect, "this exception replaces no limit in this list",
                       "add the general limit beside it, in the same mode and without an except "
                       "for these tenants");
  }
}

}  // namespace

const LimitedFields tenant_fields{.is_field = tempo::is_known_field,
                                  .is_section = tempo::is_known_section,
                                  .paths = [] { return Words(tempo::known_fields()); },
                                  .read = tempo::read_field_text,
                                  .example = "ingestion.rate_limit_bytes"};

void warn_of_empty_scope(const Section& exception, std::string_view key) {
  const Location* list = exception.find(key);
  if (list != nullptr && (list->is_empty_list() || is_left_empty(list->node)))
    list->warning(code::policy_bad_value,
                  "an empty list makes this an exception for all " + std::string(key),
                  "remove the exception; if you mean all, remove the key");
}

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
  warn_of_lone_exceptions(items, limits);
  return limits;
}

std::vector<Limit> read_retention(const Location& location, const InheritedMode& inherited) {
  std::vector<Limit> limits;
  const auto items = read_list(location);
  limits.reserve(items.size());
  for (const auto& item : items) limits.push_back(read_retention_limit(item, inherited));
  warn_of_lone_exceptions(items, limits);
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
  section.read("allow", names.allow, read_name_globs, NameOf::tenant);
  section.read("deny", names.deny, read_name_globs, NameOf::tenant);
  section.read("wildcard", names.wildcard, read_choice, Words{"allowed", "required", "forbidden"});
  return names;
}

}  // namespace tempo_admission::policy
