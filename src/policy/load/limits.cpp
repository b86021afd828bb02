#include "policy/load/rule_readers.hpp"

#include "policy/load/filter.hpp"
#include "policy/model/limit_value.hpp"
#include "tempo_admission/catalog/findings.hpp"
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

std::string nearest_path(std::string_view path) {
  return did_you_mean(path, tempo::known_fields());
}

std::optional<tempo::FieldValue> read_bound(const Location& location, const std::string& path,
                                            const LimitedFields& fields, LoadReport& report) {
  if (location.node.kind() != yaml::NodeKind::scalar) {
    report.error(location, code::policy_wrong_type, "must be a single value");
    return std::nullopt;
  }
  auto value = read_limit_value(path, as_yaml(location.node), fields.read);
  if (value) return std::move(*value);
  report.error(location, code::policy_bad_value, value.error().message);
  return std::nullopt;
}

Pattern read_pattern(const Location& location, LoadReport& report) {
  const auto text = read_string(location, report);
  if (!text) return nullptr;
  re2::RE2::Options options;
  options.set_log_errors(false);
  options.set_max_mem(pattern_memory_bytes);
  auto pattern = std::make_shared<const re2::RE2>(*text, options);
  if (text->size() <= max_pattern && pattern->ok()) return pattern;
  report.error(location, code::policy_bad_pattern,
               text->size() > max_pattern
                   ? "a pattern must be at most 1024 bytes long"
                   : "not a valid regular expression (RE2): " + pattern->error());
  return nullptr;
}

void check_bounds(const Limit& limit, const Section& section) {
  const auto max_location = section.find("max");
  if (limit.min && limit.max && max_location && compare(*limit.min, *limit.max) > 0)
    section.report().error(*max_location, code::policy_bad_value, "max must not be below min");
  if (limit.is_section && limit.pattern)
    section.report().error(*section.find("pattern"), code::policy_bad_value,
                           "a section has no value: only required and forbidden apply to it");
  if (limit.required && limit.forbidden)
    section.report().error(*section.find("forbidden"), code::policy_bad_value,
                           "a field cannot be both required and forbidden");
}

bool asks_something(const Section& section) {
  for (const auto* key : {"min", "max", "allowed", "pattern", "required", "forbidden"})
    if (section.find(key)) return true;
  return false;
}

void read_bounds(const Section& section, const LimitedFields& fields, Limit& limit) {
  LoadReport& report = section.report();
  const auto word = fields.read(limit.path, "word");
  limit.is_text = word && std::holds_alternative<std::string>(word->value);
  if (const auto location = section.find("min"))
    limit.min = read_bound(*location, limit.path, fields, report);
  if (const auto location = section.find("max"))
    limit.max = read_bound(*location, limit.path, fields, report);
  if (const auto location = section.find("allowed"))
    for (const auto& item : read_list(*location, report))
      if (auto value = read_bound(item, limit.path, fields, report))
        limit.allowed.push_back(std::move(*value));
}

void check_tenants(const Section& section, const LimitedFields& fields) {
  if (fields.of_tenants) return;
  for (const auto* key : {"tenants", "except"})
    if (const auto location = section.find(key))
      section.report().error(*location, code::policy_bad_value,
                             std::string(key) + " is only valid in rules for tenants");
}

