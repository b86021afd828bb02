// JUnit XML, as CI systems read it: one suite per file, one case per object.
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "app/report/report.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::app {
namespace {

bool fails(const ReportedFinding& reported, FailOn fail_on) {
  const bool is_error = reported.finding.what.severity == Severity::error;
  if (fail_on.has(FailCause::loss) && policy::counts_as_loss(reported.finding.what)) return true;
  if (fail_on.has(FailCause::outage) && reported.finding.what.is_outage()) return true;
  return fail_on.has(is_error ? FailCause::error : FailCause::warning);
}

std::string failure_of(std::string_view code, std::string_view message, const std::string& xml) {
  return "      <failure type=\"" + xml_text(code) + "\" message=\"" + xml_text(message) + "\">" +
         xml + "</failure>\n";
}

struct Suite {
  std::string cases;
  std::size_t tests = 0;
  std::size_t failures = 0;
  std::size_t errors = 0;

  template <class Object>
  void add_case(const Object& object, const std::string& failure, const std::string& rest) {
    cases += "    <testcase classname=\"" + xml_text(object.file) + "\" name=\"" +
             xml_text(title_of(object)) + "\">\n" + failure + rest + "    </testcase>\n";
    ++tests;
    if (!failure.empty()) ++failures;
  }

  // Not every reader of this format accepts more than one failure per case. Lines are escaped, so
  // that only our own newlines end them.
  void add(const CheckResult& result, FailOn fail_on) {
    std::string failing;
    std::string notes;
    const Diagnostic* first = nullptr;
    for (const ReportedFinding& found : result.findings) {
      const Diagnostic& what = found.finding.what;
      // An error names the failure, even if a warning comes before it.
      if (fails(found, fail_on) && (first == nullptr || what.severity > first->severity))
        first = &what;
      (fails(found, fail_on) ? failing : notes) +=
          xml_text(place_of(result, found) + ": " + what.code + ": " + with_hint(found.finding)) +
          '\n';
    }
    add_case(result, first == nullptr ? "" : failure_of(first->code, first->message, failing),
             notes.empty() ? "" : "      <system-out>" + notes + "</system-out>\n");
  }

  void add(const NotJudgedObject& object, FailOn fail_on) {
    const std::string why = place_of(object) + ": not judged: " + why_not_judged(object);
    if (fail_on.has(FailCause::not_judged))
      return add_case(object, failure_of(not_judged_code, why, xml_text(why)), "");
    add_case(object, "", "      <skipped message=\"" + xml_text(why) + "\"/>\n");
  }

  // JUnit calls a test that could not run an error.
  void add_error(const std::string& name, const std::string& message) {
    cases +=
        "    <testcase classname=\"" + xml_text(name) + "\" name=\"" + xml_text(name) + "\">\n";
    cases += "      <error type=\"" + xml_text(run_failed_code) + "\" message=\"" +
             xml_text(message) + "\">" + xml_text(message) + "</error>\n";
    cases += "    </testcase>\n";
    ++tests;
    ++errors;
  }

  [[nodiscard]] std::string counts() const {
    return "tests=\"" + std::to_string(tests) + "\" failures=\"" + std::to_string(failures) +
           "\" errors=\"" + std::to_string(errors) + '"';
  }
};

std::string settings_suite(const ReportExtras& extras) {
  if (extras.settings.is_null()) return {};
  std::string output;
  for (const std::string& note : extras.settings_notes)
    for (const char c : one_terminal_line(note) + '\n')
      output += c == '&' || c == '<' || c == '>' ? "&#" + std::to_string(c) + ';' : std::string{c};
  return "  <testsuite name=\"settings\" tests=\"0\" failures=\"0\" errors=\"0\">\n"
         "    <system-out>" +
         output + "</system-out>\n  </testsuite>\n";
}

// Keeps its text to the end, because the totals come first.
class JunitWriter : public ReportWriter {
 public:
  JunitWriter(FailOn fail_on, const ReportExtras& extras)
      : fail_on_(fail_on), settings_suite_(settings_suite(extras)) {}

  std::string add(CheckReport part) override {
    for (const CheckResult& result : part.results) suites_[result.file].add(result, fail_on_);
    for (const NotJudgedObject& object : part.not_judged)
      suites_[object.file].add(object, fail_on_);
    if (part.old)
      suites_["--base"].cases = "    <system-out>" + left_out(*part.old) + "</system-out>\n";
    return {};
  }

  std::string end() override {
    for (const RunFailure& failure : failures()) {
      const std::string name = failure.file.empty() ? "tempo-admission" : failure.file;
      suites_[name].add_error(name, failure.message);
    }
    Suite all;
    for (const auto& [file, suite] : suites_) {
      all.tests += suite.tests;
      all.failures += suite.failures;
      all.errors += suite.errors;
      all.cases += "  <testsuite name=\"" + xml_text(file) + "\" " + suite.counts() + ">\n" +
                   suite.cases + "  </testsuite>\n";
    }
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"tempo-admission "
           "check\" " +
           all.counts() + ">\n" + all.cases + settings_suite_ + "</testsuites>\n";
  }

 private:
  FailOn fail_on_;
  std::string settings_suite_;
  std::map<std::string, Suite> suites_;
};

}  // namespace

std::unique_ptr<ReportWriter> junit_writer(FailOn fail_on, const ReportExtras& extras) {
  return std::make_unique<JunitWriter>(fail_on, extras);
}

}  // namespace tempo_admission::app
