// Warns of problems that only tempo.yaml and the overrides file together show, if one of them is in
// another ConfigMap, the neighbour. The writer may have no right to read that ConfigMap, so the
// warnings quote nothing of it.
#include "policy/judge/rules_for_both/neighbour_warnings.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/object_files.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_warnings_beside = 20;

// Returns whether the review of the distributor's workload gives this warning instead. That is so
// for a metrics generator without processors at a first install: the two ConfigMaps are created at
// once and may not see each other, while the workload comes after both.
bool is_left_to_workload(const Review& review, const Diagnostic& warning) {
  return warning.detail == Detail::lacks_processors && !review.request.old_object.present() &&
         std::ranges::count(review.model.rollouts, workload_group, &RolloutRule::group) > 0;
}

Diagnostics findings_of_pair(const ObjectFiles& files, const ConfigMapUnderRule& config_map) {
  Neighbour& neighbour = *config_map.review.neighbour;
  if (!files.has_config() || files.is_unreadable() || files.is_refused() ||
      !neighbour.is_paired_for(files.config()->effective().value(tempo::overrides_path_field)))
    return {};
  Diagnostics warnings = check_both_files({.collector = config_map.findings.collector(),
                                           .config = *files.config(),
                                           .tenants = files.tenants().tenants,
                                           .key = files.key_of(TextFormat::overrides)},
                                          neighbour.effort);
  std::erase_if(warnings, [&](const Diagnostic& warning) {
    return is_left_to_workload(config_map.review, warning);
  });
  return warnings;
}

// Replaces all that could quote the neighbour with general words. A tenant of the neighbour is
// identified only by its line.
void hide_neighbour(const Review& review, Diagnostic& warning) {
  const std::string name = in_quotes(review.neighbour->name);
  warning.message = meaning_of(warning);
  warning.hint = advice_for(warning.detail);
  if (warning.hint.empty())
    warning.hint = "for details, run: " + scan_command(review.request.namespace_name).text();
  warning.edits.clear();
  warning.offending_value.clear();
  // Positions and tenants refer to the overrides file, so they stay if that is the reviewed file.
  if (has_config_elsewhere(review)) return;
  if (warning.position.known())
    warning.message.insert(0,
                           "line " + std::to_string(warning.position.line) + " of " + name + ": ");
  warning.position = Position();
  warning.tenant_name.clear();
  warning.path.clear();
}

// Marks the warnings that the stored file had too, and puts the new ones first.
Diagnostics with_old_marked(Diagnostics warnings, const Diagnostics& stored) {
  std::set<std::string> stored_identities;
  for (const Diagnostic& warning : stored)
    stored_identities.insert(identity_across_states(warning));
  for (Diagnostic& warning : warnings)
    warning.is_old = stored_identities.contains(identity_across_states(warning));
  std::ranges::stable_sort(warnings, {}, &Diagnostic::is_old);
  return warnings;
}

// Returns whether the rule selects the one of Tempo's two files that the neighbour does not hold.
bool complements_neighbour(const ConfigMapUnderRule* config_map) {
  const Neighbour* neighbour = config_map->review.neighbour;
  return neighbour != nullptr && config_map->is_selected && !config_map->review.is_of_copy &&
         config_map->rule.format == (has_config_elsewhere(config_map->review)
                                         ? TextFormat::overrides
                                         : TextFormat::config);
}

}  // namespace

void warn_beside_neighbour(std::span<ConfigMapUnderRule* const> evaluations) {
  const auto match = std::ranges::find_if(evaluations, complements_neighbour);
  if (match == evaluations.end()) return;
  const ConfigMapUnderRule& config_map = **match;
  Neighbour& neighbour = *config_map.review.neighbour;
  const ObjectFile written =
      file_under(&config_map, config_map.readings.after, &ConfigMapUnderRule::new_version);
  const ObjectFile stored =
      file_under(&config_map, config_map.readings.before, &ConfigMapUnderRule::stored_version);
  if (written.text == nullptr || (stored.text != nullptr && stored.text->is_same(*written.text)))
    return;

  NeighbourFile& file = neighbour_file(config_map.review, config_map.readings.after);
  if (file.text == nullptr) return;
  const ObjectFiles neighbour_only = ObjectFiles(ObjectFile(), ObjectFile())
                                         .beside({.rule = &neighbour.rule,
                                                  .readings = &file.readings,
                                                  .version = &file.version,
                                                  .text = file.text});
  Diagnostics warnings = findings_of_pair(neighbour_only.beside(written), config_map);
  if (!warnings.empty() && stored.text != nullptr)
    warnings = with_old_marked(std::move(warnings),
                               findings_of_pair(neighbour_only.beside(stored), config_map));
  if (neighbour.effort.is_spent()) return;

  for (Diagnostic& warning : warnings) {
    if (neighbour.warnings.findings.size() == max_warnings_beside) return;
    if (config_map.findings.collector().suppresses(warning)) continue;
    hide_neighbour(config_map.review, warning);
    config_map.findings.collector().add({.rule = config_map.rule.name,
                                         .mode = config_map.rule.mode,
                                         .key = written.text->key,
                                         .what = std::move(warning),
                                         .evidence = {Evidence::advice}},
                                        neighbour.warnings);
  }
}

}  // namespace tempo_admission::policy