Limit read_limit(const Location& location, const LimitedFields& fields, LoadReport& report) {
  const Section section(location,
                        {"path", "min", "max", "allowed", "required", "forbidden", "pattern",
                         "tenants", "except", "placeholders", "reason"},
                        report);
  Limit limit;
  if (const auto path = section.require("path"))
    limit.path = read_path(*path, fields, PathOf::field_or_section, report).value_or("");
  limit.is_section = fields.is_section(limit.path);
  if (!limit.path.empty()) read_bounds(section, fields, limit);
  check_tenants(section, fields);
  if (const auto p = section.find("pattern")) limit.pattern = read_pattern(*p, report);
  if (const auto p = section.find("required"))
    limit.required = read_bool(*p, report).value_or(false);
  if (const auto p = section.find("forbidden"))
    limit.forbidden = read_bool(*p, report).value_or(false);
  if (const auto p = section.find("tenants")) limit.tenants = read_strings(*p, report, glob_fault);
  if (const auto p = section.find("except")) limit.except = read_strings(*p, report, glob_fault);
  if (const auto p = section.find("placeholders"))
    limit.placeholders_allowed = read_choice(*p, {"refused", "allowed"}, report) == std::size_t{1};
  if (const auto p = section.find("reason")) limit.reason = read_string(*p, report).value_or("");
  if (!asks_something(section) && location.node.kind() == yaml::NodeKind::mapping)
    report.error(location, code::policy_missing_key,
                 "a limit must have one of min, max, allowed, required, forbidden, pattern");
  check_bounds(limit, section);
  return limit;
}

void read_spelling(const Section& section, TenantNameRules& names) {
  LoadReport& report = section.report();
  if (const auto p = section.find("charset"))
    if (const auto word = read_choice(*p, {"any", "tempo", "admin-api", "dns-label"}, report))
      names.charset = static_cast<NameCharset>(*word);
  if (const auto p = section.find("minLength"))
    names.min_length =
        static_cast<std::size_t>(read_integer(*p, 0, max_tenant_name, report).value_or(0));
  if (const auto p = section.find("maxLength"))
    if (const auto length = read_integer(*p, 1, max_tenant_name, report))
      names.max_length = static_cast<std::size_t>(*length);
  if (names.max_length && *names.max_length < names.min_length)
    report.error(*section.find("maxLength"), code::policy_bad_value,
                 "maxLength must not be below minLength");
  if (const auto p = section.find("pattern")) names.pattern = read_pattern(*p, report);
}

void read_name_lists(const Section& section, TenantNameRules& names) {
  LoadReport& report = section.report();
  if (const auto p = section.find("reserved")) names.reserved = read_strings(*p, report);
  if (const auto p = section.find("allow")) names.allow = read_strings(*p, report, glob_fault);
  if (const auto p = section.find("deny")) names.deny = read_strings(*p, report, glob_fault);
  if (const auto p = section.find("wildcard"))
    if (const auto word = read_choice(*p, {"allowed", "required", "forbidden"}, report))
      names.wildcard = static_cast<WildcardTenant>(*word);
}

}  // namespace

const LimitedFields tenant_fields{.is_field = tempo::is_known_field,
                                  .is_section = tempo::is_known_section,
                                  .nearest = nearest_path,
                                  .read = tempo::read_field_text,
                                  .example = "ingestion.rate_limit_bytes"};

std::optional<std::string> read_path(const Location& location, const LimitedFields& fields,
                                     PathOf what, LoadReport& report) {
  auto path = read_string(location, report);
  if (!path || fields.is_field(*path)) return path;
  if (what == PathOf::field_or_section && fields.is_section(*path)) return path;
  report.error(
      location, code::policy_unknown_field, "unknown field '" + *path + "'" + fields.nearest(*path),
      "write a " + std::string(fields.of_tenants ? "scoped path without the tenant" : "path") +
          ", for example " + std::string(fields.example));
  return std::nullopt;
}

std::vector<Limit> read_limits(const Location& location, const LimitedFields& fields,
                               LoadReport& report) {
  std::vector<Limit> limits;
  for (const auto& item : read_list(location, report))
    limits.push_back(read_limit(item, fields, report));
  return limits;
}

TenantNameRules read_tenant_id_rules(const Location& location, LoadReport& report) {
  const Section section(
      location,
      {"charset", "minLength", "maxLength", "pattern", "reserved", "allow", "deny", "wildcard"},
      report);
  TenantNameRules names;
  read_spelling(section, names);
  read_name_lists(section, names);
  return names;
}

}  // namespace tempo_admission::policy
