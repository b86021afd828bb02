#include "policy/answer/refusal_note.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "policy/change/losses.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/owner_confirmations.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::policy {
namespace {

// After a corrected file the pods roll again, but not after a confirmed one.
bool may_leave_pods_behind(const Policy& policy, const Question& question,
                           const Decision& decision) {
  const auto config = question.request.object.data().find("tempo.yaml");
  const bool guards_rollouts = has_strict_updates(policy) && question.fetched.is_allowed;
  const auto can_be_confirmed = [](const Finding& one) {
    return denies(one) && is_about_loss(one.what);
  };
  return !guards_rollouts && config != question.request.old_object.data().find("tempo.yaml") &&
         std::ranges::any_of(decision.findings, can_be_confirmed);
}

std::string note_on_release(const Policy& policy, const Question& question,
                            const Decision& decision) {
  const kube::AdmissionRequest& request = question.request;
  const std::string release(
      request.object.labels().find("app.kubernetes.io/instance").value_or(""));
  const bool is_update = request.operation == kube::Operation::update || decision.is_of_copy;
  if (!is_update || !kube::is_dns_subdomain(release) ||
      !kube::is_dns_subdomain(request.namespace_name))
    return {};
  const std::string kubectl = "kubectl -n " + std::string(request.namespace_name);
  const std::string selector = " -l app.kubernetes.io/instance=" + release;
  // Both ConfigMaps of tempo-tenants have this annotation.
  if (request.object.annotations().contains("tempo-admission.io/limits"))
    return "\n  to revoke a token meanwhile, set only its status to inactive (if it is not listed, "
           "give its name to a copy of another token); the CronJob then ends it:\n    " +
           kubectl + " edit $(" + kubectl + " get configmap -o name" + selector +
           ",tempo-admission.io/tenants=true)\n";
  if (decision.is_of_copy || !may_leave_pods_behind(policy, question, decision)) return {};
  return "\n  the pods may restart on the old file now; once the new one is stored, run:\n    " +
         restart_command("kubectl", request.namespace_name, "deployment,statefulset" + selector) +
         '\n';
}

// For a refused change of access, such as a rotation. The ratchet would let a revocation pass,
// unless the refusal is about who writes.
std::string note_on_revoking(const Policy& policy, const Question& question,
                             const Decision& decision) {
  const auto& rules = policy.model().texts;
  const auto stops_revocation = [&](const Finding& one) {
    const auto rule = std::ranges::find(rules, one.rule, &TextRule::name);
    return denies(one) &&
           (one.what.cause == Cause::caller || rule == rules.end() || !rule->ratchet);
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
  for (Finding& one : decision.findings) {
    if (!denies(one) || one.owners_entry.empty()) continue;
    if (!is_one_of(one.owners_entry, entries)) entries.push_back(one.owners_entry);
    one.what.hint.resize(std::min(one.what.hint.find(or_confirm), one.what.hint.size()));
    one.confirmation.clear();
  }
  return entries.empty() ? "" : command_to_confirm(question.request.namespace_name, entries);
}

// Helm appends its next error to the last line, so that is never a command or an entry.
std::string refusal_note(const Policy& policy, const Question& question, const Decision& decision,
                         const std::string& owners_command) {
  std::string note;
  if (std::ranges::any_of(decision.findings, [](const Finding& one) {
        return denies(one) && !one.confirmation.empty();
      }))
    note += "\n  with the webhook's Helm chart, add such an entry to the value policy.suppressions";
  if (!owners_command.empty())
    note += "\n  if you intend this, confirm it and try again:\n    " + owners_command +
            "\n  with GitOps, run only the part up to the pipe, and commit its output before you "
            "commit the change";
  const std::string of_release = note_on_release(policy, question, decision);
  return note + (of_release.empty() ? note_on_revoking(policy, question, decision) : of_release);
}

}  // namespace tempo_admission::policy
