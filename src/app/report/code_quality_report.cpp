// GitLab's report of code quality, for the widget of a merge request.
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "app/report/json_parts.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/crypto/digest.hpp"

namespace tempo_admission::app {
namespace {

// Stays the same when lines are added above the finding, so GitLab recognizes it.
std::string identity(const CheckResult& result, const ReportedFinding& reported) {
  const policy::Finding& finding = reported.finding;
  return joined(
      std::array{file_of(result, reported), result.kind, result.namespace_name, result.name,
                 finding.key, finding.what.code, finding.what.path, std::string()},
      {"\0", 1});
}

// Loading, starting and running come first.
const char* severity_of(const ReportedFinding& reported) {
  const Diagnostic& what = reported.finding.what;
  if (what.severity == Severity::warning) return "minor";
  return what.stops_tempo() ? "critical" : "major";
}

class CodeQualityWriter : public ReportWriter {
 public:
  explicit CodeQualityWriter(FailOn fail_on) : fail_on_(fail_on) {}

  std::string add(CheckReport part) override {
    // Twins need fingerprints of their own. They are in one file, so in one part.
    std::map<std::string, std::size_t> seen;
    std::string text;
    const auto add_issue = [&](const std::string& description, std::string_view code,
                               const std::string& what, const char* severity,
                               const std::string& file, std::uint32_t line) {
      text += issues_.add({{"description", description},
                           {"check_name", code},
                           {"fingerprint", crypto::sha256_hex(what + std::to_string(seen[what]++))},
                           {"severity", severity},
                           {"location", {{"path", file}, {"lines", {{"begin", line}}}}}});
    };
    for (const CheckResult& result : part.results)
      for (const ReportedFinding& reported : result.findings)
        add_issue(with_hint(reported.finding), reported.finding.what.code,
                  identity(result, reported), severity_of(reported), file_of(result, reported),
                  reported.place().value_or(Position{result.line, 0}).line);
    for (const NotJudgedObject& object : part.not_judged)
      add_issue("not judged: " + why_not_judged(object), not_judged_code,
                object.file + '\0' + why_not_judged(object),
                fail_on_.has(FailCause::not_judged) ? "major" : "info", object.file, object.line);
    if (part.old > 0U) add_issue(left_out(*part.old), "base", "base", "info", ".", 1);
    return text;
  }

  std::string end() override {
    std::string text;
    for (const RunFailure& failure : failures()) {
      const std::string path = failure.file.empty() ? "." : failure.file;
      text += issues_.add({{"description", "the run failed: " + failure.message},
                           {"check_name", run_failed_code},
                           {"fingerprint", crypto::sha256_hex(failure.message)},
                           {"severity", "blocker"},
                           {"location", {{"path", path}, {"lines", {{"begin", 1}}}}}});
    }
    return text + issues_.end() + '\n';
  }

 private:
  FailOn fail_on_;
  JsonList issues_{"", 0};
};

}  // namespace

std::unique_ptr<ReportWriter> code_quality_writer(FailOn fail_on) {
  return std::make_unique<CodeQualityWriter>(fail_on);
}

}  // namespace tempo_admission::app
