// SARIF 2.1.0 (OASIS): one run, one rule per code, one result per finding.
#include <algorithm>
#include <cstddef>
#include <memory>
#include <nlohmann/json.hpp>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/program_version.hpp"
#include "app/report/json_parts.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/catalog/pages.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

// A relative reference (RFC 3986); the first segment of one must not look like a scheme.
std::string uri_of(std::string_view file) {
  if (file == "-") return "stdin";
  std::vector<std::string> segments;
  for (const auto name : std::views::split(file, '/'))
    segments.push_back(client::percent_encoded({name.begin(), name.end()}));
  return joined(segments, "/");
}

OrderedJson location_of(const std::string& file, Position at) {
  OrderedJson region{{"startLine", at.line}};
  if (at.column > 0) region["startColumn"] = at.column;
  return {{"artifactLocation", {{"uri", uri_of(file)}}}, {"region", std::move(region)}};
}

OrderedJson replacement_of(const Edit& edit) {
  return {{"deletedRegion",
           {{"startLine", edit.begin.line},
            {"startColumn", edit.begin.column},
            {"endLine", edit.end.line},
            {"endColumn", edit.end.column}}},
          {"insertedContent", {{"text", edit.replacement}}}};
}

// One fix, of all edits; none if one of them cannot be made in the file.
OrderedJson fixes_of(const CheckResult& result, const ReportedFinding& reported) {
  OrderedJson replacements = OrderedJson::array();
  if (shows_secrets(reported.finding.what.edits) || !reported.is_fixable()) return replacements;
  for (const auto& edit : reported.edits_in_file) replacements.push_back(replacement_of(*edit));
  const OrderedJson change{{"artifactLocation", {{"uri", uri_of(file_of(result, reported))}}},
                           {"replacements", std::move(replacements)}};
  return OrderedJson::array({{{"description", {{"text", reported.finding.what.hint}}},
                              {"artifactChanges", OrderedJson::array({change})}}});
}

OrderedJson result_of(const CheckResult& result, const ReportedFinding& reported,
                      std::size_t rule) {
  const policy::Finding& finding = reported.finding;
  const std::string hint = hint_of(finding);
  std::string object = result.kind + '/' + result.namespace_name + '/' + result.name;
  if (!finding.what.path.empty()) object += ':' + finding.what.path;
  const OrderedJson location{
      {"physicalLocation",
       location_of(file_of(result, reported), reported.place().value_or(Position{result.line, 0}))},
      {"logicalLocations",
       OrderedJson::array({{{"fullyQualifiedName", object}, {"kind", "object"}}})}};
  return {{"ruleId", finding.what.code},
          {"ruleIndex", rule},
          {"level", finding.what.severity == Severity::error ? "error" : "warning"},
          {"message", {{"text", finding.what.message + (hint.empty() ? "" : '\n' + hint)}}},
          {"locations", OrderedJson::array({location})},
          {"fixes", fixes_of(result, reported)},
          {"properties",
           {{"policyRule", finding.rule},
            {"mode", to_string(finding.mode)},
            {"tempoRejects", finding.what.tempo_rejects},
            {"tempoFatal", or_null(to_string(finding.what.tempo_fatal))}}}};
}

OrderedJson result_of(const NotJudgedObject& object, FailOn fail_on, std::size_t rule) {
  const OrderedJson place = location_of(object.file, {object.line, 0});
  return {{"ruleId", not_judged_code},
          {"ruleIndex", rule},
          {"level", fail_on.has(FailCause::not_judged) ? "error" : "note"},
          {"message", {{"text", "not judged: " + why_not_judged(object)}}},
          {"locations", OrderedJson::array({{{"physicalLocation", place}}})}};
}

// SARIF keeps what the tool could not do apart from its results (section 3.20.21).
OrderedJson invocations_of(const std::vector<RunFailure>& failures) {
  OrderedJson notifications = OrderedJson::array();
  for (const RunFailure& failure : failures) {
    OrderedJson notification{{"level", "error"}, {"message", {{"text", failure.message}}}};
    if (!failure.file.empty())
      notification["locations"].push_back(
          {{"physicalLocation", location_of(failure.file, {1, 0})}});
    notifications.push_back(std::move(notification));
  }
  const OrderedJson invocation{{"executionSuccessful", failures.empty()},
                               {"toolExecutionNotifications", std::move(notifications)}};
  return OrderedJson::array({invocation});
}

