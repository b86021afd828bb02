// This file groups the causes of lost traces, and makes one finding of each group. A finding offers
// a confirmation, which is an entry of the suppressions that lets an intended loss pass. A "block"
// here is one tenant's part of the overrides file.
#include "policy/change/losses.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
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

// Beyond this many findings, the remaining causes are grouped by their code.
constexpr std::size_t max_loss_findings = 20;

// A group has the causes that make one finding. In a uniform group they differ only in their
// tenants. The groups beyond max_loss_findings are mixed.
struct CauseGroup {
  const Suppression* confirmed_by = nullptr;
  std::vector<LossCause> causes = {};
  bool is_uniform = true;
};

// A value or a name is hidden if it comes from a stored ConfigMap, which no answer may quote.
bool hides_something(const LossCause& cause) {
  return cause.hidden.before || cause.hidden.after || cause.hidden.tenant;
}

// Returns whether a confirmation would have to quote a hidden new value or a hidden block's name.
bool hides_confirmation(const LossCause& cause) {
  return cause.hidden.after || hides_block(cause);
}

// Returns a key that is equal for causes which can share a finding. Uncertain causes all count as
// one kind, and differ by the reason for the doubt (`missing`). Hidden values are left out, because
// the grouping would reveal which of them are equal.
auto grouping_key(const LossCause& cause) {
  const bool is_certain = cause.is_certain();
  return std::tuple(cause.missing, cause.kind == LossCause::Kind::retention,
                    cause.changed_block.empty(), is_certain ? cause.kind : LossCause::Kind::storage,
                    is_certain && !cause.hidden.before ? cause.before->number : 0,
                    cause.hidden.after ? "" : new_value_of(cause), cause.rests_on_neighbour(),
                    hides_confirmation(cause), hides_block(cause), cause.is_undo(),
                    cause.is_of_onboarded);
}

std::vector<CauseGroup> in_groups(const std::vector<LossCause>& causes, const Model& model,
                                  const ChangeContext& context) {
  std::vector<CauseGroup> groups;
  std::map<std::pair<const Suppression*, decltype(grouping_key(LossCause()))>, std::size_t>
      index_by_key;
  std::map<std::pair<bool, std::string_view>, std::size_t> index_beyond_cap;
  for (const LossCause& cause : causes) {
    const Suppression* confirmation = confirmation_of(cause, model, context);
    const std::pair key(confirmation, grouping_key(cause));
    const auto existing = index_by_key.find(key);
    const bool has_room = existing != index_by_key.end() || index_by_key.size() < max_loss_findings;
    const std::size_t group_index =
        has_room
            ? index_by_key.try_emplace(key, groups.size()).first->second
            : index_beyond_cap.try_emplace({confirmation != nullptr, code_of(cause)}, groups.size())
                  .first->second;
    if (group_index == groups.size())
      groups.push_back({.confirmed_by = confirmation, .is_uniform = has_room});
    groups[group_index].causes.push_back(cause);
  }
  return groups;
}

// Places the finding at the new value. If a changed block has no such value, the finding goes to
// the block that now applies. A setting in a block has an empty `field`.
void locate_loss(const LossCause& cause, Loss& loss) {
  Diagnostic& description = loss.finding.what;
  const bool is_in_block = cause.kind == LossCause::Kind::retention && cause.after->field.empty();
  if (cause.changed_block.empty() && !is_in_block) {
    description.position = cause.after->position;
    loss.text = cause.after->layer;
    return;
  }
  loss.file = TextFormat::overrides;
  description.position =
      is_in_block && cause.after->position.known() ? cause.after->position : cause.block_position;
}

Diagnostic describe_group(const CauseGroup& group, const ChangeContext& context) {
  return std::ranges::any_of(group.causes, hides_something)
             ? describe_hidden_loss(group.causes, context.writer, context.namespace_name)
             : describe_loss(group.causes, context.writer);
}

// Evidence is what is known about a cause, and decides whether it refuses or warns. Returns the
// evidence of the strictest cause. Among equals, a cause that only undoes the last change loses.
EvidenceSet evidence_of_group(const CauseGroup& group, const FindingCollector& collector) {
  const auto strictness = [&](const LossCause& cause) {
    const Enforcement enforcement = collector.enforcement_of(cause.evidence);
    return std::tuple(enforcement == Enforcement::confirm, enforcement != Enforcement::warn,
                      !cause.is_undo());
  };
  EvidenceSet evidence = std::ranges::max_element(group.causes, {}, strictness)->evidence;
  if (group.confirmed_by != nullptr && !group.confirmed_by->new_value.empty())
    evidence.add(Evidence::confirmed);
  return evidence;
}

// Returns how a confirmation names the change, or nullopt if no entry can name the change.
std::optional<Naming> naming_of(const CauseGroup& group, const ChangeContext& context) {
  const LossCause& first = group.causes.front();
  const bool shows_values = group.is_uniform && !hides_confirmation(first);
  if (context.digest_of_write.empty())
    return shows_values ? std::optional(Naming::by_values) : std::nullopt;
  return shows_values && first.kind != LossCause::Kind::unseen_blocks ? Naming::by_values
                                                                      : Naming::by_write;
}

