// What the webhook does at the next edit of a stored object: it does not know who reads the object.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {
using enum policy::Mode;

// A ratchet excuses what stops Tempo only while the file stays as it is.
bool denies_edit(const policy::Finding& stored) {
  return denies(stored) || (stored.mode == enforce && stored.what.stops_tempo());
}

policy::Finding unguarded_file(const policy::NotJudged& why, std::string hint,
                               const std::string& kubectl, const CheckResult& result) {
  if (!why.labels.empty())
    hint = "fix its errors, if it has any, and label it:\n" + kubectl + " -n " +
           result.namespace_name + " label configmap " + result.name + why.labels + " --overwrite";
  return {"scan", audit, why.key,
          diagnostic(code::scan_unguarded, {}, why.key + " is unguarded: " + why.reason,
                     std::move(hint))};
}

// Without the webhook, a port that a hint removes would stay removed, and all ports be scraped.
void reword(policy::Finding& finding, const CheckResult& result, policy::Mode of_webhook) {
  const bool is_enforced = !result.is_unguarded && std::min(finding.mode, of_webhook) == enforce;
  std::string& hint = finding.what.hint;
  if (finding.step && finding.step->needs_webhook && !is_enforced)
    hint.insert(std::min(finding.step->start, hint.size()),
                "once the webhook enforces this rule, ");
}

}  // namespace

void StoredObjects::note_unguarded(const kube::AdmissionRequest& update, bool is_sent,
                                   CheckResult& result) const {
  const std::string selector =
      left_out_.contains(update.namespace_name) ? "namespaceSelector" : "objectSelector";
  for (const std::string& key : result.keys) {
    const auto why = is_sent
                         ? unguarded(policy_, update, key)
                         : policy::NotJudged{key, "the webhook's " + selector + " leaves it out"};
    if (why.reason.empty()) continue;
    const char* hint = is_sent ? "add a policy rule for it" : "widen the selector";
    policy::FindingCollector(policy_.model(), options_.now)
        .add({unguarded_file(why, hint, options_.tempo.kubectl, result)}, result);
    result.is_unguarded = true;
  }
}

// Errors stay errors, whatever the webhook does about them.
void StoredObjects::judge_next_edit(kube::AdmissionRequest update, CheckResult& result) const {
  update.operation = kube::Operation::update;
  update.old_object = update.object;
  const bool is_in_reach = !left_out_.contains(update.namespace_name);
  const bool is_sent = is_in_reach && matches(webhook_.objects, update.object.labels());
  note_unguarded(update, is_sent, result);
  policy::Terms terms = options_.tempo;
  terms.is_stored = false;
  policy::Decision decision;
  if (is_sent && (!result.allowed() || result.kind == "Service"))
    decision = decide(
        policy_,
        {.request = update, .phase = kube::Phase::mutate, .now = options_.now, .terms = terms});
  if (result.kind == "Service") result.is_unguarded = decision.rules.empty();
  const bool is_edit_allowed = std::ranges::none_of(decision.findings, denies_edit);
  std::erase_if(result.findings, [&](const ReportedFinding& found) {
    return !is_sent && found.finding.what.code == code::manifest_webhook_refuses.code;
  });
  for (ReportedFinding& found : result.findings) {
    reword(found.finding, result, webhook_.mode);
    if (is_edit_allowed && denies(found.finding))
      found.finding.mode = result.is_unguarded ? audit : warn;
  }
}

}  // namespace tempo_admission::check
