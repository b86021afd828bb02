#include "app/fix/fix.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "app/fix/edited_text.hpp"
#include "tempo_admission/tempo/bare_findings.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::app {
namespace {

// An edit may uncover a fault that hid behind another one; more than this is a circle.
constexpr std::size_t max_rounds = 10;

// Whoever reads a Secret by accident should not find it changed, either.
bool may_be_edited(const CheckResult& result) {
  return result.kind != "Secret";
}

// False if there is nothing to apply, or if it cannot be written in the file.
bool can_be_applied(const ReportedFinding& found) {
  return !found.edits_in_file.empty() &&
         std::ranges::all_of(found.edits_in_file,
                             [](const auto& edit) { return edit.has_value(); });
}

std::vector<Edit> edits_of(const ReportedFinding& found) {
  std::vector<Edit> edits;
  edits.reserve(found.edits_in_file.size());
  for (const auto& edit : found.edits_in_file)
    if (edit) edits.push_back(*edit);
  return edits;
}

// What belongs together: the edits of one finding, or the annotations of one Service.
struct Proposal {
  std::string_view file;
  std::vector<Edit> edits;
  std::string_view path = {};  // of the finding
};

std::vector<Proposal> proposals_in(const Judged& judged) {
  std::vector<Proposal> proposals;
  for (const CheckResult& result : judged.report.results) {
    if (!may_be_edited(result)) continue;
    if (!result.patch_edits.empty()) proposals.push_back({result.file, result.patch_edits});
    for (const ReportedFinding& found : result.findings)
      if (can_be_applied(found))
        proposals.push_back({file_of(result, found), edits_of(found), found.finding.what.path});
  }
  return proposals;
}

// These borrow from a report.
using Object = std::pair<std::string_view, std::string_view>;          // its file and name
using Fault = std::tuple<std::string_view, std::string_view, Object>;  // with path and code

Object object_of(const CheckResult& result) {
  return {result.file, result.name};
}

// Tempo stops at the first kind of fault: what comes after a refused file was there before.
std::set<Object> refused_in(const Judged& judged) {
  std::set<Object> refused;
  for (const CheckResult& result : judged.report.results)
    if (result.tempo_accepts == false) refused.insert(object_of(result));
  return refused;
}

std::multiset<Fault> errors_in(const Judged& judged, bool is_after,
                               const std::set<Object>& refused) {
  std::multiset<Fault> errors;
  for (const CheckResult& result : judged.report.results) {
    const bool was_refused = refused.contains(object_of(result));
    for (const ReportedFinding& found : result.findings) {
      const auto& what = found.finding.what;
      const bool is_next = is_after && can_be_applied(found);  // for the next round
      if (what.severity == Severity::error && !is_next && (what.tempo_rejects || !was_refused))
        errors.emplace(what.path, what.code, object_of(result));
    }
  }
  return errors;
}

// The paths of the errors that only `after` has.
std::set<std::string> new_errors(const Judged& after, const Judged& before) {
  const auto errors = errors_in(after, true, refused_in(before));
  if (errors.empty()) return {};
  std::vector<Fault> added;
  std::ranges::set_difference(errors, errors_in(before, false, {}), std::back_inserter(added));
  std::set<std::string> paths;
  for (const Fault& fault : added) paths.emplace(std::get<0>(fault));
  return paths;
}

// True if one of the errors is in the block that has the proposal's field.
bool is_near(const Proposal& one, const std::set<std::string>& errors) {
  const std::string block(one.path.substr(0, one.path.rfind('.') + 1));
  if (block.empty()) return false;  // the whole file says nothing
  const auto next = errors.lower_bound(block);
  return next != errors.end() && next->starts_with(block);
}

// One proposal may fix many errors: all tenants leave the flat format at once.
std::size_t errors_fixed(const Judged& after, const Judged& before) {
  const auto errors = summarize(before.report).errors;
  return errors - std::min(errors, summarize(after.report).errors);
}

// One round: takes the proposals that make nothing worse.
class Round {
 public:
  Round(const Fixed& before, const Judge& judge)
      : before_(before), judge_(judge), max_judgements_(judgements_for(before.texts)) {}

