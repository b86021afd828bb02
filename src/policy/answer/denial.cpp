#include "policy/answer/answer.hpp"

#include <algorithm>
#include <array>

#include "policy/answer/finding_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_lines = 20;
constexpr std::size_t max_causes = 50;
constexpr std::size_t max_line_bytes = 550;
constexpr std::size_t max_pasted_bytes = 4096;
constexpr std::size_t max_field_bytes = 300;

using Denying = std::vector<const Finding*>;

// metav1.CauseType, by Cause.
constexpr std::array cause_reasons{"FieldValueInvalid",      "FieldValueRequired",
                                   "FieldValueDuplicate",    "FieldValueForbidden",
                                   "FieldValueNotSupported", "FieldValueForbidden"};

std::string field_of(const Finding& finding, const kube::AdmissionRequest& request) {
  if (finding.key.empty()) return finding.what.path;
  if (!request.kind.group.empty()) return finding.key;  // a field, in a kind without `data`
  const auto& object = request.object.present() ? request.object : request.old_object;
  const bool is_binary = object.binary_data().contains(finding.key);
  std::string field = (is_binary ? "binaryData[" : "data[") + finding.key + "]";
  if (!finding.what.path.empty()) field += "." + finding.what.path;
  return one_line(field, max_field_bytes);
}

std::string name_of(const kube::AdmissionRequest& request) {
  const auto& object = request.object.present() ? request.object : request.old_object;
  if (request.name.empty() && !object.generate_name().empty())
    return std::string(object.generate_name()) + "*";
  return std::string(request.name);
}

std::string headline(const std::string& errors, const Denying& denying, const Decision& decision,
                     const kube::AdmissionRequest& request) {
  std::string text = errors + " in " + std::string(request.kind.kind) + " " +
                     std::string(request.namespace_name) + "/" + name_of(request);
  const auto holds_for_any_version = [](const Finding* finding) {
    return finding->what.from_policy &&
           finding->what.code != code::configmap_defaults_above_limit.code;
  };
  if (std::ranges::all_of(denying, holds_for_any_version))
    return one_line(text, max_line_bytes) + ":";
  if (decision.tempo_version_from == VersionSource::unknown)
    text += " (Tempo's version is unknown, so each possible one was checked)";
  else if (decision.tempo_version)
    text +=
        " (read as Tempo " +
        (is_later(decision.tempo_fit) ? tempo::exact_name(*decision.tempo_version)
                                      : std::string(tempo::to_string(*decision.tempo_version))) +
        ", version from " + std::string(to_string(decision.tempo_version_from)) + ")";
  return one_line(text, max_line_bytes) + ":";
}

// Empty unless the denial may come of a wrong version.
std::string_view how_to_set_version(const Denying& denying, const Decision& decision,
                                    const kube::Object& object) {
  const auto from = decision.tempo_version_from;
  const auto stops_tempo = [](const Finding* finding) { return finding->what.stops_tempo(); };
  if (!decision.depends_on_version || from == VersionSource::unknown ||
      std::ranges::none_of(denying, stops_tempo))
    return {};
  if (from == VersionSource::flag) return "change the webhook's --tempo-version";
  if (from == VersionSource::rule) return "change tempoVersion or tempo.version in the policy";
  if (is_config_map_of_tenants_chart(object))
    return "set limits.tempoVersion in this chart's values";
  return "set the label app.kubernetes.io/version to its version (in Helm values: "
         "tempo-admission.io/tempo-version below global.commonLabels), or tempoVersion in the "
         "policy's rule";
}

