// One edit can lose the traces of many tenants, as when a default retention falls from 30d to 7d.
// Each tenant or setting is then a LossCause. This file groups similar causes, and makes one
// finding of each group. The finding offers a confirmation: a suppression that the user can add to
// the policy to let an intended loss pass, such as
//   {code: change/loses-traces, oldValue: "30d", newValue: "7d"}
//
// A cause is uncertain if the loss is only possible; its member `missing` then gives the reason. An
// "entry" is one tenant's part of the overrides file. The entry "*" serves all other tenants.
#include "policy/change/losses.hpp"

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "policy/change/confirmations.hpp"
#include "policy/change/loss_causes.hpp"
#include "policy/change/loss_messages.hpp"
#include "policy/model/limit_bounds.hpp"
#include "policy/model/limit_exceptions.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// Caps the number of findings. Further causes are reported together, even if they are dissimilar.
constexpr std::size_t max_loss_findings = 20;

// The causes that are reported in one finding. Normally they differ only in their tenants
// (`is_uniform`). Once there are `max_loss_findings` groups, dissimilar causes share a group too.
struct CauseGroup {
  const Suppression* confirmed_by = nullptr;
  std::vector<LossCause> causes = {};
  bool is_uniform = true;
  // The index of another group whose message and hint this group reuses. See
  // link_groups_that_share_a_message().
  std::optional<std::size_t> explained_by = {};
  bool explains_another = false;
};

// A value or a tenant's name is hidden if it comes from a ConfigMap that the webhook has fetched.
// No finding may quote it, because the sender of the request may have no right to read it.
bool has_unprintable_details(const LossCause& cause) {
  return cause.hidden.before || cause.hidden.after || cause.hidden.tenant;
}

// Returns whether a confirmation would have to quote a new value or a tenant's name that must not
// be printed.
bool confirmation_needs_unprintable_data(const LossCause& cause) {
  return cause.hidden.after || is_edited_tenant_name_hidden(cause);
}

bool edits_tenant_overrides(const LossCause& cause) {
  return !cause.edited_tenant.empty();
}

// Causes with equal keys share a finding. The key holds every fact that affects the finding's
// wording. Values that must not be printed ("hidden") are left out, because the grouping would
// reveal which of them are equal.
struct CauseGroupKey {
  const Suppression* confirmed_by;
  std::string_view uncertainty_reason;
  LossCause::Kind kind;
  std::int64_t old_value;  // 0 if the value must not be printed or the loss is uncertain.
  std::string new_value;   // Empty if the value must not be printed.
  bool edits_tenant_overrides;
  bool adds_an_entry;
  bool is_confirmed_as_removal;
  // The loss shows only together with the "neighbour", the ConfigMap with Tempo's other file.
  bool is_found_via_fetched_config_map;
  bool confirmation_needs_unprintable_data;
  bool is_edited_tenant_name_hidden;  // The edited tenant's name must not be printed.
  bool is_undo;                       // The write only reverts the ConfigMap's last change.
  bool is_of_new_tenant;  // The change adds the tenant, which should have no traces yet.

  std::strong_ordering operator<=>(const CauseGroupKey&) const = default;
};

// Returns the kind by which the cause is grouped. All uncertain causes that are not about retention
// count as `storage`, so that they can share a finding.
LossCause::Kind kind_for_grouping(const LossCause& cause) {
  if (cause.is_certain() || cause.kind == LossCause::Kind::retention) return cause.kind;
  return LossCause::Kind::storage;
}

CauseGroupKey grouping_key(const LossCause& cause, const Suppression* confirmation) {
  return {.confirmed_by = confirmation,
          .uncertainty_reason = cause.missing,
          .kind = kind_for_grouping(cause),
          .old_value = cause.is_certain() && !cause.hidden.before ? cause.before->number : 0,
          .new_value = cause.hidden.after ? "" : new_value_for_confirmation(cause),
          .edits_tenant_overrides = edits_tenant_overrides(cause),
          .adds_an_entry = cause.may_mention_added_entry(),
          .is_confirmed_as_removal =
              cause.hidden.after && cause.removes_overrides && !is_edited_tenant_name_hidden(cause),
          .is_found_via_fetched_config_map = cause.is_found_via_fetched_config_map(),
          .confirmation_needs_unprintable_data = confirmation_needs_unprintable_data(cause),
          .is_edited_tenant_name_hidden = is_edited_tenant_name_hidden(cause),
          .is_undo = cause.is_undo(),
          .is_of_new_tenant = cause.is_of_new_tenant};
}

