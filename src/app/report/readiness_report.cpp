#include "app/report/readiness_report.hpp"

#include <array>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/report/json_parts.hpp"
#include "app/report/table.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

std::string first_and_more(const std::set<std::string>& objects) {
  if (objects.empty()) return "none";
  return *objects.begin() +
         (objects.size() == 1 ? "" : " and " + std::to_string(objects.size() - 1) + " more");
}

std::string verdict_of_row(const check::NamespaceReadiness& row, const check::UsedPolicy& used) {
  if (row.is_ready) return "ready";
  if (row.has_other_policy) return "not ready: another policy is installed";
  if (!used.unsent.empty()) return "not ready: a rule is not sent its objects";
  return row.wrongly_scraped.empty()
             ? "not ready"
             : "not ready: scrapes of " + first_and_more(row.wrongly_scraped);
}

Table readiness_table(const check::StoredReport& scan) {
  Table rows{
      {"namespace", "mode", "errors", "would refuse", "would patch", "not guarded", "to enforce"}};
  for (const auto& [name, row] : scan.namespaces)
    rows.push_back({name, std::string(to_string(row.mode)), std::to_string(row.errors),
                    first_and_more(row.refused),
                    row.patched.empty() ? "none" : counted(row.patched.size(), "Service"),
                    first_and_more(row.unguarded), verdict_of_row(row, scan.policy)});
  return rows;
}

nlohmann::ordered_json readiness_json(const check::StoredReport& scan) {
  auto rows = nlohmann::ordered_json::array();
  for (const auto& [name, row] : scan.namespaces)
    rows.push_back({{"namespace", name},
                    {"mode", to_string(row.mode)},
                    {"errors", row.errors},
                    {"wouldRefuse", row.refused},
                    {"wouldPatch", row.patched},
                    {"notGuarded", row.unguarded},
                    {"ready", row.is_ready},
                    {"wronglyScraped", row.wrongly_scraped}});
  return rows;
}

nlohmann::ordered_json policy_json(const check::UsedPolicy& used) {
  constexpr std::array words{"unknown", "none", "same", "differs"};
  return {{"name", used.name},
          {"installed", words.at(static_cast<std::size_t>(used.installed))},
          {"effects", used.effects},
          {"notSent", used.unsent}};
}

}  // namespace

bool has_readiness(ReportFormat format) {
  return format == ReportFormat::text || format == ReportFormat::markdown ||
         format == ReportFormat::json;
}

std::string policy_line(const check::UsedPolicy& used) {
  constexpr std::array endings{
      "; it was not compared with the installed one: ", "; no webhook is installed.",
      ", as installed.",
      "; the installed one differs, so give --policy installed to predict the webhook."};
  std::string line = "The policy is " + used.name +
                     endings.at(static_cast<std::size_t>(used.installed)) + used.why_unknown;
  if (used.unsent.empty()) return line;
  return line + " The API server does not send everything to " + first_few(used.unsent, 1) +
         ". Remove the chart's value 'webhooks', or print the webhooks again.";
}

std::string note_of_unlisted(const check::StoredReport& scan) {
  if (scan.unlisted_kinds.empty()) return {};
  std::vector<std::string> resources;
  std::set<std::string> values;
  for (const check::StoredKind& kind : check::stored_kinds) {
    if (!is_one_of(kind.kind, scan.unlisted_kinds)) continue;
    resources.push_back(std::string(kind.resource) + '.' + std::string(kind.group));
    values.emplace(kind.granted_by);
  }
  return "no " + joined(scan.unlisted_kinds, " or ") + " was checked; grant the verb 'list' on " +
         joined(resources) + ", or set the chart's " + joined(values, " and ");
}

void add_readiness(const check::StoredReport& scan, const ScanCommand& command,
                   std::string& report) {
  if (command.format == ReportFormat::json)
    report.insert(report.rfind("\n}"),
                  ",\n  \"namespaces\": " + json_part(readiness_json(scan), 1) +
                      ",\n  \"notListed\": " + json_part(scan.unlisted_kinds, 1) +
                      ",\n  \"policy\": " + json_part(policy_json(scan.policy), 1));
  const bool is_text = command.format == ReportFormat::text;
  if (!is_text && command.format != ReportFormat::markdown) return;
  report += '\n' + (is_text ? one_terminal_line(policy_line(scan.policy)) + '\n'
                            : table_as_markdown({{"policy"}, {policy_line(scan.policy)}}));
  if (scan.namespaces.empty()) return;
  report +=
      "\nThe table is about stored objects. The webhook's Events and log have the writes that it "
      "would refuse.\n";
  if (!command.webhook.mode)
    report +=
        "The modes are the policy's; give --webhook-mode if the webhook runs with a lower one.\n";
  if (!scan.unlisted_kinds.empty())
    report += "It lacks what the scan may not list: " + joined(scan.unlisted_kinds) + ".\n";
  report += '\n' + (is_text ? table_as_text(readiness_table(scan))
                            : table_as_markdown(readiness_table(scan)));
}

}  // namespace tempo_admission::app
