// The report as Markdown, for the summary page of a CI job.
#include <algorithm>
#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::app {
namespace {

// Such pages hold at most a megabyte.
constexpr std::size_t max_findings = 500;

std::string line_of(const CheckResult& result, const ReportedFinding& reported) {
  const Diagnostic& what = reported.finding.what;
  const auto line = reported.place().value_or(Position{result.line, 0}).line;
  std::string hint = hint_of(reported.finding);
  hint = markdown_text(hint.substr(0, hint.find('\n')));
  if (policy::is_about_loss(what) && !hint.empty() && !reported.finding.confirmation.empty())
    hint += "<br>" + markdown_text(reported.finding.confirmation);
  return "| " + markdown_text(file_of(result, reported) + ':' + std::to_string(line)) +
         (what.severity == Severity::error ? " | **error** | " : " | warning | ") +
         markdown_text(what.message) + (hint.empty() ? "" : "<br>" + hint) + " | " +
         markdown_text(what.code) + " |\n";
}

class MarkdownWriter : public ReportWriter {
 public:
  explicit MarkdownWriter(FailOn fail_on) : fail_on_(fail_on) {}

  std::string add(CheckReport part) override {
    std::size_t listed = summary_.not_judged;
    for (const NotJudgedObject& object : part.not_judged)
      if (++listed <= max_findings)
        not_judged_ += "| " + markdown_text(place_of(object)) + " | " +
                       markdown_text(why_not_judged(object)) + " |\n";
    summary_ += part;
    installations_ += part.installations.size();
    has_objects_ |= std::ranges::count(part.results, Written::object, &CheckResult::written) > 0;
    for (const CheckResult& result : part.results)
      for (const ReportedFinding& reported : result.findings)
        if (++findings_ <= max_findings)
          (policy::is_about_loss(reported.finding.what) ? losses_ : lines_) +=
              line_of(result, reported);
    return {};
  }

  std::string end() override {
    std::string text;
    const std::string head = "| where | | what | code |\n| --- | --- | --- | --- |\n";
    if (!losses_.empty())
      text += "**This change may lose stored traces.**\n\n" + head + losses_ + '\n';
    if (!lines_.empty()) text += head + lines_ + '\n';
    if (findings_ > max_findings) text += std::to_string(findings_ - max_findings) + " more.\n\n";
    if (summary_.not_judged > 0)
      text += (fail_on_.has(FailCause::not_judged) ? "**error**: " : "") +
              std::to_string(summary_.not_judged) +
              " not judged\n\n| where | why |\n| --- | --- |\n" + not_judged_ + '\n';
    return text + counts() + (summary_.old ? "; " + left_out(*summary_.old) : "") + ".\n" +
           failures_as_markdown(failures());
  }

 private:
  // Only an object can be denied or patched.
  [[nodiscard]] std::string counts() const {
    if (!has_objects_)
      return subject_of_counts(installations_, summary_) + counted(summary_.errors, "error") +
             ", " + counted(summary_.warnings, "warning");
    return counted(summary_.objects, "object") + ", " + std::to_string(summary_.selected) +
           " judged: " + std::to_string(summary_.denied) + " denied, " +
           std::to_string(summary_.patched) + " patched";
  }

  FailOn fail_on_;
  std::size_t installations_ = 0;
  bool has_objects_ = false;
  std::string not_judged_;  // the rows of the first max_findings
  Summary summary_;
  std::size_t findings_ = 0;
  std::string losses_;  // these two have the rows of the first max_findings
  std::string lines_;
};

}  // namespace

std::string failures_as_markdown(const std::vector<RunFailure>& failures) {
  if (failures.empty()) return {};
  std::string text = "\n**error**: the run failed, so this report is incomplete\n\n";
  for (const RunFailure& one : std::span(failures).first(std::min(max_findings, failures.size())))
    text += "- " + markdown_text(one.message) + '\n';
  if (failures.size() > max_findings)
    text += "- and " + std::to_string(failures.size() - max_findings) + " more\n";
  return text;
}

std::unique_ptr<ReportWriter> markdown_writer(FailOn fail_on) {
  return std::make_unique<MarkdownWriter>(fail_on);
}

}  // namespace tempo_admission::app