// What a viewer shows beside each result of the rule.
OrderedJson rule_of(const std::string& code) {
  OrderedJson rule{{"id", code}};
  if (code == not_judged_code)
    rule["shortDescription"] = {
        {"text", "it looks like Tempo's, and was not judged, or only in part"}};
  const FindingInfo* info = find_finding(code);
  if (info == nullptr) return rule;
  const std::string page = page_section(*info).shown();
  rule["shortDescription"] = {{"text", info->meaning}};
  rule["fullDescription"] = {{"text", std::string(info->meaning) + ": " + severity_words(*info)}};
  rule["help"] = {{"text", page}, {"markdown", page}};
  if (const std::string docs(docs_address); !docs.empty())
    rule["helpUri"] = docs + '/' + page_link(*info);
  const bool is_error = severity_of(info->effect) == Severity::error;
  rule["defaultConfiguration"] = {{"level", is_error ? "error" : "warning"}};
  return rule;
}

constexpr const char* sarif_head = R"(
  "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
  "version": "2.1.0",
  "runs": [
    {
      "columnKind": "unicodeCodePoints",
      "results": )";

std::string head_of_sarif(const OrderedJson& settings) {
  const std::string properties =
      settings.is_null() ? "" : json_member("properties", {{"settings", settings}}) + ',';
  return '{' + properties + sarif_head;
}

// The rules follow the results: only then is it known which are needed. GitHub ignores
// `suppressions` and opens an alert for every result, so suppressed findings are a property of the
// run instead.
class SarifWriter : public ReportWriter {
 public:
  SarifWriter(FailOn fail_on, const ReportExtras& extras)
      : fail_on_(fail_on), results_(head_of_sarif(extras.settings), 3) {}

  std::string add(CheckReport part) override {
    std::string text;
    for (const CheckResult& result : part.results) {
      for (const ReportedFinding& reported : result.findings)
        text += results_.add(result_of(result, reported, rule_index(reported.finding.what.code)));
      for (const auto& [reported, reason] : result.suppressed) {
        OrderedJson suppressed =
            result_of(result, reported, rule_index(reported.finding.what.code));
        // By a file, not in the source: "external".
        suppressed["suppressions"] =
            OrderedJson::array({{{"kind", "external"}, {"justification", reason}}});
        properties_["suppressedResults"].push_back(std::move(suppressed));
      }
    }
    for (const NotJudgedObject& object : part.not_judged)
      text += results_.add(result_of(object, fail_on_, rule_index(not_judged_code)));
    if (part.old) properties_["oldResults"] = *part.old;
    return text;
  }

  std::string end() override {
    OrderedJson rules = OrderedJson::array();
    for (const std::string& code : codes_) rules.push_back(rule_of(code));
    const OrderedJson driver{
        {"name", "tempo-admission"}, {"version", program_version}, {"rules", std::move(rules)}};
    return results_.end() + ",\n      \"tool\": " + json_part({{"driver", driver}}, 3) +
           ",\n      \"invocations\": " + json_part(invocations_of(failures()), 3) +
           ",\n      \"properties\": " + json_part(properties_, 3) + "\n    }\n  ]\n}\n";
  }

 private:
  std::size_t rule_index(std::string_view code) {
    const auto index = static_cast<std::size_t>(std::ranges::find(codes_, code) - codes_.begin());
    if (index == codes_.size()) codes_.emplace_back(code);
    return index;
  }

  FailOn fail_on_;
  JsonList results_;
  OrderedJson properties_ = {{"suppressedResults", OrderedJson::array()}};
  std::vector<std::string> codes_;
};

}  // namespace

std::unique_ptr<ReportWriter> sarif_writer(FailOn fail_on, const ReportExtras& extras) {
  return std::make_unique<SarifWriter>(fail_on, extras);
}

}  // namespace tempo_admission::app
