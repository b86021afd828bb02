#include "app/report/html/html_report.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/command.hpp"
#include "app/output.hpp"
#include "app/program_version.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/fewer_findings.hpp"
#include "app/report/html/markup.hpp"
#include "app/report/html/violations.hpp"
#include "app/report/pending_annotations.hpp"
#include "app/report/policy_difference.hpp"
#include "app/report/policy_tables.hpp"
#include "app/report/readiness_report.hpp"
#include "app/report/report.hpp"
#include "app/report/table.hpp"
#include "app/report/verdict.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {

std::string_view embedded_text(std::string_view name);  // The build generates the definition.

namespace {

// The Content-Security-Policy forbids scripts and external resources, as a second line of defence
// after escaping.
std::string build_html_page(const std::string& title, const std::string& scope, const Html& content,
                            const std::vector<std::string>& notes = {}) {
  Html header = Html("h1", title) + Html("p", scope);
  for (const std::string& note : notes) header += Html("p", note);
  const Html body =
      Html("header", header) + Html("main", content) +
      Html("footer", "Written by tempo-admission " + std::string(program_version) + '.');
  return "<!DOCTYPE html>\n<html lang=en>\n<head>\n<meta charset=utf-8>\n"
         "<meta name=viewport content=\"width=device-width, initial-scale=1\">\n"
         "<meta http-equiv=Content-Security-Policy "
         "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n" +
         Html("title", title).markup() + "\n<style>\n" + std::string(embedded_text("report.css")) +
         "</style>\n</head>\n" + Html("body", body).markup() + "\n</html>\n";
}

Html titled_section(Tag section, const char* title, const Html& content) {
  return content.empty() ? Html() : Html(section, Html("h2", title) + content);
}

// A row is highlighted if its first cell is one of `bad_rows`.
Html plain_table(const Table& table, const std::set<std::string>& bad_rows = {}) {
  if (!has_rows(table)) return {};
  Html rows;
  for (const auto& row : std::span(table).subspan(1)) {
    Html cells;
    for (std::size_t column = 0; column < row.size(); ++column)
      cells += Html::labelled_cell(table.front()[column], row[column]);
    rows += bad_rows.contains(row.front()) ? Html("tr class=bad", cells) : Html("tr", cells);
  }
  return html_table("table", table.front(), rows);
}

Html verdict_panel(const Verdict& verdict) {
  Html reasons;
  for (const std::string& reason : verdict.reasons) reasons += Html("li", reason);
  const Html answer("dl",
                    Html("dt", verdict.question) + Html("dd", std::string(verdict.answer_label())));
  const Html content = reasons.empty() ? answer : answer + Html("ul", reasons);
  if (verdict.answer == Verdict::Answer::yes) return {"div id=verdict class=good", content};
  if (verdict.answer == Verdict::Answer::no) return {"div id=verdict class=bad", content};
  return {"div id=verdict", content};
}

Html difference_section(const PolicyDifference& difference) {
  Html details;
  for (const std::string& detail : difference.details()) details += Html("li", detail);
  return {"section id=difference", Html("h2", difference.headline()) + Html("ul", details)};
}

Html failures_section(const std::vector<std::string>& messages) {
  Html paragraphs;
  for (const std::string& message : messages) paragraphs += Html("p", message);
  return titled_section("section id=failures", "The run failed, so this report is incomplete",
                        paragraphs);
}

Html severity_cell(const Diagnostic& diagnostic) {
  if (diagnostic.severity == Severity::error) return {"td class=bad", "error"};
  if (diagnostic.impact == Impact::outage) return {"td class=bad", "outage"};
  return {"td", diagnostic.is_minor() ? "minor" : "warning"};
}

Html finding_row(const CheckResult& result, const ReportedFinding& reported) {
  const Diagnostic& diagnostic = reported.finding.what;
  return {"tr", severity_cell(diagnostic) + Html("td", place_of(result, reported)) +
                    Html("td", Html(policy::message_with_tenant(diagnostic)) +
                                   hint_as_html(hint_of(reported.finding))) +
                    Html("td", diagnostic.code)};
}

Html findings_table(const Html& rows) {
  if (rows.empty()) return {};
  return html_table("table class=findings", std::array{"severity", "where", "problem", "code"},
                    rows);
}

Html startup_errors_section(const CheckReport& report) {
  Html rows;
  for (const CheckResult& result : report.results)
    for (const ReportedFinding& reported : result.findings)
      if (prevents_restart(reported)) rows += finding_row(result, reported);
  return titled_section("section id=restart", "Errors that stop Tempo", findings_table(rows));
}

// Lists the findings that no earlier section of the page shows.
Html findings_section(const CheckReport& report, const Summary& summary) {
  Html errors;
  std::map<Impact, Html> warnings;
  std::size_t unannotated_count = 0;
  for (CheckResult result : report.results) {
    merge_causes(result, summary.files == 0 ? Listed::of_cluster : Listed::all);
    for (const ReportedFinding& reported : result.findings) {
      if (is_told_by_release(reported))
        ++unannotated_count;
      else if (!prevents_restart(reported) && !is_violation_by_tenant(reported.finding.what))
        (reported.finding.what.severity == Severity::error
             ? errors
             : warnings[reported.finding.what.impact]) += finding_row(result, reported);
    }
  }
  const Html content("p", counts_of_findings(summary, unannotated_count) +
                              (summary.old ? "; " + left_out(*summary.old) : "") + '.');
  return titled_section(
      "section id=findings", "Other findings",
      content + findings_table(errors + warnings[Impact::outage] + warnings[Impact::ordinary] +
                               warnings[Impact::minor]));
}

Html row_with_reason(const std::string& location, const std::string& reason,
                     std::string_view hint) {
  return {"tr", Html("td", location) + Html("td", Html(reason) + hint_as_html(hint))};
}

Html location_and_reason_table(const Html& rows) {
  return rows.empty() ? Html()
                      : html_table("table class=findings", std::array{"where", "why"}, rows);
}

Html unchecked_inputs_section(const CheckReport& report) {
  Html rows;
  for (const NotJudgedObject& object : report.not_judged)
    rows += row_with_reason(place_of(object), why_not_judged(object), object.hint);
  return titled_section("section id=unchecked", "Not checked", location_and_reason_table(rows));
}

// A Service without a hint is omitted, because there is nothing for the user to do.
Html unselected_services_section(const CheckReport& report) {
  Html rows;
  for (const check::UnselectedService& service : report.unselected)
    if (!service.hint.empty())
      rows += row_with_reason(service.namespace_name + '/' + service.name, service.reason,
                              service.hint);
  return titled_section("section id=unselected", "Services that the rules leave out",
                        location_and_reason_table(rows));
}

// Lists the annotations that the Service would get. They are in `service.patch` if the rule's mode
// is `enforce`. In other modes, and for a Service found by a scan, they are in the findings.
std::string format_pending_annotations(const CheckResult& service) {
  std::set<std::string> annotations;
  for (const auto& [key, value] : check::annotations_in(service.patch))
    annotations.insert(key + '=' + value);
  for (const ReportedFinding& reported : service.findings)
    annotations.insert(annotation_text(reported.finding));
  annotations.erase("");
  return joined(annotations);
}

bool lacks_annotations(const CheckResult& result) {
  return result.kind == "Service" && !format_pending_annotations(result).empty();
}

std::size_t count_services_lacking_annotations(const CheckReport& report) {
  return static_cast<std::size_t>(std::ranges::count_if(report.results, lacks_annotations));
}

// `patched_count` is the number of Services that enforcing would patch.
Html unannotated_services_section(const CheckReport& report, std::size_t patched_count) {
  // Service names, keyed by namespace and missing annotations.
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> groups;
  for (const CheckResult& result : report.results)
    if (lacks_annotations(result))
      groups[{result.namespace_name, format_pending_annotations(result)}].push_back(result.name);
  Table rows{{"namespace", "Services", "annotations"}};
  for (const auto& [group, names] : groups)
    rows.push_back({group.first, joined(names), group.second});
  if (!has_rows(rows)) return {};
  Html content =
      Html("p", "An enforcing webhook adds these at a Service's next write.") + plain_table(rows);
  if (patched_count < count_services_lacking_annotations(report))
    content += Html("p", "Enforcing patches only " + std::to_string(patched_count) +
                             " of these. The others are not sent to the webhook, or their rules do "
                             "not enforce an update.");
  return titled_section("section id=services", "Services that lack annotations", content);
}

Html namespaces_section(const ClusterReport& report) {
  std::set<std::string> not_ready;
  for (const auto& [name, row] : report.scan.namespaces)
    if (!why_not_ready(row).empty()) not_ready.insert(name);
  return titled_section("section id=namespaces", "Namespaces",
                        plain_table(readiness_table(report, TenantListStyle::counted), not_ready));
}

Html policy_section(const ClusterReport& report) {
  Html content = plain_table(rule_matches_table(report));
  if (report.has_custom_exceptions)
    content += Html("details", Html("summary", counted(report.exceptions.size(), "exception")) +
                                   plain_table(exceptions_table(report)));
  return titled_section("section id=policy", "Your rules", content);
}

// Returns the sections about errors that stop Tempo and about tenants that violate the policy.
// `introduction` may be empty.
Html startup_error_and_violation_sections(const CheckReport& report, const TenantSections& tenants,
                                          const std::string& introduction = {}) {
  if (tenants.violators.empty()) return startup_errors_section(report);
  return startup_errors_section(report) +
         titled_section(
             "section id=violations",
             report.old ? "Tenants with new violations" : "Tenants that violate the policy",
             (introduction.empty() ? Html() : Html("p", introduction)) + tenants.violators);
}

Html remaining_findings_and_limits_sections(const CheckReport& report, const Summary& summary,
                                            const TenantSections& tenants) {
  return unselected_services_section(report) + findings_section(report, summary) +
         unchecked_inputs_section(report) +
         titled_section(
             "section id=limits",
             tenants.violators.empty() ? "Limits of each tenant" : "Limits of the other tenants",
             tenants.others);
}

// Returns `details` together with the section about refused writes. A short section comes first. A
// long one comes last, so that on a phone it does not push the tenants several screens down.
Html add_refused_writes_section(const Html& details, const RecentRefusedWrites& writes) {
  constexpr std::size_t max_rows_above_tenants = 3;
  const Table rows = refused_writes_table(writes);
  const Html section =
      titled_section("section id=writes", "Recent writes",
                     Html("p", refused_writes_caption(writes)) + plain_table(rows));
  const bool is_long = rows.size() - 1 > max_rows_above_tenants;
  return is_long ? details + section : section + details;
}

class HtmlWriter : public ReportWriter {
 public:
  HtmlWriter(const ReportCommand& command, const ReportExtras& extras)
      : command_(command), notes_(extras.settings_notes) {}

