#include "policy/load/rule_readers.hpp"

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/tempo/config_contents.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::int64_t max_tenants_allowed = 1'000'000;
constexpr std::int64_t max_percent = 100'000;
constexpr std::int64_t max_lifetime_days = 36'500;

// ConfigMap keys: [-._a-zA-Z0-9]+, at most 253 (k8s.io/apimachinery IsConfigMapKey).
std::string data_key_fault(std::string_view key) {
  const bool is_good =
      !key.empty() && key.size() <= 253 && key != "." && key != ".." &&
      key.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._") ==
          key.npos;
  return is_good ? "" : "'" + std::string(key) + "' is not a valid key of a ConfigMap";
}

MaximumChange read_maximum_change(const Location& location, LoadReport& report) {
  const Section section(location, {"path", "percent", "tenants"}, report);
  MaximumChange change;
  if (const auto p = section.require("path"))
    change.path = read_path(*p, tenant_fields, PathOf::field, report).value_or("");
  if (const auto p = section.require("percent"))
    change.percent = read_integer(*p, 0, max_percent, report).value_or(0);
  if (const auto p = section.find("tenants")) change.tenants = read_strings(*p, report, glob_fault);
  return change;
}

ChangeRules read_changes(const Location& location, LoadReport& report) {
  const Section section(location, {"immutable", "maxChange", "removalAnnotation"}, report);
  ChangeRules changes;
  if (const auto p = section.find("immutable"))
    for (const auto& item : read_list(*p, report))
      if (auto path = read_path(item, tenant_fields, PathOf::field_or_section, report))
        changes.immutable.push_back(std::move(*path));
  if (const auto p = section.find("maxChange"))
    for (const auto& item : read_list(*p, report))
      changes.maximum.push_back(read_maximum_change(item, report));
  if (const auto p = section.find("removalAnnotation")) {
    changes.removal_annotation = read_string(*p, report).value_or("");
    if (const auto checked = kube::check_annotation_key(changes.removal_annotation); !checked)
      report.error(*p, code::policy_bad_annotation_key, checked.error().message);
  }
  return changes;
}

tempo::DeclaredTenantsSettings read_declared(const Location& location, LoadReport& report) {
  const Section section(location,
                        {"adminPolicies", "wildcardPolicies", "secretNamespaces",
                         "requireExpiration", "maxLifetimeDays"},
                        report);
  tempo::DeclaredTenantsSettings settings;
  if (const auto p = section.find("adminPolicies"))
    settings.allowed_admin_policies = read_strings(*p, report);
  if (const auto p = section.find("wildcardPolicies"))
    settings.allowed_wildcard_policies = read_strings(*p, report);
  if (const auto p = section.find("secretNamespaces"))
    settings.secret_namespaces = read_strings(*p, report);
  if (const auto p = section.find("requireExpiration"))
    settings.require_expiration = read_bool(*p, report).value_or(false);
  if (const auto p = section.find("maxLifetimeDays"))
    if (const auto days = read_integer(*p, 1, max_lifetime_days, report))
      settings.max_lifetime = std::chrono::hours(24 * *days);
  return settings;
}

// Keys that apply to only one of the two formats.
void check_format(const Section& section, TextFormat format) {
  const bool is_overrides = format == TextFormat::overrides;
  for (const auto* key : {"limits", "forwarders", "tempoVersion"})
    if (const auto location = section.find(key); location && !is_overrides)
      section.report().error(*location, code::policy_bad_value,
                             std::string(key) + " is only valid for the format overrides");
  if (const auto location = section.find("declared"); location && is_overrides)
    section.report().error(*location, code::policy_bad_value,
                           "declared is only valid for the format tenants");
}