// Groups the causes that differ only in their tenants. After `max_loss_findings` such groups, the
// remaining causes go into a few mixed groups.
std::vector<CauseGroup> group_loss_causes(const std::vector<LossCause>& causes, const Model& model,
                                          const ChangeContext& context) {
  std::vector<CauseGroup> groups;
  // Both maps hold indexes into `groups`. The causes of a mixed group agree only in whether they
  // are confirmed, and in the code of their finding.
  std::map<CauseGroupKey, std::size_t> uniform_indexes;
  std::map<std::pair<bool, std::string_view>, std::size_t> mixed_indexes;
  for (const LossCause& cause : causes) {
    const Suppression* confirmation = find_confirmation(cause, model, context);
    const bool is_confirmed = confirmation != nullptr;
    const CauseGroupKey key = grouping_key(cause, confirmation);
    const bool is_uniform =
        uniform_indexes.contains(key) || uniform_indexes.size() < max_loss_findings;
    const std::size_t new_index = groups.size();
    const std::size_t index =
        is_uniform ? uniform_indexes.try_emplace(key, new_index).first->second
                   : mixed_indexes.try_emplace({is_confirmed, finding_code_of(cause)}, new_index)
                         .first->second;
    if (index == new_index)
      groups.push_back({.confirmed_by = confirmation, .is_uniform = is_uniform});
    groups[index].causes.emplace_back(cause).is_confirmed = is_confirmed;
  }
  return groups;
}

bool is_retention_cut_in_config(const LossCause& cause) {
  return cause.kind == LossCause::Kind::retention && cause.is_certain() &&
         !edits_tenant_overrides(cause);
}

// Returns whether the cause is merely a consequence of `default_cut`, a cut of the default
// retention: a tenant from the fetched overrides inherits that default, and so loses traces too.
bool inherits_shortened_default_retention(const LossCause& cause, const LossCause& default_cut) {
  return cause.hidden.tenant && is_retention_cut_in_config(cause) &&
         cause.is_undo() == default_cut.is_undo() &&
         cause.after->field == default_cut.after->field &&
         cause.after->is_same(*default_cut.after) &&
         (default_cut.hidden.before || cause.before->is_same(*default_cut.before));
}

bool group_inherits_shortened_default_retention(const CauseGroup& group,
                                                const CauseGroup& default_group) {
  const LossCause& cut = default_group.causes.front();
  const bool cuts_default = default_group.causes.size() == 1 && is_retention_cut_in_config(cut) &&
                            cut.affects == LossCause::AffectedTenants::without_overrides &&
                            !cut.hidden.after;
  return cuts_default && group.confirmed_by == default_group.confirmed_by &&
         std::ranges::all_of(group.causes, [&cut](const LossCause& cause) {
           return inherits_shortened_default_retention(cause, cut);
         });
}

// Links the groups that should get the same message, so that the response prints it only once. If
// the overrides are in another ConfigMap, one cut of the default retention yields two groups: the
// default itself, and the tenants there that inherit it. The groups cannot be merged, because their
// `evidence`, which decides the verdict, differs.
void link_groups_that_share_a_message(std::vector<CauseGroup>& groups) {
  for (CauseGroup& group : groups)
    for (std::size_t index = 0; index < groups.size(); ++index) {
      if (!group_inherits_shortened_default_retention(group, groups[index])) continue;
      group.explained_by = index;
      groups[index].explains_another = true;
    }
}

// Sets the file and the position at which the finding points.
void set_loss_file_and_position(const LossCause& cause, Loss& loss) {
  const auto& new_setting = *cause.after;
  auto& position = loss.finding.what.position;
  const bool has_path_in_tempo_yaml = !new_setting.field.empty();
  const bool is_per_tenant_retention =
      cause.kind == LossCause::Kind::retention && !has_path_in_tempo_yaml;
  if (is_per_tenant_retention && new_setting.position.known()) {
    loss.file = TextFormat::overrides;
    position = new_setting.position;
  } else if (is_per_tenant_retention || edits_tenant_overrides(cause)) {
    // No line has the new value, as when the edit deletes the tenant's retention. So the finding
    // points at the whole entry ("block").
    loss.file = TextFormat::overrides;
    position = cause.block_position;
  } else {
    // The setting is in tempo.yaml, which may be merged from several sources ("layers").
    loss.text = new_setting.layer;
    position = new_setting.position;
  }
}