  std::string add(CheckReport part) override {
    summary_ += part;
    std::ranges::move(part.results, std::back_inserter(merged_report_.results));
    std::ranges::move(part.not_judged, std::back_inserter(merged_report_.not_judged));
    std::ranges::move(part.unselected, std::back_inserter(merged_report_.unselected));
    merged_report_.files += part.files;
    return {};
  }

  void add_limits(std::vector<check::BoundedTable> tables) override { limits_ = std::move(tables); }

  std::string end() override {
    std::vector<std::string> messages;
    for (const RunFailure& failure : failures()) messages.push_back(failure.message);
    if (summary_.files == 0 && !messages.empty())
      return build_html_page(report_title, "Nothing was checked.", failures_section(messages),
                             notes_);
    const std::string scope = counted(summary_.files, "file") + ", checked against the policy " +
                              command_.policy.source + " on " +
                              format_readable_time(command_.options.now.value()) + '.';
    const TenantSections tenants =
        tenant_sections(merged_report_, limits_, "edits would be refused");
    return build_html_page(
        report_title, scope,
        verdict_panel(verdict()) + failures_section(messages) +
            startup_error_and_violation_sections(merged_report_, tenants) +
            unannotated_services_section(merged_report_,
                                         count_services_lacking_annotations(merged_report_)) +
            remaining_findings_and_limits_sections(merged_report_, summary_, tenants),
        notes_);
  }

