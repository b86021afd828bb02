#include "policy/judge/config_map_under_rule.hpp"

#include <algorithm>
#include <iterator>

namespace tempo_admission::policy {

void ConfigMapUnderRule::choose_versions() {
  const VersionFacts facts{.settings = model.tempo, .setup = review.setup, .terms = review.terms};
  new_version = choose_version(facts, rule, is_selected ? request.object : request.old_object);
  const bool has_stored = was_selected || (is_unlabelled && request.old_object.present());
  stored_version = has_stored ? choose_version(facts, rule, request.old_object) : new_version;
  decision.tempo_version = new_version.version;
  decision.tempo_version_from = new_version.from;
  if (new_version.is_foreign) findings.withhold_edits();
  const auto& doubt = new_version.doubt;
  if (!doubt || !is_selected) return;
  const bool is_old = was_selected && rule.ratchet && stored_version.doubt &&
                      stored_version.doubt->message == doubt->message;
  findings.note_old_if(is_old && doubt->severity == Severity::error, rule.keys.front(), *doubt);
}

void ConfigMapUnderRule::note_lowered() {
  findings.note_all(rule.keys.front(), check_lowered(model.tempo, stored_version, new_version));
}

void ConfigMapUnderRule::judge_diff(FileDiff& diff) {
  check_changes(rule, diff, request, announced(), findings, readings.after.effort());
  std::ranges::move(diff.changes, std::back_inserter(decision.changes));
}

void ConfigMapUnderRule::judge_leaving(const WayOfLeaving& way,
                                       const std::optional<std::vector<std::string>>& tenants) {
  findings.note_all(rule.keys.front(), check_leaving(rule, way, tenants, request, announced()));
}

}  // namespace tempo_admission::policy