Diagnostic describe_cause_group(const CauseGroup& group, const ChangeContext& context) {
  std::span<const LossCause> causes = group.causes;
  // If another group reuses this message, the message must describe that group's tenants too. So
  // the only cause is widened to all tenants without a retention.
  std::optional<LossCause> widened;
  if (group.explains_another) {
    widened.emplace(causes.front()).affects = LossCause::AffectedTenants::all_without_retention;
    causes = std::span(&*widened, 1);
  }
  if (context.has_fetched_entries && std::ranges::any_of(causes, &LossCause::removes_overrides))
    return describe_removal_of_fetched_entries(causes.front(), context.namespace_name);
  return std::ranges::any_of(causes, has_unprintable_details)
             ? describe_loss_with_redactions(causes, context.writer, context.namespace_name)
             : describe_loss(causes, context.writer);
}

// Returns the `evidence` of the cause that the policy treats most strictly. The evidence decides
// between a refusal and a warning, so grouping never turns a refusal into a warning.
EvidenceSet strictest_evidence_in_group(const CauseGroup& group,
                                        const FindingCollector& collector) {
  const auto strictness = [&](const LossCause& cause) {
    const Enforcement enforcement = collector.enforcement_of(cause.evidence);
    const bool may_be_refused = enforcement != Enforcement::warn;
    return std::tuple(enforcement == Enforcement::refused_until_confirmed, may_be_refused,
                      !cause.is_undo());
  };
  EvidenceSet evidence = std::ranges::max_element(group.causes, {}, strictness)->evidence;
  // A suppression without the field `newValue` silences the finding. With that field, it confirms
  // one specific change, and the loss is still reported to the user.
  const bool confirms_specific_change =
      group.confirmed_by != nullptr && !group.confirmed_by->new_value.empty();
  if (confirms_specific_change) evidence.add(Evidence::confirmed);
  return evidence;
}

// Returns how the suggested confirmation identifies the change: by its values ("30d" to "7d"), or
// by a digest of the written contents. Returns nullopt if neither is possible. A digest is
// available only in the webhook, and only for a write that has no other errors to fix.
std::optional<ConfirmationStyle> choose_confirmation_style(const CauseGroup& group,
                                                           const ChangeContext& context) {
  const LossCause& first_cause = group.causes.front();
  const bool can_show_values =
      group.is_uniform && !confirmation_needs_unprintable_data(first_cause);
  const bool has_digest = !context.digest_of_write.empty();
  // Overrides that could not be read have no values to quote, so a digest is more exact.
  const bool prefers_digest =
      !can_show_values || first_cause.kind == LossCause::Kind::unseen_overrides;
  if (has_digest && prefers_digest) return ConfirmationStyle::by_digest;
  if (can_show_values) return ConfirmationStyle::by_values;
  return std::nullopt;
}

// If the cause is uncertain only for lack of a file, says how the webhook could get that file.
void add_advice_on_unread_file(const LossCause& cause, const ChangeContext& context,
                               Diagnostic& problem) {
  if (context.unread_file == UnreadFile::none || cause.is_certain() ||
      !cause.evidence.has(Evidence::unread_neighbour))
    return;
  // No value would pass, because there is nothing to compare it with.
  if (!cause.before->is_known()) problem.hint = "check that the retention does not get shorter";
  if (context.unread_file == UnreadFile::read_failed)
    return start_hint_with(problem, "a ConfigMap could not be read, so try again");
  if (!context.neighbour.empty())
    end_hint_with(problem, "if the ConfigMap with tempo.yaml is not " +
                               in_quotes(context.neighbour) + ", name it in " +
                               context.neighbour_setting);
  end_hint_with(problem,
                "if tempo.yaml is in a Secret, a ConfigMap with "
                "${VARIABLES} for the credentials avoids these confirmations");
}

// The webhook cannot know whether a tenant without an entry has sent traces, but the user does.
void advise_confirming_new_tenants(std::size_t count, Diagnostic& problem) {
  problem.detail = Detail::adds_tenant;
  end_hint_with(problem, std::string(count == 1 ? "if the tenant has" : "if the tenants have") +
                             " never sent traces, confirm the change");
}