 private:
  // A report with errors gets the answer "No" even if --fail-on lets the check pass.
  [[nodiscard]] Verdict verdict() const {
    Verdict verdict{"Is all well?", Verdict::Answer::yes};
    if (const auto obstacles = obstacles_to_restart(merged_report_); !obstacles.empty())
      verdict.reasons.push_back(cannot_restart_line(obstacles));
    Outages outages;
    outages.add(merged_report_);
    std::ranges::move(outages.lines(), std::back_inserter(verdict.reasons));
    const bool is_broken = !verdict.reasons.empty() || summary_.errors > 0;
    if (summary_.losses > 0)
      verdict.reasons.insert(verdict.reasons.begin(), "This change may lose stored traces.");
    if (summary_.denied > 0)
      verdict.reasons.push_back("An enforcing webhook would refuse " +
                                std::to_string(summary_.denied) + " of " +
                                counted(summary_.selected, "checked object") + '.');
    if (summary_.not_judged > 0 || summary_.selected == 0) {
      verdict.answer = Verdict::Answer::unknown;
      verdict.reasons.emplace_back(summary_.not_judged > 0
                                       ? "Some of Tempo's settings may not have been checked."
                                       : "Nothing of Tempo was found.");
    }
    const bool passes = failures().empty() && exit_code(summary_, command_.fail_on) == exit_ok;
    if (!passes || is_broken) verdict.answer = Verdict::Answer::no;
    verdict.reasons.emplace_back(passes ? "The check passes." : "The check fails.");
    return verdict;
  }

