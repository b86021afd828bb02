#include "policy/load/rule_readers.hpp"
#include "tempo_admission/tempo/config_contents.hpp"

namespace tempo_admission::policy {
namespace {

std::string nearest_config_path(std::string_view path) {
  const auto paths = tempo::config_paths();
  return did_you_mean(path, {paths.begin(), paths.end()});
}

constexpr LimitedFields fields{.is_field = tempo::is_config_field,
                               .is_section = tempo::is_config_section,
                               .nearest = nearest_config_path,
                               .read = tempo::read_config_text,
                               .example = "storage.trace.backend",
                               .of_tenants = false};

}  // namespace

TextRule read_config_rule(const Location& location, const InheritedMode& inherited,
                          LoadReport& report) {
  const Section section(
      location,
      {"name", "reason", "mode", "selector", "namespaces", "names", "chart", "operations",
       "skipWhenLabel", "key", "keys", "tempoVersion", "limits", "ratchet", "secrets"},
      report);
  TextRule rule;
  rule.format = TextFormat::config;
  read_rule(section, inherited, {kube::Operation::create, kube::Operation::update}, rule);
  rule.keys = read_keys(section);
  if (const auto p = section.find("tempoVersion")) rule.tempo_version = read_version(*p, report);
  if (const auto p = section.find("limits")) rule.limits = read_limits(*p, fields, report);
  if (const auto p = section.find("ratchet")) rule.ratchet = read_bool(*p, report).value_or(true);
  if (const auto p = section.find("secrets"))
    rule.wants_secrets = read_bool(*p, report).value_or(false);
  return rule;
}

}  // namespace tempo_admission::policy
