#include "check/fix/fix.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "check/fix/edited_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/encoding.hpp"

namespace tempo_admission::check {
namespace {

// An edit may uncover a fault that hid behind another one; more than this is a circle.
constexpr std::size_t max_rounds = 10;

// These borrow from a report.
using Object = std::array<std::string_view, 3>;  // its file, namespace and name
using Fault = std::tuple<std::string_view, std::string_view, Object>;  // with path and code

Object object_of(const CheckResult& result) {
  return {result.file, result.namespace_name, result.name};
}

// Sorts by object, then by path.
std::string place_of(const Object& object, std::string_view path) {
  std::string place;
  for (const auto part : object) place.append(part) += '\0';
  return place.append(path);
}

// What belongs together: the edits of one finding, or the annotations of one Service.
struct Proposal {
  const CheckResult* result = nullptr;
  const ReportedFinding* found = nullptr;  // null for annotations

  [[nodiscard]] std::string_view file() const {
    return found ? file_of(*result, *found) : result->file;
  }

  // Thousands of proposals share the memory of one `buffer`.
  const std::vector<Edit>& edits(std::vector<Edit>& buffer) const {
    if (!found) return result->patch_edits;
    buffer.clear();
    for (const auto& edit : found->edits_in_file) buffer.push_back(*edit);  // has_fix() holds
    return buffer;
  }
};

std::vector<Proposal> proposals_in(const CheckRun& judged) {
  std::vector<Proposal> proposals;
  for (const CheckResult& result : judged.report.results) {
    if (!result.patch_edits.empty()) proposals.push_back({&result});
    for (const ReportedFinding& found : result.findings)
      if (has_fix(result, found)) proposals.push_back({&result, &found});
  }
  return proposals;
}

// Tempo stops at the first kind of fault: what comes after a refused file was there before.
std::set<Object> refused_in(const CheckRun& judged) {
  std::set<Object> refused;
  for (const CheckResult& result : judged.report.results)
    if (result.tempo_accepts == false) refused.insert(object_of(result));
  return refused;
}

std::multiset<Fault> errors_in(const CheckRun& judged, bool is_after,
                               const std::set<Object>& refused) {
  std::multiset<Fault> errors;
  for (const CheckResult& result : judged.report.results) {
    const bool was_refused = refused.contains(object_of(result));
    for (const ReportedFinding& found : result.findings) {
      const auto& what = found.finding.what;
      const bool is_next = is_after && found.is_fixable();  // for the next round
      if (what.severity == Severity::error && !is_next && (what.tempo_rejects || !was_refused))
        errors.emplace(what.path, what.code, object_of(result));
    }
  }
  return errors;
}

// The places of the errors that only `after` has.
std::set<std::string> new_errors(const CheckRun& after, const CheckRun& before) {
  const auto errors = errors_in(after, true, refused_in(before));
  if (errors.empty()) return {};
  std::vector<Fault> added;
  std::ranges::set_difference(errors, errors_in(before, false, {}), std::back_inserter(added));
  std::set<std::string> places;
  for (const auto& [path, code, object] : added) places.insert(place_of(object, path));
  return places;
}

// True if a name in `path` is the finding's field, or one that its edits write.
bool touches(const Diagnostic& what, std::string_view path) {
  const auto field = std::string_view(what.path).substr(what.path.rfind('.') + 1);
  return std::ranges::any_of(names_in_path(path), [&](std::string_view name) {
    const auto key = name.substr(0, name.find('['));
    return name == field || std::ranges::any_of(what.edits, [&](const Edit& edit) {
             return edit.replacement.find(key) != std::string::npos;
           });
  });
}

bool moves_entry(const Proposal& one) {
  return one.found && std::ranges::any_of(one.found->finding.what.edits, [](const Edit& edit) {
           return edit.replacement.find('\n') != std::string::npos;
         });
}

enum class Blame : std::uint8_t {
  none,
  possible,  // a new error is in the block of the proposal's field; if that moves, in its tenant
  likely     // and the proposal touches its path
};

Blame blame_of(const Proposal& one, const std::set<std::string>& errors) {
  constexpr std::size_t max_compared = 16;
  if (!one.found) return Blame::none;
  const Diagnostic& what = one.found->finding.what;
  const auto dot = moves_entry(one) ? what.path.find('.') : what.path.rfind('.');
  const auto parent = what.path.substr(0, dot + 1);
  if (parent.empty()) return Blame::none;  // the whole file says nothing
  const auto block = place_of(object_of(*one.result), parent);
  std::size_t compared = 0;
  for (auto at = errors.lower_bound(block); at != errors.end() && at->starts_with(block); ++at)
    if (++compared > max_compared || touches(what, std::string_view(*at).substr(block.size())))
      return Blame::likely;
  return compared == 0 ? Blame::none : Blame::possible;
}

// One proposal may fix many errors: all tenants leave the flat format at once.
std::size_t errors_fixed(const CheckRun& after, const CheckRun& before) {
  const auto errors = summarize(before.report).errors;
  return errors - std::min(errors, summarize(after.report).errors);
}

NamedText with_text(const NamedText& file, std::string text) {
  std::string original = file.original.empty() ? "" : yaml::encoded_like(file.original, text);
  return {file.file, std::move(text), std::move(original)};
}

// One round: takes the proposals that make nothing worse.
class Round {
 public:
  Round(const Fixed& before, const Judge& judge, const LosesTraces& loses_traces)
      : before_(before),
        judge_(judge),
        loses_traces_(loses_traces),
        max_judgements_(judgements_for(before.texts)) {}