  const ReportCommand& command_;
  std::vector<std::string> notes_;
  CheckReport merged_report_;
  Summary summary_;
  std::vector<check::BoundedTable> limits_;
};

}  // namespace

std::string scan_as_html(const ClusterReport& report, const ScanCommand& command) {
  const check::ScanResults& scan = report.scan;
  const Summary summary = summarize(scan.report);
  std::size_t patched_count = 0;
  for (const auto& [name, row] : scan.namespaces) patched_count += row.patched.size();
  const TenantSections tenants = tenant_sections(
      scan.report, report.limits,
      webhook_enforces_all_rules(report) ? "edits are refused" : "edits would be refused");
  Html content = verdict_panel(verdict_of(report));
  content += Html("p id=status", joined(status_lines(report, command), " "));
  if (report.difference) content += difference_section(*report.difference);
  content += failures_section(scan.failures);
  content +=
      startup_error_and_violation_sections(scan.report, tenants, explain_blocked_edits(scan));
  content += namespaces_section(report);
  const Html details = policy_section(report) +
                       unannotated_services_section(scan.report, patched_count) +
                       remaining_findings_and_limits_sections(scan.report, summary, tenants);
  content +=
      report.recent_writes ? add_refused_writes_section(details, *report.recent_writes) : details;
  return build_html_page(report_title, describe_scan_scope(report, command), content);
}

std::unique_ptr<ReportWriter> html_writer(const ReportCommand& command,
                                          const ReportExtras& extras) {
  return std::make_unique<HtmlWriter>(command, extras);
}

}  // namespace tempo_admission::app
