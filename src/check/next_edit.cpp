// What the webhook does at the next edit of a stored object: it does not know who reads the object.
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/not_judged.hpp"

namespace tempo_admission::check {
namespace {
using enum policy::Mode;

// A ratchet excuses what stops Tempo only while the file stays as it is.
bool denies_edit(const policy::Finding& stored) {
  return denies(stored) || (stored.mode == enforce && stored.what.stops_tempo());
}

void note_unguarded(const policy::NotJudged& why, std::string hint, const std::string& kubectl,
                    CheckResult& result) {
  if (why.reason.empty()) return;
  if (!why.labels.empty())
    hint = "fix its errors, if it has any, and label it:\n" + kubectl + " -n " +
           result.namespace_name + " label configmap " + result.name + why.labels + " --overwrite";
  result.findings.emplace_back().finding = {
      "scan", audit, why.key,
      diagnostic(code::scan_unguarded, {}, why.key + " is unguarded: " + why.reason,
                 std::move(hint))};
  result.is_unguarded = true;
}

// Without the webhook, a port that a hint removes would stay removed, and all ports be scraped.
void reword(policy::Finding& finding, const CheckResult& result, policy::Mode of_webhook) {
  std::string& hint = finding.what.hint;
  const auto at = hint.find(hint.ends_with('-') ? "run: kubectl" : "have them added");
  if (at != hint.npos && (result.is_unguarded || std::min(finding.mode, of_webhook) != enforce))
    hint.insert(at, "once the webhook enforces this rule, ");
  if (result.allowed && denies(finding)) finding.mode = result.is_unguarded ? audit : warn;
}

}  // namespace

// Errors stay errors, whatever the webhook does about them.
void StoredObjects::judge_next_edit(kube::AdmissionRequest update, CheckResult& result) const {
  update.operation = kube::Operation::update;
  update.old_object = update.object;
  const bool is_in_reach = !left_out_.contains(update.namespace_name);
  const bool is_sent = is_in_reach && matches(webhook_.objects, update.object.labels());
  const std::string selector = is_in_reach ? "objectSelector" : "namespaceSelector";
  for (const std::string& key : result.keys)
    if (is_sent)
      note_unguarded(unguarded(of_webhook_, update, key), "add a policy rule for it",
                     policy_.kubectl(), result);
    else
      note_unguarded({key, "the webhook's " + selector + " leaves it out"}, "widen the selector",
                     policy_.kubectl(), result);
  policy::Decision decision;
  if (is_sent && (!result.allowed || result.kind == "Service"))
    decision = decide(of_webhook_, kube::Phase::mutate, update, options_.now);
  if (result.kind == "Service") result.is_unguarded = decision.rules.empty();
  result.allowed = result.allowed || std::ranges::none_of(decision.findings, denies_edit);
  std::erase_if(result.findings, [&](const ReportedFinding& found) {
    return !is_sent && found.finding.what.code == code::manifest_webhook_refuses.code;
  });
  for (ReportedFinding& found : result.findings) reword(found.finding, result, webhook_.mode);
}

}  // namespace tempo_admission::check
