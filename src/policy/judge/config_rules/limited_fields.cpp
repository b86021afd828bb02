// Picks the fields of a tempo.yaml that a limit of the policy is about, and presents them as a
// tenant's entry. A placeholder is a ${VARIABLE} whose value only Tempo's environment knows.
#include "policy/judge/config_rules/limited_fields.hpp"

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "policy/judge/files/readings.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

bool asks_whether_set(const Limit& limit) {
  return limit.is_section || limit.required || limit.forbidden;
}

}  // namespace

ConfigFields fields_at(const tempo::Tenant& contents, std::string_view path) {
  ConfigFields fields;
  for (const auto& field : contents.fields)
    if (is_at_or_below(field.path, path)) fields.push_back(&field);
  return fields;
}

ConfigFields open_places_at(const tempo::Tenant& contents, std::string_view path) {
  ConfigFields places;
  for (const auto& placeholder : contents.placeholders)
    if (placeholder.path.empty() || is_at_or_below(path, placeholder.path) ||
        is_at_or_below(placeholder.path, path))
      places.push_back(&placeholder);
  return places;
}

std::optional<tempo::Field> implied_field(const tempo::ConfigContents& contents,
                                          std::string_view path) {
  for (const auto& field : contents.zeroed)
    if (field.path == path)
      return tempo::Field{.path = field.path, .value = shown_as_null(field.value)};
  auto field = tempo::config_default(path, contents.version);
  if (!field) return field;
  auto& text = field->value.text;
  text = text.empty() ? "not set" : text + " (the default)";
  return field;
}

tempo::Tenant part_under(const Limit& limit, const ReadConfig& config, Variables variables) {
  tempo::Tenant part;
  part.name = config.as_tenant.name;
  for (const auto* field : fields_at(config.as_tenant, limit.path)) {
    const bool is_from_env = field->value.has_placeholder && variables == Variables::expanded;
    auto& copy = (is_from_env ? part.placeholders : part.fields).emplace_back(*field);
    copy.value.has_placeholder = is_from_env;
  }
  if (const auto open_places = open_places_at(config.as_tenant, limit.path); !open_places.empty())
    part.placeholders.push_back(*open_places.front());
  // The check for entries does not know the sections of tempo.yaml, so a placeholder inside the
  // limited section counts as one for the whole section.
  for (auto& placeholder : part.placeholders)
    if (limit.is_section && is_at_or_below(placeholder.path, limit.path))
      placeholder.path = limit.path;
  if (part.fields.empty() && part.placeholders.empty() && !asks_whether_set(limit))
    if (auto field = implied_field(config.contents, limit.path))
      part.fields.push_back(*std::move(field));
  return part;
}

std::uint64_t steps_for_config_limit(const Limit& limit, const tempo::Tenant& part) {
  constexpr std::uint64_t instructions_per_limit = 50'000;  // This is rounded up.
  return steps_of(instructions_per_limit) + steps_for_limits({limit}, {&part, 1});
}

}  // namespace tempo_admission::policy
