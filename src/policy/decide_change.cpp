// This file finds the traces that a change of a whole installation loses. For example, the command
// `check --base` asks whether a pull request shortens a retention or names another bucket.
//
// A Change has two setups, which describe the files and flags that Tempo runs with before and
// after. Each harmful difference is a LossCause, and the causes become findings (Loss). A cause is
// uncertain if one of its values is in doubt; the member `missing` then says why.
#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/loss.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/model/model.hpp"
#include "policy/parsed_setup.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/multitenancy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

// Adjusts the new state of a Tempo that moves to another namespace. Its PersistentVolumeClaims stay
// behind, so a claim of the same name is another volume. The data of an object store that the chart
// bundles with Tempo (MinIO) stays behind too.
void leave_claims_behind(RetentionAndStorage& state) {
  if (!state.volume.text.empty()) state.volume.text += " in another namespace";
  state.bundled_store.clear();
}

// Marks the causes about tenants that the change onboards. Such a tenant had neither overrides nor
// a way to write, so it probably has no traces to lose.
void mark_onboarded(const Change& change, const RetentionAndStorage& old_state,
                    std::vector<LossCause>& causes) {
  const auto had_overrides = [&](std::string_view tenant) {
    return old_state.find_tenant_block(tenant) != nullptr;
  };
  for (LossCause& cause : causes)
    cause.is_of_new_tenant = change.onboarded.contains(cause.tenant) &&
                             old_state.multitenancy.is_on() && !had_overrides(cause.tenant);
}

// Compares the retention and storage of the two setups. The causes point into both states.
std::vector<LossCause> causes_of(const Change& change, const ParsedSetup& before,
                                 const ParsedSetup& after, const RetentionAndStorage& old_state,
                                 const RetentionAndStorage& new_state) {
  // A newly unreadable file is an error of this change, and running pods keep their old settings. A
  // file that stays unreadable must not hide what the other file loses.
  if (after.is_less_readable_than(before)) return {};
  std::vector<LossCause> causes = find_loss_causes(old_state, new_state, change.namespace_name);
  mark_onboarded(change, old_state, causes);
  return causes;
}

// Tempo may refuse to load a readable file, for example because of one invalid value. Such a file
// loses no traces yet, so the causes are downgraded to uncertain. But a policy that blocks losses
// must block them now: the later repair is compared with the invalid file, and shows no loss.
void downgrade_if_files_are_refused(const Change& change, const Model& model,
                                    const ParsedSetup& after, std::vector<LossCause>& causes) {
  // The preview of a Tempo upgrade assumes that the user will repair the files for the new version.
  if (change.is_upgrade) return;
  if (!causes.empty() && after.is_refused()) downgrade_if_losses_only_warn(causes, model);
}

// Returns whether the change breaks a file, and the calling command does not report such errors.
// The user then needs a warning, because an unreadable or invalid file may conceal a loss.
bool breaks_files_unnoticed(const Change& change, const ParsedSetup& before,
                            const ParsedSetup& after) {
  return change.hides_errors && after.is_broken() && !before.is_broken();
}

// Returns an uncertain cause that asks the user to check the tenants' retentions by hand. The kind
// `unseen_overrides` selects that advice, and is used whichever file is broken.
LossCause cause_for_broken_files() {
  static const Setting unread{.missing = std::string(unloadable_file_reason)};
  return cause_for_unknown_setting(LossCause::Kind::unseen_overrides, unread);
}

// A pull request should show every finding that the user must confirm to get the change past the
// webhook. Suppose that `bucket: traces` becomes `bucket: ${BUCKET}`, and the pods set BUCKET to
// "traces". The setups show no loss. But the webhook reviews the ConfigMap without its pods, and
// reports a possible loss. This class finds such causes by comparing the files again, with the
// containers' environment removed.
class ComparisonWithoutEnv {
 public:
  ComparisonWithoutEnv(const Change& change, const ParsedSetup& before, const ParsedSetup& after)
      : old_setup_(without_variables(change.before)),
        new_setup_(without_variables(change.after)),
        old_state_(before.state_with_containers_of(old_setup_)),
        new_state_(after.state_with_containers_of(new_setup_)) {}

  // Adds the causes that involve a variable, in place of any uncertain cause about the same
  // setting. The added causes point into this object.
  void add_to(std::vector<LossCause>& causes) const {
    std::vector<LossCause> variable_causes = find_loss_causes(old_state_, new_state_);
    std::erase_if(variable_causes, [](const LossCause& cause) {
      return !cause.before->has_variable && !cause.after->has_variable;
    });
    std::set<LossCause::Subject> subjects;
    for (const LossCause& cause : variable_causes) subjects.insert(cause.subject());
    std::erase_if(causes, [&](const LossCause& cause) {
      return !cause.is_certain() && subjects.contains(cause.subject());
    });
    causes.insert(causes.end(), variable_causes.begin(), variable_causes.end());
  }

 private:
  static Setup without_variables(Setup setup) {
    for (TempoContainer& container : setup.containers) {
      container.environment.clear();
      container.literal_variables.clear();
    }
    return setup;
  }

  Setup old_setup_;
  Setup new_setup_;
  RetentionAndStorage old_state_;
  RetentionAndStorage new_state_;
};

// Returns whether some container spells out the value of an environment variable. Otherwise the
// setups know no more values than the webhook, and ComparisonWithoutEnv is not needed.
bool has_literal_env_values(const Change& change) {
  const auto has_literal_values = [](const TempoContainer& container) {
    return !container.literal_variables.empty();
  };
  return std::ranges::any_of(change.before.containers, has_literal_values) ||
         std::ranges::any_of(change.after.containers, has_literal_values);
}