  // One bad edit must not cost the others. Those near a new error are the suspects, and are tried
  // only if there is time for each of them: a second run would go on where this one stopped.
  void take(std::vector<Proposal>& proposals) {
    if (take_all(proposals)) return;
    const auto suspects = std::ranges::stable_partition(
        proposals, [&](const Proposal& one) { return !is_near(one, caused_); });
    take_halving({proposals.begin(), suspects.begin()});
    if (suspects.size() > max_judgements_ - judgements_) return;
    for (const Proposal& one : suspects) take_all({&one, 1});
  }

  // The texts with what was taken.
  std::optional<Fixed> result() { return std::move(best_); }

 private:
  bool take_all(std::span<const Proposal> proposals) {
    const auto old_size = taken_.size();
    for (const Proposal& one : proposals) taken_.push_back(&one);
    if (proposals.empty() || apply()) return true;
    taken_.resize(old_size);
    return false;
  }

  // Halves what makes it worse until the cause is alone.
  void take_halving(std::span<const Proposal> proposals) {
    if (judgements_ == max_judgements_ || take_all(proposals) || proposals.size() == 1) return;
    const auto half = proposals.size() / 2;
    take_halving(proposals.first(half));
    take_halving(proposals.subspan(half));
  }

  // Looking for the cause in a large text would take long.
  static std::size_t judgements_for(const std::vector<NamedText>& texts) {
    constexpr std::size_t most = 40;
    constexpr std::size_t bytes_of_all = 4U << 20;
    std::size_t bytes = 1;
    for (const NamedText& one : texts) bytes += one.text.size();
    return std::clamp<std::size_t>(bytes_of_all / bytes, 2, most);
  }

  // Edits that overlap wait for the next round.
  bool apply() {
    std::map<std::string_view, EditedText> edited;
    for (const NamedText& one : before_.texts) edited.emplace(one.file, one.text);
    Fixed next{.texts = {}, .judged = {}, .count = before_.count};
    for (const Proposal* one : taken_) {
      const auto text = edited.find(one->file);
      if (text != edited.end() && text->second.add(one->edits)) ++next.count;
    }
    for (const NamedText& one : before_.texts)
      next.texts.push_back({one.file, edited.find(one.file)->second.result()});
    if (next.texts == before_.texts) return false;
    ++judgements_;
    next.judged = judge_(next.texts);
    caused_ = new_errors(next.judged, before_.judged);
    if (!caused_.empty() || next.judged.failures.size() > before_.judged.failures.size())
      return false;
    next.count = std::max(next.count, before_.count + errors_fixed(next.judged, before_.judged));
    best_ = std::move(next);
    return true;
  }

  const Fixed& before_;
  const Judge& judge_;
  std::vector<const Proposal*> taken_;
  std::optional<Fixed> best_;
  std::set<std::string> caused_;  // by the last attempt
  std::size_t max_judgements_;
  std::size_t judgements_ = 0;
};

}  // namespace

Fixed fix(std::vector<NamedText> texts, const Judge& judge) {
  Fixed fixed{.texts = std::move(texts), .judged = {}};
  fixed.judged = judge(fixed.texts);
  for (std::size_t rounds = 0; rounds < max_rounds; ++rounds) {
    auto proposals = proposals_in(fixed.judged);
    Round round(fixed, judge);
    round.take(proposals);
    auto next = round.result();
    if (!next) break;  // what is left may have been possible only now
    fixed = *std::move(next);
  }
  return fixed;
}

void describe_bare_findings(CheckResult& result) {
  static const auto meanings = [] {
    std::map<std::string_view, std::string_view> by_code;
    for (const FindingInfo* info : tempo::finding_list()) by_code[info->code] = info->meaning;
    return by_code;
  }();
  for (ReportedFinding& found : result.findings) {
    Diagnostic& what = found.finding.what;
    if (!tempo::is_bare(what)) continue;
    const auto meaning = meanings.find(what.code);
    what.message = meaning == meanings.end() ? what.code : std::string(meaning->second);
  }
}

}  // namespace tempo_admission::app
