// Finds the traces that a change of a whole installation would lose. For example, the command
// `check --base` uses this to detect that a pull request shortens a retention or changes the
// bucket.
//
// A Change has two setups, which describe the files and flags that Tempo runs with before and
// after. Each harmful difference is a LossCause, and the causes become findings (Loss). A cause is
// uncertain if one of its values is unknown. Its member `missing` then gives the reason.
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
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/multitenancy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::policy {
namespace {

// Adjusts the new state of an installation that moves to another namespace. PersistentVolumeClaims
// do not move, so a claim of the same name is a different volume. The data of an object store that
// the chart bundles with Tempo (MinIO) does not move either.
void mark_storage_as_left_in_old_namespace(RetentionAndStorage& state) {
  if (!state.volume.text.empty()) state.volume.text += " in another namespace";
  state.directory_on_volume.clear();
  state.bundled_store.clear();
}

// Marks the causes about tenants that the change adds. Such a tenant had no overrides and could not
// send spans, so it probably has no traces to lose.
void mark_loss_causes_of_new_tenants(const Change& change, const RetentionAndStorage& old_state,
                                     std::vector<LossCause>& causes) {
  const auto had_overrides = [&](std::string_view tenant) {
    return old_state.find_tenant_block(tenant) != nullptr;
  };
  for (LossCause& cause : causes)
    cause.is_of_new_tenant = change.onboarded.contains(cause.tenant) &&
                             old_state.multitenancy.is_on() && !had_overrides(cause.tenant);
}

// Compares the retention and storage of the two setups. The causes point into both states.
std::vector<LossCause> find_loss_causes_in_change(const Change& change, const ParsedSetup& before,
                                                  const ParsedSetup& after,
                                                  const RetentionAndStorage& old_state,
                                                  const RetentionAndStorage& new_state) {
  // Report no loss if the change makes a file unreadable: that is an error of its own, and running
  // pods keep their old settings. If a file was unreadable already, compare anyway, to find losses
  // in the other file.
  if (after.has_file_become_unreadable_since(before)) return {};
  std::vector<LossCause> causes = find_loss_causes(old_state, new_state, change.namespace_name);
  mark_loss_causes_of_new_tenants(change, old_state, causes);
  return causes;
}

// Turns certain losses into possible ones if Tempo would reject the new files, for example for one
// invalid value. Such files cannot lose traces yet.
//
// If the policy refuses losses, they stay certain, because this is the last chance to refuse. The
// later fix will be compared with the invalid file, and will show no loss.
void make_losses_uncertain_if_tempo_rejects_files(const Change& change, const Model& model,
                                                  const ParsedSetup& after,
                                                  std::vector<LossCause>& causes) {
  // The preview of a Tempo upgrade assumes that the user will repair the files for the new version.
  if (change.is_upgrade) return;
  if (!causes.empty() && after.is_refused())
    mark_uncertain_unless_policy_refuses_losses(causes, model);
}

// Returns whether the change breaks a file, and the calling command does not report such errors.
// The user then needs a warning, because an unreadable or invalid file may conceal a loss.
bool has_unreported_file_errors(const Change& change, const ParsedSetup& before,
                                const ParsedSetup& after) {
  return change.hides_errors && after.is_broken() && !before.is_broken();
}

// Returns a possible loss for a change that breaks one of Tempo's files. Its hint advises checking
// the tenants' retentions by hand. The kind `unseen_overrides` selects that hint, so it is used
// even if the broken file is tempo.yaml.
LossCause make_loss_cause_for_broken_files() {
  static const Setting unknown_setting{.missing = std::string(unloadable_file_reason)};
  return cause_for_unknown_setting(LossCause::Kind::unseen_overrides, unknown_setting);
}

// Finds the possible losses that the webhook will report because it cannot see the pods'
// environment variables. A pull request should show them, since the user must confirm them to get
// the change past the webhook.
//
// For example, `bucket: traces` becomes `bucket: ${BUCKET}`, and the pods set BUCKET to "traces".
// Nothing is lost, but the webhook sees only the ConfigMap. This class imitates the webhook by
// comparing the files again, with the containers' environment removed.
class ComparisonWithoutEnv {
 public:
  ComparisonWithoutEnv(const Change& change, const ParsedSetup& before, const ParsedSetup& after)
      : old_setup_(without_variables(change.before)),
        new_setup_(without_variables(change.after)),
        old_state_(before.retention_and_storage_for_containers(old_setup_)),
        new_state_(after.retention_and_storage_for_containers(new_setup_)) {}

  // Adds the possible losses that involve a variable to `causes`. Each replaces any uncertain cause
  // about the same setting. The added causes point into this object.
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

// Returns whether some container has an environment variable with a literal value. Only then can
// this comparison know more than the webhook, which does not see the containers' variables.
bool has_literal_env_values(const Change& change) {
  const auto has_literal_values = [](const TempoContainer& container) {
    return !container.literal_variables.empty();
  };
  return std::ranges::any_of(change.before.containers, has_literal_values) ||
         std::ranges::any_of(change.after.containers, has_literal_values);
}

// Adds the change of storage that the webhook refuses only because it cannot see that the old
// storage has no volume. It becomes a warning, so that the user can confirm it before the rollout.
void announce_refusal_of_first_storage(const Policy& policy, const Change& change,
                                       RetentionAndStorage& old_state,
                                       const RetentionAndStorage& new_state,
                                       std::vector<LossCause>& causes) {
  if (!old_state.has_no_volume || !change.reaches_webhook ||
      exempts_namespace(policy, change.namespace_name))
    return;
  old_state.has_no_volume = false;  // This is what the webhook assumes.
  for (LossCause& cause : find_loss_causes(old_state, new_state)) {
    if (cause.kind != LossCause::Kind::storage || is_move_off_unshared_disks(change.writer, cause))
      continue;
    cause.had_no_volume = true;
    cause.evidence.add(Evidence::advice);
    causes.push_back(std::move(cause));
  }
}

void doubt_certain_losses(std::string_view doubt, std::vector<LossCause>& causes) {
  for (LossCause& cause : causes) {
    if (doubt.empty() || !cause.is_certain()) continue;
    cause.missing = doubt;
    cause.is_doubted = true;
    cause.evidence.add(Evidence::unverifiable);
  }
}

void lower_losses_to_warn_in_exempt_namespace(const Policy& policy, std::string_view namespace_name,
                                              std::vector<Loss>& losses) {
  if (namespace_name.empty() || !exempts_namespace(policy, namespace_name)) return;
  for (Loss& loss : losses) loss.finding.mode = under_ceiling(loss.finding.mode, Mode::warn);
}

// Returns whether an uncertain change of a retention probably does not shorten it. An uncertain
// retention may still have a likely length, such as a chart's default of 48h. Both the old and the
// new retention must have such a length.
bool retention_is_probably_not_shortened(const LossCause& cause) {
  if (cause.kind != LossCause::Kind::retention) return false;
  // `number` is the likely length, or 0 without one. `text` is set if the retention is a
  // ${VARIABLE}.
  const auto has_likely_length = [](const Setting& retention) {
    return retention.text.empty() && retention.number > 0;
  };
  return has_likely_length(*cause.before) && has_likely_length(*cause.after) &&
         cause.after->number >= cause.before->number;
}

}  // namespace

std::vector<Loss> decide(const Policy& policy, const Change& change) {
  const Model& model = in_namespace(policy, change.namespace_name).model();
  if (model.loss_mode == Mode::off) return {};
  const ParsedSetup before(model, change.before, ParsedSetup::Stage::running,
                           {.effort = change.effort});
  const ParsedSetup after(model, change.after, ParsedSetup::Stage::planned,
                          {.effort = change.effort});
  const ChangeContext context{.namespace_name = change.namespace_name,
                              .writer = change.writer,
                              .now = change.now,
                              .has_secret = change.has_secret(),
                              .release = change.release};
  if (before.is_too_large() || after.is_too_large())
    return build_loss_findings(model, context, {cause_for_oversized_files()});

  RetentionAndStorage old_state = before.retention_and_storage();
  RetentionAndStorage new_state = after.retention_and_storage();
  if (change.changes_namespace) mark_storage_as_left_in_old_namespace(new_state);
  std::vector<LossCause> causes =
      find_loss_causes_in_change(change, before, after, old_state, new_state);
  std::optional<ComparisonWithoutEnv> without_env;  // This must outlive the use of `causes`.
  if (has_literal_env_values(change) && !after.is_unreadable())
    without_env.emplace(change, before, after).add_to(causes);
  make_losses_uncertain_if_tempo_rejects_files(change, model, after, causes);
  doubt_certain_losses(change.doubt, causes);
  if (causes.empty() && has_unreported_file_errors(change, before, after))
    causes.push_back(make_loss_cause_for_broken_files());
  if (!after.is_unreadable())
    announce_refusal_of_first_storage(policy, change, old_state, new_state, causes);

  std::vector<Loss> losses = build_loss_findings(model, context, std::move(causes));
  lower_losses_to_warn_in_exempt_namespace(policy, change.namespace_name, losses);
  for (Loss& loss : losses) {
    // `text` is the file that the finding's position refers to.
    if (loss.text == nullptr) loss.text = change.after.text(loss.file);
    redact_credentials(loss.finding);
  }
  return losses;
}

// The finding has the code change/not-known. It is for a change that cannot be compared at all,
// such as an upgrade to an unknown chart.
std::optional<Loss> make_possible_loss_finding(const Policy& policy,
                                               std::string_view namespace_name,
                                               std::optional<std::chrono::sys_seconds> now,
                                               std::string message, std::string hint) {
  const Model& model = in_namespace(policy, namespace_name).model();
  if (model.loss_mode == Mode::off) return std::nullopt;
  // A synthetic cause is passed through build_loss_findings(), so that the user can confirm this
  // finding like any other loss. The kind `storage` is used because it needs no tenant or
  // retention.
  const Setting unknown_setting{.missing = "nothing is known"};
  const LossCause cause = cause_for_unknown_setting(LossCause::Kind::storage, unknown_setting);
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
  const ParsedSetup files(policy.model(), setup, ParsedSetup::Stage::planned);
  const Setting setting = files.retention_and_storage().multitenancy;
  return {.is_on = setting.is_on(), .missing = setting.missing};
}

// A loss counts even if the user has confirmed it. If a file is unreadable, there are no settings
// to compare, so this returns false and `check --fix` keeps its edit.
bool may_lose_traces(const Policy& policy, const Change& change) {
  const ParsedSetup before(policy.model(), change.before, ParsedSetup::Stage::running);
  const ParsedSetup after(policy.model(), change.after, ParsedSetup::Stage::planned);
  if (before.is_unreadable() || after.is_unreadable()) return false;
  const RetentionAndStorage old_state = before.retention_and_storage();
  const RetentionAndStorage new_state = after.retention_and_storage();
  const auto is_possible_loss = [&](const LossCause& cause) {
    if (cause.is_certain()) return true;
    // Ignore an uncertain loss if Tempo rejects the old files, because it never ran with them.
    if (before.is_refused()) return false;
    return !retention_is_probably_not_shortened(cause);
  };
  return std::ranges::any_of(find_loss_causes(old_state, new_state), is_possible_loss);
}

}  // namespace tempo_admission::policy
