// Writes the results of `check` in each output format.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/command.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::app {

using check::CheckReport;
using check::CheckResult;
using check::Endpoint;
using check::Excerpt;
using check::FixOutcome;
using check::NotJudgedObject;
using check::ReportedFinding;
using check::shows_secrets;
using check::SkippedFiles;
using check::Summary;
using check::SuppressedReport;
using check::Written;

// The name of a CheckResult or NotJudgedObject for people: "Service tempo/querier", the name of a
// bare file, or the key of a part of a file.
template <class Object>
[[nodiscard]] std::string title_of(const Object& object) {
  if (object.written == Written::file) return object.file;
  if (object.written == Written::part_of_file) return object.name;
  return object.kind + ' ' + object.namespace_name + '/' + object.name;
}

// "FILE:LINE" of a CheckResult or NotJudgedObject.
template <class Object>
[[nodiscard]] std::string place_of(const Object& object) {
  return object.file + ':' + std::to_string(object.line);
}
// "FILE:LINE". A finding without a place has the line of its object, or none in another file.
[[nodiscard]] std::string file_and_line_of(const CheckResult& result,
                                           const ReportedFinding& reported);
// The same with ":COLUMN", if the finding has a place.
[[nodiscard]] std::string place_of(const CheckResult& result, const ReportedFinding& reported);

// "MESSAGE (HINT)".
[[nodiscard]] inline std::string with_hint(const policy::Finding& finding) {
  const std::string hint = hint_of(finding);
  return hint.empty() ? finding.what.message : finding.what.message + " (" + hint + ')';
}

// What was not judged and why, without its place: "ConfigMap tempo/a: tempo.yaml: ...".
[[nodiscard]] std::string why_not_judged(const NotJudgedObject& object);
// Stands in for the code of a finding where a format needs one.
inline constexpr std::string_view not_judged_code = "not-judged";

// "tenant shop", or "tenants a, b and 3 more".
[[nodiscard]] inline std::string named_tenants(const std::vector<std::string>& names) {
  constexpr std::size_t max_named = 10;
  return (names.size() == 1 ? "tenant " : "tenants ") + first_few(names, max_named);
}

// For --base.
[[nodiscard]] inline std::string left_out(std::size_t old) {
  return counted(old, "old finding") + " left out";
}

// What the counts at the end of a search are about: "2 Tempo installations: ".
[[nodiscard]] inline std::string subject_of_counts(std::size_t installations,
                                                   const Summary& summary) {
  if (installations > 0) return counted(installations, "Tempo installation") + ": ";
  return summary.selected > 0 ? counted(summary.files, "file") + ": "
                              : "no Tempo installation found: ";
}

// Redacts the URLs in all that the report quotes from files.
void redact_urls(CheckReport& report);

// The exit code of a run that judged all that it was given.
[[nodiscard]] int exit_code(const Summary& summary, FailOn fail_on);
// Explains the exit code if only outages cause it, because a report counts those as warnings.
[[nodiscard]] std::vector<std::string> note_on_failing_outages(const Summary& summary,
                                                               FailOn fail_on);

// What the text report has. all: each object that a rule selects. by_installation: for the many
// files of a directory. of_cluster: the objects with findings. quiet: those, without the counts.
enum class Listed : std::uint8_t { all, by_installation, of_cluster, quiet };

// True for the findings that the text of a scan lists together for each release.
[[nodiscard]] bool is_told_by_release(const ReportedFinding& found);

// "3 errors and 14 warnings in all, including 12 ...", for a page that has listed `unannotated`
// Services in place of their warnings.
[[nodiscard]] std::string counts_of_findings(const Summary& summary, std::size_t unannotated);

// Why a run ends with exit code 2.
struct RunFailure {
  std::string file;     // empty: it is not about one known file
  std::string message;  // as on standard error; it names the file
};
// Stands in for the code of a finding where a format needs one.
inline constexpr std::string_view run_failed_code = "run-failed";

// The last line of a text report, and the last section of one in Markdown; empty without failures.
[[nodiscard]] std::string failures_as_text(const std::vector<RunFailure>& failures);
[[nodiscard]] std::string failures_as_markdown(const std::vector<RunFailure>& failures);

