// Warns of limits in a policy that no value can meet, or that never apply. A limit restricts one
// field of Tempo's settings, and a value must meet every limit that applies. So the second limit
// here fails to raise the maximum for the tenant shop, although its author intended that:
//
//   - {path: ingestion.rate_limit_bytes, max: 10MB}
//   - {path: ingestion.rate_limit_bytes, max: 50MB, tenants: [shop]}
//
// The second limit needs `exception: true`. An exception replaces the "bounds" (min and max) of a
// more general limit for some tenants or namespaces.
//
// A limit belongs to a TextRule, which selects files in ConfigMaps, or to the policy's section
// `retention`. Tenants and namespaces are lists of globs, and an empty list means all.
#include "policy/load/limit_conflicts.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/model/glob_sets.hpp"
#include "policy/model/limit_bounds.hpp"
#include "policy/model/limit_exceptions.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {
namespace {

// A limit together with its rule and its location in the policy file.
struct LocatedLimit {
  const Limit& limit;
  const TextRule* rule;  // This is null for a limit in the policy's section `retention`.
  Location location;

  // Returns the weaker of the limit's mode and its rule's mode.
  [[nodiscard]] Mode mode() const {
    return rule == nullptr ? limit.mode : under_ceiling(limit.mode, rule->mode);
  }
};

// All of the policy's limits that restrict the same field of Tempo as a given limit, including that
// limit itself.
using Peers = std::span<const LocatedLimit* const>;

// Explains why a limit does not have the effect that it appears to have.
struct LimitProblem {
  std::string message;
  std::string hint;
};

// Returns whether the label selector of `inner` has every requirement of the selector of `outer`.
bool includes_label_requirements(const ObjectFilter& inner, const ObjectFilter& outer) {
  return std::ranges::all_of(outer.selector.requirements, [&](const auto& requirement) {
    return std::ranges::count(inner.selector.requirements, requirement) > 0;
  });
}

// Returns whether `outer` checks each kind of write that `inner` checks. Deletions are ignored,
// because they cannot violate a limit.
bool checks_all_write_operations_of(const ObjectFilter& outer, const ObjectFilter& inner) {
  const auto misses = [&](kube::Operation operation) {
    return covers(inner, operation) && !covers(outer, operation);
  };
  return !misses(kube::Operation::create) && !misses(kube::Operation::update);
}

// Returns whether `outer` is certain to check every file that `inner` checks. A null rule
// represents the policy's section `retention`, whose limits apply to the files of every rule.
bool checks_all_files_of(const TextRule* outer, const TextRule* inner) {
  if (outer == inner || outer == nullptr) return true;
  if (inner == nullptr) return false;
  const ObjectFilter& filter = outer->filter;
  const auto has_key = [&](const std::string& key) { return is_one_of(key, outer->keys); };
  return std::ranges::all_of(inner->keys, has_key) &&
         includes_label_requirements(inner->filter, filter) &&
         includes(filter.namespaces, inner->filter.namespaces) &&
         includes(filter.names, inner->filter.names) && !filter.chart &&
         filter.skip_when_label.empty();
}

// Returns whether the limit's list `except` exempts all of these tenants.
bool exempts_all_given_tenants(const Limit& limit, const Globs& tenants) {
  return !limit.except.empty() && includes(limit.except, tenants);
}

// Returns whether some tenant in some namespace may be subject to both limits.
bool may_apply_together(const Limit& left, const Limit& right) {
  return may_overlap(left.tenants, right.tenants) &&
         may_overlap(left.namespaces, right.namespaces) &&
         !exempts_all_given_tenants(left, right.tenants) &&
         !exempts_all_given_tenants(right, left.tenants);
}

// Returns true only if `outer` applies wherever `inner` does.
bool applies_everywhere_inner_limit_does(const LocatedLimit& outer, const LocatedLimit& inner) {
  const Globs& except = outer.limit.except;
  // `outer` must not exempt a tenant to which `inner` applies.
  const bool excepts_no_more = except.empty() || !may_overlap(except, inner.limit.tenants) ||
                               exempts_all_given_tenants(inner.limit, except);
  const bool covers_writes = outer.rule == nullptr || inner.rule == nullptr ||
                             checks_all_write_operations_of(outer.rule->filter, inner.rule->filter);
  return checks_all_files_of(outer.rule, inner.rule) && covers_writes && excepts_no_more &&
         includes(outer.limit.tenants, inner.limit.tenants) &&
         includes(outer.limit.namespaces, inner.limit.namespaces);
}

// Returns whether `exception` replaces a bound of `general` for some tenant. `bound` is a pointer
// to a member: &Limit::min or &Limit::max.
bool exception_overrides_bound(const LocatedLimit& exception, const LocatedLimit& general,
                               Bound bound) {
  const bool both_have_bound = exception.limit.*bound && general.limit.*bound;
  // takes_precedence() requires a mode that is at least as strict, and a higher rank. From low to
  // high, the ranks are: plain limit, exception for namespaces, exception for tenants, exception
  // with an end date.
  return exception.rule == general.rule && both_have_bound &&
         takes_precedence(exception.limit, general.limit) &&
         may_apply_together(exception.limit, general.limit);
}

// Two limits may only seem to conflict, because an exception replaces one of their bounds. Returns
// whether some exception may replace the `bound` (min or max) of `general` where `conflicting`
// applies. That exception may be `conflicting` itself.
bool may_exception_resolve_conflict(const LocatedLimit& general, Bound bound,
                                    const LocatedLimit& conflicting, Peers peers) {
  const auto resolves_conflict = [&](const LocatedLimit* exception) {
    return exception_overrides_bound(*exception, general, bound) &&
           may_apply_together(exception->limit, conflicting.limit);
  };
  return resolves_conflict(&conflicting) || std::ranges::any_of(peers, resolves_conflict);
}

bool is_list(const tempo::FieldValue& value) {
  return std::holds_alternative<std::vector<std::string>>(value.value);
}

// Returns whether the value may pass the limit's pattern, allowed values and bounds.
bool may_accept_value(const Limit& limit, const tempo::FieldValue& value) {
  const auto equals_value = [&](const tempo::FieldValue& allowed) {
    return compare(allowed, value) == 0;
  };
  const auto* text = std::get_if<std::string>(&value.value);
  if (limit.pattern && text != nullptr && !re2::RE2::FullMatch(*text, *limit.pattern)) return false;
  if (!limit.allowed.empty() && std::ranges::none_of(limit.allowed, equals_value)) return false;
  if (std::ranges::any_of(limit.forbidden_values, equals_value)) return false;
  // `min` and `max` do not apply to a list, or to zero, which Tempo may read as "unlimited".
  if (number_in(value) == 0 || is_list(value)) return true;
  if (limit.min && compare(value, *limit.min) < 0) return false;
  return !(limit.max && compare(value, *limit.max) > 0);
}

// Describes why no value can meet both `left` and `right`, or returns "". Only one direction is
// tested, such as the min of `left` against the max of `right`. Both may be the same limit.
std::string describe_contradiction(const LocatedLimit& left, const LocatedLimit& right,
                                   Peers peers) {
  const Limit& left_limit = left.limit;
  const Limit& right_limit = right.limit;
  if (left_limit.required && right_limit.forbidden)
    return "the field is both required and forbidden";
  if (left_limit.min && right_limit.max && compare(*left_limit.min, *right_limit.max) > 0 &&
      !may_exception_resolve_conflict(left, &Limit::min, right, peers) &&
      !may_exception_resolve_conflict(right, &Limit::max, left, peers))
    return "min " + left_limit.min->text + " is above max " + right_limit.max->text;
  const auto is_accepted = [&](const tempo::FieldValue& value) {
    return may_accept_value(right_limit, value);
  };
  if (!left_limit.allowed.empty() && std::ranges::none_of(left_limit.allowed, is_accepted))
    return "every value in allowed is refused";
  return std::string();
}

std::string describe_limit_by_its_rule(const LocatedLimit& located) {
  if (located.rule == nullptr) return "a limit under retention";
  return "a limit of rule " + in_quotes(located.rule->name);
}

// Returns a problem if no value meets both this limit and another limit on the same field (a peer).
// Peers further down in the file are skipped, so that each pair is reported once. Peers in a
// different mode are skipped too, because a user may try a new limit in `audit` while the old one
// is in `enforce`.
std::optional<LimitProblem> find_contradiction(const LocatedLimit& located, Peers peers) {
  for (const LocatedLimit* peer : peers) {
    const bool share_files = checks_all_files_of(located.rule, peer->rule) ||
                             checks_all_files_of(peer->rule, located.rule);
    const bool is_peer_later = located.location.node.position() < peer->location.node.position();
    if (is_peer_later || !share_files || located.mode() != peer->mode() ||
        !may_apply_together(located.limit, peer->limit))
      continue;
    std::string conflict = describe_contradiction(located, *peer, peers);
    if (conflict.empty()) conflict = describe_contradiction(*peer, located, peers);
    if (conflict.empty()) continue;
    const bool contradicts_itself = peer == &located;
    if (contradicts_itself)
      return LimitProblem{.message = "no value meets this limit: " + conflict,
                          .hint = "correct one of its keys"};
    return LimitProblem{
        .message = "no value meets both this limit and " + describe_limit_by_its_rule(*peer) +
                   ": " + conflict,
        .hint =
            "a value must meet every limit that applies, so narrow one of them with "
            "tenants, except or namespaces"};
  }
  return std::nullopt;
}

// Returns a problem if this limit's `min` or `max` never matters, because a stricter limit on the
// same field always applies too. For example, `max: 50MB` for one tenant has no effect if all
// tenants have `max: 10MB`, unless the 50MB limit has `exception: true`.
std::optional<LimitProblem> find_bound_overruled_by_stricter_limit(const LocatedLimit& located,
                                                                   Peers peers) {
  for (const auto& [key, bound] : {std::pair("min", &Limit::min), std::pair("max", &Limit::max)})
    for (const LocatedLimit* peer : peers) {
      // A stricter limit with an end date wins only temporarily, so it needs no warning.
      if (peer->limit.until) continue;
      const bool is_peer_stricter =
          is_stricter(peer->limit, located.limit, bound) && peer->mode() >= located.mode();
      if (!is_peer_stricter) continue;
      const bool peer_always_applies =
          applies_everywhere_inner_limit_does(*peer, located) &&
          !may_exception_resolve_conflict(*peer, bound, located, peers);
      if (!peer_always_applies) continue;
      return LimitProblem{
          .message = std::string(key) + ' ' + (located.limit.*bound)->text +
                     " never applies, because " + describe_limit_by_its_rule(*peer) + " has " +
                     key + ' ' + (peer->limit.*bound)->text,
          .hint =
              "to replace that bound for some tenants or namespaces, write this limit "
              "beside it, with exception: true"};
    }
  return std::nullopt;
}

// Returns whether two exceptions of one rule may apply together, and neither replaces the other.
bool are_overlapping_exceptions_of_equal_rank(const LocatedLimit& left, const LocatedLimit& right) {
  return left.limit.is_exception && right.limit.is_exception && left.rule == right.rule &&
         may_apply_together(left.limit, right.limit) &&
         !takes_precedence(left.limit, right.limit) && !takes_precedence(right.limit, left.limit);
}

// Returns the tenant globs of `exception` that may overlap the tenants of `peer`. If `exception`
// lists no tenants, does the same for namespaces.
Globs find_shared_tenants_or_namespaces(const Limit& exception, const Limit& peer) {
  const bool lists_tenants = !exception.tenants.empty();
  const Globs& peer_names = lists_tenants ? peer.tenants : peer.namespaces;
  Globs shared = lists_tenants ? exception.tenants : exception.namespaces;
  std::erase_if(shared, [&](const std::string& glob) { return !may_overlap({glob}, peer_names); });
  return shared;
}

// Returns a problem if this limit is an exception, and a stricter exception may cover one of the
// same tenants or namespaces. Both exceptions then apply, so the stricter `min` or `max` wins.
std::optional<LimitProblem> find_stricter_exception(const LocatedLimit& located, Peers peers) {
  for (const auto& [key, bound] : {std::pair("min", &Limit::min), std::pair("max", &Limit::max)})
    for (const LocatedLimit* peer : peers) {
      if (peer->mode() < located.mode() || !is_stricter(peer->limit, located.limit, bound) ||
          !are_overlapping_exceptions_of_equal_rank(located, *peer))
        continue;
      const Globs shared = find_shared_tenants_or_namespaces(located.limit, peer->limit);
      return LimitProblem{.message = first_few(shared, max_listed_names) +
                                     " can also be in an exception with " + key + ' ' +
                                     (peer->limit.*bound)->text + ", which wins over " + key + ' ' +
                                     (located.limit.*bound)->text,
                          .hint = "list each name in one exception only"};
    }
  return std::nullopt;
}

// Returns a problem if a tenant that already violates the limit could never be fixed. If the rule
// makes the field immutable, the only fix is to remove the tenant's entry and add it again. The
// rule may forbid that too, by requiring the wildcard entry "*", or because `deleteProtection`
// keeps the file's last entry.
std::optional<LimitProblem> find_uncorrectable_violation(const LocatedLimit& located) {
  if (located.rule == nullptr || located.mode() != Mode::enforce) return std::nullopt;
  const TextRule& rule = *located.rule;
  const bool is_immutable =
      std::ranges::any_of(rule.changes.immutable, [&](const std::string& path) {
        return is_at_or_below(located.limit.path, path) || is_at_or_below(path, located.limit.path);
      });
  if (!is_immutable) return std::nullopt;
  const bool applies_to_wildcard = is_under_limit(/*tenant=*/"*", located.limit);
  const bool keeps_wildcard =
      applies_to_wildcard && rule.names.wildcard == WildcardTenant::required;
  if (!keeps_wildcard && !keeps_last_entry(rule)) return std::nullopt;
  return LimitProblem{
      .message = std::string("a stored value that breaks this limit cannot be corrected: the "
                             "field is immutable, and ") +
                 (keeps_wildcard ? "the entry \"*\" is required"
                                 : "deleteProtection keeps the last entry"),
      .hint = keeps_wildcard ? "narrow the limit with tenants, or take the field out of immutable"
                             : "add changes.removalAnnotation"};
}

// Returns a problem if the limit has `exception: true`, but there is no general limit whose `min`
// or `max` it replaces.
std::optional<LimitProblem> find_useless_exception(const LocatedLimit& located, Peers peers) {
  const auto is_replaced = [&](const LocatedLimit* general) {
    return exception_overrides_bound(located, *general, &Limit::min) ||
           exception_overrides_bound(located, *general, &Limit::max);
  };
  if (!located.limit.is_exception || std::ranges::any_of(peers, is_replaced)) return std::nullopt;
  return LimitProblem{
      .message = "this exception replaces no limit in this list",
      .hint =
          "add the general limit beside it, in the same mode and without an except for "
          "these tenants"};
}

// Returns a problem if other settings of the policy exclude all of the limit's namespaces or
// tenants.
std::optional<LimitProblem> find_reason_limit_never_applies(const LocatedLimit& located,
                                                            const Exemptions& exempt) {
  const Limit& limit = located.limit;
  const auto never_applies = [](const std::string& reason) {
    return LimitProblem{.message = "this limit never applies, because " + reason,
                        .hint = "correct it, or remove it"};
  };
  if (!limit.namespaces.empty() && !exempt.namespaces.empty() &&
      includes(exempt.namespaces, limit.namespaces))
    return never_applies("its namespaces are exempt");
  if (located.rule == nullptr) return std::nullopt;
  if (!may_overlap(located.rule->filter.namespaces, limit.namespaces))
    return never_applies("its rule is for other namespaces");
  const TenantNameRules& names = located.rule->names;
  if (!limit.tenants.empty() && (!may_overlap(names.allow, limit.tenants) ||
                                 (!names.deny.empty() && includes(names.deny, limit.tenants))))
    return never_applies("tenantIds refuses all of its tenants");
  return std::nullopt;
}

// Returns a problem if the limit combines `forbidden` with a constraint on the value, such as
// `max`. Also returns one for `max: 0` on a field where Tempo reads 0 as "unlimited".
std::optional<LimitProblem> find_ineffective_limit_constraint(const Limit& limit) {
  if (limit.forbidden && (limit.min || limit.max || !limit.allowed.empty() || limit.pattern))
    return LimitProblem{
        .message = "forbidden refuses every value, so the other keys of this limit never apply",
        .hint = "remove forbidden, or the other keys"};
  const ZeroMeans zero = zero_means(limit.path);
  const bool is_zero_unlimited =
      zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written;
  if (limit.max && number_in(*limit.max) == 0 && is_zero_unlimited)
    return LimitProblem{.message = "no value meets max 0, because Tempo reads 0 here as no limit",
                        .hint = "write the highest value that you allow, or remove the limit"};
  return std::nullopt;
}

// Reports only the first problem of the limit, because the others often follow from it.
void warn_of_first_problem(const LocatedLimit& located, Peers peers, const Model& model) {
  auto problem = find_reason_limit_never_applies(located, model.exempt);
  if (!problem) problem = find_ineffective_limit_constraint(located.limit);
  if (!problem) problem = find_useless_exception(located, peers);
  if (!problem) problem = find_contradiction(located, peers);
  if (!problem) problem = find_bound_overruled_by_stricter_limit(located, peers);
  if (!problem) problem = find_stricter_exception(located, peers);
  if (!problem) problem = find_uncorrectable_violation(located);
  if (problem) located.location.warning(code::policy_no_effect, problem->message, problem->hint);
}

// A field is identified by its kind of file and its path in that file.
using RestrictedField = std::pair<TextFormat, std::string_view>;
using PeersByField = std::map<RestrictedField, std::vector<const LocatedLimit*>>;

// Returns the field of Tempo that the limit restricts. A limit in the policy's section `retention`
// has no rule, and counts as a limit on a tenant's retention in the overrides file.
RestrictedField field_restricted_by(const LocatedLimit& located) {
  if (located.rule == nullptr) return {TextFormat::overrides, retention_field};
  return {located.rule->format, located.limit.path};
}

// Groups the limits by the field that they restrict. Every pair in a group is compared later, so a
// group's size is capped. Limits for all tenants are added first, so that the cap drops only those
// for specific tenants if possible.
PeersByField group_limits_by_field(const std::vector<LocatedLimit>& located_limits) {
  constexpr std::size_t max_peers = 200;
  PeersByField peers_by_field;
  const auto add_peer = [&](const LocatedLimit& located) {
    auto& peers = peers_by_field[field_restricted_by(located)];
    if (peers.size() < max_peers) peers.push_back(&located);
  };
  for (const LocatedLimit& located : located_limits)
    if (located.limit.tenants.empty()) add_peer(located);
  for (const LocatedLimit& located : located_limits)
    if (!located.limit.tenants.empty()) add_peer(located);
  return peers_by_field;
}

}  // namespace

// `rules[i]` is the location of model.texts[i] in the policy file, and `retention[i]` is the
// location of model.retention[i].
void warn_of_limit_conflicts(const Model& model, const std::vector<Location>& rules,
                             const std::vector<Location>& retention) {
  std::vector<LocatedLimit> located_limits;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const std::vector<Location> items = items_under(rules[i], "limits");
    for (std::size_t j = 0; j < items.size(); ++j)
      located_limits.push_back(
          {.limit = model.texts[i].limits[j], .rule = &model.texts[i], .location = items[j]});
  }
  for (std::size_t i = 0; i < retention.size(); ++i)
    located_limits.push_back(
        {.limit = model.retention[i], .rule = nullptr, .location = retention[i]});

  PeersByField peers_by_field = group_limits_by_field(located_limits);
  for (const LocatedLimit& located : located_limits) {
    // A plain limit with `mode: off` is meant to do nothing, so it is skipped. An exception with
    // `mode: off` is checked, because the user may wrongly expect it to lift the general limit.
    if (located.limit.mode == Mode::off && !located.limit.is_exception) continue;
    warn_of_first_problem(located, peers_by_field[field_restricted_by(located)], model);
  }
}

}  // namespace tempo_admission::policy
