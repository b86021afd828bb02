#include "app/provision/provision_output.hpp"

#include <cstddef>
#include <string>
#include <string_view>

#include "app/output.hpp"
#include "app/serve/log.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::app {
namespace {

using provision::Action;
using provision::Problem;
using provision::Resource;

constexpr std::size_t explanation_limit_bytes = 1024;

// If the message already identifies the token, the file and line are omitted. They would help
// little, because the tenants file is usually generated.
std::string finding_text(const policy::Finding& finding) {
  const Diagnostic& diagnostic = finding.what;
  if (!tempo::names_its_token(diagnostic)) return describe(finding.key, diagnostic);
  return diagnostic.message + (diagnostic.hint.empty() ? "" : "; " + diagnostic.hint);
}

struct SummaryLine {
  LogLevel level;
  std::string_view message;
  std::string_view hint = {};
};

SummaryLine summarize_outcome(const provision::Outcome& outcome) {
  if (!outcome.problems.empty())
    return {.level = outcome.has_only_warnings() ? LogLevel::warn : LogLevel::error,
            .message = "not everything is as declared"};
  if (!outcome.expired.empty()) return {.level = LogLevel::warn, .message = "tokens have expired"};
  if (!outcome.expiring.empty()) return {.level = LogLevel::warn, .message = "tokens expire soon"};
  if (outcome.has_undeclared_own_token)
    return {.level = LogLevel::warn,
            .message = "removed tokens are still active",
            .hint = "to revoke them, declare them again with status: inactive"};
  return {.level = LogLevel::info, .message = "everything is as declared"};
}

void write_json_fields(JsonWriter& json, const Resource& subject) {
  json.text("kind", subject.kind).text("name", subject.name, explanation_limit_bytes);
}

void write_json_fields(JsonWriter& json, const Action& action) {
  json.text("action", action.verb);
  write_json_fields(json, action.subject);
  if (!action.detail.empty()) json.text("detail", action.detail, explanation_limit_bytes);
}

void write_json_fields(JsonWriter& json, const Problem& problem) {
  write_json_fields(json, problem.subject);
  json.text("error", problem.message, explanation_limit_bytes);
  json.text("hint", problem.hint, explanation_limit_bytes);
}

void write_json_fields(JsonWriter& json, const policy::Finding& finding) {
  json.text("severity", finding.what.severity == Severity::error ? "error" : "warning");
  json.text("code", finding.what.code);
  json.text("detail", finding_text(finding), explanation_limit_bytes);
}

template <class Items>
void write_plan_list(JsonWriter& json, const JsonName& name, const Items& items) {
  json.begin_list(name);
  for (const auto& item : items) {
    write_json_fields(json.begin_object(), item);
    json.end_object();
  }
  json.end_list();
}

template <class WriteMore>
void log_line(LogLevel level, std::string_view message, const std::string& hash,
              WriteMore&& write_extra_members) {
  TextBuffer out;
  JsonWriter json = begin_line(out, level, message);
  if (!hash.empty()) json.text("declaration", hash);
  write_extra_members(json);
  json.end_line();
  print_document(out.text());
}

template <class Item>
void log_as_json_line(LogLevel level, std::string_view message, const std::string& hash,
                      const Item& item) {
  log_line(level, message, hash, [&](JsonWriter& json) { write_json_fields(json, item); });
}

void log_replaced_passwords(const provision::Outcome& outcome) {
  log_line(LogLevel::warn, "passwords were replaced", outcome.hash, [&](JsonWriter& json) {
    json.text("hint", replaced_passwords_hint, explanation_limit_bytes).begin_list("tokens");
    for (const std::string& token : outcome.replaced_passwords) json.item(token);
    json.end_list();
  });
}

}  // namespace

std::string problem_text(const Problem& problem) {
  return problem.subject.text() + ": " + problem.message +
         (problem.hint.empty() ? "" : "; " + problem.hint);
}

void print_plan_text(const provision::Outcome& outcome, const std::string& next_step) {
  for (const auto& finding : outcome.findings)
    print_line((finding.what.severity == Severity::error ? "error: " : "warning: ") +
               finding_text(finding));
  for (const Resource& subject : outcome.undeclared)
    print_line("warning: " + subject.text() + " is active, but not declared");
  for (const Action& action : outcome.actions)
    print_line(action.verb + ' ' + action.subject.text() +
               (action.detail.empty() ? "" : " (" + action.detail + ')'));
  for (const Problem& problem : outcome.problems) print_line("error: " + problem_text(problem));
  const SummaryLine summary = summarize_outcome(outcome);
  if (!outcome.actions.empty())
    print_line("nothing was written; " + next_step + " to carry this out");
  else if (outcome.problems.empty())
    print_line(
        std::string(summary.message).append(summary.hint.empty() ? "" : "; ").append(summary.hint));
}

void print_plan_json(const provision::Outcome& outcome) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_object().text("declaration", outcome.hash);
  write_plan_list(json, "findings", outcome.findings);
  write_plan_list(json, "undeclared", outcome.undeclared);
  write_plan_list(json, "actions", outcome.actions);
  write_plan_list(json, "problems", outcome.problems);
  json.end_line();
  print_document(out.text());
}

void log_action(const Action& action, const std::string& hash, const Problem* problem) {
  log_line(problem ? LogLevel::warn : LogLevel::info, "action", hash, [&](JsonWriter& json) {
    write_json_fields(json, action);
    json.text("result", problem ? "failed" : "accepted");
    if (problem) json.text("error", problem->message, explanation_limit_bytes);
  });
}

void log_upcoming_revocation(const Action& action, const std::string& hash) {
  log_as_json_line(LogLevel::info, "taking access away", hash, action);
}

void log_retry(const Problem& problem) {
  log_as_json_line(LogLevel::warn, "waiting", {}, problem);
}

void log_event_write_failure(const std::string& reason) {
  log_line(LogLevel::warn, "cannot write an Event", {},
           [&](JsonWriter& json) { json.text("error", reason, explanation_limit_bytes); });
}

void log_outcome(const provision::Outcome& outcome) {
  for (const auto& finding : outcome.findings)
    log_as_json_line(finding.what.severity == Severity::error ? LogLevel::error : LogLevel::warn,
                     "finding", outcome.hash, finding);
  for (const Resource& subject : outcome.undeclared)
    log_as_json_line(LogLevel::warn, "active, but not declared", outcome.hash, subject);
  if (!outcome.replaced_passwords.empty()) log_replaced_passwords(outcome);
  for (const Problem& problem : outcome.problems)
    log_as_json_line(problem.is_warning ? LogLevel::warn : LogLevel::error, "problem", outcome.hash,
                     problem);
  const SummaryLine summary = summarize_outcome(outcome);
  log_line(summary.level, summary.message, outcome.hash, [&](JsonWriter& json) {
    json.number("problems", outcome.problems.size());
    if (!summary.hint.empty()) json.text("hint", summary.hint, explanation_limit_bytes);
  });
}

}  // namespace tempo_admission::app
