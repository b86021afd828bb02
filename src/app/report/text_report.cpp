// The report for people: every finding with its position, its line and a caret below.
#include <algorithm>
#include <iterator>
#include <span>
#include <string_view>

#include "app/report/file_table.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t excerpt_columns = 100;
constexpr std::size_t columns_before_caret = 60;

// A window of one line, one column per code point. "..." marks where the line is cut.
std::string window(std::string_view line, std::size_t from) {
  std::string shown(from > 0 ? "..." : "");
  line = skip_code_points(line, from + shown.size());
  for (auto columns = shown.size(); columns < excerpt_columns && !line.empty(); ++columns) {
    const CodePoint next = first_code_point(line);
    shown += line.substr(0, next.length);
    line.remove_prefix(next.length);
  }
  if (!line.empty()) shown += "...";
  return shown;
}

void put_excerpt(TerminalText& text, const ReportedFinding& reported) {
  if (reported.excerpt.text().empty()) return;
  const Position position = reported.in_file.value_or(reported.finding.what.position);
  const std::size_t before = position.column == 0 ? 0 : position.column - 1;
  const std::size_t from = before > columns_before_caret ? before - columns_before_caret : 0;
  std::string number = std::to_string(position.line);
  number.insert(0, 6 - std::min<std::size_t>(number.size(), 6), ' ');
  text.put(number + " | ", Style::dim).put(window(reported.excerpt.text(), from)).end_line();
  text.put("       | ", Style::dim).put(std::string(before - from, ' ')).put("^", Style::red);
  text.end_line();
}

// "rule overrides (enforce), overrides.yaml team-a.ingestion.rate_limit_byte": the path names the
// tenant even if several share the line through an alias or merge key. A line within the key is
// given only if the file has none for it.
std::string origin(const CheckResult& result, const ReportedFinding& reported) {
  const policy::Finding& finding = reported.finding;
  const std::string rule =
      "rule " + finding.rule + " (" + std::string(to_string(finding.mode)) + ")";
  if (finding.key.empty()) return rule;
  std::vector<std::string> place;
  if (result.written == Written::object) place.push_back(finding.key);
  if (!finding.what.path.empty()) place.push_back(finding.what.path);
  if (!reported.in_file && finding.what.position.known())
    place.push_back("(line " + std::to_string(finding.what.position.line) + " of the value)");
  return place.empty() ? rule : rule + ", " + joined(place, " ");
}

// A hint may end in YAML to paste, so its further lines are prefixed with spaces only.
void put_hint(TerminalText& text, std::string_view hint) {
  while (hint.ends_with('\n')) hint.remove_suffix(1);
  if (hint.empty()) return;
  const LineIndex lines(hint);
  text.put("       = ", Style::dim).put("hint: ").put(lines.line(1)).end_line();
  for (std::uint32_t line = 2; line <= lines.line_count(); ++line) {
    text.put("         ").put(lines.line(line)).end_line();
  }
}

void put_concerned(TerminalText& text, std::span<const std::string> installations) {
  constexpr std::size_t shown = 5;
  if (installations.empty()) return;
  text.put("       = for " + joined(installations.first(std::min(shown, installations.size()))),
           Style::dim);
  if (installations.size() > shown)
    text.put(" and " + std::to_string(installations.size() - shown) + " more", Style::dim);
  text.end_line();
}

void put_finding(TerminalText& text, const CheckResult& result, const ReportedFinding& reported) {
  const policy::Finding& finding = reported.finding;
  const bool error = finding.what.severity == Severity::error;
  text.put("  ").put(place_of(result, reported) + ": ", Style::bold);
  text.put(error ? "error: " : "warning: ", error ? Style::red : Style::yellow);
  text.put(finding.what.message).put(" ").put("[" + finding.what.code + "]", Style::dim);
  text.end_line();
  put_excerpt(text, reported);
  put_hint(text, finding.what.hint);
  put_concerned(text, reported.installations);
  text.put("       = " + origin(result, reported), Style::dim).end_line();
}

void put_patch(TerminalText& text, const CheckResult& result) {
  const auto add = [&text](const std::string& key, const std::string& value) {
    text.put("  ").put("+ " + key + ": \"" + value + "\"", Style::green).end_line();
  };
  for (const kube::PatchOp& op : result.patch) {
    if (const auto* value = std::get_if<std::string>(&op.value)) {
      add(kube::last_token(op.path), *value);
      continue;
    }
    for (const auto& [key, value] : std::get<1>(op.value)) add(key, value);
  }
}

