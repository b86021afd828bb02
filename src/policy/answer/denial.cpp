#include "policy/answer/answer.hpp"

#include <algorithm>
#include <array>

#include "policy/answer/finding_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/evidence.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_lines = 20;
constexpr std::size_t max_causes = 50;
constexpr std::size_t max_line_bytes = 500;
constexpr std::size_t max_confirmation_bytes = 4096;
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

std::string headline(const std::string& errors, const Decision& decision,
                     const kube::AdmissionRequest& request) {
  std::string text = errors + " in " + std::string(request.kind.kind) + " " +
                     std::string(request.namespace_name) + "/" + name_of(request);
  if (decision.tempo_version_from == VersionSource::unknown)
    text += " (Tempo's version is unknown, so each possible one was checked)";
  else if (decision.tempo_version)
    text += " (read as Tempo " + std::string(tempo::to_string(*decision.tempo_version)) +
            ", version from " + std::string(to_string(decision.tempo_version_from)) + ")";
  return one_line(text, max_line_bytes) + ":";
}

// Empty unless the denial may come of a wrong version.
std::string_view how_to_set_version(const Denying& denying, const Decision& decision) {
  const auto from = decision.tempo_version_from;
  const auto stops_tempo = [](const Finding* finding) { return finding->what.stops_tempo(); };
  if (!decision.depends_on_version || from == VersionSource::unknown ||
      std::ranges::none_of(denying, stops_tempo))
    return {};
  if (from == VersionSource::flag) return "change the webhook's --tempo-version";
  if (from == VersionSource::rule) return "change tempoVersion or tempo.version in the policy";
  return "set the label app.kubernetes.io/version to its version (in Helm values: "
         "tempo-admission.io/tempo-version below global.commonLabels), or tempoVersion in the "
         "policy's rule";
}

// A team must not take the cluster's limit for Tempo's own. Empty if no demand is broken.
std::string whose_demand(const Denying& denying) {
  const auto broken =
      std::ranges::count_if(denying, [](const Finding* one) { return breaks_a_demand(*one); });
  if (broken == 0) return {};
  return std::string(broken == std::ssize(denying) ? "this" : "some of this") +
         " is the cluster's policy, not a limit of Tempo";
}

// The confirmation of a loss gets a line of its own, to be pasted.
std::string lines_of(const Finding& finding, const std::string& said) {
  if (finding.confirmation.empty() || said.find(finding.confirmation) != said.npos)
    return "\n  " + describe(finding, max_line_bytes);
  return "\n  " + describe(finding, max_line_bytes) + "\n    " +
         one_line(finding.confirmation, max_confirmation_bytes);
}

std::string message_of(const Denying& denying, const Decision& decision,
                       const kube::AdmissionRequest& request) {
  // Every stored workload of a release repeats this, and the client names the workload itself.
  if (const Finding& first = *denying.front(); first.evidence.has(Evidence::awaits_config_map) &&
                                               request.operation == kube::Operation::update)
    return "it " + describe_after_field(field_of(first, request), first, max_line_bytes);
  std::size_t errors = denying.size();
  std::string at_least;
  for (const Finding& finding : decision.findings) {
    if (!finding.omitted || finding.mode != Mode::enforce) continue;
    errors += finding.omitted->errors;
    if (finding.omitted->is_cut) at_least = "at least ";
  }
  std::string message = headline(at_least + counted(errors, "error"), decision, request);
  for (std::size_t i = 0; i < std::min(denying.size(), max_lines); ++i)
    message += lines_of(*denying[i], message);
  if (denying.size() > max_lines)
    message += "\n  ... and " + at_least + std::to_string(errors - max_lines) + " more";
  if (const auto how = how_to_set_version(denying, decision); !how.empty())
    message.append("\n  if another version of Tempo reads this, ").append(how);
  if (const auto whose = whose_demand(denying); !whose.empty()) message += "\n  " + whose;
  return message;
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

}  // namespace

std::optional<kube::Status> denial_of(const Decision& decision,
                                      const kube::AdmissionRequest& request) {
  Denying denying;
  for (const auto& finding : decision.findings)
    if (denies(finding)) denying.push_back(&finding);
  if (denying.empty()) return std::nullopt;

  kube::Status status;
  status.code = code_of(denying, request);
  status.reason = kube::status_reason(status.code);
  status.message = without_deleting_phrases(message_of(denying, decision, request));
  for (std::size_t i = 0; i < std::min(denying.size(), max_causes); ++i) {
    const std::string field = field_of(*denying[i], request);
    status.causes.push_back(
        {cause_reasons.at(static_cast<std::size_t>(denying[i]->what.cause)),
         without_deleting_phrases(describe_after_field(field, *denying[i], max_line_bytes)),
         without_deleting_phrases(field)});
  }
  // For 422, kubectl prints the causes in place of the message.
  if (const auto whose = whose_demand(denying); status.code == 422 && !whose.empty())
    status.causes.back().message += "; " + whose;
  status.kind = one_line(request.kind.kind, max_field_bytes);
  status.name = without_deleting_phrases(one_line(name_of(request), max_field_bytes));
  return status;
}

}  // namespace tempo_admission::policy
