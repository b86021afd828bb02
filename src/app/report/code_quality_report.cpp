// GitLab's report of code quality, for the widget of a merge request.
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "app/report/json_parts.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/crypto/digest.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

// Stays the same when lines are added above the finding, so GitLab recognizes it.
std::string identity(const CheckResult& result, const ReportedFinding& reported) {
  std::string text;
  for (const std::string_view part :
       {std::string_view(file_of(result, reported)), std::string_view(result.kind),
        std::string_view(result.namespace_name), std::string_view(result.name),
        std::string_view(reported.finding.key), std::string_view(reported.finding.what.code),
        std::string_view(reported.finding.what.path)})
    text += std::string(part) + '\0';
  return text;
}

// Loading, starting and running come first.
const char* severity_of(const ReportedFinding& reported) {
  const Diagnostic& what = reported.finding.what;
  if (what.severity == Severity::warning) return "minor";
  return what.tempo_rejects || what.tempo_fatal != Fatal::never ? "critical" : "major";
}

std::string description_of(const ReportedFinding& reported) {
  const Diagnostic& what = reported.finding.what;
  return what.hint.empty() ? what.message : what.message + " (" + what.hint + ')';
}

OrderedJson issue_of(const CheckResult& result, const ReportedFinding& reported,
                     const std::string& fingerprint) {
  const auto place = reported.place();
  return {{"description", description_of(reported)},
          {"check_name", reported.finding.what.code},
          {"fingerprint", fingerprint},
          {"severity", severity_of(reported)},
          {"location",
           {{"path", file_of(result, reported)},
            {"lines", {{"begin", place ? place->line : result.line}}}}}};
}

class CodeQualityWriter : public ReportWriter {
 public:
  std::string add(CheckReport part) override {
    // Twins need fingerprints of their own. They are in one file, so in one part.
    std::map<std::string, std::size_t> seen;
    std::string text;
    for (const CheckResult& result : part.results) {
      for (const ReportedFinding& reported : result.findings) {
        const std::string what = identity(result, reported);
        text += issues_.add(
            issue_of(result, reported, crypto::sha256_hex(what + std::to_string(seen[what]++))));
      }
    }
    return text;
  }

  std::string end() override { return issues_.end() + '\n'; }

 private:
  JsonList issues_{"", 0};
};

}  // namespace

std::unique_ptr<ReportWriter> code_quality_writer() {
  return std::make_unique<CodeQualityWriter>();
}

}  // namespace tempo_admission::app
