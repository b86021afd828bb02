// Collects the findings of one rule in one ConfigMap, up to a cap that never changes the verdict.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/verdict/limit_codes.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// What is kept of one severity; the rest is counted.
inline constexpr std::size_t max_findings = 100;

class TenantFindings {
 public:
  // The order in which surplus findings are dropped; those that stop Tempo never are.
  enum Weight : std::uint8_t { of_old, of_warning, of_error, heaviest };

  // `cap` raises the number of findings that are kept. All findings get the `shared` evidence.
  TenantFindings(const FindingCollector& collector, const TextRule& rule, std::size_t cap = 0,
                 EvidenceSet shared = {})
      : rule_(rule), cap_(std::max(max_findings, cap)), collector_(collector), shared_(shared) {}

  // Makes room for so many findings in all.
  void reserve(std::size_t count) { noted_.findings.reserve(count); }
  void note(const std::string& key, Diagnostic what, EvidenceSet evidence = {});
  void note_all(const std::string& key, Diagnostics faults);
  // What must not be crowded out by other findings, whatever its severity; a few for each key.
  void note_always(const std::string& key, Diagnostics faults);
  // For a limit in a lower mode than the rule's. Such findings have a cap of their own, so that
  // they crowd out no other. Returns whether there is room for more.
  bool note_in_mode(Mode mode, const std::string& key, Diagnostic what, EvidenceSet evidence = {});
  // Says that the file is for a Tempo that is not known here: further findings have no edits.
  void withhold_edits() { withholds_edits_ = true; }
  // Says that the write is an undo: a limit that it newly breaks gets that as its evidence.
  void excuse_limits() { excuses_limits_ = true; }
  // True if no further error would be kept: the verdict is known, and looking for more of them only
  // costs time.
  [[nodiscard]] bool is_full() const { return kept_[of_error] >= cap_; }
  // Says that the budget ended in keys that are not the rule's: that search has its own verdict.
  void excuse_spent_effort() { covers_spent_effort_ = true; }
  // True after that, or if yaml/too-costly was noted, whether or not it was kept.
  [[nodiscard]] bool covers_spent_effort() const { return covers_spent_effort_; }
  // Says that not all findings were looked for.
  void leave_rest() { is_cut_ = true; }
  // The cap limits descriptions, not the verdict: counts the findings of a file that are beyond it,
  // and records an error if one of them is a new error. `tenant_name` looks up a tenant of the
  // file.
  void note_unlisted(const std::string& key, const tempo::FileResult& result, Effort& effort,
                     const std::function<bool(const tempo::UnlistedFinding&)>& is_old,
                     const std::function<std::string_view(std::uint32_t)>& tenant_name = {});

  // The rule's finding with the shared evidence, not yet weighed.
  [[nodiscard]] Finding finding(Mode mode, std::string key, Diagnostic what,
                                EvidenceSet evidence = {}) const {
    if (excuses_limits_ && evidence.empty() && breaks_a_limit(what)) evidence.add(Evidence::undo);
    evidence.add(shared_);
    return {rule_.name, mode, std::move(key), std::move(what), evidence};
  }
  [[nodiscard]] const FindingCollector& collector() const { return collector_; }
  // Adds the findings that the policy has turned off to the decision; call it once.
  void hand_over_suppressed(Decision& decision);

  // Returns the findings in the order they were added; call it once. Findings above the cap are
  // counted in a finding of their own: warnings are dropped first, findings that stop Tempo never.
  [[nodiscard]] std::vector<Finding> take();

 private:
  // Counts findings that were not kept, of which `errors` are errors.
  void count_more(std::size_t findings, std::size_t errors) {
    more_ += findings;
    more_errors_ += std::min(errors, findings);
  }
  // Records an error that was not kept, so that the verdict includes it.
  void note_unlisted_error(const std::string& key, std::string_view code, Position position);
  void note_repeat(const std::string& key, const tempo::UnlistedFinding& unlisted,
                   std::string_view tenant);
  // Notes a warning in the words of the catalog.
  void note_by_code(const std::string& key, const tempo::UnlistedFinding& unlisted,
                    std::string_view tenant, const char* hint);
  [[nodiscard]] bool has_room_beside_old() const {
    return kept_[of_old] > 0 && kept_[of_warning] < cap_;
  }
  void end_list();

  const TextRule& rule_;
  std::size_t cap_;
  FindingCollector collector_;
  EvidenceSet shared_;
  std::set<std::pair<Position, std::string>> suppressed_;  // with their codes; of the current file
  struct {
    std::vector<Finding> findings;
    std::vector<SuppressedFinding> suppressed;
    std::size_t suppressed_count = 0;
  } noted_;
  std::array<std::size_t, heaviest> kept_{};  // by weight
  std::size_t errors_apart_ = 0;
  std::size_t warnings_apart_ = 0;
  std::size_t more_ = 0;
  std::size_t more_errors_ = 0;  // of more_
  bool withholds_edits_ = false;
  bool excuses_limits_ = false;
  bool is_cut_ = false;
  bool covers_spent_effort_ = false;
  std::vector<Finding> always_;
  std::optional<Finding> unlisted_error_;  // the first
};

// Builds a diagnostic of severity error for a requirement of the policy.
[[nodiscard]] Diagnostic tenant_fault(const FindingInfo& info, std::string message,
                                      std::string path, Position position, std::string hint = {});
// The same about who makes the change, not about the object.
[[nodiscard]] Diagnostic caller_fault(const FindingInfo& info, std::string message,
                                      std::string hint);

}  // namespace tempo_admission::policy
