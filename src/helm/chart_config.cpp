#include "helm/chart_config.hpp"

#include <ranges>
#include <span>
#include <utility>

#include <algorithm>
#include <string>
#include "helm/chart_data.hpp"
#include "helm/passage.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/scalar.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {
namespace {

// Parses a string value again as YAML. A template prints a string without its quotes, so "3200"
// becomes a number.
void reparse_string_as_yaml(Value& value) {
  const std::string text(string_of(&value));
  if (value.scalar == yaml::Scalar(std::string())) value.scalar = yaml::Null();
  if (text.empty() || text.find("{{") != std::string::npos) return;
  const auto document = yaml::read_as_go_v2(text);
  if (document.outcome() != yaml::GoOutcome::accepted || !document.document().root()) return;
  auto parsed = yaml::to_value(document.document().root(), {}, value.text);
  if (!parsed) return;
  clear_source_positions(*parsed);
  parsed->source = value.source;
  value = *std::move(parsed);
}

Value replace_placeholders_with_values(Value field, const ChartValues& values, Passage& passage) {
  for (Value& item : field.items)
    item = replace_placeholders_with_values(std::move(item), values, passage);
  for (Member& member : field.members)
    member.value = replace_placeholders_with_values(std::move(member.value), values, passage);
  const auto source = source_of(field);
  if (source.empty()) return field;
  Value value = values.at(source);
  if (!passage.pass(value, "")) return {};
  if (!string_of(&field).starts_with("==")) reparse_string_as_yaml(value);
  return value;
}

std::string_view path_in(std::string_view condition) {
  return condition.substr(0, condition.find_first_of("=?"));
}

// Returns the user's key that satisfies one of the field's conditions, or null if only chart
// defaults do.
const Member* find_user_key_enabling_field(const ChartField& field, const Value& users) {
  for (const std::string_view condition : field.conditions)
    if (const Member* user_key = member_at(users, path_in(condition))) return user_key;
  return nullptr;
}

// Returns whether setting the field at `path` would mix the two formats of overrides, which Tempo
// refuses to load. That happens if `path` is under `overrides.defaults` and an old chart writes a
// tenant limit in the legacy flat format.
bool would_mix_overrides_formats(std::string_view path, const ChartValues& values,
                                 std::span<const ChartField> fields) {
  const auto flat =
      std::ranges::find(fields, "overrides.metrics_generator_processors", &ChartField::path);
  return path.starts_with("overrides.defaults") && flat != fields.end() &&
         values.hold(flat->conditions);
}

}  // namespace

std::string_view source_of(const Value& field) {
  const auto text = string_of(&field);
  return text.starts_with('=') ? text.substr(text.find_first_not_of('=')) : std::string_view();
}

// Searches `fields` backwards, because later fields are merged over earlier ones.
ValuesKey find_values_key(std::string_view path, const ChartValues& values,
                          std::span<const ChartField> fields) {
  if (would_mix_overrides_formats(path, values, fields)) return {};
  const std::string structured = std::string(structured_config_key) + '.' + std::string(path);
  ValuesKey fallback{values.release->reads(structured) ? structured : ""};
  if (member_at(*values.users, fallback.path) != nullptr) return fallback;
  for (const ChartField& field : std::views::reverse(fields)) {
    if (!(std::string(path) + '.').starts_with(std::string(field.path) + '.')) continue;
    const auto source = source_of(*field.value);
    const auto unmet = std::ranges::find_if(field.conditions, [&](std::string_view condition) {
      return path_in(condition) != source && !values.hold({condition});
    });
    const auto key = std::string(source).append(path.substr(field.path.size()));
    if (unmet == field.conditions.end()) {
      if (!source.empty() && values.release->reads(key)) return {key};
    } else if (unmet->ends_with(".enabled") && !unmet->starts_with('!')) {
      fallback = {std::string(*unmet), true};
    }
  }
  return fallback;
}

Value chart_config(const ChartValues& values, std::span<const ChartField> fields,
                   Passage& passage) {
  Value config{.kind = NodeKind::mapping, .members = {}};
  for (const ChartField& field : fields) {
    if (!values.hold(field.conditions)) continue;
    Member& member =
        make_member(config, field.path, find_user_key_enabling_field(field, *values.users));
    const auto text = member.value.text;
    overlay(member.value, replace_placeholders_with_values(*field.value, values, passage),
            Nulls::replace);
    if (const Member* user_key = member_at(*values.users, source_of(*field.value)))
      member.written = user_key->written;
    else if (!member.value.source)
      member.value.text = text;
  }
  return config;
}

yaml::Value ChartValues::at(std::string_view path) const {
  yaml::Value value;
  if (const auto* chart_default = find_path(release->defaults, path)) value = *chart_default;
  if (const auto* user_value = find_path(*users, path)) overlay(value, *user_value, Nulls::remove);
  return value;
}

bool ChartValues::hold(const Conditions& conditions) const {
  return std::ranges::all_of(conditions, [this](std::string_view condition) {
    const bool is_negated = condition.starts_with('!');
    if (is_negated) condition.remove_prefix(1);
    const auto equals = condition.find('=');
    const yaml::Value value = at(path_in(condition));
    if (condition.ends_with('?')) return is_null(value) == is_negated;
    const bool holds = equals == std::string_view::npos
                           ? is_true(&value)
                           : string_of(&value) == condition.substr(equals + 1);
    return holds != is_negated;
  });
}

}  // namespace tempo_admission::helm