  // One bad edit must not cost the others. Those blamed for a new error are the suspects, and are
  // tried only if there is time for each of them: a second run would go on where this one stopped.
  void take(std::span<Proposal> proposals) {
    if (take_all(proposals)) return;
    const auto blamed = move_to_end(proposals, Blame::possible);
    auto suspects = move_to_end(blamed, Blame::likely);
    const bool is_narrower = !suspects.empty() && suspects.size() < blamed.size();
    if (!is_narrower || !take_all({proposals.begin(), suspects.begin()})) {
      suspects = blamed;
      take_halving({proposals.begin(), blamed.begin()});
    }
    if (suspects.size() > max_judgements_ - judgements_) return;
    // A move may create the section that a misspelled one should become.
    std::ranges::stable_partition(suspects, std::not_fn(moves_entry));
    for (const Proposal& one : suspects) take_all({&one, 1});
  }

  // The texts with what was taken.
  std::optional<Fixed> result() { return std::move(best_); }
  [[nodiscard]] bool has_harmful_edits() const { return has_harmful_edits_; }
  [[nodiscard]] bool has_losing_edits() const { return has_losing_edits_; }

 private:
  // Returns those with at least this blame.
  [[nodiscard]] std::span<Proposal> move_to_end(std::span<Proposal> proposals, Blame least) const {
    return {
        std::stable_partition(proposals.begin(), proposals.end(),
                              [&](const Proposal& one) { return blame_of(one, caused_) < least; }),
        proposals.end()};
  }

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
    return std::clamp<std::size_t>(bytes_of_all / bytes, 3, most);
  }

  bool does_harm(const std::map<std::string_view, EditedText>& edited,
                 const std::vector<NamedText>& texts) {
    const auto keeps_others = [](const auto& one) { return one.second.keeps_other_values(); };
    if (!std::ranges::all_of(edited, keeps_others)) return has_harmful_edits_ = true;
    if (loses_traces_ && loses_traces_(texts)) return has_losing_edits_ = true;
    return false;
  }

  // Edits that overlap wait for the next round.
  bool apply() {
    std::map<std::string_view, EditedText> edited;
    for (const NamedText& one : before_.texts) edited.emplace(one.file, one.text);
    Fixed next{.texts = {}, .judged = {}, .count = before_.count};
    std::vector<Edit> buffer;
    for (const Proposal* one : taken_) {
      const auto text = edited.find(one->file());
      if (text != edited.end() && text->second.add(one->edits(buffer))) ++next.count;
    }
    for (const NamedText& one : before_.texts)
      next.texts.push_back(with_text(one, edited.find(one.file)->second.result()));
    if (next.texts == before_.texts) return false;
    ++judgements_;
    caused_.clear();
    if (does_harm(edited, next.texts)) return false;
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
  const LosesTraces& loses_traces_;
  std::vector<const Proposal*> taken_;
  std::optional<Fixed> best_;
  std::set<std::string> caused_;  // by the last attempt
  std::size_t max_judgements_;
  std::size_t judgements_ = 0;
  bool has_harmful_edits_ = false;
  bool has_losing_edits_ = false;
};

}  // namespace

Fixed fix(std::vector<NamedText> texts, const Judge& judge, const LosesTraces& loses_traces) {
  Fixed fixed{.texts = std::move(texts), .judged = {}};
  fixed.judged = judge(fixed.texts);
  for (std::size_t rounds = 0; rounds < max_rounds; ++rounds) {
    auto proposals = proposals_in(fixed.judged);
    Round round(fixed, judge, loses_traces);
    round.take(proposals);
    auto next = round.result();
    fixed.has_harmful_edits = round.has_harmful_edits();
    fixed.has_losing_edits = round.has_losing_edits();
    if (!next) break;  // what is left may have been possible only now
    fixed = *std::move(next);
  }
  return fixed;
}

}  // namespace tempo_admission::check