// "allowed" alone would say that every key was judged.
std::string keys_of(const CheckResult& result) {
  std::string text;
  for (const std::string& key : result.keys) text += (text.empty() ? "" : ", ") + key;
  return text.empty() || result.written != Written::object ? "" : " (" + text + ')';
}

bool has_finding(const CheckResult& result, std::string_view part_of_code) {
  return std::ranges::any_of(result.findings, [&](const ReportedFinding& found) {
    return found.finding.what.code.find(part_of_code) != std::string::npos;
  });
}

// "Tempo 2.8 to 3.0 load it".
std::string loaders_of(const CheckResult& result) {
  const auto list = list_of(result.loaded_by);
  return "Tempo " + list + (list.find(' ') == list.npos ? " loads it" : " load it");
}

std::string open_verdict(const CheckResult& result) {
  if (result.is_partial) return ", no verdict: its installation is partial";
  if (has_finding(result, "yaml/too-")) return ", not read to the end";
  if (has_finding(result, "/older-field"))
    return ", no verdict: this Tempo is older than " + result.tempo_version +
           ", and its fields are not known here";
  if (has_finding(result, "/newer-field") || has_finding(result, "/leaving-field"))
    return ", no verdict: this Tempo is newer than " + result.tempo_version +
           ", and its fields are not known here";
  if (result.tempo_version_from != "unknown") return ", no verdict on the whole file";
  const std::string verdict = ", not every version of Tempo loads it";
  return result.loaded_by.empty() ? verdict : verdict + "; " + loaders_of(result);
}

std::string tempo_verdict(const CheckResult& result) {
  if (result.tempo_version.empty()) return {};
  if (!result.tempo_accepts) return open_verdict(result);
  if (!result.loaded_by.empty() && result.loaded_by != tempo::VersionSet::all())
    return ", " + loaders_of(result) +
           (result.tempo_runs == false ? ", but none runs with it" : "");
  const std::string tempo =
      result.tempo_version_from == "unknown"
          ? ", every known Tempo"
          : ", Tempo " + result.tempo_version + " (" + result.tempo_version_from + ")";
  if (!*result.tempo_accepts) return tempo + " rejects it";
  if (result.tempo_runs != false) return tempo + " loads it";
  const bool starts = std::none_of(
      result.findings.begin(), result.findings.end(),
      [](const ReportedFinding& found) { return found.finding.what.tempo_fatal == Fatal::start; });
  return tempo + (starts ? " loads it and crashes later" : " loads it but does not start");
}

template <class Object>
void put_title(TerminalText& text, const Object& object) {
  text.put(title_of(object), Style::bold).put("  ");
  if (object.written != Written::file) text.put(place_of(object), Style::dim).put("  ");
}

void put_result(TerminalText& text, const CheckResult& result) {
  put_title(text, result);
  if (result.is_preview)
    text.put(result.allowed ? "would pass with these changes" : "denied even with these changes",
             result.allowed ? Style::yellow : Style::red);
  else if (!result.allowed)
    text.put("denied", Style::red).put(tempo_verdict(result));
  else if (result.is_unguarded)
    text.put("unguarded", Style::yellow).put(keys_of(result) + tempo_verdict(result));
  else
    text.put(result.patch.empty() ? "allowed" : "patched", Style::green)
        .put(keys_of(result) + tempo_verdict(result));
  text.end_line();
  put_patch(text, result);
  if (!result.patch_edits.empty())
    text.put("  the policy wants these annotations; check --fix writes them", Style::dim)
        .end_line();
  for (const ReportedFinding& reported : result.findings) put_finding(text, result, reported);
  text.end_line();
}

std::string summary_text(const Summary& summary) {
  if (summary.is_preview)
    return "nothing was written; these changes would leave " + counted(summary.errors, "error") +
           " and " + counted(summary.warnings, "warning");
  const bool is_of_cluster = summary.files == 0 && summary.objects > 0;
  return (is_of_cluster ? "" : counted(summary.files, "file") + ", ") +
         counted(summary.objects, "object") + ", " + std::to_string(summary.selected) +
         " selected by a rule: " + std::to_string(summary.allowed) + " allowed" +
         (is_of_cluster ? ", " : " (" + std::to_string(summary.patched) + " patched), ") +
         std::to_string(summary.denied) + " denied; " + (summary.is_cut ? "at least " : "") +
         counted(summary.errors, "error") + ", " + counted(summary.warnings, "warning") +
         (summary.suppressed == 0 ? "" : ", " + std::to_string(summary.suppressed) + " suppressed");
}

