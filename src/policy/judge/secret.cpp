// Secrets: judged as ConfigMaps are, and then nothing of what is in them is left.
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/field_tree.hpp"

namespace tempo_admission::policy {

std::string_view meaning_of(const Diagnostic& what) {
  if (what.detail == Detail::escapes_disabled_compaction) return escapes_disabled_compaction;
  const FindingInfo* const info = find_finding(what.code);
  return info == nullptr ? "a problem in a Secret" : info->meaning;
}

void forget_values(Diagnostic& what) {
  what.path = tempo::without_unknown_names(what.path);
  what.message = meaning_of(what);
  what.hint.clear();
  if (!what.edits.empty() || !what.no_edits_because.empty())
    what.no_edits_because = "a Secret is never edited";
  what.edits.clear();
}

void judge_secret(const Review& review, Decision& decision) {
  judge_config_map(review, decision);
  for (auto& finding : decision.findings) {
    forget_values(finding.what);
    finding.confirmation.clear();
  }
  for (auto& suppressed : decision.suppressed) forget_values(suppressed.finding.what);
  decision.changes.clear();
}

}  // namespace tempo_admission::policy
