// This file words the advice that follows the errors of a denial: how to confirm an intended loss
// of traces, how to revoke a token meanwhile, and which pods to restart.
#include "policy/answer/refusal_note.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/answer/answer.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/owner_confirmations.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

bool refuses_a_loss(const Decision& decision) {
  return std::ranges::any_of(decision.findings, [](const Finding& finding) {
    return denies(finding) && is_about_loss(finding.what);
  });
}

// Returns whether the write changes tempo.yaml, which Tempo reads only at its start. A preflight
// copy, which only tries out a change, does not count: no Tempo reads it.
bool changes_config(const Model& model, const Question& question, const Decision& decision) {
  const auto is_changed = [&](const std::string& key) {
    return changes_key(question.request, key);
  };
  return !decision.is_of_copy && std::ranges::any_of(model.texts, [&](const TextRule& rule) {
    return rule.format == TextFormat::config && std::ranges::any_of(rule.keys, is_changed);
  });
}

// Returns the label selector for the object's Helm release, or "" if that is not known.
std::string selector_of_release(const kube::AdmissionRequest& request) {
  const std::string_view release = release_of(request);
  if (release.empty()) return {};
  return std::string(instance_label) + '=' + std::string(release);
}

// Returns how to revoke a token while an update of the chart tempo-tenants is refused. Both
// ConfigMaps of that chart have the annotation below.
std::string note_on_tokens(const kube::AdmissionRequest& request, const Decision& decision) {
  const bool is_update = request.operation == kube::Operation::update || decision.is_of_copy;
  const std::string selector = selector_of_release(request);
  if (!is_update || selector.empty() ||
      !request.object.annotations().contains("tempo-admission.io/limits"))
    return {};
  const ShellCommand kubectl{"kubectl", "-n", request.namespace_name};
  const ShellCommand find_declaration = kubectl.with(
      {"get", "configmap", "-o", "name", "-l", selector + ",tempo-admission.io/tenants=true"});
  return "\n  to revoke a token meanwhile, set only its status to inactive (if it is not listed, "
         "give its name to a copy of another token); the CronJob then ends it:\n    " +
         kubectl.with({"edit"}).text() + " $(" + find_declaration.text() + ")\n";
}

// A namespace's owners confirm losses with entries in a ConfigMap. If a loss is refused, this
// returns a line that counts their expired and invalid entries. Otherwise it returns "".
std::string note_on_ignored_entries(const Model& model, const Decision& decision) {
  std::vector<std::string> counts;
  std::size_t expired = 0;
  for (const Finding& finding : decision.findings)
    if (denies(finding)) expired = std::max(expired, finding.expired_confirmations);
  if (expired > 0) counts.push_back(std::to_string(expired) + " expired");
  for (const auto& [fault, count] : model.ignored_confirmations.by_fault)
    counts.push_back(std::to_string(count) + ' ' + fault);
  if (counts.empty() || !refuses_a_loss(decision)) return {};
  return std::string("\n  ignored entries of the ConfigMap ") + confirmations_config_map + ": " +
         joined(counts);
}

// Returns the advice to revoke a token by itself, after a change of access was refused. That works
// only under a rule with `ratchet`, which tolerates old errors, and only if the user may write at
// all. Returns "" where it would not work.
std::string note_on_revoking(const Policy& policy, const Question& question,
                             const Decision& decision) {
  const auto& rules = policy.model().texts;
  const auto stops_revocation = [&](const Finding& finding) {
    const auto rule = std::ranges::find(rules, finding.rule, &TextRule::name);
    return denies(finding) &&
           (finding.what.cause == Cause::caller || rule == rules.end() || !rule->ratchet);
  };
  if (question.request.operation != kube::Operation::update ||
      std::ranges::count(decision.changes, TenantChange::What::access, &TenantChange::what) == 0 ||
      std::ranges::any_of(decision.findings, stops_revocation))
    return {};
  return "\n  to revoke a token meanwhile, set only its status to inactive: that passes despite "
         "old errors, and a rotation does not";
}

}  // namespace

std::string take_owners_command(const Policy& policy, const Question& question,
                                Decision& decision) {
  if (decision.allowed || !owners_may_confirm(policy, question)) return {};
  std::vector<std::string> entries;
  for (Finding& finding : decision.findings) {
    if (!denies(finding) || finding.owners_entry.empty()) continue;
    if (!is_one_of(finding.owners_entry, entries)) entries.push_back(finding.owners_entry);
    finding.confirmation.clear();
  }
  return entries.empty() ? "" : command_to_confirm(question.request.namespace_name, entries);
}

// Helm appends its next error to the note's last line. That line must therefore hold nothing that
// the user is meant to copy.
std::string refusal_note(const Policy& policy, const Question& question, const Decision& decision,
                         const std::string& owners_command) {
  const Model& model = policy.model();
  std::string note = note_on_ignored_entries(model, decision);
  if (std::ranges::any_of(decision.findings, [](const Finding& finding) {
        return denies(finding) && !finding.confirmation.empty();
      }))
    note += "\n  with the webhook's Helm chart, add such an entry to the value policy.suppressions";
  if (!owners_command.empty())
    note += "\n  if you intend this, confirm it and try again:\n    " + owners_command +
            "\n  with GitOps, first commit what it prints up to the pipe";
  if (refuses_a_loss(decision) && changes_config(model, question, decision))
    note += "\n  then restart the pods that do not roll";
  const std::string token_note = note_on_tokens(question.request, decision);
  return note + (token_note.empty() ? note_on_revoking(policy, question, decision) : token_note);
}

// The command excludes memcached and the gateway, which the charts give Tempo's name label too.
std::optional<std::string> restart_advice(const Policy& policy, const Question& question,
                                          const Decision& decision) {
  if (!changes_config(policy.model(), question, decision)) return std::nullopt;
  const kube::AdmissionRequest& request = question.request;
  std::string advice = "pods that do not roll now keep the old tempo.yaml; restart them";
  const std::string release = selector_of_release(request);
  const std::string_view name = request.object.labels().find(name_label).value_or("");
  if (release.empty() || !kube::is_dns_subdomain(name)) return advice;
  const std::string selector = release + ',' + std::string(name_label) + '=' + std::string(name) +
                               ",app.kubernetes.io/component notin (gateway,memcached)";
  const ShellCommand kubectl{"kubectl", "-n", request.namespace_name};
  return advice + ": " +
         kubectl.with({"rollout", "restart", "deployment,statefulset", "-l", selector}).text();
}

}  // namespace tempo_admission::policy