std::string skipped_text(const SkippedFiles& skipped) {
  std::string text;
  const auto add = [&text](std::size_t count, const std::string& what) {
    if (count > 0) text += (text.empty() ? "" : ", ") + what;
  };
  add(skipped.hidden, std::to_string(skipped.hidden) + " hidden");
  add(skipped.links, counted(skipped.links, "symbolic link"));
  add(skipped.excluded, std::to_string(skipped.excluded) + " excluded");
  add(skipped.other, std::to_string(skipped.other) + " with another extension");
  add(skipped.no_object, std::to_string(skipped.no_object) + " without Tempo's settings");
  return text;
}

void put_not_judged(TerminalText& text, const std::vector<NotJudgedObject>& objects) {
  constexpr std::size_t shown = 50;
  if (objects.empty()) return;
  text.end_line().put("not judged, though it looks like Tempo's:", Style::yellow).end_line();
  for (const NotJudgedObject& object : std::span(objects).first(std::min(shown, objects.size()))) {
    put_title(text.put("  "), object);
    if (object.written == Written::file && object.line > 1)
      text.put(place_of(object), Style::dim).put("  ");
    if (!object.key.empty()) text.put(object.key + ": ");
    text.put(object.reason).end_line();
  }
  if (objects.size() > shown)
    text.put("  and " + std::to_string(objects.size() - shown) +
             " more, all of them with --format json")
        .end_line();
}

// "apps/tempo.yaml:7  Argo CD, chart tempo 1.24.4, Tempo 2.9"
void put_installations(TerminalText& text, const std::vector<check::ListedInstallation>& all) {
  if (all.empty()) {
    text.put("no Tempo installation found", Style::yellow).end_line();
    return;
  }
  text.put(counted(all.size(), "Tempo installation") + ':', Style::bold).end_line();
  for (const auto& [place, tool, chart, version, is_complete] : all) {
    text.put("  " + place_of(place)).put("  ").put(to_string(tool));
    if (!chart.name.empty()) text.put(", chart " + chart.name);
    if (!chart.name.empty() && !chart.version.empty()) text.put(' ' + chart.version);
    text.put(version.empty() ? ", Tempo's version unknown" : ", Tempo " + version);
    text.put(is_complete ? "" : ", partial", Style::yellow).end_line();
  }
}

class TextWriter : public ReportWriter {
 public:
  TextWriter(Colour colour, Listed listed) : colour_(colour), listed_(listed) {}

  std::string add(CheckReport part) override {
    summary_ += summarize(part);
    table_.add(part);
    std::ranges::move(part.not_judged, std::back_inserter(not_judged_));
    std::ranges::move(part.installations, std::back_inserter(installations_));
    TerminalText text(colour_);
    for (const CheckResult& result : part.results)
      if (listed_ == Listed::all || !result.findings.empty() ||
          (listed_ == Listed::with_findings && !result.patch_edits.empty()))
        put_result(text, result);
    return text.take();
  }

  std::string end() override {
    TerminalText text(colour_);
    if (listed_ != Listed::quiet) put_summary(text);
    put_not_judged(text, not_judged_);
    return text.take();
  }

 private:
  void put_summary(TerminalText& text) const {
    if (summary_.files > 1) put_table(text);
    if (listed_ != Listed::all && (!installations_.empty() || not_judged_.empty()))
      put_installations(text, installations_);
    text.put(summary_text(summary_)).end_line();
    if (summary_.skipped.all() > 0)
      text.put("skipped: " + skipped_text(summary_.skipped), Style::dim).end_line();
  }

  void put_table(TerminalText& text) const {
    const auto lines = table_.lines();
    for (const std::string& line : lines)
      text.put(line, &line == &lines.front() ? Style::bold : Style::plain).end_line();
    if (!lines.empty()) text.end_line();
  }

  Colour colour_;
  Listed listed_;
  Summary summary_;
  FileTable table_;
  std::vector<NotJudgedObject> not_judged_;
  std::vector<check::ListedInstallation> installations_;
};

}  // namespace

std::unique_ptr<ReportWriter> text_writer(Colour colour, Listed listed) {
  return std::make_unique<TextWriter>(colour, listed);
}

}  // namespace tempo_admission::app
