// This file builds the advice that follows the errors of a denial. It helps in two situations.
//
// The user intends a refused loss of traces, such as a shorter retention. The advice says how to
// confirm the loss: by an entry in the policy's suppressions or, if the policy lets the owners of a
// namespace confirm, by an entry in a ConfigMap there.
//
// The user must revoke a token, which is a tenant's credential for Tempo. Tokens are listed in a
// ConfigMap, the "declaration", each with a name and a status. A CronJob issues the listed tokens,
// and revokes the inactive ones. While an update of the list is refused, a leaked token may stay
// valid. The advice suggests a smaller edit that passes.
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
#include "tempo_admission/catalog/findings.hpp"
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

// Returns a line that counts the expired and invalid entries in the namespace's ConfigMap of
// confirmations. They may explain why a loss of traces is still refused. Returns "" if there are no
// such entries, or if no loss is refused.
std::string describe_ignored_confirmations(const Model& model, const Decision& decision) {
  std::vector<std::string> counts;
  std::size_t expired = 0;
  for (const Finding& finding : decision.findings)
    if (denies(finding)) expired = std::max(expired, finding.loss.expired_confirmations);
  if (expired > 0) counts.push_back(std::to_string(expired) + " expired");
  for (const auto& [error_message, count] : model.ignored_confirmations.by_fault)
    counts.push_back(std::to_string(count) + ' ' + error_message);
  if (counts.empty() || !refuses_a_loss(decision)) return {};
  return std::string("\n  Ignored entries of the ConfigMap ") + confirmations_config_map + ": " +
         joined(counts);
}

// Before an upgrade, a Helm hook may try out the new contents of a ConfigMap by creating a copy
// under another name. Returns whether the reviewed object is such a copy.
bool is_preflight_copy_review(const Decision& decision) {
  return decision.is_of_copy;
}

// Returns the label selector for the object's Helm release, or "" if that is not known.
std::string format_release_selector(const kube::AdmissionRequest& request) {
  const std::string_view release = release_name_of(request);
  if (release.empty()) return {};
  return std::string(instance_label) + '=' + std::string(release);
}

// Returns advice on revoking a token with kubectl, or "" if it is not needed. It is needed if this
// refusal fails an upgrade of the chart tempo-tenants, because the user then cannot revoke a token
// through Helm.
std::string advise_revoking_token_with_kubectl(const kube::AdmissionRequest& request,
                                               const Decision& decision) {
  const bool fails_upgrade =
      request.operation == kube::Operation::update || is_preflight_copy_review(decision);
  const std::string selector = format_release_selector(request);
  if (!fails_upgrade || selector.empty() || !is_config_map_of_tenants_chart(request.object))
    return {};
  // An upgrade without the new tenants would pass, and can revoke a token.
  if (std::ranges::all_of(decision.findings, [](const Finding& finding) {
        return !denies(finding) || finding.what.detail == Detail::adds_tenant;
      }))
    return {};
  const ShellCommand kubectl{"kubectl", "-n", request.namespace_name};
  const ShellCommand find_declaration = kubectl.with(
      {"get", "configmap", "-o", "name", "-l", selector + ",tempo-admission.io/tenants=true"});
  // The advice in parentheses is for a user who has deleted the token from the list. That revokes
  // nothing until an upgrade succeeds, so the token must be listed again, as inactive.
  return "\n  To revoke a token meanwhile, set only its status to inactive (if it is not listed, "
         "give its name to a copy of another token). The CronJob then ends it (with the admin API, "
         "follow \"Revoke without Helm\" in docs/emergencies.md):\n    " +
         kubectl.with({"edit"}).text() + " $(" + find_declaration.text() + ")\n";
}

// Returns whether the write updates the declared tenants, and changes who has access to Tempo.
bool changes_declared_tenant_access(const Question& question, const Decision& decision) {
  return question.request.operation == kube::Operation::update &&
         std::ranges::count(decision.changes, TenantChange::What::access, &TenantChange::what) > 0;
}

// Returns whether the finding would refuse even an edit that only revokes a token.
bool would_refuse_token_revocation(const Finding& finding, const Model& model) {
  if (!denies(finding)) return false;
  const bool is_user_forbidden_to_write = finding.what.cause == Cause::caller;
  if (is_user_forbidden_to_write) return true;
  // A rule with the option `ratchet` lets a revocation pass, even if the declaration has errors.
  const auto rule = std::ranges::find(model.texts, finding.rule, &TextRule::name);
  const bool lets_revocation_pass = rule != model.texts.end() && rule->ratchet;
  return !lets_revocation_pass;
}

// Returns the advice to revoke a token, or "" if a revocation would be refused too. The refused
// write may have been meant to give a leaked token a new password. Revoking the token is then a way
// to end the leak without first fixing the errors.
std::string advise_revoking_token_despite_errors(const Model& model, const Question& question,
                                                 const Decision& decision) {
  if (!changes_declared_tenant_access(question, decision)) return {};
  for (const Finding& finding : decision.findings)
    if (would_refuse_token_revocation(finding, model)) return {};
  return "\n  To revoke a token meanwhile, set only its status to inactive. That passes despite "
         "old errors, and a rotation does not.";
}

