#include "policy/judge/rules_for_both/neighbour_warnings.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the policy has a rule for Tempo's workloads, such as Deployments.
bool policy_reviews_workloads(const Model& policy_model) {
  return std::ranges::any_of(policy_model.rollouts,
                             [](const RolloutRule& rule) { return rule.group == workload_group; });
}

// Returns whether to drop the warning here, because the review of Tempo's workloads will give it
// too. This applies to "the metrics-generator has no processors" at a first install. The workloads'
// review is more reliable then, because both ConfigMaps exist by that time.
bool is_reported_by_workload_review(const Review& review, const Diagnostic& warning) {
  if (warning.detail != Detail::lacks_processors) return false;
  const bool is_creation = !review.request.old_object.present();
  return is_creation && policy_reviews_workloads(review.model);
}

// Returns the problems that the two files have together, or none if Tempo would not load both.
Diagnostics check_file_pair(const FilePair& files, const ConfigMapUnderRule& config_map) {
  const ReadConfig* config = files.config.config();
  if (config == nullptr || files.is_unreadable() || files.is_refused() ||
      !config_map.files.is_same_installation(*config))
    return {};
  Diagnostics warnings = check_both_files({.collector = config_map.findings.collector(),
                                           .config = *config,
                                           .tenants = files.overrides.tenants().tenants,
                                           .key = files.overrides.key},
                                          config_map.review.neighbour->effort);
  std::erase_if(warnings, [&](const Diagnostic& warning) {
    return is_reported_by_workload_review(config_map.review, warning) ||
           config_map.findings.collector().suppresses(warning);
  });
  return warnings;
}

// Returns whether the warning says that a tenant's entry does not inherit the defaults, and those
// defaults are in a fetched tempo.yaml.
bool is_about_defaults_not_inherited(const Review& review, const Diagnostic& warning) {
  return warning.code == code::configmap_defaults_lost.code && has_config_elsewhere(review);
}

// Returns the warning in words that cannot quote the fetched ConfigMap.
Diagnostic without_details_of_neighbour(const Review& review, const Diagnostic& warning) {
  Diagnostic hidden = has_config_elsewhere(review)
                          ? hidden_for_fetched_config(warning)
                          : hidden_for_fetched_overrides(warning, review.neighbour->name);
  hidden.advises_scan = hidden.hint.empty();
  if (hidden.advises_scan)
    hidden.hint = "for details, run: " + scan_command(review.request.namespace_name).text();
  return hidden;
}

// Marks the warnings that the stored file had too, and puts the new ones first.
Diagnostics mark_preexisting_warnings(Diagnostics warnings, const Diagnostics& stored_warnings) {
  std::set<std::string> stored_identities;
  for (const Diagnostic& warning : stored_warnings)
    stored_identities.insert(identity_across_states(warning));
  for (Diagnostic& warning : warnings)
    warning.is_old = stored_identities.contains(identity_across_states(warning));
  std::ranges::stable_sort(warnings, {}, &Diagnostic::is_old);
  return warnings;
}

// Returns the first few warnings. The user is not told how many were omitted or suppressed, because
// that would reveal how many tenants the fetched ConfigMap has.
std::vector<AssignedFinding> redacted_cross_file_warnings(const Diagnostics& warnings,
                                                          const TempoFile& new_file,
                                                          const ConfigMapUnderRule& config_map) {
  constexpr std::size_t max_neighbour_warnings = 20;
  std::vector<AssignedFinding> findings;
  std::set<std::tuple<std::string, Detail, bool>> reported_kinds;
  for (const Diagnostic& warning : warnings) {
    // If the overrides were fetched, their tenants and fields are redacted. Warnings of one kind
    // would then differ only in their line numbers, so only the first is reported.
    const bool is_repeat =
        !reported_kinds.emplace(warning.code, warning.detail, warning.is_old).second;
    if (is_repeat && !has_config_elsewhere(config_map.review)) continue;
    if (findings.size() == max_neighbour_warnings) break;
    // `Evidence::advice` keeps the finding a warning, whatever the rule's mode is.
    findings.push_back({config_map.rule_index(),
                        {.mode = config_map.rule.mode,
                         .key = new_file.text->key,
                         .what = without_details_of_neighbour(config_map.review, warning),
                         .evidence = {Evidence::advice, Evidence::fetched_file}}});
  }
  return findings;
}

}  // namespace

// If the write changes the file, checks it together with Tempo's other file in the fetched
// ConfigMap.
std::vector<AssignedFinding> check_beside_neighbour(const CheckedFiles& checked,
                                                    const Neighbour& neighbour) {
  const ConfigMapUnderRule* evaluation =
      checked.find_rule_evaluation(other_tempo_file_format(neighbour.rule.format));
  if (evaluation == nullptr || !evaluation->is_selected) return {};
  const ConfigMapUnderRule& config_map = *evaluation;
  // A preflight copy is a trial ConfigMap that shows whether the real write would be refused. If
  // the copy passes, the warnings are left for the real write. If the copy is refused, no real
  // write follows, so the warnings about entries that lack the defaults are given now.
  const bool is_copy = config_map.review.is_of_copy;
  if (is_copy && config_map.findings.refusals().empty()) return {};
  const auto [before, after] = checked.get_from_reviewed_object();
  const TempoFile& new_file = after.file(config_map.rule.format);
  const TempoFile& stored_file = before.file(config_map.rule.format);
  if (!new_file.is_present() || stored_file.has_same_text(new_file)) return {};
  const TempoFile fetched = checked.files().in_neighbour(neighbour.rule.format);
  if (!fetched.is_present()) return {};
  Diagnostics warnings = check_file_pair(after.with_file(fetched), config_map);
  std::erase_if(warnings, [&](const Diagnostic& warning) {
    return is_copy && !is_about_defaults_not_inherited(config_map.review, warning);
  });
  if (!warnings.empty() && stored_file.is_present())
    warnings = mark_preexisting_warnings(std::move(warnings),
                                         check_file_pair(before.with_file(fetched), config_map));
  // If the checks ran out of CPU budget, their result is incomplete and is dropped.
  if (neighbour.effort.is_spent()) return {};
  return redacted_cross_file_warnings(warnings, new_file, config_map);
}

void replace_advice_to_scan(ReviewResult& result) {
  if (std::ranges::none_of(result.findings, denies)) return;
  for (Finding& finding : result.findings) {
    if (!finding.what.advises_scan) continue;
    finding.what.hint = finding.what.code == code::configmap_other_key.code
                            ? "add the rule that tempo-admission check prints for it"
                            : "for details, give both ConfigMaps to tempo-admission check";
  }
}

}  // namespace tempo_admission::policy
