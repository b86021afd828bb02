// Some problems show only in tempo.yaml and the overrides file together, such as a tenant that uses
// a forwarder which tempo.yaml does not define. This file warns of them when the written ConfigMap
// has one of the files, and the other file is in a ConfigMap that the webhook has fetched, the
// neighbour. The writer may have no right to read the neighbour, so the warnings quote none of it.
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

// Returns tempo.yaml and the overrides file as a pair. The neighbour supplies one of the two, and
// `reviewed` is the other.
ObjectFiles pair_with_neighbour(const ObjectFile& reviewed, const Neighbour& neighbour,
                                NeighbourFile& file) {
  const ObjectFile fetched{.rule = &neighbour.rule,
                           .readings = &file.readings,
                           .version = &file.version,
                           .text = file.text};
  return neighbour.rule.format == TextFormat::config ? ObjectFiles(fetched, reviewed)
                                                     : ObjectFiles(reviewed, fetched);
}

// Returns the problems that the two files have together, or none if Tempo would not load both.
Diagnostics findings_of_pair(const ObjectFiles& files, const ConfigMapUnderRule& config_map) {
  if (!files.has_config() || files.is_unreadable() || files.is_refused()) return {};
  // The neighbour is often guessed from its name. The path of the overrides file in tempo.yaml can
  // show that the guess is wrong, because Tempo gets its overrides from elsewhere.
  Neighbour& neighbour = *config_map.review.neighbour;
  const bool is_of_same_tempo =
      neighbour.is_paired_for(files.config()->effective().value(tempo::overrides_path_field));
  if (!is_of_same_tempo) return {};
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
  // Positions and tenants refer to the overrides file, and the writer of that file may see them.
  const bool is_overrides_file_written = has_config_elsewhere(review);
  if (is_overrides_file_written) return;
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

// An evaluation is one policy rule's check of the written ConfigMap. This returns whether the rule
// selects the ConfigMap, and is for the kind of file that the neighbour does not hold.
bool complements_neighbour(const ConfigMapUnderRule* evaluation) {
  const Review& review = evaluation->review;
  if (review.neighbour == nullptr || !evaluation->is_selected) return false;
  const TextFormat written_format =
      has_config_elsewhere(review) ? TextFormat::overrides : TextFormat::config;
  return evaluation->rule.format == written_format;
}

// These two return the rule's file in the new and in the stored ConfigMap. Each file comes with the
// parser of that object (`readings`), and with the version of Tempo for which it is parsed.
ObjectFile file_after_write(const ConfigMapUnderRule& config_map) {
  return file_under(&config_map, config_map.readings.after, &ConfigMapUnderRule::new_version);
}

ObjectFile file_before_write(const ConfigMapUnderRule& config_map) {
  return file_under(&config_map, config_map.readings.before, &ConfigMapUnderRule::stored_version);
}

// Puts the warnings into `neighbour.warnings`, which joins the decision at the end of the review.
// The rule's own findings would be the wrong place: they may be found twice, with and without
// ${VARIABLES} expanded, and then compared. These warnings are found once, and hold in both cases.
void keep_neighbour_warnings(Diagnostics warnings, const ObjectFile& written,
                             const ConfigMapUnderRule& config_map) {
  Neighbour& neighbour = *config_map.review.neighbour;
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

}  // namespace

void warn_beside_neighbour(std::span<ConfigMapUnderRule* const> evaluations) {
  const auto match = std::ranges::find_if(evaluations, complements_neighbour);
  if (match == evaluations.end()) return;
  const ConfigMapUnderRule& config_map = **match;
  // A deployment tool can create a copy of a ConfigMap, to learn whether the real write would be
  // refused. These warnings never refuse, and are left to the real write.
  if (config_map.review.is_of_copy) return;
  const ObjectFile written = file_after_write(config_map);
  const ObjectFile stored = file_before_write(config_map);
  if (written.text == nullptr || (stored.text != nullptr && stored.text->is_same(*written.text)))
    return;

  const Neighbour& neighbour = *config_map.review.neighbour;
  NeighbourFile& fetched = neighbour_file(config_map.review, config_map.readings.after);
  if (fetched.text == nullptr) return;
  const auto findings_with = [&](const ObjectFile& reviewed) {
    return findings_of_pair(pair_with_neighbour(reviewed, neighbour, fetched), config_map);
  };
  Diagnostics warnings = findings_with(written);
  if (!warnings.empty() && stored.text != nullptr)
    warnings = with_old_marked(std::move(warnings), findings_with(stored));
  // The checks stop halfway if they use up their budget of work, and their result is then dropped.
  if (neighbour.effort.is_spent()) return;
  keep_neighbour_warnings(std::move(warnings), written, config_map);
}

}  // namespace tempo_admission::policy
