#include "policy/load/rule_readers.hpp"

#include "policy/load/name_globs.hpp"
#include "policy/load/policy_tree.hpp"
#include "policy/load/refusals.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/later_release.hpp"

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

MaximumChange read_maximum_change(const Location& location) {
  const Section section(location, {"path", "percent", "tenants"});
  MaximumChange change;
  if (const auto p = section.require("path"))
    change.path = read_path(*p, tenant_fields, PathOf::field);
  if (const auto p = section.require("percent"))
    change.percent = read_integer(*p, 0, max_percent).value_or(0);
  section.read_restriction("tenants", "applies this to every tenant", change.tenants,
                           read_name_globs, NameOf::tenant);
  return change;
}

ChangeRules read_changes(const Location& location) {
  const Section section(location, {"immutable", "maxChange", "removalAnnotation"});
  ChangeRules changes;
  if (const auto p = section.find("immutable"))
    for (const auto& item : read_list(*p))
      changes.immutable.push_back(read_path(item, tenant_fields, PathOf::field_or_section));
  if (const auto p = section.find("maxChange"))
    for (const auto& item : read_list(*p)) changes.maximum.push_back(read_maximum_change(item));
  if (const auto p = section.find("removalAnnotation")) {
    changes.removal_annotation = read_string(*p).value_or("");
    p->check(kube::check_annotation_key(changes.removal_annotation),
             code::policy_bad_annotation_key);
  }
  return changes;
}

// "365" or "365d".
std::optional<std::int64_t> read_days(const Location& location) {
  constexpr auto one_day = static_cast<std::int64_t>(day);
  const auto text = location.node.text();
  if (const auto duration = read_duration(text); duration && text.ends_with('d')) {
    const std::int64_t days = std::get<std::int64_t>(duration->value) / one_day;
    if (days >= 1 && days <= max_lifetime_days) return days;
  }
  return read_integer(location, 1, max_lifetime_days);
}

tempo::DeclaredTenantsSettings read_declared(const Location& location) {
  const Section section(location, {"adminPolicies", "wildcardPolicies", "secretNamespaces",
                                   "requireExpiration", "maxLifetimeDays"});
  tempo::DeclaredTenantsSettings settings;
  section.read("adminPolicies", settings.allowed_admin_policies, read_strings);
  section.read("wildcardPolicies", settings.allowed_wildcard_policies, read_strings);
  section.read_restriction("secretNamespaces", "allows every namespace", settings.secret_namespaces,
                           read_strings);
  section.read("requireExpiration", settings.require_expiration, read_bool);
  if (const auto p = section.find("maxLifetimeDays"))
    if (const auto days = read_days(*p)) settings.max_lifetime = std::chrono::hours(24 * *days);
  return settings;
}

// Keys that apply to only one of the two formats.
void check_format(const Section& section, TextFormat format) {
  const bool is_overrides = format == TextFormat::overrides;
  for (const auto* key : {"limits", "allowedFields", "forwarders", "tempoVersion"})
    if (const auto location = section.find(key); location && !is_overrides)
      location->bad_value(std::string(key) + " is only valid for the format overrides");
  if (const auto location = section.find("declared"); location && is_overrides)
    location->bad_value("declared is only valid for the format tenants");
}

// An absent field can break a limit too: under a `max`, it may mean "unlimited".
void warn_of_unlisted_needs(const Location& location, const Limit& listed,
                            const std::vector<Limit>& limits) {
  const auto warn_if_unlisted = [&](const std::string& path, const std::string& why) {
    const auto is_inside = [&](const std::string& one) { return is_at_or_below(one, path); };
    if (forbids(listed, path) && std::ranges::none_of(listed.allowed_fields, is_inside))
      location.warning(code::policy_no_effect, "no tenant may set " + path + ", " + why,
                       "add it to allowedFields");
  };
  for (const char* path : {"ingestion.rate_limit_bytes", "ingestion.burst_size_bytes"})
    warn_if_unlisted(path, "and Tempo refuses all spans of an entry without it");
  const tempo::Tenant empty;
  for (const Limit& limit : limits)
    if (breaks(limit, empty, TenantFields(empty)))
      warn_if_unlisted(limit.path, "and a limit refuses an entry without it");
}

Limit read_allowed_fields(const Location& location, const std::vector<Limit>& limits) {
  Limit listed;
  for (const auto& item : read_list(location))
    listed.allowed_fields.push_back(read_path(item, tenant_fields, PathOf::field_or_section));
  if (location.is_empty_list())
    location.bad_value("must list at least one field", "to allow every field, remove the key");
  warn_of_unlisted_needs(location, listed, limits);
  return listed;
}

