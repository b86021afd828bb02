#include "policy/verdict/tenant_findings.hpp"

#include <algorithm>
#include <iterator>

#include "policy/model/model.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/fixing.hpp"

namespace tempo_admission::policy {
namespace {

int weight(const Finding& finding) {
  if (finding.what.stops_tempo()) return TenantFindings::heaviest;
  if (finding.what.severity == Severity::error) return TenantFindings::of_error;
  return finding.what.is_old ? TenantFindings::of_old : TenantFindings::of_warning;
}

std::size_t errors_among(const std::vector<Finding>& findings) {
  return static_cast<std::size_t>(std::ranges::count(
      findings, Severity::error, [](const Finding& finding) { return finding.what.severity; }));
}

std::size_t drop_over_cap(std::vector<Finding>& findings, std::size_t cap) {
  const std::size_t before = findings.size();
  for (int lightest = 0; lightest < TenantFindings::heaviest && findings.size() > cap; ++lightest) {
    std::size_t surplus = findings.size() - cap;
    // From the end, so that the first ones of each weight are kept.
    for (std::size_t i = findings.size(); i-- > 0 && surplus > 0;) {
      if (weight(findings[i]) != lightest) continue;
      findings[i].what.code.clear();
      --surplus;
    }
    std::erase_if(findings, [](const Finding& f) { return f.what.code.empty(); });
  }
  return before - findings.size();
}

}  // namespace

void TenantFindings::note_all(const std::string& key, Diagnostics faults) {
  if (faults.size() > max_findings) leave_rest();
  for (auto& what : faults) note(key, std::move(what));
}

void TenantFindings::note_always(const std::string& key, Diagnostics faults) {
  for (auto& what : faults) {
    if (!collector_.add(finding(rule_.mode, key, std::move(what)), noted_)) continue;
    always_.push_back(std::move(noted_.findings.back()));
    noted_.findings.pop_back();
  }
}

bool TenantFindings::note_in_mode(Mode mode, const std::string& key, Diagnostic what,
                                  EvidenceSet evidence) {
  std::size_t& count = evidence.empty() ? errors_apart_ : warnings_apart_;
  if (count < cap_ && collector_.add(finding(mode, key, std::move(what), evidence), noted_)) {
    always_.push_back(std::move(noted_.findings.back()));
    noted_.findings.pop_back();
    ++count;
  }
  return (evidence.has(Evidence::advice) ? warnings_apart_ : errors_apart_) < cap_;
}

void TenantFindings::note_unlisted(
    const std::string& key, const tempo::FileResult& result, Effort& effort,
    const std::function<bool(const tempo::UnlistedFinding&)>& is_old,
    const std::function<std::string_view(std::uint32_t)>& tenant_name) {
  const bool is_affordable = effort.spend(
      steps_of(result.unlisted.size() * collector_.instructions()), "leaving findings out");
  std::size_t suppressed = 0;
  std::size_t errors = 0;
  std::size_t listed = 0;  // because old findings must not crowd out a new one
  for (const auto& unlisted : result.unlisted) {
    const auto tenant = tenant_name ? tenant_name(unlisted.tenant) : std::string_view();
    const std::size_t count = unlisted.is_repeat ? 0 : 1;
    if (is_affordable && collector_.suppresses(unlisted, tenant)) {
      ++noted_.suppressed_count;
      suppressed += count;
    } else if (collector_.severity_of(unlisted) == Severity::error && !is_old(unlisted)) {
      errors += count;
      note_unlisted_error(key, unlisted.code, unlisted.position);
    } else if (unlisted.is_repeat) {
      note_repeat(key, unlisted, tenant);
    } else if (has_room_beside_old() && !is_old(unlisted)) {
      note_by_code(key, unlisted, tenant, "run tempo-admission check --base for the details");
      ++listed;
    }
  }
  suppressed_.clear();
  count_more(result.more_diagnostics - std::min(suppressed + listed, result.more_diagnostics),
             errors);
}

// A finding is listed for the first tenant that has it, where it may be left out. Its words may
// name that tenant, so the next one gets the catalog's.
void TenantFindings::note_repeat(const std::string& key, const tempo::UnlistedFinding& unlisted,
                                 std::string_view tenant) {
  if (suppressed_.empty() ||
      suppressed_.erase({unlisted.position, std::string(unlisted.code)}) == 0)
    return;
  note_by_code(key, unlisted, tenant,
               "fix the value that this tenant shares through an alias, or suppress the finding "
               "for this tenant");
}

void TenantFindings::note_by_code(const std::string& key, const tempo::UnlistedFinding& unlisted,
                                  std::string_view tenant, const char* hint) {
  const FindingInfo* info = find_finding(unlisted.code);
  note(key,
       {.code = std::string(unlisted.code),
        .severity = Severity::warning,
        .message = std::string(info != nullptr ? info->meaning : unlisted.code),
        .path = std::string(tenant),
        .position = unlisted.position,
        .hint = hint,
        .tenant_name = std::string(tenant)},
       {Evidence::advice});
}

void TenantFindings::note_unlisted_error(const std::string& key, std::string_view code,
                                         Position position) {
  if (unlisted_error_) return;
  unlisted_error_ =
      finding(collector_.mode_of(rule_.mode, shared_), key,
              {.code = std::string(code),
               .message = "an error that is not described because there are too many findings",
               .path = {},
               .position = position,
               .hint = "fix the other findings first, or look up the code"});
}

void TenantFindings::note(const std::string& key, Diagnostic what, EvidenceSet evidence) {
  if (what.code == code::yaml_too_costly.code) covers_spent_effort_ = true;
  if (withholds_edits_) tempo::withhold_edits(what);
  std::pair place_and_code(what.position, what.code);
  if (collector_.follows_from_name(what) ||
      !collector_.add(finding(rule_.mode, key, std::move(what), evidence), noted_)) {
    suppressed_.insert(std::move(place_and_code));
    return;
  }
  // The first ones of each weight are kept, so memory is bounded.
  const int heft = weight(noted_.findings.back());
  if (heft == heaviest || kept_[static_cast<std::size_t>(heft)]++ < cap_) return;
  count_more(1, noted_.findings.back().what.severity == Severity::error ? 1 : 0);
  noted_.findings.pop_back();
}

void TenantFindings::hand_over_suppressed(Decision& decision) {
  std::ranges::move(noted_.suppressed, std::back_inserter(decision.suppressed));
  decision.suppressed_count += noted_.suppressed_count;
}

std::vector<Finding> TenantFindings::take() {
  // Only if nothing else denies: described findings are more useful.
  if (unlisted_error_ && errors_among(noted_.findings) == 0) {
    noted_.findings.push_back(std::move(*unlisted_error_));
    if (more_errors_ > 0) {
      --more_;
      --more_errors_;
    }
  }
  const auto errors = errors_among(noted_.findings);
  const auto dropped = drop_over_cap(noted_.findings, cap_);
  count_more(dropped, errors - errors_among(noted_.findings));
  std::move(always_.begin(), always_.end(), std::back_inserter(noted_.findings));
  if (more_ > 0 || is_cut_) end_list();
  return std::move(noted_.findings);
}

void TenantFindings::end_list() {
  const std::string key = noted_.findings.empty() ? "" : noted_.findings.back().key;
  const auto listed = noted_.findings.size();
  kept_ = {};  // the cap must not hide the finding about the cap
  note(key,
       diagnostic(code::tenants_more_findings, {},
                  is_cut_ ? "and more findings" : "and " + counted(more_, "more finding"),
                  "fix these first"),
       {Evidence::advice});
  if (noted_.findings.size() == listed) return;
  noted_.findings.back().omitted = Omitted{more_errors_, more_ - more_errors_, is_cut_};
  // Old findings give way first, so while one is listed, no new one is left out.
  noted_.findings.back().what.is_old =
      more_errors_ == 0 && std::ranges::count(noted_.findings, of_old, weight) > 0;
}

Diagnostic tenant_fault(const FindingInfo& info, std::string message, std::string path,
                        Position position, std::string hint) {
  Diagnostic fault =
      diagnostic(info, position, std::move(message), std::move(hint), std::move(path));
  fault.severity = Severity::error;
  fault.from_policy = true;
  return fault;
}

Diagnostic caller_fault(const FindingInfo& info, std::string message, std::string hint) {
  return tenant_fault(info, std::move(message), {}, {}, std::move(hint));
}

}  // namespace tempo_admission::policy
