// The report for programs: the exact shape is a contract (docs/cli.md). Every field is always
// present.
#include <cstddef>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>

#include "app/report/json_parts.hpp"
#include "app/report/report.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

OrderedJson answer_or_null(std::optional<bool> answer) {
  return answer ? OrderedJson(*answer) : OrderedJson();
}

OrderedJson to_json(const Edit& edit) {
  return {{"line", edit.begin.line},
          {"column", edit.begin.column},
          {"endLine", edit.end.line},
          {"endColumn", edit.end.column},
          {"replacement", edit.replacement}};
}

OrderedJson json_edits(const ReportedFinding& reported) {
  OrderedJson edits = OrderedJson::array();
  if (shows_secrets(reported.finding.what.edits)) return edits;
  for (std::size_t i = 0; i < reported.finding.what.edits.size(); ++i) {
    OrderedJson edit = to_json(reported.finding.what.edits[i]);
    const bool is_mapped = i < reported.edits_in_file.size() && reported.edits_in_file[i];
    edit["inFile"] = is_mapped ? to_json(*reported.edits_in_file[i]) : OrderedJson();
    edits.push_back(std::move(edit));
  }
  return edits;
}

OrderedJson to_json(const CheckResult& result, const ReportedFinding& reported) {
  const policy::Finding& finding = reported.finding;
  const Position in_file = reported.in_file.value_or(Position{});
  return {
      {"rule", finding.rule},
      {"code", finding.what.code},
      {"severity", finding.what.severity == Severity::error ? "error" : "warning"},
      {"mode", to_string(finding.mode)},
      {"message", finding.what.message},
      {"key", finding.key},
      {"path", finding.what.path},
      {"line", or_null(finding.what.position.line)},
      {"column", or_null(finding.what.position.column)},
      {"file", file_of(result, reported)},
      {"fileLine", or_null(in_file.line)},
      {"fileColumn", or_null(in_file.column)},
      {"installations", reported.installations},
      {"hint", hint_of(finding)},
      {"edits", json_edits(reported)},
      {"tempoRejects", finding.what.tempo_rejects},
      {"tempoFatal", or_null(to_string(finding.what.tempo_fatal))},
      {"impact",
       or_null(finding.what.severity == Severity::warning ? to_string(finding.what.impact) : "")}};
}

// Null unless several versions may run.
OrderedJson versions_that_load(const CheckResult& result) {
  if (result.tempo_version.empty() || result.tempo_version_from != policy::VersionSource::unknown)
    return nullptr;
  OrderedJson list = OrderedJson::array();
  for (const tempo::Version minor : tempo::known_versions)
    if (result.loaded_by.holds_for(minor) != tempo::VersionSet::Holds::never)
      list.push_back(to_string(minor));
  return list;
}

OrderedJson to_json(const CheckResult& result) {
  OrderedJson findings = OrderedJson::array();
  for (const ReportedFinding& finding : result.findings)
    findings.push_back(to_json(result, finding));
  OrderedJson json{
      {"file", result.file},
      {"line", result.line},
      {"kind", result.kind},
      {"namespace", result.namespace_name},
      {"name", result.name},
      {"allowed", result.allowed()},
      {"patch", OrderedJson::parse(kube::encode_patch(result.patch))},
      {"tempoAccepts", answer_or_null(result.tempo_accepts)},
      {"tempoRuns", answer_or_null(result.tempo_runs)},
      {"tempoVersion", or_null(result.tempo_version)},
      {"tempoVersionFrom",
       or_null(result.tempo_version.empty() ? ""
                                            : std::string(to_string(result.tempo_version_from)))},
      {"tempoLoadedBy", versions_that_load(result)},
      {"findings", std::move(findings)}};
  if (result.is_unguarded) json["unguarded"] = true;
  return json;
}

OrderedJson to_json(const NotJudgedObject& object) {
  return {{"file", object.file},     {"line", object.line},
          {"kind", object.kind},     {"namespace", object.namespace_name},
          {"name", object.name},     {"key", or_null(object.key)},
          {"reason", object.reason}, {"hint", or_null(object.hint)}};
}

OrderedJson to_json(const check::ListedInstallation& installation) {
  return {{"file", installation.place.file},
          {"line", installation.place.line},
          {"kind", to_string(installation.tool)},
          {"chart", or_null(installation.chart.name)},
          {"chartVersion", or_null(installation.chart.version)},
          {"tempoVersion", or_null(installation.tempo_version)},
          {"complete", installation.is_complete}};
}

OrderedJson to_json(const Summary& summary) {
  OrderedJson counts{{"files", summary.files},
                     {"objects", summary.objects},
                     {"selected", summary.selected},
                     {"allowed", summary.allowed},
                     {"denied", summary.denied},
                     {"patched", summary.patched},
                     {"errors", summary.errors},
                     {"warnings", summary.warnings},
                     {"suppressed", summary.suppressed},
                     {"notJudged", summary.not_judged},
                     {"skippedFiles", summary.skipped.all()}};
  if (summary.is_cut) counts["atLeast"] = true;
  return counts;
}

std::string head_of_json(const OrderedJson& settings) {
  return '{' + (settings.is_null() ? "" : json_member("settings", settings) + ',') +
         "\n  \"results\": ";
}

// One object, written as its parts come.
class JsonReportWriter : public ReportWriter {
 public:
  explicit JsonReportWriter(const ReportExtras& extras)
      : results_(head_of_json(extras.settings), 1), last_members_(extras.last_members) {}

  std::string add(CheckReport part) override {
    summary_ += part;
    for (const NotJudgedObject& object : part.not_judged) not_judged_.push_back(to_json(object));
    for (const auto& [file, line, namespace_name, name, reason, hint] : part.unselected)
      unselected_.push_back(OrderedJson{{"file", file},
                                        {"line", line},
                                        {"namespace", namespace_name},
                                        {"name", name},
                                        {"reason", reason},
                                        {"hint", or_null(hint)}});
    for (const auto& installation : part.installations)
      installations_.push_back(to_json(installation));
    std::string text;
    for (const CheckResult& result : part.results) text += results_.add(to_json(result));
    return text;
  }

  std::string end() override {
    OrderedJson summary = to_json(summary_);
    if (summary_.old) summary["old"] = *summary_.old;
    std::string text = results_.end() + ',' + json_member("notJudged", not_judged_) + ',' +
                       json_member("unselectedServices", unselected_) + ',' +
                       json_member("installations", installations_) + ',' +
                       json_member("failures", failures_as_json(failures())) + ',' +
                       json_member("summary", summary);
    for (const auto& [name, value] : last_members_.items()) text += ',' + json_member(name, value);
    return text + "\n}\n";
  }

 private:
  JsonList results_;
  OrderedJson last_members_;
  OrderedJson not_judged_ = OrderedJson::array();
  OrderedJson unselected_ = OrderedJson::array();
  OrderedJson installations_ = OrderedJson::array();
  Summary summary_;
};

}  // namespace

std::unique_ptr<ReportWriter> json_writer(const ReportExtras& extras) {
  return std::make_unique<JsonReportWriter>(extras);
}

}  // namespace tempo_admission::app
