// Reads what the operator makes of findings: `severity` and `suppressions`.

#include "tempo_admission/catalog/findings.hpp"
#include "policy/change/loss_messages.hpp"
#include "policy/load/name_globs.hpp"
#include "policy/load/rule_readers.hpp"
#include "policy/load/suppression_keys.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/moved_fields.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view unread = "yaml/";
// Stored policies may still name this code.
constexpr std::string_view retired_code = "config/leaving-field";

// The findings about a policy itself are made before it can weigh them.
bool can_be_weighed(const FindingInfo& info) {
  return !info.code.starts_with("policy/");
}

// Returns null, and reports why, unless a policy can weigh a finding with this code.
const FindingInfo* require_code(const Location& location, const std::string& name) {
  const FindingInfo* const found = find_finding(name);
  if (found != nullptr && can_be_weighed(*found)) return found;
  if (name == retired_code) {
    location.warning(code::policy_no_effect, "'" + name + "' is no longer reported",
                     "remove this entry");
    return nullptr;
  }
  if (found != nullptr) {
    location.bad_value(
        "'" + name + "' is a finding about the policy itself, which it cannot change",
        "remove this entry, and correct what the finding reports");
    return nullptr;
  }
  std::vector<std::string_view> names;
  for (const FindingInfo* info : all_findings())
    if (can_be_weighed(*info)) names.push_back(info->code);
  location.bad_value("unknown finding code '" + name + "'" + did_you_mean(name, names),
                     "run 'tempo-admission check --explain all' for all codes");
  return nullptr;
}

void read_suppressed_code(const Location& location, bool has_path, Suppression& one) {
  const auto name = read_string(location);
  if (!name) return;
  one.code = *name;
  const auto* code = require_code(location, one.code);
  if (code == nullptr) return;
  one.may_lift = has_path && rests_on_records(*code);
  if (one.may_lift || !(code->stops_tempo() || name->starts_with(unread))) return;
  location.error(code::policy_not_suppressible,
                 "'" + *name + "' cannot be turned off" +
                     (code->stops_tempo() ? ": Tempo refuses such a file, or crashes"
                                          : ": the file could not be judged"),
                 rests_on_records(*code)
                     ? "if your Tempo is newer than this program, add the path that it accepts"
                     : "");
}

std::vector<std::string> read_suppressed_paths(const Location& location, bool may_lift) {
  // The records may lack such a path, so it is not looked up.
  if (may_lift) return {read_string(location).value_or("")};
  const std::string path(location.node.text());
  if (path == retention_path) return {path};
  if (!tempo::is_config_field(path) && !tempo::is_config_section(path))
    return {read_path(location, tenant_fields, PathOf::field_or_section)};
  std::vector<std::string> paths = tempo::later_places_of(path);
  paths.push_back(path);
  return paths;
}

void read_confirmed_change(const Section& section, Suppression& one) {
  for (const auto& [key, text] : {std::pair{"oldValue", &one.old_value},
                                  {"newValue", &one.new_value},
                                  {"configMap", &one.config_map},
                                  {"release", &one.release}}) {
    const auto p = section.find(key);
    if (p) *text = read_string(*p).value_or("");
    if (p && !one.code.starts_with("change/"))
      p->bad_value("is only for change/loses-traces and change/not-known", "remove it");
  }
  if (const auto p = section.find("oldValue");
      p && !(retention_in(one.old_value) && retention_in(one.new_value)))
    p->bad_value("and newValue must both be retentions",
                 "write, for example, oldValue: 30d and newValue: 14d");
  if (const auto p = section.find("path");
      p && one.code.starts_with("change/") && one.new_value.empty())
    p->bad_value("cannot be used with change/loses-traces or change/not-known",
                 "remove it, or also set newValue as the finding's hint shows");
}

Suppression read_suppression(const Location& location) {
  const Section section(location, {"code", "tenants", "namespaces", "path", "oldValue", "newValue",
                                   "configMap", "release", "reason", "until"});
  Suppression one;
  if (const auto p = section.require("code"))
    read_suppressed_code(*p, section.find("path") != nullptr, one);
  section.read_restriction("tenants", "makes this an exception for all tenants", one.tenants,
                           read_name_globs, NameOf::any);
  section.read_restriction("namespaces", "makes this an exception for all namespaces",
                           one.namespaces, read_name_globs, NameOf::namespace_name);
  section.read("path", one.paths, read_suppressed_paths, one.may_lift);
  read_confirmed_change(section, one);
  if (const auto p = section.require("reason")) {
    one.reason = read_reason(*p).value_or("");
    if (one.reason.empty()) p->bad_value("must say why");
  }
  section.read("until", one.until, read_date);
  warn_of_idle_keys(section, one);
  return one;
}

}  // namespace

std::map<std::string, Severity, std::less<>> read_severities(const Location& location) {
  std::map<std::string, Severity, std::less<>> severities;
  for (const auto& [name, code_place, value] : read_map(location)) {
    const auto* code = require_code(code_place, name);
    if (code != nullptr && code->stops_tempo())
      code_place.warning(
          code::policy_bad_value,
          "'" + name + "' is always an error: Tempo refuses such a file, or crashes");
    if (value.node.text() == "off")
      value.bad_value("a finding is turned off under suppressions",
                      "write suppressions: [{code: " + name + ", reason: ...}]");
    else if (const auto word = read_choice(value, {"warning", "error"}))
      severities.emplace(name, *word == 0 ? Severity::warning : Severity::error);
  }
  return severities;
}

// Helm turns an unquoted date into a time.
std::optional<std::chrono::sys_days> read_date(const Location& location) {
  constexpr std::string_view midnight = "T00:00:00Z";
  auto text = location.node.text();
  if (text.ends_with(midnight)) text.remove_suffix(midnight.size());
  if (const auto date = parse_date(text)) return date;
  return location.bad_value("must be a date", "write it in the form YYYY-MM-DD, in UTC");
}

std::vector<Suppression> read_suppressions(const Location& location) {
  std::vector<Suppression> all;
  for (const auto& item : read_list(location)) all.push_back(read_suppression(item));
  return all;
}

}  // namespace tempo_admission::policy
