#include "policy/answer/answer.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include "policy/answer/finding_text.hpp"
#include "policy/answer/sentences.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/shared_causes.hpp"

namespace tempo_admission::policy {
namespace {

// The API server passes on 4096 characters of warnings. Beyond that it cuts each to 256, and drops
// the last ones. Source: k8s.io/apiserver, pkg/endpoints/filters/warning.go.
constexpr std::size_t max_warnings = 10;
constexpr std::size_t max_missing_bytes = 190;  // of the message about what a Service lacks
constexpr std::size_t max_place_characters = 32;

std::string_view prefix(const Finding& finding) {
  if (finding.mode == Mode::enforce && finding.excuse == Excuse::dry_run)
    return "[dry run] the real write may be refused: ";
  if (finding.mode != Mode::warn) return "";
  if (finding.what.severity != Severity::error) return "[warn] ";
  return finding.evidence.has(Evidence::unlabelled)
             ? "[warn] error, not enforced (no Tempo label): "
             : "[warn] would be refused: ";
}

// Such a hint gets a warning of its own.
bool is_command(const Finding& finding) {
  return finding.step && finding.step->start == 0;
}

// From the fullest to the shortest. Each is a whole statement: a message up to one of its
// explanations, or at last what the code means.
std::vector<std::string_view> shorter_messages(const Diagnostic& what) {
  constexpr std::size_t min_clause_bytes = 40;  // a shorter one may be only a subject
  const std::string_view message = what.message;
  std::vector<std::string_view> messages{message};
  for (auto end = std::min(message.size(), max_warning_bytes); end > min_clause_bytes; --end)
    if (is_one_of(message.substr(end, 2), {"; ", ": ", " ("}))
      messages.push_back(message.substr(0, end));
  if (const FindingInfo* info = find_finding(what.code)) messages.push_back(info->meaning);
  return messages;
}

// Fits a finding into one warning. Helm does not say which object it wrote, so the name always
// stays, and so does the code. `outcome` follows the name, as in " was refused".
class WarningText {
 public:
  WarningText(const Finding& finding, std::string_view object_name, std::string_view outcome = {})
      : finding_(finding), object_name_(object_name), outcome_(outcome) {}

  WarningText(const SharedCause& cause, std::string_view object_name)
      : WarningText(*cause.first, object_name) {
    other_tenants_ = cause.other_tenants.size();
  }

  [[nodiscard]] std::string text() const { return kube::clean_warning(fullest() + code_); }

 private:
  // A hint is not worth the end of a name, but the message is.
  [[nodiscard]] std::string fullest() const {
    Statement statement = statement_of(finding_);
    if (is_command(finding_)) statement.advice.clear();
    if (const auto reasons = reasons_of(finding_); !reasons.empty())
      if (auto text = fitting(statement, ' ' + (before_reason + std::string(reasons.front()))))
        return *text;
    if (auto text = fitting(statement)) return *text;
    // If the hint names the field, the place need not repeat it.
    if (!statement.path.empty() && mentions(statement.advice, statement.path)) {
      Statement without_path = statement;
      without_path.path.clear();
      if (auto text = fitting(without_path)) return *text;
    }
    statement.advice.clear();
    std::string shortest;
    for (const std::string_view message : shorter_messages(finding_.what)) {
      statement.message = message;
      if (auto text = fitting(statement)) return *text;
      shortest = with_short_names(statement);
      if (shortest.size() <= room_) break;
    }
    return shortened(shortest, room_);
  }

  [[nodiscard]] std::optional<std::string> fitting(const Statement& statement,
                                                   const std::string& ending = {}) const {
    if (statement.message.size() + statement.advice.size() > room_) return std::nullopt;
    std::string text = named(object_name_, statement) + ending;
    if (text.size() > room_) text = named(object_name_, with_short_place(statement)) + ending;
    return text.size() <= room_ ? std::optional(text) : std::nullopt;
  }

  [[nodiscard]] Statement with_short_place(Statement statement) const {
    const Position position = finding_.what.position;
    statement.place = position.known() ? "line " + std::to_string(position.line)
                                       : shortened(statement.place, max_place_characters);
    return statement;
  }

  [[nodiscard]] std::string with_short_names(Statement statement) const {
    statement.tenant = shortened(statement.tenant, max_name_characters);
    statement.path.clear();
    return named(shortened(object_name_, max_name_characters), with_short_place(statement));
  }