void read_judging(const Section& section, TextRule& rule) {
  LoadReport& report = section.report();
  if (const auto p = section.find("tempoVersion")) rule.tempo_version = read_version(*p, report);
  if (const auto p = section.find("limits")) rule.limits = read_limits(*p, tenant_fields, report);
  if (const auto p = section.find("tenantIds")) rule.names = read_tenant_id_rules(*p, report);
  if (const auto p = section.find("maxTenants"))
    if (const auto most = read_integer(*p, 0, max_tenants_allowed, report))
      rule.max_tenants = static_cast<std::size_t>(*most);
  // A tenant is the same Go struct as the defaults of tempo.yaml.
  for (auto& limit : rule.limits)
    limit.zero = tempo::config_zero("overrides.defaults." + limit.path);
  if (const auto p = section.find("forwarders")) rule.forwarders = read_strings(*p, report);
  if (const auto p = section.find("declared")) rule.declared = read_declared(*p, report);
}

void read_change_control(const Section& section, TextRule& rule) {
  LoadReport& report = section.report();
  if (const auto p = section.find("allowedChangers"))
    rule.allowed_changers = read_strings(*p, report, glob_fault);
  if (const auto p = section.find("changes")) rule.changes = read_changes(*p, report);
  if (const auto p = section.find("deleteProtection"))
    rule.delete_protection = read_bool(*p, report).value_or(false);
  if (const auto p = section.find("changes");
      p && !rule.delete_protection && rule.allowed_changers.empty())
    report.warning(*p, code::policy_deletion_not_protected,
                   "changes does not apply to deletions: the ConfigMap can be deleted and created "
                   "again with any values",
                   "set deleteProtection: true");
  if (const auto p = section.find("ratchet")) rule.ratchet = read_bool(*p, report).value_or(true);
}

}  // namespace

std::vector<std::string> read_keys(const Section& rule) {
  LoadReport& report = rule.report();
  std::vector<std::string> keys;
  const auto one = rule.find("key");
  const auto many = rule.find("keys");
  if (one && many)
    report.error(*many, code::policy_bad_value, "write either key or keys, not both");
  if (!one && !many) (void)rule.require("key");
  if (one) {
    if (auto key = read_string(*one, report)) {
      if (const auto fault = data_key_fault(*key); !fault.empty())
        report.error(*one, code::policy_bad_value, fault);
      keys.push_back(std::move(*key));
    }
  } else if (many) {
    keys = read_strings(*many, report, data_key_fault);
    if (many->node.kind() == yaml::NodeKind::sequence && many->node.size() == 0)
      report.error(*many, code::policy_bad_value, "must contain at least one key");
  }
  return keys;
}

std::optional<tempo::ParsedVersion> read_version(const Location& location, LoadReport& report) {
  const auto text = read_string(location, report);
  if (!text) return std::nullopt;
  const auto parsed = tempo::parse_version(*text);
  if (!parsed) {
    report.error(location, code::policy_bad_value, parsed.error().message, "for example \"3.0\"");
    return std::nullopt;
  }
  if (parsed->fit != tempo::ParsedVersion::Fit::known)
    report.warning(location, code::policy_unknown_version,
                   "unknown Tempo version " + *text + "; using " +
                       std::string(tempo::to_string(parsed->version)) + " instead");
  return *parsed;
}

TextRule read_tenant_rule(const Location& location, const InheritedMode& inherited,
                          LoadReport& report) {
  const Section section(location, {"name",          "reason",
                                   "mode",          "selector",
                                   "namespaces",    "names",
                                   "chart",         "operations",
                                   "skipWhenLabel", "key",
                                   "keys",          "format",
                                   "tempoVersion",  "limits",
                                   "tenantIds",     "maxTenants",
                                   "forwarders",    "allowedChangers",
                                   "changes",       "deleteProtection",
                                   "ratchet",       "declared"},
                        report);
  TextRule rule;
  read_rule(section, inherited,
            {kube::Operation::create, kube::Operation::update, kube::Operation::remove}, rule);
  rule.keys = read_keys(section);
  if (const auto p = section.require("format"))
    if (const auto word = read_choice(*p, {"overrides", "tenants"}, report))
      rule.format = static_cast<TextFormat>(*word);
  check_format(section, rule.format);
  read_judging(section, rule);
  read_change_control(section, rule);
  return rule;
}

}  // namespace tempo_admission::policy
