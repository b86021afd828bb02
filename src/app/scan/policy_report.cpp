#include "app/scan/policy_report.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <nlohmann/json.hpp>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <utility>

#include "app/report/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {
namespace {

// etcd accepts objects of up to 1.5 MiB. These limits keep a report below that, even if Go's JSON
// encoder escapes every byte as six bytes.
constexpr std::size_t max_report_results = 100;
constexpr std::size_t max_report_message_bytes = 1024;
constexpr std::size_t max_report_property_bytes = 256;

nlohmann::json build_report_result(const char* outcome, const std::string& policy,
                                   const std::string& message) {
  return {
      {"source", report_source}, {"category", "Tempo"},
      {"scored", true},          {"result", outcome},
      {"policy", policy},        {"message", kube::clean_text(message, max_report_message_bytes)}};
}

class ReportResults {
 public:
  explicit ReportResults(std::string uid) : uid_(std::move(uid)) {}

  void add(policy::Finding finding, const char* outcome) {
    if (results_.size() == max_report_results) return;
    finding.rule_to_add.clear();
    const Diagnostic& diagnostic = finding.what;
    nlohmann::json& result_json =
        results_.emplace_back(build_report_result(outcome, finding.rule, with_hint(finding)));
    result_json["rule"] = diagnostic.code;
    result_json["severity"] = diagnostic.severity == Severity::error ? "high" : "low";
    nlohmann::json& properties = result_json["properties"];
    properties["resultID"] =
        make_result_id(outcome + diagnostic.code + finding.key + diagnostic.path);
    if (!finding.key.empty())
      properties["key"] = kube::clean_text(finding.key, max_report_property_bytes);
    if (!diagnostic.path.empty())
      properties["path"] = kube::clean_text(diagnostic.path, max_report_property_bytes);
    if (diagnostic.position.known()) properties["line"] = std::to_string(diagnostic.position.line);
  }

  [[nodiscard]] nlohmann::json take() { return std::move(results_); }

 private:
  // Returns an ID that stays the same when a finding moves to another line, because the Policy
  // Reporter tool sends a notification for each new ID.
  std::string make_result_id(const std::string& finding_key) {
    constexpr std::size_t digits = 20;
    return crypto::sha256_hex(uid_ + finding_key + '#' + std::to_string(repeats_[finding_key]++))
        .substr(0, digits);
  }

  std::string uid_;
  std::map<std::string, std::size_t> repeats_;
  nlohmann::json results_ = nlohmann::json::array();
};

// In the report APIs, `error` means that an object could not be checked, so our errors map to
// `fail`.
nlohmann::json build_report_results(const CheckResult& result, const std::string& uid) {
  ReportResults results(uid);
  // If the check stopped early, the counts in the summary are only lower bounds. The summary can
  // hold only numbers, so the first result states this caveat.
  const auto is_cut = [](const ReportedFinding& reported) {
    return reported.finding.omitted && reported.finding.omitted->is_cut;
  };
  if (const auto cut = std::ranges::find_if(result.findings, is_cut);
      cut != result.findings.end()) {
    policy::Finding notice = cut->finding;
    notice.what.message = "there are at least as many findings as the summary counts";
    results.add(notice, "warn");
  }
  for (const Severity severity : {Severity::error, Severity::warning})
    for (const ReportedFinding& reported : result.findings)
      if (reported.finding.what.severity == severity && !is_cut(reported))
        results.add(reported.finding, severity == Severity::error ? "fail" : "warn");
  for (const SuppressedReport& suppressed : result.suppressed)
    results.add(suppressed.reported.finding, "skip");
  return results.take();
}

}  // namespace

// The name has a prefix, because Kyverno names its reports by the bare UID. The owner reference
// lets the garbage collector delete the report with its object.
nlohmann::json build_policy_report(const CheckResult& result,
                                   const check::ObjectReference& object) {
  const nlohmann::json owner{{"apiVersion", object.api_version},
                             {"kind", result.kind},
                             {"name", result.name},
                             {"uid", object.uid}};
  Summary counts;
  counts += result;
  nlohmann::json report{{"metadata",
                         {{"name", std::string(report_source) + '-' + object.uid},
                          {"namespace", result.namespace_name},
                          {"labels", {{report_label, report_source}}},
                          {"ownerReferences", nlohmann::json::array({owner})}}},
                        {"scope", owner},
                        {"results", build_report_results(result, object.uid)}};
  report["scope"]["namespace"] = result.namespace_name;
  const bool passes = report["results"].empty();
  if (passes)
    report["results"].push_back(build_report_result("pass", report_source, "no findings"));
  report["summary"] = {{"pass", passes ? 1 : 0},
                       {"fail", counts.errors},
                       {"warn", counts.warnings},
                       {"error", 0},
                       {"skip", counts.suppressed}};
  return report;
}

std::string serialize_policy_report(const nlohmann::json& report) {
  return report.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string policy_report_digest(nlohmann::json report) {
  if (!report.is_object()) return {};
  for (nlohmann::json& result : report["results"])
    if (result.is_object()) result.erase("timestamp");
  return crypto::sha256_hex(serialize_policy_report(
      nlohmann::json::array({report["scope"], report["summary"], report["results"]})));
}

}  // namespace tempo_admission::app