void only_warn_if_exempt(const Policy& policy, std::string_view namespace_name,
                         std::vector<Loss>& losses) {
  if (namespace_name.empty() || !exempts_namespace(policy, namespace_name)) return;
  for (Loss& loss : losses) loss.finding.mode = under_ceiling(loss.finding.mode, Mode::warn);
}

// Removes credentials from the texts that the user will see.
void redact_loss(Loss& loss) {
  tempo::redact(loss.finding.what.message);
  tempo::redact(loss.finding.what.hint);
  tempo::redact(loss.finding.confirmation);
}

// A retention in doubt may still have a likely length, such as a chart's default of 48h. Returns
// whether both retentions of an uncertain cause have such a length, and the length does not fall.
bool likely_keeps_retention(const LossCause& cause) {
  if (cause.kind != LossCause::Kind::retention) return false;
  // The length is in `number`, which is 0 if there is none. A ${VARIABLE} is in `text`.
  const auto has_likely_length = [](const Setting& retention) {
    return retention.text.empty() && retention.number > 0;
  };
  return has_likely_length(*cause.before) && has_likely_length(*cause.after) &&
         cause.after->number >= cause.before->number;
}

}  // namespace

// Returns a finding for each certain or possible loss of the change.
std::vector<Loss> decide(const Policy& policy, const Change& change) {
  const Model& model = in_namespace(policy, change.namespace_name).model();
  if (model.loss_mode == Mode::off) return {};
  const ParsedSetup before(model, change.before, ParsedSetup::Is::running,
                           {.effort = change.effort});
  const ParsedSetup after(model, change.after, ParsedSetup::Is::planned, {.effort = change.effort});
  const ChangeContext context{.namespace_name = change.namespace_name,
                              .writer = change.writer,
                              .now = change.now,
                              .has_secret = change.has_secret(),
                              .release = change.release};
  if (before.is_too_large() || after.is_too_large())
    return build_loss_findings(model, context, {cause_for_oversized_files()});

  const RetentionAndStorage old_state = before.state();
  RetentionAndStorage new_state = after.state();
  if (change.changes_namespace) leave_claims_behind(new_state);
  std::vector<LossCause> causes = causes_of(change, before, after, old_state, new_state);
  std::optional<ComparisonWithoutEnv> without_env;  // This must outlive the use of `causes`.
  if (has_literal_env_values(change) && !after.is_unreadable())
    without_env.emplace(change, before, after).add_to(causes);
  downgrade_if_files_are_refused(change, model, after, causes);
  if (causes.empty() && breaks_files_unnoticed(change, before, after))
    causes.push_back(cause_for_broken_files());

  std::vector<Loss> losses = build_loss_findings(model, context, std::move(causes));
  only_warn_if_exempt(policy, change.namespace_name, losses);
  for (Loss& loss : losses) {
    // `text` is the source text in which the finding's position lies.
    if (loss.text == nullptr) loss.text = change.after.text(loss.file);
    redact_loss(loss);
  }
  return losses;
}

// Returns the finding change/not-known with the caller's message and hint. It is for a change that
// cannot be compared at all, such as an upgrade to an unknown chart.
std::optional<Loss> make_uncertain_loss(const Policy& policy, std::string_view namespace_name,
                                        std::optional<std::chrono::sys_seconds> now,
                                        std::string message, std::string hint) {
  const Model& model = in_namespace(policy, namespace_name).model();
  if (model.loss_mode == Mode::off) return std::nullopt;
  // A made-up cause goes through build_loss_findings(), so that the user can confirm this finding
  // like any other loss. The kind `storage` fits, because it needs no tenant and no retention.
  const Setting unknown{.missing = "nothing is known"};
  const LossCause cause = cause_for_unknown_setting(LossCause::Kind::storage, unknown);
  Loss loss = build_loss_findings(
                  model, {.namespace_name = namespace_name, .writer = {}, .now = now}, {cause})
                  .front();
  Finding& finding = loss.finding;
  finding.rule = "check";  // The finding is from the command `check`, not from a policy rule.
  finding.what.message = std::move(message);
  finding.what.hint = std::move(hint);
  return loss;
}

// Returns whether the setup turns on Tempo's multitenancy, or why that is unknown.
Multitenancy multitenancy_of(const Policy& policy, const Setup& setup) {
  const ParsedSetup files(policy.model(), setup, ParsedSetup::Is::planned);
  const Setting setting = files.state().multitenancy;
  return {.is_on = setting.is_on(), .missing = setting.missing};
}

// The command `check --fix` drops its own edits if they may lose traces. Returns whether comparing
// the settings shows such a loss, even a confirmed one. Unreadable files have no settings to
// compare, so they never stop an edit.
bool may_lose_traces(const Policy& policy, const Change& change) {
  const ParsedSetup before(policy.model(), change.before, ParsedSetup::Is::running);
  const ParsedSetup after(policy.model(), change.after, ParsedSetup::Is::planned);
  if (before.is_unreadable() || after.is_unreadable()) return false;
  const RetentionAndStorage old_state = before.state();
  const RetentionAndStorage new_state = after.state();
  const auto is_possible_loss = [&](const LossCause& cause) {
    if (cause.is_certain()) return true;
    // A mere doubt is ignored if Tempo refuses the old files, because Tempo never ran with them.
    if (before.is_refused()) return false;
    return !likely_keeps_retention(cause);
  };
  return std::ranges::any_of(find_loss_causes(old_state, new_state), is_possible_loss);
}

}  // namespace tempo_admission::policy
