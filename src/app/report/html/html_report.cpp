#include "app/report/html/html_report.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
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
#include "app/report/html/limit_bars.hpp"
#include "app/report/html/markup.hpp"
#include "app/report/readiness_report.hpp"
#include "app/report/report.hpp"
#include "app/report/table.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

std::string_view embedded_text(std::string_view name);  // The build generates it.

namespace {

// The page's policy forbids scripts and loads, which is a second guard behind the escaping.
std::string whole_page(const std::string& title, const std::string& scope, const Html& content) {
  const Html body =
      Html("header", Html("h1", title) + Html("p", scope)) + Html("main", content) +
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

Html plain_table(const Table& table) {
  if (!has_rows(table)) return {};
  Html rows;
  for (const auto& row : std::span(table).subspan(1)) {
    Html cells;
    for (const std::string& cell : row) cells += Html("td", cell);
    rows += Html("tr", cells);
  }
  return html_table("table", table.front(), rows);
}

enum class Tone : std::uint8_t { neutral, good, bad };

// One of the answers at the top of the page.
Html answer_card(const char* question, const std::string& answer, Tone tone) {
  const Html content = Html("dt", question) + Html("dd", answer);
  if (tone == Tone::neutral) return {"div", content};
  return tone == Tone::good ? Html("div class=good", content) : Html("div class=bad", content);
}

Html failures_section(const std::vector<std::string>& messages) {
  Html paragraphs;
  for (const std::string& message : messages) paragraphs += Html("p", message);
  return titled_section("section id=failures", "The run failed, so this report is incomplete",
                        paragraphs);
}

// The lines after the first are a command or YAML to paste.
Html hint_as_html(std::string_view hint) {
  if (hint.empty()) return {};
  const Html first("small", std::string(take_line(hint)));
  Html lines;
  while (!hint.empty()) lines += Html("code", std::string(take_line(hint)));
  return lines.empty() ? first : first + Html("pre", lines);
}

Html finding_row(const CheckResult& result, const ReportedFinding& found) {
  const Diagnostic& what = found.finding.what;
  const Html severity =
      what.severity == Severity::error ? Html("td class=bad", "error") : Html("td", "warning");
  return {"tr", severity + Html("td", place_of(result, found)) +
                    Html("td", Html(policy::message_with_tenant(what)) +
                                   hint_as_html(hint_of(found.finding))) +
                    Html("td", what.code)};
}

Html findings_section(const CheckReport& report, const Summary& summary) {
  Html errors;
  Html warnings;
  std::size_t unannotated = 0;
  for (const CheckResult& result : report.results)
    for (const ReportedFinding& found : result.findings) {
      if (is_told_by_release(found))
        ++unannotated;
      else
        (found.finding.what.severity == Severity::error ? errors : warnings) +=
            finding_row(result, found);
    }
  Html content("p", counts_of_findings(summary, unannotated) +
                        (summary.old ? "; " + left_out(*summary.old) : "") + '.');
  if (const Html rows = errors + warnings; !rows.empty())
    content += html_table("table", std::array{"severity", "where", "problem", "code"}, rows);
  return titled_section("section id=findings", "Findings", content);
}

Html not_judged_section(const CheckReport& report) {
  Table rows{{"where", "why"}};
  for (const NotJudgedObject& object : report.not_judged)
    rows.push_back({place_of(object), why_not_judged(object)});
  return titled_section("section id=unchecked", "Not checked", plain_table(rows));
}

// A rule that enforces has a patch. Another rule, and a stored Service, have findings instead.
std::string annotations_to_get(const CheckResult& service) {
  std::set<std::string> annotations;
  for (const auto& [key, value] : check::annotations_in(service.patch))
    annotations.insert(key + '=' + value);
  for (const ReportedFinding& found : service.findings)
    if (!found.finding.missing.empty()) annotations.insert(found.finding.missing);
  return joined(annotations);
}

bool lacks_annotations(const CheckResult& result) {
  return result.kind == "Service" && !annotations_to_get(result).empty();
}

std::size_t services_lacking_annotations(const CheckReport& report) {
  return static_cast<std::size_t>(std::ranges::count_if(report.results, lacks_annotations));
}

// `patched` is the number of Services that enforcing would patch.
Html services_section(const CheckReport& report, std::size_t patched) {
  // The key is a namespace, and the annotations.
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> groups;
  for (const CheckResult& result : report.results)
    if (lacks_annotations(result))
      groups[{result.namespace_name, annotations_to_get(result)}].push_back(result.name);
  Table rows{{"namespace", "Services", "annotations"}};
  for (const auto& [group, names] : groups)
    rows.push_back({group.first, joined(names), group.second});
  if (!has_rows(rows)) return {};
  Html content =
      Html("p", "An enforcing webhook adds these at a Service's next write.") + plain_table(rows);
  if (patched < services_lacking_annotations(report))
    content += Html("p", "Enforcing patches only " + std::to_string(patched) +
                             " of these. The others are not sent to the webhook, or their rules do "
                             "not enforce an update.");
  return titled_section("section id=services", "Annotations that Services would get", content);
}

// The limits can fill many screens, so they are last.
Html findings_and_limits(const CheckReport& report, const Summary& summary,
                         std::vector<check::BoundedTable> limits) {
  return findings_section(report, summary) + not_judged_section(report) +
         titled_section("section id=limits", "Limits of each tenant",
                        limits_as_bars(std::move(limits), report));
}

Html change_card(std::size_t services) {
  return answer_card(
      "What would change?",
      services == 0 ? "No Service" : "Annotations on " + counted(services, "Service"),
      Tone::neutral);
}

Html webhook_card(const ClusterReport& report) {
  const char* const question = "Is the webhook on?";
  if (report.scan.policy.installed == check::UsedPolicy::Installed::none)
    return answer_card(question, "No, it is not registered", Tone::bad);
  if (!report.webhook) return answer_card(question, "Not known", Tone::neutral);
  if (report.webhook->replicas.ready == 0)
    return answer_card(question, "No, no pod is ready", Tone::bad);
  if (report.webhook->mode == policy::Mode::off)
    return answer_card(question, "No, its mode is off", Tone::bad);
  if (!report.scan.policy.unsent.empty()) return answer_card(question, "Only in part", Tone::bad);
  const policy::Mode mode = report.webhook->mode;
  return answer_card(question, "Yes, in " + std::string(to_string(mode)) + " mode",
                     mode == policy::Mode::enforce ? Tone::good : Tone::neutral);
}

Html blocked_card(const check::StoredReport& scan, const Summary& summary) {
  const char* const question = "Whose edits would be blocked?";
  std::size_t objects = 0;
  for (const auto& [name, row] : scan.namespaces) objects += row.refused.size();
  std::vector<std::string> blocked;
  if (summary.blocked_tenants > 0) blocked.push_back(counted(summary.blocked_tenants, "tenant"));
  if (objects > 0) blocked.push_back(counted(objects, "whole object"));
  if (!blocked.empty()) return answer_card(question, joined(blocked, " and "), Tone::bad);
  return scan.failures.empty() ? answer_card(question, "Nobody's", Tone::good)
                               : answer_card(question, "Not known", Tone::neutral);
}

class HtmlWriter : public ReportWriter {
 public:
  explicit HtmlWriter(const ReportCommand& command) : command_(command) {}

  std::string add(CheckReport part) override {
    summary_ += part;
    std::ranges::move(part.results, std::back_inserter(whole_.results));
    std::ranges::move(part.not_judged, std::back_inserter(whole_.not_judged));
    return {};
  }

  void add_limits(std::vector<check::BoundedTable> tables) override { limits_ = std::move(tables); }

  std::string end() override {
    std::vector<std::string> messages;
    for (const RunFailure& failure : failures()) messages.push_back(failure.message);
    if (summary_.files == 0 && !messages.empty())
      return whole_page(report_title, "Nothing was checked.", failures_section(messages));
    const std::string scope = counted(summary_.files, "file") + ", checked against the policy " +
                              command_.policy.source + " on " +
                              time_for_people(command_.options.now) + '.';
    return whole_page(report_title, scope,
                      failures_section(messages) + Html("dl", cards()) +
                          services_section(whole_, services_lacking_annotations(whole_)) +
                          findings_and_limits(whole_, summary_, std::move(limits_)));
  }

 private:
  [[nodiscard]] Html cards() const {
    const bool passes = failures().empty() && exit_code(summary_, command_.fail_on) == exit_ok;
    Html all =
        answer_card("Does the check pass?", passes ? "Yes" : "No",
                    passes ? Tone::good : Tone::bad) +
        answer_card("What would be refused?",
                    summary_.denied == 0 ? "Nothing"
                                         : std::to_string(summary_.denied) + " of " +
                                               std::to_string(summary_.selected) + " checked",
                    summary_.denied == 0 ? Tone::neutral : Tone::bad);
    // Helm values have no Services to look at, so a count of 0 would prove nothing.
    if (const std::size_t services = services_lacking_annotations(whole_); services > 0)
      all += change_card(services);
    return all;
  }

  const ReportCommand& command_;
  CheckReport whole_;
  Summary summary_;
  std::vector<check::BoundedTable> limits_;
};

}  // namespace

std::string scan_as_html(const ClusterReport& report, const ScanCommand& command) {
  const check::StoredReport& scan = report.scan;
  const Summary summary = summarize(scan.report);
  std::size_t patched = 0;
  for (const auto& [name, row] : scan.namespaces) patched += row.patched.size();
  Html content = failures_section(scan.failures);
  content += Html("dl", webhook_card(report) + blocked_card(scan, summary) + change_card(patched));
  content += Html("p id=status", joined(status_lines(report, command), " "));
  content +=
      titled_section("section id=namespaces", "Namespaces", plain_table(readiness_table(scan)));
  content +=
      titled_section("section id=blocked", "Who would be blocked",
                     Html("p", blocked_line(scan)) + plain_table(blocked_table(scan.report)));
  if (const auto& writes = report.recent_writes)
    content += titled_section(
        "section id=writes", "Recent writes",
        Html("p", recent_writes_line(*writes)) + plain_table(recent_writes_table(*writes)));
  content += services_section(scan.report, patched);
  content += findings_and_limits(scan.report, summary, report.limits);
  return whole_page(report_title, scope_line(report, command), content);
}

std::string with_notes_in_header(std::string page, const std::vector<std::string>& notes) {
  Html paragraphs;
  for (const std::string& note : notes) paragraphs += Html("p", note);
  return page.insert(page.find("</header>"), paragraphs.markup());
}

std::unique_ptr<ReportWriter> html_writer(const ReportCommand& command) {
  return std::make_unique<HtmlWriter>(command);
}

}  // namespace tempo_admission::app
