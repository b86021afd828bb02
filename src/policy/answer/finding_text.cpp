#include "policy/answer/finding_text.hpp"

#include <algorithm>
#include <span>

#include "policy/answer/sentences.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/status.hpp"

namespace tempo_admission::policy {
namespace {

// "overrides.yaml:4:7"; for a Service the name of its rule.
std::string place(const Finding& finding) {
  if (finding.key.empty()) return finding.rule;
  const auto& position = finding.what.position;
  if (!position.known()) return finding.key;
  return finding.key + ":" + std::to_string(position.line) + ":" + std::to_string(position.column);
}

std::string naming_tenant(const Diagnostic& what, std::string_view tenant,
                          const std::string& message, const std::string& noun) {
  if (tenant.empty() || what.names_tenant) return message;
  return noun + ' ' + in_quotes(tenant) + ": " + message;
}

}  // namespace

std::string hint_in_one_line(std::string_view hint) {
  const auto end = hint.find('\n');
  if (end == hint.npos) return std::string(hint);
  auto first = hint.substr(0, end);
  if (first.ends_with(':')) first.remove_suffix(1);
  return std::string(first) + " (printed by tempo-admission check)";
}

std::string_view attachment_of(const Diagnostic& problem) {
  const std::string_view hint = problem.hint;
  const auto end = hint.find(":\n");
  if (problem.tenant_name.empty() || end == hint.npos || std::ranges::count(hint, '\n') > 1)
    return {};
  return hint.substr(end + 2);
}

std::string lead_of_attachment(const Diagnostic& problem) {
  return problem.hint.substr(0, problem.hint.find(":\n"));
}

std::string one_line(std::string_view text, std::size_t max_bytes) {
  std::string line = kube::clean_text(text, max_bytes);
  std::replace(line.begin(), line.end(), '\n', ' ');
  return line;
}

std::string line_with_code(std::string_view text, const Diagnostic& what, std::size_t max_bytes) {
  const std::string code = " [" + what.code + "]";
  return one_line(text, max_bytes > code.size() ? max_bytes - code.size() : 0) + code;
}

std::string shortened(std::string_view text, std::size_t max_characters) {
  constexpr std::string_view ellipsis = "...";
  std::size_t characters = 0;
  std::size_t cut = 0;  // where the ellipsis would be inserted
  for (std::size_t i = 0; i < text.size();) {
    i += first_code_point(text.substr(i)).length;
    ++characters;
    if (characters + ellipsis.size() <= max_characters) cut = i;
    if (characters > max_characters)
      return std::string(text.substr(0, cut)) + std::string(ellipsis);
  }
  return std::string(text);
}

std::string describe(const Finding& finding, std::size_t max_bytes) {
  const Diagnostic& what = finding.what;
  std::string text = place(finding);
  if (!finding.key.empty() && !what.path.empty()) text += " " + what.path;
  text += (text.empty() ? "" : ": ") + what.message;
  if (const std::string hint = hint_with_reasons(what); !hint.empty())
    text += "; " + hint_in_one_line(hint);
  return line_with_code(or_confirm(std::move(text), finding), what, max_bytes);
}

std::string_view unsaid_path(const Diagnostic& what) {
  constexpr std::size_t max_searched_bytes = 500;
  std::string_view path = what.path;
  if (const auto tenant = shown_tenant(what); !tenant.empty())
    path.remove_prefix(std::min(tenant.size() + 1, path.size()));
  if (path.size() > max_searched_bytes) return path;
  const auto message = std::string_view(what.message).substr(0, max_searched_bytes);
  while (!path.empty()) {
    const auto dot = path.rfind('.');
    if (!mentions(message, path.substr(dot + 1))) break;
    path = path.substr(0, dot == path.npos ? 0 : dot);
  }
  return path;
}

std::string message_with_tenant(const Diagnostic& what) {
  return naming_tenant(what, shown_tenant(what), what.message, "tenant");
}

std::vector<std::string_view> reasons_of(const Finding& finding) {
  std::vector<std::string_view> reasons(finding.what.reasons.begin(), finding.what.reasons.end());
  if (!finding.reason_of_rule.empty()) reasons.emplace_back(finding.reason_of_rule);
  return reasons;
}

Statement statement_of(const Finding& finding) {
  const Diagnostic& what = finding.what;
  Statement statement{.tenant = std::string(shown_tenant(what)),
                      .message = what.message,
                      .place = {},
                      .path = std::string(finding.key.empty() ? "" : unsaid_path(what)),
                      .advice = hint_in_one_line(what.hint)};
  // The last clause introduces the attachment, and is left to those who print that.
  if (!attachment_of(what).empty()) {
    const std::vector<std::string> clauses = clauses_of(lead_of_attachment(what));
    statement.advice =
        joined(std::span(clauses).first(std::max<std::size_t>(clauses.size(), 1) - 1), "; ");
  }
  // After "the policy allows at most 5", a bare name of a file would read as the policy's own.
  const bool has_place =
      what.position.known() || (!what.from_policy && finding.key != pod_template_key);
  if (finding.key.empty())
    statement.place = finding.rule.empty() ? "" : "rule " + finding.rule;
  else if (has_place)
    statement.place = place(finding);
  return statement;
}

std::string in_sentences(const Statement& statement, const Finding& finding) {
  constexpr std::size_t max_point_characters = 350;  // so that no later cut takes the place
  std::vector<std::string> clauses = clauses_of(statement.message);
  if (clauses.empty()) clauses.emplace_back();
  std::string& point = clauses.front();
  point = naming_tenant(finding.what, statement.tenant, point, "Tenant");
  if (point.size() > max_point_characters) point = shortened(point, max_point_characters);
  std::string where = statement.place;
  if (!statement.path.empty()) where += (where.empty() ? "in " : ", in ") + statement.path;
  if (!where.empty()) point += " (" + where + ')';
  for (std::string& clause : clauses_of(statement.advice)) clauses.push_back(std::move(clause));
  return as_sentences(clauses, finding.what.path);
}

}  // namespace tempo_admission::policy