  [[nodiscard]] std::string named(std::string_view name, Statement statement) const {
    // The count takes the room of the first tenant's place, and not that of the hint.
    if (other_tenants_ > 0) statement.place = "like " + counted(other_tenants_, "more tenant");
    std::string text(prefix(finding_));
    const bool names_service =
        finding_.key.empty() && mentions(statement.message, "Service " + std::string(name));
    if (!name.empty() && !names_service) text.append(name).append(outcome_) += ": ";
    return text + in_sentences(statement, finding_);
  }

  const Finding& finding_;
  std::string_view object_name_;
  std::string_view outcome_;
  std::size_t other_tenants_ = 0;
  std::string code_ = finding_.key.empty() ? "" : " [" + finding_.what.code + "]";
  std::size_t room_ = max_warning_bytes - std::min(code_.size(), max_warning_bytes / 2);
};

void add(const SharedCause& cause, std::string_view object_name, std::vector<std::string>& warnings,
         std::size_t& more) {
  if (warnings.size() == max_warnings) {
    ++more;
    return;
  }
  const Finding& finding = *cause.first;
  auto text = WarningText(cause, object_name).text();
  // The API server drops duplicates anyway; dropping them here leaves room for others.
  if (std::find(warnings.begin(), warnings.end(), text) != warnings.end()) return;
  warnings.push_back(std::move(text));
  if (!is_command(finding) || warnings.size() == max_warnings) return;
  // A command that is cut or cleaned is another command, so it is shown as it is or not at all.
  auto command = (finding.mode == Mode::warn ? "[warn] " : "") + finding.what.hint;
  if (kube::clean_text(command, max_warning_bytes) == command && command.find('\n') == command.npos)
    warnings.push_back(std::move(command));
}

bool shares_a_line(const Finding& a, const Finding& b) {
  return !a.annotation.missing.empty() && !b.annotation.missing.empty() && a.mode == b.mode &&
         a.what.severity == b.what.severity;
}

// "Service a would get prometheus.io/scrape=true, port=3200": a prefix is not repeated. The line is
// the same in both phases, so the API server shows it once.
Finding all_missing(const Finding& first, const std::vector<Finding>& findings,
                    std::string_view service) {
  Finding line = first;
  const bool would_get = first.mode == Mode::warn && first.what.severity != Severity::error;
  line.what.message = "Service " + std::string(service) + (would_get ? " would get " : " lacks ");
  line.what.hint.clear();
  line.what.reasons.clear();
  line.reason_of_rule.clear();
  std::string_view last_rule = first.rule;
  std::string_view last_prefix;
  std::size_t left_out = 0;
  for (const auto& finding : findings) {
    if (!shares_a_line(first, finding)) continue;
    if (std::exchange(last_rule, finding.rule) != finding.rule) line.rule += ", " + finding.rule;
    const std::string_view annotation = finding.annotation.missing;
    if (&finding != &first && line.what.message.size() + annotation.size() > max_missing_bytes) {
      ++left_out;
      continue;
    }
    const auto domain =
        annotation.substr(0, annotation.substr(0, annotation.find('=')).find('/') + 1);
    const bool is_repeated = std::exchange(last_prefix, domain) == domain;
    line.what.message.append(&finding == &first ? "" : ", ")
        .append(annotation.substr(is_repeated ? domain.size() : 0));
  }
  if (left_out > 0) line.what.message += " and " + std::to_string(left_out) + " more";
  return line;
}

// Helm logs a warning with its double quotes escaped, and the entry could then not be pasted.
std::string with_single_quotes(std::string entry) {
  if (entry.find_first_of("'\\") == entry.npos) std::ranges::replace(entry, '"', '\'');
  return entry;
}

bool is_from_before(const Finding& finding) {
  return finding.what.is_old && finding.what.severity != Severity::error;
}

// Advice for one version may harm another, so all such findings get one line, and no advice.
Finding about_versions(Finding first, const kube::Object& object) {
  first.what.hint = "set the label app.kubernetes.io/version to the Tempo that runs";
  if (!is_config_map_of_tenants_chart(object)) return first;
  std::string& message = first.what.message;  // It starts like "Tempo 3.1 refuses this: ".
  message = "Tempo's version is unknown, and " + message.substr(0, message.find(": "));
  first.what.hint = "set limits.tempoVersion in this chart's values";
  return first;
}

// Losses come first, then what would be denied, and then outages, so that they are not cut.
enum class Rank : std::uint8_t { loss, error, outage, warning };

Rank rank_of(const Diagnostic& what) {
  if (what.code == code::change_loses_traces.code) return Rank::loss;
  if (what.severity == Severity::error) return Rank::error;
  return what.impact == Impact::outage ? Rank::outage : Rank::warning;
}

bool is_warned_of(const Finding& finding) {
  return action_of(finding) == Action::warn;
}

bool is_tolerated(const Finding& finding) {
  return is_warned_of(finding) && is_from_before(finding) && finding.what.is_tolerated;
}

bool is_violation_of_tenant(const Finding& finding) {
  return !finding.what.stops_tempo() && !shown_tenant(finding.what).empty() &&
         !stands_for_whole_file(finding.what);
}

// Clients print warnings before a refusal, where an old violation would look like its cause.
std::string start_of_old_violation(std::string_view object_name) {
  return shortened(object_name, max_name_characters) + ": Unrelated to this change: ";
}

// A finding about the whole file is placed at one tenant as an example. That tenant may have just
// been added, so this line names the file instead.
std::string line_of_old_file(const Finding& finding, std::string_view object_name) {
  return kube::clean_warning(start_of_old_violation(object_name) + "the file " +
                             shortened(finding.key, max_name_characters) +
                             " already violates the policy. [" + finding.what.code + ']');
}

// The writer is rarely the one to fix these, so they get no values and no advice.
std::string line_of_old_violations(const std::vector<Finding>& findings,
                                   std::string_view object_name) {
  constexpr std::size_t max_named = 3;
  constexpr std::size_t max_list_characters = 72;
  std::set<std::string_view> tenants;
  std::set<std::string_view> codes;
  std::set<std::string_view> fields;  // each starts with a dot, or is empty
  bool may_be_more = false;
  for (const Finding& finding : findings) {
    may_be_more |= finding.omitted && is_warned_of(finding);
    if (!is_tolerated(finding) || !is_violation_of_tenant(finding)) continue;
    const std::string_view tenant = shown_tenant(finding.what);
    tenants.insert(tenant);
    codes.insert(finding.what.code);
    fields.insert(std::string_view(finding.what.path).substr(tenant.size()));
  }
  const std::string names = first_few(std::vector(tenants.begin(), tenants.end()), max_named);
  std::string text = start_of_old_violation(object_name) + (may_be_more ? "at least " : "") +
                     counted(tenants.size(), "tenant") + " (" +
                     shortened(names, max_list_characters) + ") already " +
                     (tenants.size() == 1 ? "violates" : "violate") + " the policy";
  const std::string end = codes.size() == 1 ? ". [" + std::string(*codes.begin()) + ']' : ".";
  if (fields.size() == 1 && !fields.begin()->empty()) {
    const std::string field = " in " + std::string(fields.begin()->substr(1));
    if (text.size() + field.size() + end.size() <= max_warning_bytes) text += field;
  }
  return kube::clean_warning(text + end);
}

// Of those that the ratchet lets pass, one that stops Tempo matters most: no pod can restart.
const Finding* worst_tolerated(const std::vector<Finding>& findings) {
  const Finding* worst = nullptr;
  for (const Finding& one : findings) {
    if (!is_tolerated(one)) continue;
    if (one.what.stops_tempo()) return &one;
    if (worst == nullptr || stands_for_whole_file(worst->what)) worst = &one;
  }
  return worst;
}

// Old findings and those of some versions are left to the summaries.
std::vector<SharedCause> new_causes(const std::vector<Finding>& findings, Rank rank) {
  std::vector<const Finding*> shown;
  for (const Finding& finding : findings)
    if (is_warned_of(finding) && rank_of(finding.what) == rank && !is_from_before(finding) &&
        !finding.what.is_of_some_versions)
      shown.push_back(&finding);
  return by_cause(shown);
}

// Adds the lines that stand for several findings. `more` did not fit.
void add_summaries(const std::vector<Finding>& findings, std::string_view object_name,
                   const kube::Object& object, std::size_t more,
                   std::vector<std::string>& warnings) {
  const auto of_versions = std::ranges::find_if(findings, [](const Finding& one) {
    return is_warned_of(one) && !is_from_before(one) && one.what.is_of_some_versions;
  });
  if (of_versions != findings.end()) {
    const Finding summary = about_versions(*of_versions, object);
    add({&summary}, object_name, warnings, more);
  }
  if (const Finding* tolerated = worst_tolerated(findings)) {
    if (is_violation_of_tenant(*tolerated))
      warnings.push_back(line_of_old_violations(findings, object_name));
    else if (stands_for_whole_file(tolerated->what) && !tolerated->what.stops_tempo())
      warnings.push_back(line_of_old_file(*tolerated, object_name));
    else
      add({tolerated}, object_name, warnings, more);
  }
  const bool is_cut = std::ranges::any_of(findings, [](const Finding& one) {
    return one.omitted && is_warned_of(one) && !is_from_before(one);
  });
  if (more > 0)
    warnings.push_back(kube::clean_warning(
        shortened(object_name, max_name_characters) + (is_cut ? " has at least " : " has ") +
        counted(more, "more finding") + ". Run tempo-admission check to see all."));
}

}  // namespace

std::vector<std::string> denial_as_warnings(const std::vector<Finding>& findings,
                                            std::string_view object_name,
                                            const std::string& owners_command) {
  // It comes first, and leaves the other warnings their room.
  constexpr std::size_t max_fix_bytes = 400;
  constexpr std::size_t max_way_on_bytes = 900;
  const auto first = std::ranges::find_if(findings, denies);
  if (first == findings.end()) return {};
  Finding refusal = *first;
  refusal.what.hint.clear();
  std::vector<std::string> warnings{WarningText(*first, object_name, " was refused").text()};
  // Helm may show nothing but these warnings, so a fix that does not fit gets one of its own.
  const std::string fix = as_sentences(clauses_of(statement_of(*first).advice), first->what.path);
  if (!fix.empty() && warnings.front() == WarningText(refusal, object_name, " was refused").text())
    warnings.push_back(
        one_line(shortened(object_name, max_name_characters) + ": " + fix, max_fix_bytes));
  if (first->loss.confirmation.empty() && owners_command.empty()) return warnings;
  const std::string lead =
      first->what.lift == Lift::possible ? "If your Tempo accepts this" : "To confirm it";
  const std::string way_on = owners_command.empty()
                                 ? lead + ", add to the policy's suppressions: " +
                                       with_single_quotes(first->loss.confirmation)
                                 : "To confirm it, run: " + owners_command;
  // An entry that is cut or cleaned would confirm nothing.
  if (kube::clean_text(way_on, max_way_on_bytes) == way_on) warnings.push_back(way_on);
  return warnings;
}

std::vector<std::string> confirmed_losses(const Decision& decision, std::string_view object_name) {
  constexpr std::size_t most = 3;  // the other warnings keep their room
  std::vector<std::string> warnings;
  for (const SuppressedFinding& one : decision.suppressed) {
    if (!one.finding.evidence.has(Evidence::confirmed) || one.finding.mode < Mode::warn ||
        warnings.size() == most)
      continue;
    Finding loss = one.finding;
    loss.what.severity = Severity::warning;
    loss.what.hint.clear();
    loss.what.message.insert(0, "as confirmed, ");
    warnings.push_back(WarningText(loss, object_name).text());
  }
  return warnings;
}

std::vector<std::string> caller_warnings(const std::vector<Finding>& findings,
                                         std::string_view object_name, const kube::Object& object) {
  std::vector<std::string> warnings;
  std::size_t more = 0;
  for (const auto rank : {Rank::loss, Rank::error, Rank::outage, Rank::warning}) {
    std::set<Mode> with_line;  // of missing annotations
    for (const SharedCause& cause : new_causes(findings, rank)) {
      if (cause.first->annotation.missing.empty()) {
        add(cause, object_name, warnings, more);
      } else if (with_line.insert(cause.first->mode).second) {
        const Finding line = all_missing(*cause.first, findings, object_name);
        add({&line}, object_name, warnings, more);
      }
    }
  }
  add_summaries(findings, object_name, object, more, warnings);
  return warnings;
}

}  // namespace tempo_admission::policy
