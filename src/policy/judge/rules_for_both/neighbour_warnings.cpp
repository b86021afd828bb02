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

// Returns whether the policy has a rule for Tempo's workloads, such as Deployments.
bool policy_reviews_workloads(const Model& policy_model) {
  return std::ranges::any_of(policy_model.rollouts,
                             [](const RolloutRule& rule) { return rule.group == workload_group; });
}

// The warning "the metrics-generator has no processors" is also given when Tempo's workloads are
// reviewed. At a first install that review is more reliable, because both ConfigMaps exist by then.
// This returns whether to drop the warning here, so that the user does not get it twice.
bool is_left_to_workload(const Review& review, const Diagnostic& warning) {
  if (warning.detail != Detail::lacks_processors) return false;
  const bool is_creation = !review.request.old_object.present();
  return is_creation && policy_reviews_workloads(review.model);
}

// Returns tempo.yaml and the overrides file as a pair. The neighbour supplies one of the two, and
// `reviewed` is the other.
ObjectFiles pair_with_neighbour(const ObjectFile& reviewed, const Neighbour& neighbour,
                                const ObjectFile& fetched) {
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
  // The position, the tenant and the path refer to the overrides file. They need hiding only if
  // that file is the neighbour's.
  const bool neighbour_holds_overrides = !has_config_elsewhere(review);
  if (!neighbour_holds_overrides) return;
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
  const bool neighbour_holds_config = has_config_elsewhere(review);
  const TextFormat written_format =
      neighbour_holds_config ? TextFormat::overrides : TextFormat::config;
  return evaluation->rule.format == written_format;
}

// Adds the warnings to `neighbour.warnings`, which the user gets at the end of the review.
void keep_neighbour_warnings(Diagnostics warnings, const ObjectFile& written,
                             const ConfigMapUnderRule& config_map) {
  constexpr std::size_t max_neighbour_warnings = 20;
  Decision& kept_warnings = config_map.review.neighbour->warnings;
  // The collector applies the policy's suppressions and severities.
  const auto& collector = config_map.findings.collector();
  for (Diagnostic& warning : warnings) {
    if (kept_warnings.findings.size() == max_neighbour_warnings) return;
    if (collector.suppresses(warning)) continue;
    hide_neighbour(config_map.review, warning);
    // Advice never refuses a write, whatever the rule's mode is.
    collector.add({.rule = config_map.rule.name,
                   .mode = config_map.rule.mode,
                   .key = written.text->key,
                   .what = std::move(warning),
                   .evidence = {Evidence::advice}},
                  kept_warnings);
  }
}

}  // namespace

// Checks the written file together with the neighbour's file, if the write changes the file.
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
  // The neighbour's file is parsed like the written file: with or without expanding ${VARIABLES}.
  const ObjectFile fetched = file_of_neighbour(config_map.review, config_map.readings.after);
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
