// The report as Markdown, for the summary page of a CI job.
#include <algorithm>
#include <cstddef>
#include <iterator>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/report/fewer_findings.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"
#include "app/report/verdict.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::app {
namespace {

// Such pages hold at most a megabyte.
constexpr std::size_t max_findings = 500;

// A second line is a command or an entry to paste. A block of YAML does not fit into a cell.
std::string hint_cell(std::string_view hint) {
  std::string first = markdown_text(std::string(take_line(hint)));
  if (hint.empty()) return first;
  const std::string second(take_line(hint));
  return first + (hint.empty() ? "<br>" + markdown_text(second) : " (see the text report)");
}

std::string with_hint_below(const std::string& message, std::string_view hint) {
  return markdown_text(message) + (hint.empty() ? "" : "<br>" + hint_cell(hint));
}

std::string line_of(const CheckResult& result, const ReportedFinding& reported) {
  const Diagnostic& what = reported.finding.what;
  return "| " + markdown_text(file_and_line_of(result, reported)) +
         (what.severity == Severity::error ? " | **error** | " : " | warning | ") +
         with_hint_below(policy::message_with_tenant(what), hint_of(reported.finding)) + " | " +
         markdown_text(what.code) + " |\n";
}

class MarkdownWriter : public ReportWriter {
 public:
  MarkdownWriter(FailOn fail_on, Listed listed) : fail_on_(fail_on), listed_(listed) {}

  std::string add(CheckReport part) override {
    std::size_t listed = summary_.not_judged;
    for (const NotJudgedObject& object : part.not_judged)
      if (++listed <= max_findings)
        not_judged_ += "| " + markdown_text(place_of(object)) + " | " +
                       with_hint_below(why_not_judged(object), object.hint) + " |\n";
    for (const check::UnselectedService& service : part.unselected)
      if (!service.hint.empty() && unselected_.size() < max_findings)
        unselected_.push_back("| " + markdown_text(service.namespace_name + '/' + service.name) +
                              " | " + with_hint_below(service.reason, service.hint) + " |\n");
    summary_ += part;
    std::ranges::move(obstacles_to_restart(part), std::back_inserter(obstacles_));
    if (listed_ == Listed::of_cluster)
      for (CheckResult& result : part.results)
        unannotated_ += std::erase_if(result.findings, is_told_by_release);
    installations_ += part.installations.size();
    has_objects_ |= std::ranges::count(part.results, Written::object, &CheckResult::written) > 0;
    outages_.add(part);
    for (CheckResult& result : part.results) add_rows(result);
    return {};
  }

  std::string end() override {
    std::string text;
    const std::string head = "| where | | what | code |\n| --- | --- | --- | --- |\n";
    if (listed_ != Listed::of_cluster) text += headlines();  // A scan's verdict has them.
    if (!losses_.empty())
      text += "**This change may lose stored traces.**\n\n" + head + losses_ + '\n';
    if (!lines_.empty() || !minor_.empty()) text += head + lines_ + minor_ + '\n';
    if (findings_ > max_findings) text += std::to_string(findings_ - max_findings) + " more.\n\n";
    if (!unselected_.empty())
      text += "The rules leave out these Services:\n\n| Service | why |\n| --- | --- |\n" +
              joined(unselected_, "") + '\n';
    if (summary_.not_judged > 0)
      text += (fail_on_.has(FailCause::not_judged) ? "**error**: " : "") +
              std::to_string(summary_.not_judged) +
              " not judged\n\n| where | why |\n| --- | --- |\n" + not_judged_ + '\n';
    return text + counts() + (summary_.old ? "; " + left_out(*summary_.old) : "") + ".\n" +
           failures_as_markdown(failures());
  }

 private:
  void add_rows(CheckResult& result) {
    merge_causes(result, listed_);
    for (const ReportedFinding& reported : result.findings) {
      const Diagnostic& problem = reported.finding.what;
      std::string& rows = problem.is_minor() ? minor_ : lines_;
      if (++findings_ <= max_findings)
        (policy::counts_as_loss(problem) ? losses_ : rows) += line_of(result, reported);
    }
  }

  [[nodiscard]] std::string headlines() const {
    auto lines = outages_.lines();
    if (!obstacles_.empty()) lines.insert(lines.begin(), cannot_restart_line(obstacles_));
    std::string text;
    for (const std::string& line : lines) text += "**" + markdown_text(line) + "**\n\n";
    return text;
  }

  // Only an object can be denied or patched.
  [[nodiscard]] std::string counts() const {
    if (listed_ == Listed::of_cluster) return counts_of_findings(summary_, unannotated_);
    if (!has_objects_)
      return subject_of_counts(installations_, summary_) + at_least_if(summary_.is_cut) +
             counted(summary_.errors, "error") + ", " + counted(summary_.warnings, "warning");
    return counted(summary_.objects, "object") + ", " + std::to_string(summary_.selected) +
           " judged: " + std::to_string(summary_.denied) + " refused, " +
           std::to_string(summary_.patched) + " patched";
  }

  FailOn fail_on_;
  Listed listed_;
  std::size_t unannotated_ = 0;  // Services that the scan lists by release
  std::size_t installations_ = 0;
  bool has_objects_ = false;
  std::string not_judged_;               // the rows of the first max_findings
  std::vector<std::string> unselected_;  // the same
  std::vector<std::string> obstacles_;   // to a restart of Tempo
  Summary summary_;
  std::size_t findings_ = 0;
  std::string losses_;  // these three have the rows of the first max_findings
  std::string lines_;
  std::string minor_;
  Outages outages_;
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

std::unique_ptr<ReportWriter> markdown_writer(FailOn fail_on, Listed listed) {
  return std::make_unique<MarkdownWriter>(fail_on, listed);
}

}  // namespace tempo_admission::app
