#include "policy/load/rule_readers.hpp"
#include "tempo_admission/tempo/config_contents.hpp"

namespace tempo_admission::policy {
namespace {

Words all_config_paths() {
  static const auto paths = tempo::config_paths();  // the words are views of it
  return {paths.begin(), paths.end()};
}

constexpr LimitedFields fields{.is_field = tempo::is_config_field,
                               .is_section = tempo::is_config_section,
                               .paths = all_config_paths,
                               .read = tempo::read_config_text,
                               .example = "storage.trace.backend",
                               .of_tenants = false};

}  // namespace

TextRule read_config_rule(const Location& location, const InheritedMode& inherited) {
  TextRule rule;
  rule.format = TextFormat::config;
  const Section section = read_rule(
      location, {"key", "keys", "tempoVersion", "limits", "ratchet", "secrets"}, inherited, rule);
  rule.keys = read_keys(section);
  section.read("tempoVersion", rule.tempo_version, read_version);
  section.read("limits", rule.limits, read_limits, fields);
  section.read("ratchet", rule.ratchet, read_bool);
  section.read("secrets", rule.wants_secrets, read_bool);
  return rule;
}

}  // namespace tempo_admission::policy