// Extends the hint on how to keep the traces with the user's other options, such as confirming the
// loss.
void add_other_remedies_to_hint(const CauseGroup& group, const ChangeContext& context,
                                Finding& finding) {
  const LossCause& first_cause = group.causes.front();
  std::string& hint = finding.what.hint;
  if (finding.evidence.has(Evidence::undo)) {
    hint = "this undoes the last change, so it needs no confirmation";
    return;
  }
  add_advice_on_unread_file(first_cause, context, finding.what);
  const bool adds_tenants = std::ranges::all_of(group.causes, &LossCause::may_mention_added_entry);
  if (!adds_tenants && first_cause.is_found_via_fetched_config_map() &&
      !context.neighbour.empty() && !first_cause.may_mention_removed_entry() &&
      !(context.has_fetched_entries && first_cause.removes_overrides))
    hint += "; or first roll out that retention in the ConfigMap " + in_quotes(context.neighbour);
  if (first_cause.lasts_until_restart)
    hint +=
        "; or first roll out the new tempo.yaml alone, because running pods reload only the "
        "tenants";
  const auto style = choose_confirmation_style(group, context);
  if (group.confirmed_by != nullptr || !style) return;
  attach_suggested_confirmation(group.causes, *style, context, finding);
  if (adds_tenants) advise_confirming_new_tenants(group.causes.size(), finding.what);
}

// The policy can set a minimum retention. Returns whether the finding should remind the user of
// this minimum, because the new retention may be shorter.
bool may_fall_below_minimum_retention(const Limit& limit, const LossCause& cause,
                                      const ChangeContext& context) {
  if (!limit.min) return false;
  // A reminder would leak information about a tenant or value that must not be printed.
  if (cause.hidden.tenant || cause.hidden.after) return false;
  // With these two kinds of cause, overrides that were not read take effect, and they may set any
  // retention.
  if (cause.kind == LossCause::Kind::unseen_overrides ||
      cause.kind == LossCause::Kind::overrides_path)
    return true;
  if (cause.kind != LossCause::Kind::retention) return false;
  const bool meets_minimum = cause.after->is_known() &&
                             static_cast<long double>(cause.after->number) >= number_in(*limit.min);
  if (meets_minimum) return false;
  const bool is_about_one_tenant = !cause.tenant.empty();
  if (is_about_one_tenant) return is_under_limit(cause.tenant, limit);
  const bool is_limit_for_all_tenants = limit.tenants.empty();
  if (is_limit_for_all_tenants) return true;
  // Here the default retention falls, and the minimum applies only to specific tenants. They need a
  // reminder only if their overrides were not read. Otherwise each violation gets its own finding.
  return !context.was_overrides_file_read;
}

// Appends a reminder such as "the policy requires at least 30d", so that the user sees the minimum
// before confirming the loss. If the loss may break several minimums, the longest is named.
void append_minimum_retention_to_message(const CauseGroup& group,
                                         const std::vector<Limit>& retention_limits,
                                         const ChangeContext& context, Diagnostic& description) {
  constexpr std::size_t max_listed_tenants = 3;
  // A larger group is not searched, and is assumed to break every minimum.
  constexpr std::size_t max_compared_causes = 100;
  const Limit* longest = nullptr;
  for (const Limit& limit : retention_limits) {
    const auto needs_reminder = [&](const LossCause& cause) {
      return may_fall_below_minimum_retention(limit, cause, context);
    };
    if (limit.mode < Mode::warn || !limit.min) continue;
    if (longest != nullptr && !is_stricter(limit, *longest, &Limit::min)) continue;
    if (group.causes.size() > max_compared_causes ||
        std::ranges::any_of(group.causes, needs_reminder))
      longest = &limit;
  }
  if (longest == nullptr || !longest->min) return;
  description.message += "; the policy requires at least " + longest->min->text;
  if (!longest->tenants.empty())
    description.message += " for " + first_few(longest->tenants, max_listed_tenants);
}

void record_tenants_that_lose_traces(const CauseGroup& group, Loss& loss) {
  for (const LossCause& cause : group.causes) {
    if (cause.kind != LossCause::Kind::retention) continue;
    loss.tenants.emplace_back(cause.tenant.empty() ? "*" : cause.tenant);
    if (!cause.tenant.empty() && !cause.hidden.tenant)
      loss.finding.loss.losing_tenants.emplace_back(cause.tenant);
  }
}