// Of the findings that stop Tempo, the first says so, unless its message has the consequence.
Statement refusal_of(const Denying& denying, std::size_t index, const Decision& decision) {
  const Finding& finding = *denying[index];
  const Diagnostic& what = finding.what;
  Statement statement = statement_of(finding);
  if (!attachment_of(what).empty()) statement.advice = lead_of_attachment(what);
  const auto stops_tempo = [](const Finding* other) { return other->what.stops_tempo(); };
  const bool is_read_by_tempo = decision.tempo_accepts == false || decision.tempo_runs == false;
  if (is_read_by_tempo && what.stops_tempo() && !what.states_consequence &&
      std::ranges::none_of(std::span(denying).first(index), stops_tempo))
    statement.advice.insert(0, what.tempo_fatal == Fatal::later
                                   ? "Tempo would crash; "
                                   : "Tempo would not start with this file; ");
  statement.advice = or_confirm(std::move(statement.advice), finding);
  return statement;
}

// kubectl prints a cause after its field, which has the tenant and the whole path.
Statement after_field(Statement statement, std::string_view field, const Diagnostic& what) {
  const std::size_t start = statement.tenant.empty() ? 0 : statement.tenant.size() + 1;
  if (start < what.path.size() && statement.message.starts_with(what.path.substr(start) + " is "))
    statement.message.replace(0, what.path.size() - start, "the value");
  if (statement.place == field) statement.place.clear();
  if (field.ends_with(what.path)) statement.tenant = statement.path = std::string();
  return statement;
}

std::string line_of(const Statement& statement, const Finding& finding) {
  return line_with_code(in_sentences(statement, finding), finding.what, max_line_bytes);
}

// The attachment of a hint and the confirmation of a loss get lines of their own, to be pasted.
void add_lines_to_paste(const Finding& finding, std::string& text) {
  if (const std::string_view attachment = attachment_of(finding.what); !attachment.empty())
    text += "\n    " + one_line(attachment, max_pasted_bytes);
  if (text.find(finding.loss.confirmation) == text.npos)
    text += "\n    " + one_line(finding.loss.confirmation, max_pasted_bytes);
}

// The lines that follow the errors. Each reason stands once, and last, since it names the contact.
std::string ending_of(const Denying& denying, const Decision& decision, const kube::Object& object,
                      const std::string& note) {
  std::string ending;
  if (const auto how = how_to_set_version(denying, decision, object); !how.empty())
    ending.append("\n  If another version of Tempo reads this, ").append(how) += '.';
  ending += note;
  std::vector<std::string_view> said;
  for (const Finding* finding : denying)
    for (const std::string_view reason : reasons_of(*finding)) {
      if (said.size() == max_lines || is_one_of(reason, said)) continue;
      ending.append(ending.ends_with('\n') ? "  " : "\n  ")
          .append(said.empty() ? before_reason : "It also says: ")
          .append(one_line(reason, max_line_bytes));
      said.push_back(reason);
    }
  return ending;
}

// Counts the errors after the first `shown`, with those that the rules have not listed.
std::string count_of_errors(const Denying& denying, const Decision& decision, std::size_t shown,
                            const std::string& noun) {
  std::size_t errors = denying.size() - shown;
  std::string at_least;
  for (const Finding& finding : decision.findings) {
    if (!finding.omitted || finding.mode != Mode::enforce) continue;
    errors += finding.omitted->errors;
    if (finding.omitted->is_cut) at_least = "at least ";
  }
  return at_least + counted(errors, noun);
}

std::string line_of_rest(const Denying& denying, const Decision& decision, std::size_t shown) {
  if (denying.size() <= shown) return {};
  return "\n  ... and " + count_of_errors(denying, decision, shown, "more error");
}

std::string message_of(const Denying& denying, const Decision& decision,
                       const kube::AdmissionRequest& request) {
  // Every stored workload of a release repeats this, and the client names the workload itself.
  if (const Finding& first = *denying.front(); first.evidence.has(Evidence::awaits_config_map) &&
                                               request.operation == kube::Operation::update)
    return line_of(statement_of(first), first);
  std::string message =
      headline(count_of_errors(denying, decision, 0, "error"), denying, decision, request);
  for (std::size_t i = 0; i < std::min(denying.size(), max_lines); ++i) {
    message += "\n  " + line_of(refusal_of(denying, i, decision), *denying[i]);
    add_lines_to_paste(*denying[i], message);
  }
  return message + line_of_rest(denying, decision, max_lines);
}