// What a command adds to its findings. Each format renders the parts that it has a place for.
struct ReportExtras {
  nlohmann::ordered_json settings = nullptr;      // The settings file in use, or null.
  std::vector<std::string> settings_notes = {};   // The same as sentences.
  nlohmann::ordered_json last_members = nullptr;  // They end the object of a JSON report.
};

// A report that is printed while files are judged. More results take no more memory, except in
// JUnit, HTML, the plan of an upgrade, and the text of the installations of a search.
class ReportWriter {
 public:
  ReportWriter() = default;
  ReportWriter(const ReportWriter&) = delete;
  ReportWriter& operator=(const ReportWriter&) = delete;
  virtual ~ReportWriter() = default;

  // Both return what to print next; together it ends with a newline.
  [[nodiscard]] virtual std::string add(CheckReport part) = 0;
  [[nodiscard]] virtual std::string end() = 0;

  // Only HTML shows the tenants' limits.
  virtual void add_limits(std::vector<check::BoundedTable> /*tables*/) {}

  // Every format shows these at its end, whatever --fail-on says.
  void add_failure(RunFailure failure) { failures_.push_back(std::move(failure)); }

 protected:
  [[nodiscard]] const std::vector<RunFailure>& failures() const { return failures_; }

 private:
  std::vector<RunFailure> failures_;
};

// Ends a run that failed before it judged anything, and returns its exit code. Standard error says
// why. So does a report in any format but text, because CI shows such a report on its own.
[[nodiscard]] int report_failed_run(const ReportCommand& command,
                                    const std::vector<std::string>& messages);

// Every format cleans what comes from files, and lists what was not judged. Unless the command
// says otherwise, text is coloured if standard output is a terminal and NO_COLOR is not set.
[[nodiscard]] std::unique_ptr<ReportWriter> writer_of(const ReportCommand& command, Listed listed,
                                                      const ReportExtras& extras = {});
[[nodiscard]] Colour colour_for_standard_output();
enum class MinorFindings : std::uint8_t { in_one_note, in_full };
[[nodiscard]] std::unique_ptr<ReportWriter> text_writer(
    Colour colour, Listed listed, MinorFindings minor = MinorFindings::in_one_note);
[[nodiscard]] std::unique_ptr<ReportWriter> json_writer(const ReportExtras& extras = {});
// Static Analysis Results Interchange Format 2.1.0, for code scanning.
[[nodiscard]] std::unique_ptr<ReportWriter> sarif_writer(FailOn fail_on,
                                                         const ReportExtras& extras = {});
// One test case per object; findings that `fail_on` selects are failures.
[[nodiscard]] std::unique_ptr<ReportWriter> junit_writer(FailOn fail_on,
                                                         const ReportExtras& extras = {});
// GitLab's report of code quality: a JSON list of findings.
[[nodiscard]] std::unique_ptr<ReportWriter> code_quality_writer(FailOn fail_on);
// For the summary of a CI job: a table of findings.
[[nodiscard]] std::unique_ptr<ReportWriter> markdown_writer(FailOn fail_on,
                                                            Listed listed = Listed::all);
// One page that loads nothing and has no script. Borrows the command.
[[nodiscard]] std::unique_ptr<ReportWriter> html_writer(const ReportCommand& command,
                                                        const ReportExtras& extras);

// What an upgrade of Tempo breaks and changes, object by object, as text, Markdown or JSON. The
// report is that for the new version.
struct Upgrade {
  std::string_view from;  // where no result says it
  std::string_view to;
  std::string to_patch = {};      // `to` with its patch, if that is known
  std::string unknown_from = {};  // "2.3", if the flag names a release that is not known here
  std::vector<RunFailure> failures = {};
  nlohmann::ordered_json settings = nullptr;  // as in ReportExtras
};
[[nodiscard]] std::string write_upgrade(const CheckReport& report, const Upgrade& upgrade,
                                        ReportFormat format);

// The same for the flags of a command, which must outlive it.
[[nodiscard]] std::unique_ptr<ReportWriter> upgrade_writer(const ReportCommand& command,
                                                           const ReportExtras& extras);

// The table of endpoints as Markdown, JSON or text; other formats are written as text.
[[nodiscard]] std::string write_endpoints(const std::vector<Endpoint>& endpoints,
                                          ReportFormat format);

}  // namespace tempo_admission::app
