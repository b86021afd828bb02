// Collects the findings of one rule in one ConfigMap, up to a cap that never changes the verdict.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/verdict/rule_result.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// What is kept of one severity; the rest is counted.
inline constexpr std::size_t max_findings = 100;

class TenantFindings {
 public:
  // The order in which surplus findings are dropped; the heaviest never are.
  enum Weight : std::uint8_t { of_old, of_warning, of_error, heaviest };

  // `cap` raises the number of findings that are kept. All findings get the `shared` evidence,
  // except those with Evidence::certain_harm.
  TenantFindings(const FindingCollector& collector, const TextRule& rule, std::size_t cap = 0,
                 EvidenceSet shared = {}, Asker asker = Asker::api_server)
      : rule_(rule),
        cap_(std::max(max_findings, cap)),
        collector_(collector),
        shared_(shared),
        asker_(asker) {}

  // Makes room for so many findings in all.
  void reserve(std::size_t count) { noted_.findings.reserve(count); }
  // Every finding of the rule comes through here, to be weighed and then listed or counted. Returns
  // false if the policy has turned it off. After close() it throws std::logic_error, so that
  // the review fails as an internal error and no finding vanishes.
  bool add(Finding finding, const Handling& handling = {});
  // These are short forms of add(), in the rule's mode or in that of a limit.
  void note(const std::string& key, Diagnostic what, EvidenceSet evidence = {}) {
    note_in_mode(rule_.mode, key, std::move(what), evidence);
  }
  void note_in_mode(Mode mode, const std::string& key, Diagnostic&& what,
                    EvidenceSet evidence = {}) {
    add({.mode = mode, .key = key, .what = std::move(what), .evidence = evidence});
  }
  void note_all(const std::string& key, Diagnostics faults);
  // Says that the file is for a Tempo that is not known here: further findings have no edits.
  void withhold_edits() { withholds_edits_ = true; }
  // For an undo: a limit that it breaks gets this evidence, unless it passes anyway. The rules on
  // retention add theirs themselves, because it depends on the neighbour.
  void mark_broken_limits(EvidenceSet of_undo) { of_undo_ = of_undo; }
  // A search asks this after each finding in `mode`. A review stops once no further error would be
  // listed, and a command goes on to count them. If the result is false, the list says that it is
  // cut.
  [[nodiscard]] bool wants_more(Mode mode);
  // The same for a search that pays for each finding. Mere counting is free, so that it cannot
  // starve a later check.
  [[nodiscard]] bool wants_more(Mode mode, Effort& effort, std::uint64_t instructions);
  [[nodiscard]] std::size_t cap() const { return cap_; }
  // Says that the budget ended in keys that are not the rule's: that search has its own verdict.
  void excuse_spent_effort() { covers_spent_effort_ = true; }
  // True after that, or if yaml/too-costly was noted, whether or not it was kept.
  [[nodiscard]] bool covers_spent_effort() const { return covers_spent_effort_; }
  // Says that not all findings were looked for.
  void leave_rest() { leave_rest(rule_.mode); }
  void leave_rest(Mode mode) { rest_[collector_.mode_of(mode, shared_)].omitted.is_cut = true; }
  // The cap limits descriptions, not the verdict: counts the findings of a file that are beyond it,
  // and records an error if one of them is a new error. `tenant_name` looks up a tenant of the
  // file.
  void note_unlisted(const std::string& key, const tempo::FileResult& result, Effort& effort,
                     const std::function<bool(const tempo::UnlistedFinding&)>& is_old,
                     const std::function<std::string_view(std::uint32_t)>& tenant_name = {});

  [[nodiscard]] const FindingCollector& collector() const { return collector_; }
  // The findings so far, without most of those beyond the cap.
  [[nodiscard]] std::span<const Finding> listed() const { return noted_.findings; }
  // Those that refuse the write. They are valid until the next add().
  [[nodiscard]] std::vector<const Diagnostic*> refusals() const;
  // The listed findings, for a later rule that rewrites their hints. They are valid until the next
  // add().
  [[nodiscard]] std::span<Finding> listed_for_editing() { return noted_.findings; }

  // Returns the findings in the order they were added, the suppressed ones, and for each mode a
  // finding that counts those beyond the cap.
  [[nodiscard]] WeighedFindings close() &&;

 private:
  // Findings compete for room only within a group: see group_of().
  using Group = std::tuple<Mode, bool, bool, std::string>;
  struct Rest {
    Omitted omitted;
    bool has_new = false;
  };

  [[nodiscard]] static Group group_of(const Finding& finding);
  [[nodiscard]] Group plain_group(Mode mode) const {
    return {collector_.mode_of(mode, shared_), false, false, {}};
  }
  [[nodiscard]] std::size_t seen(Mode mode, Weight weight) const;
  // True while a command counts errors for which the list has no room.
  [[nodiscard]] bool is_counting(Mode mode) const;
  void require_open() const;
  void cap_latest_finding();
  void cap_latest_suppressed();
  void omit(const Finding& finding);
  void drop_over_cap(const Group& group);
  void record_unlisted(const tempo::UnlistedFinding& unlisted, std::string_view tenant,
                       const std::function<bool(const tempo::UnlistedFinding&)>& is_old,
                       Excuse if_new);
  void count_unlisted(std::size_t count,
                      const std::map<std::pair<std::string_view, Severity>, std::size_t>& by_code);
  void list_unlisted_error();
  // Records an error that was not kept, so that the verdict includes it.
  void note_unlisted_error(const std::string& key, std::string_view code, Position position);
  void note_repeat(const std::string& key, const tempo::UnlistedFinding& unlisted,
                   std::string_view tenant);
  // Notes a warning in the words of the catalog.
  void note_by_code(const std::string& key, const tempo::UnlistedFinding& unlisted,
                    std::string_view tenant, const char* hint);
  [[nodiscard]] bool has_room_beside_old() const {
    return seen(rule_.mode, of_old) > 0 && seen(rule_.mode, of_warning) < cap_;
  }
  void end_list(Mode mode, Rest rest);

  const TextRule& rule_;
  std::size_t cap_;
  FindingCollector collector_;
  EvidenceSet shared_;
  Asker asker_;
  std::set<std::pair<Position, std::string>> suppressed_;  // with their codes; of the current file
  struct {
    std::vector<Finding> findings;
    std::vector<SuppressedFinding> suppressed;
    std::size_t suppressed_count = 0;
  } noted_;
  std::vector<SuppressedFinding> listed_suppressed_;
  std::map<Group, std::array<std::size_t, heaviest>> seen_;  // by weight
  std::map<Mode, Rest> rest_;
  Excused excused_;  // of the findings that are not listed
  bool withholds_edits_ = false;
  EvidenceSet of_undo_;
  bool is_closed_ = false;
  bool covers_spent_effort_ = false;
  std::optional<Finding> unlisted_error_;  // the first
};

// Builds a diagnostic of severity error for a requirement of the policy.
[[nodiscard]] Diagnostic tenant_fault(const FindingInfo& info, std::string message,
                                      std::string path, Position position, std::string hint = {});
// The same about who makes the change, not about the object.
[[nodiscard]] Diagnostic caller_fault(const FindingInfo& info, std::string message,
                                      std::string hint);

}  // namespace tempo_admission::policy
