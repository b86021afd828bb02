#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/policy/loss.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/model/model.hpp"
#include "policy/parsed_setup.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/multitenancy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

// A claim of the same name in another namespace is another volume.
void leave_claims_behind(RetentionAndStorage& state) {
  if (!state.volume.text.empty()) state.volume.text += " in another namespace";
  state.bundled_store.clear();
}

// What a chart has only by default is known well enough to see that an edit makes it longer.
bool makes_default_longer(const LossCause& cause) {
  return cause.kind == LossCause::Kind::retention && cause.before->text.empty() &&
         cause.after->text.empty() && cause.before->number > 0 &&
         cause.after->number >= cause.before->number;
}

bool has_secret(const Change& change) {
  return std::ranges::any_of(change.before.texts, &Text::is_secret) ||
         std::ranges::any_of(change.after.texts, &Text::is_secret);
}

void mark_onboarded(const Change& change, const RetentionAndStorage& kept,
                    std::vector<LossCause>& causes) {
  for (LossCause& cause : causes)
    cause.is_of_onboarded = change.onboarded.contains(cause.tenant) && kept.multitenancy.is_on() &&
                            kept.block_of(cause.tenant) == nullptr;
}

// The causes refer to `kept` and `keeps`, which are the states of the two setups.
std::vector<LossCause> causes_of(const Change& change, const ParsedSetup& after,
                                 const RetentionAndStorage& kept,
                                 const RetentionAndStorage& keeps) {
  if (change.effort != nullptr && change.effort->is_spent()) return {too_large_to_compare()};
  // If the new files cannot be read, running pods go on with what they have.
  if (after.is_unreadable()) return {};
  std::vector<LossCause> causes = loss_causes_between(kept, keeps);
  mark_onboarded(change, kept, causes);
  return causes;
}

}  // namespace

std::vector<Loss> decide(const Policy& policy, const Change& change) {
  const Model& model = in_namespace(policy, change.namespace_name).model();
  if (model.loss_mode == Mode::off) return {};
  const ParsedSetup before(model, change.before, ParsedSetup::Is::running, change.effort);
  const ParsedSetup after(model, change.after, ParsedSetup::Is::planned, change.effort);
  const RetentionAndStorage kept = before.state();
  RetentionAndStorage keeps = after.state();
  if (change.changes_namespace) leave_claims_behind(keeps);
  std::vector<LossCause> causes = causes_of(change, after, kept, keeps);
  if (!change.is_upgrade && after.is_refused()) downgrade_if_losses_only_warn(causes, model);
  const Setting unread{.missing = std::string(new_file_is_refused)};
  if (change.hides_errors && causes.empty() && after.is_broken() && !before.is_broken())
    causes.push_back(unknown_cause(LossCause::Kind::unseen_blocks, unread));
  const ChangeContext context{change.namespace_name, change.writer, change.now, has_secret(change)};
  std::vector<Loss> losses = losses_of(model, context, std::move(causes));
  for (Loss& loss : losses) {
    if (loss.text == nullptr) loss.text = change.after.text(loss.file);
    tempo::redact(loss.finding.what.message);
    tempo::redact(loss.finding.what.hint);
  }
  return losses;
}

std::optional<Loss> unknown_change(const Policy& policy, std::string_view namespace_name,
                                   std::chrono::sys_seconds now, std::string message,
                                   std::string hint) {
  const Model& model = in_namespace(policy, namespace_name).model();
  if (model.loss_mode == Mode::off) return std::nullopt;
  const Setting unknown{.missing = "nothing is known"};
  const LossCause cause = unknown_cause(LossCause::Kind::storage, unknown);
  Loss loss = losses_of(model, {namespace_name, {}, now}, {cause}).front();
  Finding& finding = loss.finding;
  finding.rule = "check";
  finding.what.message = std::move(message);
  finding.what.hint = std::move(hint);
  if (loss.handling.confirmation == nullptr) finding.what.hint += or_confirm + finding.confirmation;
  return loss;
}

Multitenancy multitenancy_of(const Policy& policy, const Setup& setup) {
  const ParsedSetup read(policy.model(), setup, ParsedSetup::Is::planned);
  const Setting setting = read.state().multitenancy;
  return {.is_on = setting.is_on(), .missing = setting.missing};
}

bool may_lose_traces(const Policy& policy, const Change& change) {
  const ParsedSetup before(policy.model(), change.before, ParsedSetup::Is::running);
  const ParsedSetup after(policy.model(), change.after, ParsedSetup::Is::planned);
  if (before.is_unreadable() || after.is_unreadable()) return false;
  const RetentionAndStorage kept = before.state();
  const RetentionAndStorage keeps = after.state();
  // No Tempo has run with a file that all refuse, so its unknowns say nothing.
  const auto counts = [&](const LossCause& cause) {
    return cause.is_certain() || (!before.is_refused() && !makes_default_longer(cause));
  };
  return std::ranges::any_of(loss_causes_between(kept, keeps), counts);
}

}  // namespace tempo_admission::policy
