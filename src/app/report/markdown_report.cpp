// The report as Markdown, for the summary page of a CI job.
#include <array>
#include <string>

#include "app/report/file_table.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"

namespace tempo_admission::app {
namespace {

// Such pages hold at most a megabyte.
constexpr std::size_t max_findings = 500;

template <class Cells>
void put_row(std::string& text, const Cells& cells) {
  text += '|';
  for (const std::string& one : cells) text += ' ' + one + " |";
  text += '\n';
}

void put_files(std::string& text, const FileTable& table) {
  const auto rows = table.rows();
  for (std::size_t i = 0; i < rows.size(); ++i) {
    FileTable::Row row = rows[i];
    row[0] = markdown_text(row[0]);
    put_row(text, row);
    if (i == 0) text += "| --- | ---: | ---: | ---: | ---: | ---: |\n";
  }
  if (!rows.empty()) text += '\n';
}

std::string file_and_line(const CheckResult& result, const ReportedFinding& reported) {
  const auto place = reported.place();
  return file_of(result, reported) + ':' + std::to_string(place ? place->line : result.line);
}

std::string line_of(const CheckResult& result, const ReportedFinding& reported) {
  const Diagnostic& what = reported.finding.what;
  std::string message = markdown_text(what.message);
  if (!what.hint.empty())
    message += "<br>" + markdown_text(what.hint.substr(0, what.hint.find('\n')));
  const std::string severity = what.severity == Severity::error ? "**error**" : "warning";
  return "| " + markdown_text(file_and_line(result, reported)) + " | " + severity + " | " +
         message + " | " + markdown_text(what.code) + " |\n";
}

class MarkdownWriter : public ReportWriter {
 public:
  explicit MarkdownWriter(FailOn fail_on) : fail_on_(fail_on) {}

  std::string add(CheckReport part) override {
    std::size_t listed = summary_.not_judged;
    for (const NotJudgedObject& object : part.not_judged)
      if (++listed <= max_findings)
        put_row(not_judged_,
                std::array{markdown_text(place_of(object)), markdown_text(why_not_judged(object))});
    summary_ += summarize(part);
    table_.add(part);
    for (const CheckResult& result : part.results)
      for (const ReportedFinding& reported : result.findings)
        if (++findings_ <= max_findings) lines_ += line_of(result, reported);
    return {};
  }

  std::string end() override {
    std::string text;
    put_files(text, table_);
    if (findings_ > 0)
      text += "| where | | what | code |\n| --- | --- | --- | --- |\n" + lines_ + '\n';
    if (findings_ > max_findings) text += std::to_string(findings_ - max_findings) + " more.\n\n";
    if (summary_.not_judged > 0)
      text += (fail_on_ == FailOn::not_judged ? "**error**: " : "") +
              std::to_string(summary_.not_judged) +
              " not judged\n\n| where | why |\n| --- | --- |\n" + not_judged_ + '\n';
    return text + counted(summary_.objects, "object") + ", " + std::to_string(summary_.selected) +
           " judged: " + std::to_string(summary_.denied) + " denied, " +
           std::to_string(summary_.patched) + " patched.\n";
  }

 private:
  FailOn fail_on_;
  std::string not_judged_;  // the rows of the first max_findings
  Summary summary_;
  FileTable table_;
  std::size_t findings_ = 0;
  std::string lines_;  // of the first max_findings
};

}  // namespace

std::unique_ptr<ReportWriter> markdown_writer(FailOn fail_on) {
  return std::make_unique<MarkdownWriter>(fail_on);
}

}  // namespace tempo_admission::app
