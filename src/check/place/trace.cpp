// Maps a finding in rendered output to a line in the user's files. It compares lines instead of
// YAML trees, because a template is not valid YAML. A wrong line is worse than none, so a finding
// is moved only if there is one clear match.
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
#include "tempo_admission/policy/disclosure.hpp"

namespace tempo_admission::check {
namespace {

constexpr std::string_view template_action = "{{";  // starts an action in a Go template

// One "KEY: VALUE" pair of a YAML file, in block or flow style.
struct KeyValue {
  std::string_view key;
  std::string_view value;
  Position position;
  std::uint32_t value_column = 0;
  const KeyValue* parent = nullptr;
  std::string_view next_key = {};
};

struct ScannedFile {
  std::string file;
  std::string text;
  LineIndex lines{text};
  std::deque<KeyValue> pairs = {};
};

// Appends the pair and sets its parent: the last earlier key that has no value and is indented
// less.
void append_pair_and_set_parent(KeyValue pair, std::deque<KeyValue>& pairs) {
  if (!pairs.empty()) {
    pairs.back().next_key = pair.key;
    pair.parent = pairs.back().value.empty() ? &pairs.back() : pairs.back().parent;
  }
  while (pair.parent != nullptr && pair.parent->position.column >= pair.position.column)
    pair.parent = pair.parent->parent;
  pairs.push_back(pair);
}

void scan_key_value_pairs(ScannedFile& source) {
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
      append_pair_and_set_parent(
          {key, value, {number, column_of(key)}, column_of(value.empty() ? key : value)},
          source.pairs);
    }
  }
}

int count_common_ancestor_keys(const KeyValue* first, const KeyValue* other) {
  int count = 0;
  while ((first = first->parent) && (other = other->parent) && first->key == other->key) ++count;
  return count;
}

// Scores how likely it is that the pair `rendered` was generated from `candidate`. 0 means no
// match. For an error in a value, the same value under another key is a weak match. A chart may
// rename keys, and a wrong value must come from the user, because the chart's defaults are valid.
int source_line_match_score(const KeyValue& rendered, const KeyValue& candidate,
                            const ReportedFinding& reported) {
  const bool is_at_value = reported.in_file->column > rendered.position.column;
  const bool is_error = reported.finding.what.severity == Severity::error;
  if (rendered.key != candidate.key)
    return is_error && is_at_value && rendered.value == candidate.value &&
           !is_one_of(rendered.value, {"", "0", "1", "true", "false"});
  if (rendered.value != candidate.value && (is_at_value || candidate.value != template_action))
    return 0;
  const bool is_strong_match =
      rendered.value.empty() ? rendered.next_key == candidate.next_key : is_error;
  return 2 * (count_common_ancestor_keys(&rendered, &candidate) + int{is_strong_match});
}

// Returns true if the result is about the rendered output as a whole, and not about one object in
// it. An example is the result for a wrong address of Tempo.
bool is_about_whole_rendered_output(const CheckResult& result) {
  return result.kind == "File";
}

class SourceLocator {
 public:
  SourceLocator(const RenderedText& output, const discovery::ReadFile& read)
      : render_(output.render), output_{{}, output.text} {
    scan_key_value_pairs(output_);
    for (const std::string& file : render_.sources)
      if (!file.ends_with(".tgz") && !discovery::may_have_commands(file))
        scan_key_value_pairs(sources_.emplace_back(file, read(file).value_or("")));
  }

  void relocate(const CheckResult& result, ReportedFinding& reported) const {
    const auto line = reported.place().value_or(Position{result.line, 1}).line;
    const bool is_traced = reported.in_file && point_finding_at_source_line(reported);
    reported.key_in_file.reset();
    reported.installations = {render_.place.text()};
    if (is_traced) return;
    reported.file.clear();
    reported.in_file.reset();
    std::string& hint = reported.finding.what.hint;
    const std::string object = is_about_whole_rendered_output(result)
                                   ? ""
                                   : result.kind + ' ' + in_quotes(result.name) + ", ";
    hint = object + "line " + std::to_string(line) + " of `" + render_.command +
           (hint.empty() ? "`" : "`: " + hint);
  }

 private:
  // Moves the finding to the best matching line, and returns false if there is none. Among equal
  // matches, the later file wins. Equal matches within one file are ambiguous, and do not count.
  bool point_finding_at_source_line(ReportedFinding& reported) const {
    const Position position = *reported.in_file;
    const auto rendered = std::find_if(
        output_.pairs.rbegin(), output_.pairs.rend(), [position](const KeyValue& pair) {
          return pair.position <= Position{position.line, position.column + 1};
        });
    if (rendered == output_.pairs.rend() || rendered->position.line != position.line) return false;
    const ScannedFile* source = nullptr;
    const KeyValue* best = nullptr;
    int best_score = 1;
    for (const ScannedFile& file : sources_) {
      for (const KeyValue& pair : file.pairs) {
        const int score = source_line_match_score(*rendered, pair, reported);
        if (score < best_score) continue;
        best = score == best_score && source == &file ? nullptr : &pair;
        best_score = score;
        source = &file;
      }
    }
    if (best == nullptr) return false;
    reported.file = source->file;
    reported.in_file = {best->position.line, position.column > rendered->position.column
                                                 ? best->value_column
                                                 : best->position.column};
    if (!reported.excerpt.text().empty())
      reported.excerpt = Excerpts(source->lines).of(best->position.line, reported.finding);
    return true;
  }

  const discovery::Render& render_;
  ScannedFile output_;
  std::deque<ScannedFile> sources_;
};

}  // namespace

void map_findings_to_sources(const RenderedFiles& rendered_files, const discovery::ReadFile& read,
                             CheckRun& run) {
  const auto move_to_declaration = [&rendered_files](auto& object) {
    if (const auto output = rendered_files.rendered.find(object.file);
        output != rendered_files.rendered.end())
      std::tie(object.file, object.line) =
          std::tie(output->second.render.place.file, output->second.render.place.line);
  };
  std::map<const RenderedText*, SourceLocator> locators;
  for (CheckResult& result : run.report.results) {
    std::vector<ReportedFinding*> findings;
    for_each_finding(result,
                     [&findings](ReportedFinding& reported) { findings.push_back(&reported); });
    for (ReportedFinding* reported : findings) {
      reported->finding.what.edits.clear();
      reported->edits_in_file.clear();
      reported->after_fix = FixOutcome::left;
      const auto output = rendered_files.rendered.find(file_of(result, *reported));
      if (output == rendered_files.rendered.end()) continue;
      if (output->second.render.has_secrets) {
        reported->finding = policy::hidden_for_secret(reported->finding);
        reported->excerpt = {};
      }
      locators.try_emplace(&output->second, output->second, read)
          .first->second.relocate(result, *reported);
    }
    result.patch_edits.clear();
    move_to_declaration(result);
    if (is_about_whole_rendered_output(result))
      result.name = result.file.substr(result.file.rfind('/') + 1);
  }
  std::ranges::for_each(run.report.not_judged, move_to_declaration);
  std::ranges::for_each(run.report.unselected, move_to_declaration);
}

}  // namespace tempo_admission::check
