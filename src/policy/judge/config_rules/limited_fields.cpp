// The function that checks limits, check_limits(), takes a tenant's entry of the overrides file
// (tempo::Tenant). To reuse that function, this file picks the limited fields of tempo.yaml, and
// presents them as such an entry.
//
// A placeholder is a ${VARIABLE}, whose value only Tempo's environment knows. It may be the value
// of one field. It may also be an "open place", where it can expand to any fields of a section, as
// in `storage: ${STORAGE}`.
#include "policy/judge/config_rules/limited_fields.hpp"

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "policy/judge/files/readings.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the policy's limit is about the presence of a field rather than its value. Only
// the file counts for such a limit, and Tempo's built-in defaults do not.
bool requires_or_forbids_field(const Limit& limit) {
  return limit.is_section || limit.required || limit.forbidden;
}

}  // namespace

// Returns the field at this path, or all fields that the file sets in the section at this path.
ConfigFields fields_at(const tempo::Tenant& file, std::string_view path) {
  ConfigFields fields;
  for (const auto& field : file.fields)
    if (is_at_or_below(field.path, path)) fields.push_back(&field);
  return fields;
}

// Returns the variables that replace a whole section, and so may set a field at or below `path`.
ConfigFields open_places_at(const tempo::Tenant& file, std::string_view path) {
  ConfigFields open_places;
  for (const auto& placeholder : file.placeholders) {
    const bool is_at_top_level = placeholder.path.empty();
    if (is_at_top_level || is_at_or_below(path, placeholder.path) ||
        is_at_or_below(placeholder.path, path))
      open_places.push_back(&placeholder);
  }
  return open_places;
}

// Returns the value that Tempo uses for a field to which the file gives no value, or nullopt if the
// field has no default. The value's `text` is worded for messages.
std::optional<tempo::Field> implied_field(const tempo::ConfigContents& contents,
                                          std::string_view path) {
  // A YAML null in place of a field or of its section replaces the default with zero. Messages show
  // both what was written and what it means, as in "null (0s)".
  for (const auto& field : contents.zeroed)
    if (field.path == path)
      return tempo::Field{.path = field.path, .value = shown_as_null(field.value)};
  auto field = tempo::config_default(path, contents.version);
  if (!field) return std::nullopt;
  auto& text = field->value.text;
  text = text.empty() ? "not set" : text + " (the default)";
  return field;
}

// Returns the fields of tempo.yaml that the policy's `limit` constrains, wrapped as a tenant's
// entry. Known values go into the entry's `fields`, and ${VARIABLES} into its `placeholders`.
tempo::Tenant part_under(const Limit& limit, const ReadConfig& config, Variables variables) {
  const tempo::Tenant& whole_file = config.as_tenant;
  tempo::Tenant part;
  part.name = whole_file.name;
  for (const auto* field : fields_at(whole_file, limit.path)) {
    // Unless Tempo expands variables, "${NAME}" is ordinary text.
    const bool is_from_env = field->value.has_placeholder && variables == Variables::expanded;
    auto& copy = (is_from_env ? part.placeholders : part.fields).emplace_back(*field);
    copy.value.has_placeholder = is_from_env;
  }
  // A variable such as `storage: ${STORAGE}` may set the constrained field. Adding the first such
  // variable is enough to show that the value is unknown.
  if (const auto open_places = open_places_at(whole_file, limit.path); !open_places.empty())
    part.placeholders.push_back(*open_places.front());
  // If the limit is on a whole section, each variable inside it is given the section's path.
  // check_limits() could not relate the two otherwise, because it does not know the sections of
  // tempo.yaml.
  for (auto& placeholder : part.placeholders)
    if (limit.is_section && is_at_or_below(placeholder.path, limit.path))
      placeholder.path = limit.path;
  const bool is_omitted = part.fields.empty() && part.placeholders.empty();
  if (is_omitted && !requires_or_forbids_field(limit))
    if (auto field = implied_field(config.contents, limit.path))
      part.fields.push_back(*std::move(field));
  return part;
}

// Returns the cost of checking these fields of tempo.yaml against the policy's limit.
std::uint64_t steps_for_config_limit(const Limit& limit, const tempo::Tenant& part) {
  constexpr std::uint64_t instructions_per_limit = 50'000;  // This is an upper bound.
  return steps_of(instructions_per_limit) + steps_for_limits({limit}, {&part, 1});
}

}  // namespace tempo_admission::policy
