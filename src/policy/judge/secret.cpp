// Secrets: judged as ConfigMaps are, and then nothing of what is in them is left.
#include "policy/judge/review.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/field_tree.hpp"

namespace tempo_admission::policy {

void forget_values(Diagnostic& what) {
  const FindingInfo* const info = find_finding(what.code);
  what.path = tempo::without_unknown_names(what.path);
  what.message = info == nullptr ? "a problem in a Secret" : info->meaning;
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