// Adds what else the user can do, besides keeping the old value. The neighbour is the ConfigMap
// with Tempo's other file.
void add_alternatives_to_hint(const CauseGroup& group, const ChangeContext& context,
                              Finding& finding) {
  const LossCause& first = group.causes.front();
  std::string& hint = finding.what.hint;
  if (finding.evidence.has(Evidence::undo)) {
    hint = "this undoes the last change, so it needs no confirmation";
    return;
  }
  if (first.rests_on_neighbour() && !context.neighbour.empty())
    hint += "; or first roll out that retention in the ConfigMap " + in_quotes(context.neighbour);
  if (first.lasts_until_restart)
    hint +=
        "; or first roll out the new tempo.yaml alone, because running pods reload only the "
        "tenants";
  const auto naming = naming_of(group, context);
  if (group.confirmed_by != nullptr || !naming) return;
  offer_confirmation(group.causes, *naming, context, finding);
}

// Returns whether the cause may take a retention below the limit's minimum. Returns false for a
// hidden tenant or value, because the result of the comparison would reveal something about it.
bool may_fall_below(const Limit& limit, const LossCause& cause, const ChangeContext& context) {
  if (!limit.min || !cause.is_about_retention() || cause.hidden.tenant || cause.hidden.after)
    return false;
  if (cause.kind != LossCause::Kind::retention) return true;
  if (cause.after->is_known() &&
      static_cast<long double>(cause.after->number) >= number_in(*limit.min))
    return false;
  if (!cause.tenant.empty()) return is_under_limit(cause.tenant, limit);
  // The cause names no tenant. A limit for specific tenants counts only if some blocks are unseen.
  return limit.tenants.empty() || !context.sees_all_entries;
}

// Adds to the message the longest minimum retention of the policy that the loss may break. This
// review may be unable to enforce that minimum, so the user must see it before confirming.
void name_minimum(const CauseGroup& group, const std::vector<Limit>& retention,
                  const ChangeContext& context, Diagnostic& description) {
  constexpr std::size_t max_named = 3;
  constexpr std::size_t max_compared = 100;  // Among more tenants, any minimum may apply.
  const Limit* longest = nullptr;
  for (const Limit& limit : retention) {
    const auto may_break = [&](const LossCause& cause) {
      return may_fall_below(limit, cause, context);
    };
    if (limit.mode < Mode::warn || !limit.min ||
        (longest != nullptr && !is_stricter(limit, *longest, &Limit::min)))
      continue;
    if (group.causes.size() > max_compared || std::ranges::any_of(group.causes, may_break))
      longest = &limit;
  }
  if (longest == nullptr || !longest->min) return;
  description.message += "; the policy requires at least " + longest->min->text;
  if (!longest->tenants.empty())
    description.message += " for " + first_few(longest->tenants, max_named);
}

Loss loss_of(const CauseGroup& group, const Model& model, const ChangeContext& context) {
  const LossCause& first = group.causes.front();
  const bool is_secret = context.has_secret && first.kind == LossCause::Kind::retention;
  const FindingCollector collector(model, /*now=*/std::nullopt,
                                   /*namespace_name=*/std::string_view(), context.write);
  Loss loss{.finding = {.rule = {},
                        .mode = model.loss_mode,
                        .key = {},
                        .what = is_secret ? describe_secret_retention(first)
                                          : describe_group(group, context),
                        .evidence = evidence_of_group(group, collector)},
            .handling = {.confirmation = group.confirmed_by}};
  loss.is_of_onboarded = std::ranges::all_of(group.causes, &LossCause::is_of_onboarded);
  loss.finding.expired_confirmations = expired_confirmations_of(first, model, context);
  locate_loss(first, loss);
  if (is_secret) return loss;
  add_alternatives_to_hint(group, context, loss.finding);
  for (const LossCause& cause : group.causes)
    if (cause.kind == LossCause::Kind::retention)
      loss.tenants.emplace_back(cause.tenant.empty() ? "*" : cause.tenant);
  return loss;
}

// One unreadable input can make both retention and storage uncertain. This keeps the causes about
// retention, and drops each other uncertain cause whose reason is reported already.
void drop_repeated_unknowns(std::vector<LossCause>& causes) {
  std::vector<std::string_view> reported_reasons;
  for (const LossCause& cause : causes)
    if (cause.kind == LossCause::Kind::retention && !cause.is_certain() &&
        !is_one_of(cause.missing, reported_reasons))
      reported_reasons.push_back(cause.missing);
  std::erase_if(causes, [&](const LossCause& cause) {
    if (cause.kind == LossCause::Kind::retention || cause.is_certain()) return false;
    const bool is_repeat = is_one_of(cause.missing, reported_reasons);
    reported_reasons.push_back(cause.missing);
    return is_repeat;
  });
}

}  // namespace

std::vector<Loss> losses_of(const Model& model, const ChangeContext& context,
                            std::vector<LossCause> causes) {
  std::vector<Loss> losses;
  drop_repeated_unknowns(causes);
  const auto known_namespace =
      context.namespace_name.empty() ? std::nullopt : std::optional(context.namespace_name);
  const std::vector<Limit> retention = limits_at(known_namespace, context.now, model.retention);
  for (const CauseGroup& group : in_groups(causes, model, context)) {
    losses.push_back(loss_of(group, model, context));
    if (!context.has_secret) name_minimum(group, retention, context, losses.back().finding.what);
  }
  std::ranges::stable_partition(losses, [](const Loss& loss) {
    return loss.finding.what.code == code::change_loses_traces.code;
  });
  return losses;
}

void downgrade_if_losses_only_warn(std::vector<LossCause>& causes, const Model& model) {
  if (FindingCollector(model, /*now=*/std::nullopt).is_error(code::change_loses_traces)) return;
  for (LossCause& cause : causes)
    if (cause.is_certain()) cause.missing = new_file_is_refused;
}

}  // namespace tempo_admission::policy
