// Reads what the operator makes of findings: `severity` and `suppressions`.

#include "tempo_admission/catalog/findings.hpp"
#include "policy/load/filter.hpp"
#include "policy/load/rule_readers.hpp"
#include "tempo_admission/base/rfc3339.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view unread = "yaml/";

// Returns null, and reports why, unless a rule can have a finding with this code.
const FindingInfo* require_code(const Location& location, const std::string& name,
                                LoadReport& report) {
  const auto is_of_rules = [](const FindingInfo& info) {
    return !info.check_only && !info.code.starts_with("policy/");
  };
  const FindingInfo* const found = find_finding(name);
  if (found != nullptr && is_of_rules(*found)) return found;
  if (found != nullptr && found->check_only) {
    report.error(location, code::policy_bad_value,
                 "'" + name + "' is found by check alone, which no policy changes",
                 "remove it; check --fail-on says what makes check fail");
    return nullptr;
  }
  std::vector<std::string_view> names;
  for (const FindingInfo* info : all_findings())
    if (is_of_rules(*info)) names.push_back(info->code);
  report.error(location, code::policy_bad_value,
               "unknown finding code '" + name + "'" + did_you_mean(name, names),
               "run 'tempo-admission check --explain all' for all codes");
  return nullptr;
}

std::string read_suppressed_code(const Location& location, LoadReport& report) {
  const auto name = read_string(location, report);
  if (!name) return {};
  const auto* code = require_code(location, *name, report);
  if (code != nullptr && (code->stops_tempo() || name->starts_with(unread)))
    report.error(location, code::policy_not_suppressible,
                 "'" + *name + "' cannot be turned off" +
                     (code->stops_tempo() ? ": Tempo refuses such a file, or crashes"
                                          : ": the file could not be judged"));
  return *name;
}

// Helm turns an unquoted date into a time.
std::optional<std::chrono::sys_days> read_date(const Location& location, LoadReport& report) {
  constexpr std::string_view midnight = "T00:00:00Z";
  auto text = location.node.text();
  if (text.ends_with(midnight)) text.remove_suffix(midnight.size());
  const auto date = parse_date(text);
  if (!date)
    report.error(location, code::policy_bad_value, "must be a date",
                 "write it in the form YYYY-MM-DD, in UTC");
  return date;
}

Suppression read_suppression(const Location& location, LoadReport& report) {
  const Section section(location, {"code", "tenants", "reason", "until"}, report);
  Suppression one;
  if (const auto p = section.require("code")) one.code = read_suppressed_code(*p, report);
  if (const auto p = section.find("tenants")) one.tenants = read_strings(*p, report, glob_fault);
  if (const auto p = section.require("reason")) {
    one.reason = read_string(*p, report).value_or("");
    if (one.reason.empty()) report.error(*p, code::policy_bad_value, "must say why");
  }
  if (const auto p = section.find("until")) one.until = read_date(*p, report);
  return one;
}

}  // namespace

std::map<std::string, Severity, std::less<>> read_severities(const Location& location,
                                                             LoadReport& report) {
  std::map<std::string, Severity, std::less<>> severities;
  for (const auto& [name, code_place, value] : read_map(location, report)) {
    const auto* code = require_code(code_place, name, report);
    if (code != nullptr && code->stops_tempo())
      report.warning(code_place, code::policy_bad_value,
                     "'" + name + "' is always an error: Tempo refuses such a file, or crashes");
    if (value.node.text() == "off")
      report.error(value, code::policy_bad_value, "a finding is turned off under suppressions",
                   "write suppressions: [{code: " + name + ", reason: ...}]");
    else if (const auto word = read_choice(value, {"warning", "error"}, report))
      severities.emplace(name, *word == 0 ? Severity::warning : Severity::error);
  }
  return severities;
}

std::vector<Suppression> read_suppressions(const Location& location, LoadReport& report) {
  std::vector<Suppression> all;
  for (const auto& item : read_list(location, report))
    all.push_back(read_suppression(item, report));
  return all;
}

}  // namespace tempo_admission::policy