void read_judging(const Section& section, TextRule& rule) {
  section.read("tempoVersion", rule.tempo_version, read_version);
  section.read("limits", rule.limits, read_limits, tenant_fields);
  section.read("tenantIds", rule.names, read_tenant_id_rules);
  section.read("maxTenants", rule.max_tenants, read_integer, 0, max_tenants_allowed);
  // A tenant is the same Go struct as the defaults of tempo.yaml.
  for (auto& limit : rule.limits)
    limit.zero = tempo::config_zero("overrides.defaults." + limit.path);
  if (const auto p = section.find("allowedFields"))
    rule.limits.push_back(read_allowed_fields(*p, rule.limits));
  section.read("forwarders", rule.forwarders, read_strings);
  section.read("declared", rule.declared, read_declared);
}

void warn_of_unjudged_operations(const Section& section, const TextRule& rule) {
  const auto needs = [&](bool is_set, const std::string& key, kube::Operation operation) {
    if (!is_set || covers(rule.filter, operation)) return;
    const std::string name(to_string(operation));
    section.find("operations")
        ->warning(code::policy_no_effect,
                  key + " does not apply to " + name + ", which is not listed",
                  "add " + name + ", or remove operations");
  };
  needs(rule.delete_protection, "deleteProtection", kube::Operation::remove);
  needs(protects_fields(rule) || !rule.changes.removal_annotation.empty(), "changes",
        kube::Operation::update);
  for (const auto operation :
       {kube::Operation::create, kube::Operation::update, kube::Operation::remove})
    needs(!rule.allowed_changers.empty(), "allowedChangers", operation);
}

void warn_of_trapped_names(const Section& section, const TextRule& rule) {
  const auto is_about_a_name = [](const Refusal& one) {
    return one.finding != &code::tenants_too_many &&
           one.finding != &code::tenants_wildcard_required;
  };
  if (keeps_last_entry(rule) && std::ranges::any_of(refusals_of_names(rule), is_about_a_name))
    section.find("deleteProtection")
        ->warning(code::policy_no_effect,
                  "a stored file cannot be corrected if tenantIds refuses all of its tenants, "
                  "because deleteProtection keeps the last one",
                  "add changes.removalAnnotation");
}

void read_change_control(const Section& section, TextRule& rule) {
  section.read_restriction("allowedChangers", "lets everybody change the tenants",
                           rule.allowed_changers, read_users);
  section.read("changes", rule.changes, read_changes);
  section.read("deleteProtection", rule.delete_protection, read_bool);
  if (const auto p = section.find("changes");
      p && !rule.delete_protection && rule.allowed_changers.empty())
    p->warning(code::policy_deletion_not_protected,
               "changes does not apply to deletions: the ConfigMap can be deleted and created "
               "again with any values",
               "set deleteProtection: true");
  warn_of_unjudged_operations(section, rule);
  section.read("ratchet", rule.ratchet, read_bool);
  warn_of_trapped_names(section, rule);
}

}  // namespace

std::vector<std::string> read_keys(const Section& rule) {
  std::vector<std::string> keys;
  const auto one = rule.find("key");
  const auto many = rule.find("keys");
  if (one && many) many->bad_value("write either key or keys, not both");
  if (!one && !many) rule.require("key");
  if (const auto key = one ? read_string(*one) : std::nullopt) {
    if (const auto fault = data_key_fault(*key); !fault.empty()) one->bad_value(fault);
    keys.push_back(*key);
  } else if (many && !one) {
    keys = read_checked_strings(*many, data_key_fault);
    if (many->is_empty_list()) many->bad_value("must contain at least one key");
  }
  return keys;
}

std::optional<tempo::ParsedVersion> read_version(const Location& location) {
  const auto text = read_string(location);
  if (!text) return std::nullopt;
  const auto parsed = tempo::parse_version(*text);
  if (!parsed) return location.bad_value(parsed.error().message, "for example \"3.0\"");
  if (const auto remark = tempo::remark_if_later(*parsed))
    location.warning(code::policy_unknown_version,
                     "unknown Tempo version " + *text + ", " + *remark);
  else if (parsed->fit == tempo::Fit::older)
    location.warning(code::policy_unknown_version,
                     "unknown Tempo version " + *text + "; using " +
                         std::string(tempo::to_string(parsed->version)) + " instead");
  return *parsed;
}

TextRule read_tenant_rule(const Location& location, const InheritedMode& inherited) {
  TextRule rule;
  rule.filter.operations.set(static_cast<std::size_t>(kube::Operation::remove));
  const Section section =
      read_rule(location,
                {"key", "keys", "format", "tempoVersion", "limits", "allowedFields", "tenantIds",
                 "maxTenants", "forwarders", "allowedChangers", "changes", "deleteProtection",
                 "ratchet", "declared"},
                inherited, rule);
  rule.keys = read_keys(section);
  section.require("format");
  section.read("format", rule.format, read_choice, Words{"overrides", "tenants"});
  check_format(section, rule.format);
  read_judging(section, rule);
  read_change_control(section, rule);
  return rule;
}

}  // namespace tempo_admission::policy
