#include "check/fix/upgrade_plan.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <vector>

#include "check/judge/unfinished_fixes.hpp"

namespace tempo_admission::check {
namespace {

// Calls `visit` with each result and the other report's about the same object; of several with one
// name, the next. An empty one if there is none: a part of tempo.yaml in Helm values has a result
// only while it has findings.
void for_each_pair(CheckReport& report, const CheckReport& other, const auto& visit) {
  using Name = std::array<std::string_view, 4>;
  const auto name_of = [](auto& one) {
    return Name{one.name, one.namespace_name, one.kind, one.file};
  };
  std::multimap<Name, const CheckResult*> others;
  for (const CheckResult& result : other.results) others.emplace(name_of(result), &result);
  const CheckResult none{};
  for (CheckResult& result : report.results) {
    const auto [first, end] = others.equal_range(name_of(result));
    visit(result, first == end ? none : *others.extract(first).mapped());
  }
}

// How many of key, code, path and message two findings share. Edits change positions.
enum class SameUpTo : unsigned char { code = 2, path = 3, message = 4 };

// The findings of another result, which must outlive it.
class OtherFindings {
 public:
  explicit OtherFindings(const CheckResult& result) {
    for (const ReportedFinding& found : result.findings)
      findings_.emplace(traits_of(found.finding, SameUpTo::message), &found.finding);
  }

  // Removes one that is like `found`; false if there is none.
  bool take(const ReportedFinding& found, SameUpTo last) {
    const auto traits = traits_of(found.finding, last);
    const auto other = findings_.lower_bound(traits);
    if (other == findings_.end() || traits_of(*other->second, last) != traits) return false;
    findings_.erase(other);
    return true;
  }

  [[nodiscard]] const auto& rest() const { return findings_; }

 private:
  using Traits = std::array<std::string_view, 4>;

  static Traits traits_of(const policy::Finding& finding, SameUpTo last) {
    Traits traits{finding.key, finding.what.code, finding.what.path, finding.what.message};
    std::fill(traits.begin() + static_cast<int>(last), traits.end(), std::string_view());
    return traits;
  }

  std::multimap<Traits, const policy::Finding*> findings_;
};

// True if the edits move a part out of a block at the top and leave its key, as with `compactor`.
// The rest of the block becomes a comment in the next round.
bool leaves_rest_of_block(const Diagnostic& what) {
  return !what.edits.empty() && !what.path.empty() && what.path.find('.') == std::string::npos &&
         std::ranges::all_of(what.edits, [&](const Edit& edit) {
           return what.position < edit.begin || edit.end < what.position;
         });
}

// Of a finding that the fixed file does not have.
FixOutcome how_it_was_fixed(const ReportedFinding& found) {
  const bool leaves_marker = std::ranges::any_of(found.finding.what.edits, [](const Edit& edit) {
    return edit.begin == edit.end && edit.replacement.starts_with(fix_marker);
  });
  return leaves_marker || leaves_rest_of_block(found.finding.what) ? FixOutcome::commented_out
                                                                   : FixOutcome::fixed;
}

// Returns the findings that only the fixed file has.
OtherFindings note_outcomes(CheckResult& result, const CheckResult& fixed) {
  OtherFindings left(fixed);
  std::vector<ReportedFinding*> gone;
  for (ReportedFinding& found : result.findings)
    if (!left.take(found, SameUpTo::message)) gone.push_back(&found);
  for (ReportedFinding* found : gone) {
    // The edits of others may only have given it another path.
    const bool has_moved = found->finding.what.edits.empty() && left.take(*found, SameUpTo::code);
    if (!has_moved) found->after_fix = how_it_was_fixed(*found);
  }
  return left;
}

}  // namespace

void note_new_findings(const CheckReport& running, tempo::Version version, CheckReport& report) {
  for_each_pair(report, running, [version](CheckResult& result, const CheckResult& other) {
    if (result.upgraded_from != version) return;
    OtherFindings known(other);
    for (ReportedFinding& found : result.findings)
      found.is_new = !known.take(found, SameUpTo::path);  // messages name the version
  });
}

void note_fix_outcomes(const CheckReport& fixed, CheckReport& report) {
  for_each_pair(report, fixed, note_outcomes);
}

void note_fix_outcomes_and_uncovered_errors(const CheckReport& fixed, CheckReport& report) {
  for_each_pair(report, fixed, [](CheckResult& result, const CheckResult& other) {
    const OtherFindings uncovered = note_outcomes(result, other);
    for (const auto& [traits, finding] : uncovered.rest())
      if (finding->what.stops_tempo()) result.findings.emplace_back().finding = *finding;
  });
}

}  // namespace tempo_admission::check