// Two findings about one lower retention can have the same words, and one confirmation for both.
bool repeats_a_loss(const Finding& finding, const Denying& earlier) {
  return is_about_loss(finding.what) && std::ranges::any_of(earlier, [&](const Finding* other) {
           return other->what.message == finding.what.message &&
                  other->what.position == finding.what.position &&
                  other->loss.confirmation == finding.loss.confirmation;
         });
}

// With `force: true`, Flux deletes an object if the error has one of these phrases, whatever its
// status (fluxcd/pkg/ssa, IsImmutableError). Files, names and the policy can all bring them.
std::string without_deleting_phrases(std::string text) {
  for (const std::string_view phrase : {"is immutable", "immutable field"})
    for (auto at = text.find(phrase); at != text.npos; at = text.find(phrase, at))
      text[at + phrase.find(' ')] = '-';
  return text;
}

// `kubectl apply --force` and Flux take 422 for an immutable field: they delete the stored object
// and create it again. Only where nothing is stored is it safe to send.
std::uint16_t code_of(const Denying& denying, const kube::AdmissionRequest& request) {
  const bool is_about_content =
      std::ranges::none_of(denying, [](const auto* f) { return f->what.cause == Cause::caller; });
  return is_about_content && request.operation == kube::Operation::create ? 422 : 403;
}

Denying denying_findings(const Decision& decision) {
  Denying denying;
  for (const auto& finding : decision.findings)
    if (denies(finding) && !repeats_a_loss(finding, denying)) denying.push_back(&finding);
  return denying;
}

}  // namespace

kube::Status denial_of_release(std::string_view release, std::span<const RefusedWrite> writes,
                               const Decision& merged, const std::string& note) {
  constexpr std::uint16_t forbidden = 403;
  std::string message = "nothing was applied, because the release " + in_quotes(release) +
                        " was checked as a whole first.";
  for (const auto& [request, decision] : writes)
    message += '\n' + message_of(denying_findings(decision), decision, request);
  return {.code = forbidden,
          .reason = std::string(kube::status_reason(forbidden)),
          .message =
              without_deleting_phrases(message + ending_of(denying_findings(merged), merged,
                                                           writes.front().request.object, note))};
}

std::optional<kube::Status> denial_of(const Decision& decision,
                                      const kube::AdmissionRequest& request,
                                      const std::string& note) {
  const Denying denying = denying_findings(decision);
  if (denying.empty()) return std::nullopt;

  kube::Status status;
  status.code = code_of(denying, request);
  status.reason = kube::status_reason(status.code);
  const std::string ending = ending_of(denying, decision, request.object, note);
  status.message = without_deleting_phrases(message_of(denying, decision, request) + ending);
  // Helm appends its next error to the last line, which must therefore not be one to paste.
  const std::string_view last_attachment = attachment_of(denying.back()->what);
  if (!last_attachment.empty() && status.message.ends_with(last_attachment)) status.message += '\n';
  // For 422, kubectl prints the causes in place of the message, so they must say as much.
  const bool causes_replace_message = status.code == 422;
  const std::size_t count = std::min(denying.size(), max_causes);
  for (std::size_t i = 0; i < count; ++i) {
    const Finding& finding = *denying[i];
    const std::string field = field_of(finding, request);
    std::string text =
        line_of(after_field(refusal_of(denying, i, decision), field, finding.what), finding);
    if (causes_replace_message) add_lines_to_paste(finding, text);
    if (causes_replace_message && i + 1 == count)
      text += line_of_rest(denying, decision, count) + ending;
    status.causes.push_back({cause_reasons.at(static_cast<std::size_t>(finding.what.cause)),
                             without_deleting_phrases(std::move(text)),
                             without_deleting_phrases(field)});
  }
  status.kind = one_line(request.kind.kind, max_field_bytes);
  status.name = without_deleting_phrases(one_line(name_of(request), max_field_bytes));
  return status;
}

}  // namespace tempo_admission::policy
