// The stage of a review in which each rule checks its own kind of file, and the result of that
// stage.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/selecting_rules.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "policy/verdict/rule_result.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// A finding of a later check, which is reported under one of the rules that have checked a file.
struct AssignedFinding {
  std::size_t rule_index = 0;
  Finding finding;
  Handling handling = {};
};

// The rules that have checked the object's files, with their findings. It also knows which rule is
// responsible for which file. A check that takes it as a constant cannot change any finding.
class CheckedFiles {
 public:
  [[nodiscard]] const Review& review() const { return rules_.review; }
  [[nodiscard]] FilesOfWrite& files() const { return rules_.files; }

  // Returns the rules that have checked a file, in the order of the policy.
  [[nodiscard]] std::span<const ConfigMapUnderRule* const> evaluations() const {
    return evaluations_;
  }
  // Returns the rule that is responsible for this kind of file, or null if no rule has checked one.
  // That is the first rule that also selects the stored object, or else the first rule.
  [[nodiscard]] const ConfigMapUnderRule* find_rule_evaluation(TextFormat format) const;
  [[nodiscard]] TempoFile get_from_reviewed_object(TextFormat format, Side side) const;
  [[nodiscard]] FileChange get_from_reviewed_object() const;
  // Returns the file from the reviewed object if a rule checks it there, else from the fetched
  // ConfigMap, else from the caller's `Setup`.
  [[nodiscard]] TempoFile find(TextFormat format, Side side) const;

  [[nodiscard]] TenantFindings& findings_of(const ConfigMapUnderRule& evaluation);
  void add(std::vector<AssignedFinding> findings);
  // Returns the result of each selected rule, in the order of the policy. The files stay available,
  // but no finding can be added afterwards.
  [[nodiscard]] std::vector<RuleResult> close();

 private:
  friend CheckedFiles check_each_file(SelectedRules rules);
  explicit CheckedFiles(SelectedRules rules);

  SelectedRules rules_;
  std::vector<const ConfigMapUnderRule*> evaluations_;  // These point into `rules_`.
};

// Runs the selected rules, and then the rules that recognize an unlabelled object by its files.
// They share one budget, so the rules that can refuse the write come first.
[[nodiscard]] CheckedFiles check_each_file(SelectedRules rules);

}  // namespace tempo_admission::policy
