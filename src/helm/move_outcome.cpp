#include "helm/move_outcome.hpp"

#include <algorithm>
#include <string>

#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/helm/rendering.hpp"

namespace tempo_admission::helm {
namespace {

// Returns the place in tempo.yaml to which the chart copies this key, or "" if there is none.
std::string field_copied_from(const std::string& key, const ChartRelease& release) {
  for (const ChartField& field : release.fields) {
    const std::string source(source_of(*field.value));
    if (!source.empty() && (key + '.').starts_with(source + '.'))
      return std::string(field.path) + key.substr(source.size());
  }
  return {};
}

// A template either prints a value as text, or writes it as YAML.
bool is_printed_as_text(const std::string& key, const ChartRelease& release) {
  return std::ranges::any_of(
      release.fields, [&](const ChartField& field) { return string_of(field.value) == '=' + key; });
}

void add_part(const std::string& key, const MoveOutcome& part, MoveOutcome& whole) {
  whole.takes_effect |= part.takes_effect;
  if (part.is_refused)
    whole.unknown_fields.push_back(key);
  else
    for (const std::string& below : part.unknown_fields)
      whole.unknown_fields.push_back(path_below(key, below));
}

}  // namespace

MoveOutcome outcome_of_move(const Value& value, const std::string& new_key,
                            const ChartRelease& release, HasField has_field) {
  if (!release.reads(new_key)) return {};
  if (value.kind != NodeKind::scalar && is_printed_as_text(new_key, release))
    return MoveOutcome{.is_refused = true};
  const std::string field = field_copied_from(new_key, release);
  // The limits below `overrides` have two formats, and has_field() knows only one of them.
  if (field.starts_with("overrides") || has_field(field, release.tempo))
    return {.takes_effect = true};
  if (value.members.empty())
    return field.empty() ? MoveOutcome{.takes_effect = true} : MoveOutcome{.is_refused = true};
  MoveOutcome outcome;
  for (const Member& member : value.members)
    add_part(member.key,
             outcome_of_move(member.value, path_below(new_key, member.key), release, has_field),
             outcome);
  outcome.is_refused = !outcome.takes_effect && !outcome.unknown_fields.empty();
  return outcome;
}

}  // namespace tempo_admission::helm
