// JUnit XML, as CI systems read it: one suite per file, one case per object.
#include <algorithm>
#include <map>

#include "app/report/report.hpp"
#include "tempo_admission/base/clean_text.hpp"

namespace tempo_admission::app {
namespace {

bool fails(const ReportedFinding& reported, FailOn fail_on) {
  if (fail_on == FailOn::never) return false;
  return fail_on == FailOn::warning || reported.finding.what.severity == Severity::error;
}

// Escaped, so that only our own newlines end a line.
std::string line_for(const CheckResult& result, const ReportedFinding& reported) {
  const Diagnostic& what = reported.finding.what;
  std::string line = place_of(result, reported) + ": " + what.code + ": " + what.message;
  if (!what.hint.empty()) line += " (" + what.hint + ")";
  return xml_text(line) + '\n';
}

// Not every reader of this format accepts more than one failure per case.
std::string failure_of(const CheckResult& result, FailOn fail_on) {
  std::string lines;
  const ReportedFinding* first = nullptr;
  for (const ReportedFinding& reported : result.findings) {
    if (!fails(reported, fail_on)) continue;
    if (first == nullptr) first = &reported;
    lines += line_for(result, reported);
  }
  if (first == nullptr) return {};
  return "      <failure type=\"" + xml_text(first->finding.what.code) + "\" message=\"" +
         xml_text(first->finding.what.message) + "\">" + lines + "</failure>\n";
}

std::string notes_of(const CheckResult& result, FailOn fail_on) {
  std::string lines;
  for (const ReportedFinding& reported : result.findings) {
    if (!fails(reported, fail_on)) lines += line_for(result, reported);
  }
  return lines.empty() ? lines : "      <system-out>" + lines + "</system-out>\n";
}

template <class Object>
std::string case_of(const Object& object, const std::string& content) {
  return "    <testcase classname=\"" + xml_text(object.file) + "\" name=\"" +
         xml_text(title_of(object)) + "\">\n" + content + "    </testcase>\n";
}

struct Suite {
  std::string cases;
  std::size_t tests = 0;
  std::size_t failures = 0;

  void add(const CheckResult& result, FailOn fail_on) {
    cases += case_of(result, failure_of(result, fail_on) + notes_of(result, fail_on));
    ++tests;
    failures += std::ranges::any_of(result.findings, [fail_on](const ReportedFinding& reported) {
      return fails(reported, fail_on);
    });
  }

  void add(const NotJudgedObject& object, FailOn fail_on) {
    const std::string why = xml_text(place_of(object) + ": not judged: " + why_not_judged(object));
    const bool is_failure = fail_on == FailOn::not_judged;
    cases += case_of(object, is_failure ? "      <failure type=\"" + std::string(not_judged_code) +
                                              "\" message=\"" + why + "\">" + why + "</failure>\n"
                                        : "      <skipped message=\"" + why + "\"/>\n");
    ++tests;
    if (is_failure) ++failures;
  }

  [[nodiscard]] std::string counts() const {
    return "tests=\"" + std::to_string(tests) + "\" failures=\"" + std::to_string(failures) +
           "\" errors=\"0\"";
  }
};

// Keeps its text to the end, because the totals come first.
class JunitWriter : public ReportWriter {
 public:
  explicit JunitWriter(FailOn fail_on) : fail_on_(fail_on) {}

  std::string add(CheckReport part) override {
    for (const CheckResult& result : part.results) suites_[result.file].add(result, fail_on_);
    for (const NotJudgedObject& object : part.not_judged)
      suites_[object.file].add(object, fail_on_);
    return {};
  }

  std::string end() override {
    Suite all;
    for (const auto& [file, suite] : suites_) {
      all.tests += suite.tests;
      all.failures += suite.failures;
    }
    std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    xml += "<testsuites name=\"tempo-admission check\" " + all.counts() + ">\n";
    for (const auto& [file, suite] : suites_) {
      xml += "  <testsuite name=\"" + xml_text(file) + "\" " + suite.counts() + ">\n";
      xml += suite.cases + "  </testsuite>\n";
    }
    xml += "</testsuites>\n";
    return xml;
  }

 private:
  FailOn fail_on_;
  std::map<std::string, Suite> suites_;
};

}  // namespace

std::unique_ptr<ReportWriter> junit_writer(FailOn fail_on) {
  return std::make_unique<JunitWriter>(fail_on);
}

}  // namespace tempo_admission::app
