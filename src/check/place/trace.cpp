// Finds the user's line for a finding in rendered text. It compares lines and not trees, because a
// template is not YAML. A wrong line is worse than none, so a doubt leaves the finding where it is.
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>

#include <algorithm>
#include <deque>
#include <vector>
#include "check/place/excerpt.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/rendered.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::check {
namespace {

constexpr std::string_view template_action = "{{";  // of a template

// "KEY: VALUE", in block or flow style.
struct Pair {
  std::string_view key;
  std::string_view value;
  Position position;
  std::uint32_t value_column = 0;
  const Pair* parent = nullptr;
  std::string_view next_key = {};
};

struct PairedText {
  std::string file;
  std::string text;
  LineIndex lines{text};
  std::deque<Pair> pairs = {};
};

// A key's parent is the last key before it that has no value and starts further left.
void add_pair(Pair pair, std::deque<Pair>& pairs) {
  if (!pairs.empty()) {
    pairs.back().next_key = pair.key;
    pair.parent = pairs.back().value.empty() ? &pairs.back() : pairs.back().parent;
  }
  while (pair.parent != nullptr && pair.parent->position.column >= pair.position.column)
    pair.parent = pair.parent->parent;
  pairs.push_back(pair);
}

void read_pairs(PairedText& source) {
  for (std::uint32_t number = 1; number <= source.lines.line_count(); ++number) {
    const auto line = source.lines.line(number).substr(0, source.lines.line(number).find('#'));
    const auto column_of = [&](std::string_view part) {
      return static_cast<std::uint32_t>(part.data() - line.data() + 1);
    };
    for (std::size_t start = 0, end = 0; start < line.size(); start = end + 1) {
      end = std::min(line.find_first_of(",{}", start), line.size());
      const auto piece = line.substr(start, end - start);
      const auto colon = piece.ends_with(':') ? piece.size() - 1 : piece.find(": ");
      if (colon == piece.npos) continue;
      const auto key = without_blanks_around(piece.substr(0, colon), " -\"'");
      auto value = without_blanks_around(piece.substr(colon + 1), " \"'|");
      if (value.empty() && line.substr(end).starts_with(template_action))
        value = line.substr(end, 2);
      add_pair({key, value, {number, column_of(key)}, column_of(value.empty() ? key : value)},
               source.pairs);
    }
  }
}

int shared_parents(const Pair* one, const Pair* other) {
  int count = 0;
  while ((one = one->parent) && (other = other->parent) && one->key == other->key) ++count;
  return count;
}

// 0: `written` is not where `rendered` comes from. A chart may give a value another key, but its
// own defaults are not wrong, so an equal value is enough for an error about that value.
int likeness(const Pair& rendered, const Pair& written, const ReportedFinding& found) {
  const bool is_at_value = found.in_file->column > rendered.position.column;
  const bool is_error = found.finding.what.severity == Severity::error;
  if (rendered.key != written.key)
    return is_error && is_at_value && rendered.value == written.value &&
           !is_one_of(rendered.value, {"", "0", "1", "true", "false"});
  if (rendered.value != written.value && (is_at_value || written.value != template_action))
    return 0;
  const bool is_enough = rendered.value.empty() ? rendered.next_key == written.next_key : is_error;
  return 2 * (shared_parents(&rendered, &written) + int{is_enough});
}

// The findings about neighbours belong to a text, and to none of its objects.
bool is_whole_output(const CheckResult& result) {
  return result.kind == "File";
}

class Tracer {
 public:
  Tracer(const RenderedText& made, const discovery::ReadFile& read)
      : render_(made.render), output_{{}, made.text} {
    read_pairs(output_);
    for (const std::string& file : render_.sources)
      if (!file.ends_with(".tgz") && !discovery::may_have_commands(file))
        read_pairs(sources_.emplace_back(file, read(file).value_or("")));
  }

  void move(const CheckResult& result, ReportedFinding& found) const {
    const auto line = found.place().value_or(Position{result.line, 1}).line;
    const bool is_traced = found.in_file && move_to_source(found);
    found.key_in_file.reset();
    found.installations = {render_.place.text()};
    if (is_traced) return;
    found.file.clear();
    found.in_file.reset();
    std::string& hint = found.finding.what.hint;
    const std::string object =
        is_whole_output(result) ? "" : result.kind + ' ' + in_quotes(result.name) + ", ";
    hint = object + "line " + std::to_string(line) + " of `" + render_.command +
           (hint.empty() ? "`" : "`: " + hint);
  }

 private:
  // Of equal lines, that in the later file wins; in one file, neither does.
  bool move_to_source(ReportedFinding& found) const {
    const Position at = *found.in_file;
    const auto rendered = std::find_if(
        output_.pairs.rbegin(), output_.pairs.rend(),
        [at](const Pair& pair) { return pair.position <= Position{at.line, at.column + 1}; });
    if (rendered == output_.pairs.rend() || rendered->position.line != at.line) return false;
    const PairedText* source = nullptr;
    const Pair* best = nullptr;
    int most = 1;
    for (const PairedText& one : sources_) {
      for (const Pair& pair : one.pairs) {
        const int score = likeness(*rendered, pair, found);
        if (score < most) continue;
        best = score == most && source == &one ? nullptr : &pair;
        most = score;
        source = &one;
      }
    }
    if (best == nullptr) return false;
    found.file = source->file;
    found.in_file = {best->position.line, at.column > rendered->position.column
                                              ? best->value_column
                                              : best->position.column};
    if (!found.excerpt.text().empty())
      found.excerpt = Excerpts(source->lines).of(best->position.line, found.finding);
    return true;
  }

  const discovery::Render& render_;
  PairedText output_;
  std::deque<PairedText> sources_;
};

}  // namespace

void map_findings_to_sources(const RenderedFiles& texts, const discovery::ReadFile& read,
                             CheckRun& run) {
  const auto move_to_declaration = [&texts](auto& one) {
    if (const auto made = texts.rendered.find(one.file); made != texts.rendered.end())
      std::tie(one.file, one.line) =
          std::tie(made->second.render.place.file, made->second.render.place.line);
  };
  std::map<const RenderedText*, Tracer> tracers;
  for (CheckResult& result : run.report.results) {
    std::vector<ReportedFinding*> all;
    for_each_finding(result, [&all](ReportedFinding& found) { all.push_back(&found); });
    for (ReportedFinding* found : all) {
      found->finding.what.edits.clear();
      found->edits_in_file.clear();
      found->after_fix = FixOutcome::left;
      const auto made = texts.rendered.find(file_of(result, *found));
      if (made == texts.rendered.end()) continue;
      if (made->second.render.has_secrets) {
        policy::forget_values(found->finding.what);
        found->excerpt = {};
      }
      tracers.try_emplace(&made->second, made->second, read).first->second.move(result, *found);
    }
    result.patch_edits.clear();
    move_to_declaration(result);
    if (is_whole_output(result)) result.name = result.file.substr(result.file.rfind('/') + 1);
  }
  std::ranges::for_each(run.report.not_judged, move_to_declaration);
  std::ranges::for_each(run.report.unselected, move_to_declaration);
}

}  // namespace tempo_admission::check
