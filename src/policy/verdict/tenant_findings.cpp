#include "policy/verdict/tenant_findings.hpp"

#include <algorithm>
#include <iterator>
#include <stdexcept>

#include "policy/model/model.hpp"
#include "policy/verdict/excuses.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/tempo/fixing.hpp"

namespace tempo_admission::policy {
namespace {

// A command counts this many errors of one rule beyond the cap, and then says "at least".
constexpr std::size_t max_counted_errors = 100'000;

// A loss carries its confirmation, and a skipped comparison must not go unsaid. Both are few.
bool is_outside_cap(const Diagnostic& what) {
  return is_about_loss(what) || what.code == code::tenants_not_compared.code;
}

TenantFindings::Weight weight(const Finding& finding) {
  if (finding.what.stops_tempo() || is_outside_cap(finding.what)) return TenantFindings::heaviest;
  if (finding.what.severity == Severity::error) return TenantFindings::of_error;
  return finding.what.is_old ? TenantFindings::of_old : TenantFindings::of_warning;
}

}  // namespace

// Each mode has its own room, so that a limit on trial displaces no refusal. So have the findings
// that callers pick from the list: those on retention, those that rest on Tempo's other file, and
// those of each limit that a workload's flag can break.
TenantFindings::Group TenantFindings::group_of(const Finding& finding) {
  const EvidenceSet evidence = finding.evidence;
  return {finding.mode, evidence.has(Evidence::retention_limit),
          evidence.has(Evidence::inherited) || evidence.has(Evidence::fetched_file),
          finding.broken_limit ? finding.broken_limit->demand : std::string()};
}

std::size_t TenantFindings::seen(Mode mode, Weight weight) const {
  const auto counts = seen_.find(plain_group(mode));
  return counts == seen_.end() ? 0 : counts->second[weight];
}

void TenantFindings::require_open() const {
  if (is_closed_) throw std::logic_error("a finding was reported after its list was closed");
}

bool TenantFindings::add(Finding finding, const Handling& handling) {
  require_open();
  Diagnostic& what = finding.what;
  if (what.code == code::yaml_too_costly.code && finding.mode == rule_.mode)
    covers_spent_effort_ = true;
  if (withholds_edits_) tempo::withhold_edits(what);
  if (!of_undo_.empty() && catalog_row(what).breaks_a_limit &&
      !finding.evidence.has(Evidence::retention_limit) &&
      collector_.enforcement_of(finding.evidence) != Enforcement::warn)
    finding.evidence.add(of_undo_);
  if (!finding.evidence.has(Evidence::certain_harm)) finding.evidence.add(shared_);
  finding.rule = rule_.name;
  if (collector_.follows_from_name(what)) {
    suppressed_.emplace(what.position, what.code);
    return false;
  }
  const bool is_reported = collector_.add(std::move(finding), noted_, handling);
  if (is_reported)
    cap_latest_finding();
  else
    cap_latest_suppressed();
  return is_reported;
}

// The first ones of each weight are kept, so memory is bounded.
void TenantFindings::cap_latest_finding() {
  const Finding& latest = noted_.findings.back();
  const Weight heft = weight(latest);
  if (heft == heaviest || seen_[group_of(latest)][heft]++ < cap_) return;
  omit(latest);
  noted_.findings.pop_back();
}

void TenantFindings::cap_latest_suppressed() {
  for (SuppressedFinding& latest : noted_.suppressed) {
    const Diagnostic& what = latest.finding.what;
    suppressed_.emplace(what.position, what.code);
    if (listed_suppressed_.size() < FindingCollector::max_listed_suppressed || is_outside_cap(what))
      listed_suppressed_.push_back(std::move(latest));
    else if (asker_ == Asker::api_server)
      record_excuse(latest, excused_);
  }
  noted_.suppressed.clear();
}

void TenantFindings::omit(const Finding& finding) {
  const Diagnostic& what = finding.what;
  auto& [omitted, has_new] = rest_[finding.mode];
  ++(what.severity == Severity::error ? omitted.errors : omitted.warnings);
  ++omitted.by_code[{what.code, what.severity}];
  has_new |= weight(finding) != of_old;
  if (asker_ == Asker::api_server) record_excuse(finding, excused_);
}

void TenantFindings::note_all(const std::string& key, Diagnostics faults) {
  for (auto& what : faults) note(key, std::move(what));
}

bool TenantFindings::is_counting(Mode mode) const {
  if (asker_ != Asker::command) return false;
  const std::size_t errors = seen(mode, of_error);
  return errors >= cap_ && errors - cap_ < max_counted_errors;
}

bool TenantFindings::wants_more(Mode mode) {
  if (seen(mode, of_error) < cap_ || is_counting(mode)) return true;
  leave_rest(mode);
  return false;
}

bool TenantFindings::wants_more(Mode mode, Effort& effort, std::uint64_t instructions) {
  if (is_counting(mode) || effort.spend(steps_of(instructions), "describing what is wrong"))
    return wants_more(mode);
  leave_rest(mode);
  return false;
}

void TenantFindings::note_unlisted(
    const std::string& key, const tempo::FileResult& result, Effort& effort,
    const std::function<bool(const tempo::UnlistedFinding&)>& is_old,
    const std::function<std::string_view(std::uint32_t)>& tenant_name) {
  require_open();
  const bool is_affordable = effort.spend(
      steps_of(result.unlisted.size() * collector_.instructions()), "leaving findings out");
  std::size_t settled =
      0;  // suppressed, or listed because old findings must not crowd out a new one
  std::map<std::pair<std::string_view, Severity>, std::size_t> by_code;
  for (const auto& unlisted : result.unlisted) {
    const auto tenant = tenant_name ? tenant_name(unlisted.tenant) : std::string_view();
    const std::size_t count = unlisted.is_repeat ? 0 : 1;
    Excuse excuse = Excuse::severity;
    if (is_affordable && collector_.suppresses(unlisted, tenant)) {
      ++noted_.suppressed_count;
      settled += count;
      excuse = Excuse::suppression;
    } else if (collector_.severity_of(unlisted) == Severity::error && !is_old(unlisted)) {
      by_code[{unlisted.code, Severity::error}] += count;
      note_unlisted_error(key, unlisted.code, unlisted.position);
      excuse = excuse_of_mode(unlisted_error_->mode, shared_);
    } else if (unlisted.is_repeat) {
      note_repeat(key, unlisted, tenant);
    } else if (has_room_beside_old() && !is_old(unlisted)) {
      note_by_code(key, unlisted, tenant, "run tempo-admission check --base for the details");
      ++settled;
    } else {
      ++by_code[{unlisted.code, Severity::warning}];
    }
    record_unlisted(unlisted, tenant, is_old, excuse);
  }
  suppressed_.clear();
  count_unlisted(result.more_diagnostics - std::min(settled, result.more_diagnostics), by_code);
}

void TenantFindings::record_unlisted(
    const tempo::UnlistedFinding& unlisted, std::string_view tenant,
    const std::function<bool(const tempo::UnlistedFinding&)>& is_old, Excuse if_new) {
  if (asker_ != Asker::api_server || if_new == Excuse::none || excused_.is_cut) return;
  if (unlisted.severity != Severity::error && collector_.severity_of(unlisted) != Severity::error)
    return;
  if (is_old(unlisted))
    ++excused_.old;
  else
    record_excuse(
        {.excuse = if_new, .tenant = std::string(tenant), .code = std::string(unlisted.code)},
        excused_);
}

// `count` may include findings whose code is not known.
void TenantFindings::count_unlisted(
    std::size_t count,
    const std::map<std::pair<std::string_view, Severity>, std::size_t>& by_code) {
  if (count == 0) return;
  Omitted& omitted = rest_[collector_.mode_of(rule_.mode, shared_)].omitted;
  for (const auto& [kind, found] : by_code) {
    const std::size_t number = std::min(found, count);
    if (number > 0) omitted.by_code[{std::string(kind.first), kind.second}] += number;
    (kind.second == Severity::error ? omitted.errors : omitted.warnings) += number;
    count -= number;
  }
  omitted.warnings += count;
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
      Finding{rule_.name,
              collector_.mode_of(rule_.mode, shared_),
              key,
              {.code = std::string(code),
               .message = "an error that is not described because there are too many findings",
               .path = {},
               .position = position,
               .hint = "fix the other findings first, or look up the code"},
              shared_};
}

std::vector<const Diagnostic*> TenantFindings::refusals() const {
  std::vector<const Diagnostic*> errors;
  for (const Finding& finding : noted_.findings)
    if (denies(finding)) errors.push_back(&finding.what);
  if (unlisted_error_ && denies(*unlisted_error_)) errors.push_back(&unlisted_error_->what);
  return errors;
}

// Only if nothing else in its group denies: described findings are more useful.
void TenantFindings::list_unlisted_error() {
  const Group group = group_of(*unlisted_error_);
  if (std::ranges::any_of(noted_.findings, [&](const Finding& other) {
        return other.what.severity == Severity::error && !is_outside_cap(other.what) &&
               group_of(other) == group;
      }))
    return;
  Omitted& omitted = rest_[unlisted_error_->mode].omitted;
  if (const auto same = omitted.by_code.find({unlisted_error_->what.code, Severity::error});
      same != omitted.by_code.end()) {
    --omitted.errors;
    --same->second;
  }
  noted_.findings.push_back(*std::move(unlisted_error_));
}

// The heavier findings get the room first, and the earlier ones of each weight. An old fault that
// stops Tempo is always listed, but is a warning, so it takes no room from an error.
void TenantFindings::drop_over_cap(const Group& group) {
  std::array<std::vector<Finding*>, heaviest + 1> by_weight;
  for (Finding& finding : noted_.findings)
    if (!is_outside_cap(finding.what) && group_of(finding) == group)
      by_weight[weight(finding)].push_back(&finding);
  const auto old_stops = static_cast<std::size_t>(
      std::ranges::count(by_weight[heaviest], Severity::warning,
                         [](const Finding* one) { return one->what.severity; }));
  std::size_t taken = by_weight[heaviest].size() - old_stops;
  for (const Weight heft : {of_error, of_warning, of_old}) {
    for (Finding* finding : by_weight[heft]) {
      if (taken++ < cap_) continue;
      omit(*finding);
      finding->what.code.clear();
    }
    if (heft == of_error) taken += old_stops;
  }
  std::erase_if(noted_.findings, [](const Finding& one) { return one.what.code.empty(); });
}

void TenantFindings::end_list(Mode mode, Rest rest) {
  if (rest.omitted.errors + rest.omitted.warnings == 0 && !rest.omitted.is_cut) return;
  Finding end{.rule = rule_.name,
              .mode = mode,
              .key = noted_.findings.empty() ? "" : noted_.findings.back().key,
              .what = diagnostic(code::tenants_more_findings, {}, "", "fix these first"),
              .evidence = shared_};
  end.evidence.add(Evidence::advice);
  // Old findings give way first, so while one is listed, no new one of the file is left out.
  end.what.is_old = !rest.has_new && rest.omitted.errors == 0 &&
                    std::ranges::any_of(noted_.findings, [mode](const Finding& one) {
                      return one.mode == mode && weight(one) == of_old;
                    });
  if (!collector_.add(with_omitted(std::move(end), std::move(rest.omitted)), noted_))
    cap_latest_suppressed();
}

WeighedFindings TenantFindings::close() && {
  require_open();
  is_closed_ = true;
  if (unlisted_error_) list_unlisted_error();
  if (noted_.findings.size() > cap_)
    for (const auto& [group, counts] : seen_) drop_over_cap(group);
  for (auto& [mode, rest] : rest_) end_list(mode, std::move(rest));
  return {.findings = std::move(noted_.findings),
          .suppressed = std::move(listed_suppressed_),
          .suppressed_count = noted_.suppressed_count,
          .excused = std::move(excused_)};
}

Finding with_omitted(Finding end_of_list, Omitted omitted) {
  end_of_list.what.message =
      omitted.is_cut ? "and more findings"
                     : "and " + counted(omitted.errors + omitted.warnings, "more finding");
  end_of_list.omitted = std::move(omitted);
  return end_of_list;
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