// A restored ConfigMap is new, so it is refused for the violations that the stored one was allowed
// to keep.
bool may_be_restore(const Question& question, const Decision& decision) {
  return question.request.operation == kube::Operation::create &&
         question.request.is_core("ConfigMap") && !is_preflight_copy_review(decision) &&
         std::ranges::all_of(decision.findings, [](const Finding& finding) {
           return !denies(finding) || catalog_row(finding.what).breaks_a_limit ||
                  finding.broken_limit;
         });
}

}  // namespace

bool changes_tempo_yaml(const Model& model, const Question& question, const Decision& decision) {
  if (is_preflight_copy_review(decision)) return false;
  const auto is_changed = [&](const std::string& key) {
    return changes_key(question.request, key);
  };
  return std::ranges::any_of(model.texts, [&](const TextRule& rule) {
    return rule.format == TextFormat::config && std::ranges::any_of(rule.keys, is_changed);
  });
}

// A finding about a loss has its confirmation in two formats: `confirmation` for the policy, and
// `owners_entry` for the owners' ConfigMap. One command stores all the `owners_entry` values.
std::string take_owners_command(const Policy& policy, const Question& question,
                                Decision& decision) {
  if (decision.allowed || !owners_may_confirm(policy, question)) return {};
  std::vector<std::string> entries;
  for (Finding& finding : decision.findings) {
    if (!denies(finding) || finding.loss.owners_entry.empty()) continue;
    if (!is_one_of(finding.loss.owners_entry, entries))
      entries.push_back(finding.loss.owners_entry);
    finding.loss.confirmation.clear();
  }
  return entries.empty() ? ""
                         : build_confirmation_command(question.request.namespace_name, entries);
}

// Helm appends its next error to the last line of the note, so that line must not contain anything
// that the user should copy.
std::string refusal_note(const Policy& policy, const Question& question, const Decision& decision,
                         const std::string& owners_command) {
  const Model& model = policy.model();
  std::string note = describe_ignored_confirmations(model, decision);
  if (const auto advice = rollback_advice(question.request)) note += "\n  " + *advice;
  if (may_be_restore(question, decision))
    note +=
        "\n  If this is a restore, see \"Restoring a backup\" in docs/emergencies.md of "
        "tempo-admission.";
  // Above this note, the denial prints each error together with the suppression that confirms it.
  const auto shows_policy_entry = [](const Finding& finding) {
    return denies(finding) && !finding.loss.confirmation.empty();
  };
  if (std::ranges::any_of(decision.findings, shows_policy_entry))
    note +=
        "\n  To confirm, have the webhook's administrators add that entry to policy.suppressions "
        "in its Helm values, and try again.";
  // The command is `kubectl create configmap ... --dry-run=client -o yaml | kubectl apply ...`.
  if (!owners_command.empty())
    note += "\n  If you intend this, confirm it with this command and try again:\n    " +
            owners_command +
            "\n  With GitOps, run only the part before the |, and commit its output first.";
  // Charts restart pods by putting the checksum of tempo.yaml on the pod template. Helm continues
  // after a refused ConfigMap, so the pods may restart now, with the new checksum and the old file.
  // The user's second attempt stores the new file, but leaves the checksum and the pods unchanged.
  if (refuses_a_loss(decision) && changes_tempo_yaml(model, question, decision))
    note +=
        "\n  If you go ahead, restart each pod of Tempo that has not restarted by "
        "itself.";
  const std::string chart_note = advise_revoking_token_with_kubectl(question.request, decision);
  return note + (chart_note.empty()
                     ? advise_revoking_token_despite_errors(model, question, decision)
                     : chart_note);
}

std::optional<std::string> rollback_advice(const kube::AdmissionRequest& request) {
  if (!request.is_core("Secret") || request.operation != kube::Operation::update ||
      request.dry_run || !changes_version_label(request))
    return std::nullopt;
  return "The workloads may have been updated already, and may not start with the stored "
         "tempo.yaml. Roll back now (Helm 3 may need two attempts), and then upgrade again.";
}

// Returns the advice to restart Tempo's pods after a change of tempo.yaml, with a command if the
// object's labels identify the pods. The command excludes memcached and the gateway, which have
// Tempo's name label too.
std::optional<std::string> restart_advice(const Policy& policy, const Question& question,
                                          const Decision& decision) {
  if (!changes_tempo_yaml(policy.model(), question, decision)) return std::nullopt;
  const kube::AdmissionRequest& request = question.request;
  const std::string advice = "If the pods do not restart by themselves, ";
  const std::string release_selector = format_release_selector(request);
  const std::string_view name = request.object.labels().find(name_label).value_or("");
  if (release_selector.empty() || !kube::is_dns_subdomain(name))
    return advice + "restart them, because they keep the old tempo.yaml";
  const std::string selector = release_selector + ',' + std::string(name_label) + '=' +
                               std::string(name) +
                               ",app.kubernetes.io/component notin (gateway,memcached)";
  const ShellCommand kubectl{"kubectl", "-n", request.namespace_name};
  return advice + "run: " +
         kubectl.with({"rollout", "restart", "deployment,statefulset", "-l", selector}).text();
}

}  // namespace tempo_admission::policy
