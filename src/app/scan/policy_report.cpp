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

// etcd takes 1.5 MiB. These bounds hold a report below that even if Go escapes every byte as six.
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
    const Diagnostic& what = finding.what;
    nlohmann::json& one =
        results_.emplace_back(build_report_result(outcome, finding.rule, with_hint(finding)));
    one["rule"] = what.code;
    one["severity"] = what.severity == Severity::error ? "high" : "low";
    nlohmann::json& properties = one["properties"];
    properties["resultID"] = id_of(outcome + what.code + finding.key + what.path);
    if (!finding.key.empty())
      properties["key"] = kube::clean_text(finding.key, max_report_property_bytes);
    if (!what.path.empty())
      properties["path"] = kube::clean_text(what.path, max_report_property_bytes);
    if (what.position.known()) properties["line"] = std::to_string(what.position.line);
  }

  [[nodiscard]] nlohmann::json take() { return std::move(results_); }

 private:
  // Policy Reporter announces each new ID, so it must not change when a finding moves to another
  // line.
  std::string id_of(const std::string& finding) {
    constexpr std::size_t digits = 20;
    return crypto::sha256_hex(uid_ + finding + '#' + std::to_string(repeats_[finding]++))
        .substr(0, digits);
  }

  std::string uid_;
  std::map<std::string, std::size_t> repeats_;
  nlohmann::json results_ = nlohmann::json::array();
};

// In these APIs `error` means that an object could not be judged, so our error is `fail`.
nlohmann::json build_report_results(const CheckResult& result, const std::string& uid) {
  ReportResults results(uid);
  // The summary has only numbers, so the first result says if they are minimums.
  const auto is_cut = [](const ReportedFinding& found) {
    return found.finding.omitted && found.finding.omitted->is_cut;
  };
  if (const auto cut = std::ranges::find_if(result.findings, is_cut);
      cut != result.findings.end()) {
    policy::Finding notice = cut->finding;
    notice.what.message = "there are at least as many findings as the summary counts";
    results.add(notice, "warn");
  }
  for (const Severity severity : {Severity::error, Severity::warning})
    for (const ReportedFinding& found : result.findings)
      if (found.finding.what.severity == severity && !is_cut(found))
        results.add(found.finding, severity == Severity::error ? "fail" : "warn");
  for (const SuppressedReport& one : result.suppressed) results.add(one.reported.finding, "skip");
  return results.take();
}

}  // namespace

// Kyverno names its report by the bare UID. The owner lets the garbage collector remove ours.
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