Loss build_loss_finding_for_group(const CauseGroup& group, const Model& model,
                                  const ChangeContext& context) {
  const LossCause& first_cause = group.causes.front();
  // If one of Tempo's files is in a Kubernetes Secret, a finding about retention shows no tenant
  // and no duration. It offers no confirmation either, because a confirmation would quote both.
  const bool is_secret_retention =
      context.has_secret && first_cause.kind == LossCause::Kind::retention;
  const FindingCollector collector(model, /*now=*/std::nullopt,
                                   /*namespace_name=*/std::string_view(), context.write);
  Loss loss{.finding = {.rule = {},
                        .mode = model.loss_mode,
                        .key = {},
                        .what = is_secret_retention ? describe_retention_loss_in_secret(first_cause)
                                                    : describe_cause_group(group, context),
                        .evidence = strictest_evidence_in_group(group, collector)},
            .handling = {.confirmation = group.confirmed_by}};
  loss.is_of_new_tenant = std::ranges::all_of(group.causes, &LossCause::is_of_new_tenant);
  loss.is_doubted = std::ranges::any_of(group.causes, &LossCause::is_doubted);
  loss.finding.loss.expired_confirmations =
      count_expired_confirmations(first_cause, model, context);
  set_loss_file_and_position(first_cause, loss);
  if (is_secret_retention) return loss;
  add_other_remedies_to_hint(group, context, loss.finding);
  record_tenants_that_lose_traces(group, loss);
  return loss;
}

// Ensures that one unreadable input is not reported twice, as a risk to both retention and storage.
// Causes about retention are kept. Any other uncertain cause is dropped if its reason is already
// reported.
void drop_repeated_uncertain_causes(std::vector<LossCause>& causes) {
  std::vector<std::string_view> reported_reasons;
  for (const LossCause& cause : causes)
    if (cause.kind == LossCause::Kind::retention && !cause.is_certain() &&
        !is_one_of(cause.missing, reported_reasons))
      reported_reasons.push_back(cause.missing);
  std::erase_if(causes, [&](const LossCause& cause) {
    if (cause.kind == LossCause::Kind::retention || cause.is_certain() || cause.is_doubted)
      return false;
    const bool is_repeat = is_one_of(cause.missing, reported_reasons);
    reported_reasons.push_back(cause.missing);
    return is_repeat;
  });
}

}  // namespace

std::vector<Loss> build_loss_findings(const Model& model, const ChangeContext& context,
                                      std::vector<LossCause> causes) {
  std::vector<Loss> losses;
  drop_repeated_uncertain_causes(causes);
  const auto known_namespace =
      context.namespace_name.empty() ? std::nullopt : std::optional(context.namespace_name);
  const std::vector<Limit> retention_limits =
      limits_at(known_namespace, context.now, model.retention);
  std::vector<CauseGroup> groups = group_loss_causes(causes, model, context);
  link_groups_that_share_a_message(groups);
  for (const CauseGroup& group : groups) {
    losses.push_back(build_loss_finding_for_group(group, model, context));
    if (!context.has_secret)
      append_minimum_retention_to_message(group, retention_limits, context,
                                          losses.back().finding.what);
  }
  for (std::size_t index = 0; index < groups.size(); ++index)
    if (const auto source = groups[index].explained_by) {
      losses[index].finding.what.message = losses[*source].finding.what.message;
      losses[index].finding.what.hint = losses[*source].finding.what.hint;
    }
  // Certain losses come before possible losses.
  std::ranges::stable_partition(losses, [](const Loss& loss) {
    return loss.finding.what.code == code::change_loses_traces.code;
  });
  return losses;
}

void mark_uncertain_unless_policy_refuses_losses(std::vector<LossCause>& causes,
                                                 const Model& model) {
  const bool policy_refuses_losses =
      FindingCollector(model, /*now=*/std::nullopt).is_error(code::change_loses_traces);
  // A policy that refuses losses must do so now. A later repair of the file is compared with the
  // broken file, and shows no loss.
  if (policy_refuses_losses) return;
  for (LossCause& cause : causes)
    if (cause.is_certain()) cause.missing = unloadable_file_reason;
}

}  // namespace tempo_admission::policy
