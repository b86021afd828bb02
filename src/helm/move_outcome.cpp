#include "helm/move_outcome.hpp"

#include <string>

#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {
namespace {

// Returns the path in tempo.yaml to which the chart copies this key, or "" if there is none.
std::string config_field_for_values_key(const std::string& key, const ChartRelease& release) {
  if (const std::string prefix = std::string(structured_config_key) + '.'; key.starts_with(prefix))
    return key.substr(prefix.size());
  for (const ChartField& field : release.fields) {
    const std::string source(source_of(*field.value));
    if (!source.empty() && (key + '.').starts_with(source + '.'))
      return std::string(field.path) + key.substr(source.size());
  }
  return {};
}

void merge_member_outcome(const std::string& key, const MoveOutcome& member_outcome,
                          MoveOutcome& outcome) {
  outcome.takes_effect |= member_outcome.takes_effect;
  if (member_outcome.is_refused)
    outcome.unknown_fields.push_back(key);
  else
    for (const std::string& field : member_outcome.unknown_fields)
      outcome.unknown_fields.push_back(path_below(key, field));
}

}  // namespace

MoveOutcome predict_move_outcome(const Value& value, const std::string& new_key,
                                 const ChartRelease& release, HasField has_field,
                                 FieldTakes field_takes) {
  if (!release.reads(new_key)) return {};
  const auto works_if = [](bool fits) {
    return MoveOutcome{.takes_effect = fits, .is_refused = !fits};
  };
  // Both charts pass `config` to Helm's `tpl`, which fails on anything but a string.
  if (new_key == "config") return works_if(value.members.empty() && value.items.empty());
  const std::string field = config_field_for_values_key(new_key, release);
  if (has_field(field, release.tempo))
    return works_if(is_null(value) || field_takes(field, value.kind, release.tempo));
  // Accept any field below `overrides`. Tenant limits have a legacy and a current format, and
  // has_field() knows only one of them.
  if (value.members.empty())
    return works_if(field.empty() || field.starts_with("overrides.") ||
                    field_takes(field, value.kind, release.tempo));
  MoveOutcome outcome;
  for (const Member& member : value.members)
    merge_member_outcome(member.key,
                         predict_move_outcome(member.value, path_below(new_key, member.key),
                                              release, has_field, field_takes),
                         outcome);
  outcome.is_refused = !outcome.takes_effect && !outcome.unknown_fields.empty();
  return outcome;
}

}  // namespace tempo_admission::helm
