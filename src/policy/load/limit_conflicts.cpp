// Warns of limits in a policy that no value can meet, or that never apply. A limit restricts one
// field of Tempo's settings, and a value must meet every limit that applies. So the second limit
// here does not give the tenant shop what its author meant:
//
//   - {path: ingestion.rate_limit_bytes, max: 10MB}
//   - {path: ingestion.rate_limit_bytes, max: 50MB, tenants: [shop]}
//
// The second limit needs `exception: true`. An exception replaces the "bounds" (min and max) of a
// more general limit for some tenants or namespaces.
//
// A limit belongs to a TextRule, which selects files in ConfigMaps, or to the policy's section
// `retention`. Tenants and namespaces are lists of globs, and an empty list stands for all.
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

// Ties a limit to its rule and to its place in the policy file.
struct PlacedLimit {
  const Limit& limit;
  const TextRule* rule;  // This is null for a limit in the policy's section `retention`.
  Location location;

  // Returns the weaker of the limit's mode and its rule's mode.
  [[nodiscard]] Mode mode() const {
    return rule == nullptr ? limit.mode : under_ceiling(limit.mode, rule->mode);
  }
};

// The peers of a limit are the limits on the same field, including the limit itself.
using Peers = std::span<const PlacedLimit* const>;

// Says why a limit does not do what it seems to say.
struct Objection {
  std::string message;
  std::string hint;
};

// Returns whether the label selector of `inner` demands all that the selector of `outer` demands.
bool has_requirements_of(const ObjectFilter& inner, const ObjectFilter& outer) {
  return std::ranges::all_of(outer.selector.requirements, [&](const auto& wanted) {
    return std::ranges::count(inner.selector.requirements, wanted) > 0;
  });
}

// Returns whether `outer` checks each kind of write that `inner` checks. A deletion breaks no
// limit.
bool covers_writes_of(const ObjectFilter& outer, const ObjectFilter& inner) {
  const auto misses = [&](kube::Operation operation) {
    return covers(inner, operation) && !covers(outer, operation);
  };
  return !misses(kube::Operation::create) && !misses(kube::Operation::update);
}

// Returns whether `outer` is certain to check every file that `inner` checks. A null rule stands
// for the policy's section `retention`, whose limits apply to the files of every rule.
bool checks_files_of(const TextRule* outer, const TextRule* inner) {
  if (outer == inner || outer == nullptr) return true;
  if (inner == nullptr) return false;
  const ObjectFilter& filter = outer->filter;
  const auto has_key = [&](const std::string& key) { return is_one_of(key, outer->keys); };
  return std::ranges::all_of(inner->keys, has_key) && has_requirements_of(inner->filter, filter) &&
         includes(filter.namespaces, inner->filter.namespaces) &&
         includes(filter.names, inner->filter.names) && !filter.chart &&
         filter.skip_when_label.empty();
}

// Returns whether the limit's list `except` spares all of these tenants.
bool excepts_all_of(const Limit& limit, const Globs& tenants) {
  return !limit.except.empty() && includes(limit.except, tenants);
}

// Returns whether some tenant in some namespace may be subject to both limits.
bool may_apply_together(const Limit& left, const Limit& right) {
  return may_overlap(left.tenants, right.tenants) &&
         may_overlap(left.namespaces, right.namespaces) && !excepts_all_of(left, right.tenants) &&
         !excepts_all_of(right, left.tenants);
}

// Returns true only if `outer` applies wherever `inner` does.
bool surrounds(const PlacedLimit& outer, const PlacedLimit& inner) {
  const Globs& except = outer.limit.except;
  // `outer` must not spare a tenant to which `inner` applies.
  const bool excepts_no_more = except.empty() || !may_overlap(except, inner.limit.tenants) ||
                               excepts_all_of(inner.limit, except);
  const bool covers_writes = outer.rule == nullptr || inner.rule == nullptr ||
                             covers_writes_of(outer.rule->filter, inner.rule->filter);
  return checks_files_of(outer.rule, inner.rule) && covers_writes && excepts_no_more &&
         includes(outer.limit.tenants, inner.limit.tenants) &&
         includes(outer.limit.namespaces, inner.limit.namespaces);
}

// Returns whether `exception` replaces a bound of `general` for some tenant. `bound` is a pointer
// to a member: &Limit::min or &Limit::max.
bool replaces(const PlacedLimit& exception, const PlacedLimit& general, Bound bound) {
  const bool both_have_bound = exception.limit.*bound && general.limit.*bound;
  // A limit takes precedence if its mode is at least as strict and its rank is higher. The ranks
  // are: plain limit < exception for namespaces < exception for tenants < exception with an end
  // date.
  return exception.rule == general.rule && both_have_bound &&
         takes_precedence(exception.limit, general.limit) &&
         may_apply_together(exception.limit, general.limit);
}

// `general` seems to conflict with `rival`. Returns whether an exception may resolve the conflict,
// by replacing the bound of `general` where `rival` applies. The exception may be `rival` itself.
bool may_be_replaced_within(const PlacedLimit& general, Bound bound, const PlacedLimit& rival,
                            Peers peers) {
  const auto replaces_within_rival = [&](const PlacedLimit* exception) {
    return replaces(*exception, general, bound) &&
           may_apply_together(exception->limit, rival.limit);
  };
  return replaces_within_rival(&rival) || std::ranges::any_of(peers, replaces_within_rival);
}

bool is_list(const tempo::FieldValue& value) {
  return std::holds_alternative<std::vector<std::string>>(value.value);
}

// Returns whether the value may pass the limit's pattern, allowed values and bounds.
bool may_admit(const Limit& limit, const tempo::FieldValue& value) {
  const auto equals_value = [&](const tempo::FieldValue& allowed) {
    return compare(allowed, value) == 0;
  };
  const auto* text = std::get_if<std::string>(&value.value);
  if (limit.pattern && text != nullptr && !re2::RE2::FullMatch(*text, *limit.pattern)) return false;
  if (!limit.allowed.empty() && std::ranges::none_of(limit.allowed, equals_value)) return false;
  if (std::ranges::any_of(limit.forbidden_values, equals_value)) return false;
  // The bounds rule out neither a list nor zero, which may have a meaning such as "no limit".
  if (number_in(value) == 0 || is_list(value)) return true;
  if (limit.min && compare(value, *limit.min) < 0) return false;
  return !(limit.max && compare(value, *limit.max) > 0);
}

// Returns how `left` rules out every value of `right`, or "" if it does not. Both may be the same
// limit.
std::string contradiction(const PlacedLimit& left, const PlacedLimit& right, Peers peers) {
  const Limit& left_limit = left.limit;
  const Limit& right_limit = right.limit;
  if (left_limit.required && right_limit.forbidden)
    return "the field is both required and forbidden";
  if (left_limit.min && right_limit.max && compare(*left_limit.min, *right_limit.max) > 0 &&
      !may_be_replaced_within(left, &Limit::min, right, peers) &&
      !may_be_replaced_within(right, &Limit::max, left, peers))
    return "min " + left_limit.min->text + " is above max " + right_limit.max->text;
  const auto is_admitted = [&](const tempo::FieldValue& value) {
    return may_admit(right_limit, value);
  };
  if (!left_limit.allowed.empty() && std::ranges::none_of(left_limit.allowed, is_admitted))
    return "every value in allowed is refused";
  return std::string();
}

std::string name_of_limit(const PlacedLimit& placed) {
  if (placed.rule == nullptr) return "a limit under retention";
  return "a limit of rule " + in_quotes(placed.rule->name);
}

// Objects if no value meets both this limit and a peer. Later peers are skipped, so that each pair
// is reported once. Peers in another mode are skipped too, because a user may be trying out a new
// limit in audit beside the enforced one that it will replace.
std::optional<Objection> contradicts_another(const PlacedLimit& placed, Peers peers) {
  for (const PlacedLimit* peer : peers) {
    const bool share_files =
        checks_files_of(placed.rule, peer->rule) || checks_files_of(peer->rule, placed.rule);
    const bool is_peer_later = placed.location.node.position() < peer->location.node.position();
    if (is_peer_later || !share_files || placed.mode() != peer->mode() ||
        !may_apply_together(placed.limit, peer->limit))
      continue;
    std::string conflict = contradiction(placed, *peer, peers);
    if (conflict.empty()) conflict = contradiction(*peer, placed, peers);
    if (conflict.empty()) continue;
    const bool contradicts_itself = peer == &placed;
    if (contradicts_itself)
      return Objection{.message = "no value meets this limit: " + conflict,
                       .hint = "correct one of its keys"};
    return Objection{
        .message = "no value meets both this limit and " + name_of_limit(*peer) + ": " + conflict,
        .hint =
            "a value must meet every limit that applies, so narrow one of them with "
            "tenants, except or namespaces"};
  }
  return std::nullopt;
}

// Objects if a peer has a stricter bound wherever this limit applies. For example, max 50MB for one
// tenant has no effect beside max 10MB for all, unless it is marked as an exception.
std::optional<Objection> is_overruled(const PlacedLimit& placed, Peers peers) {
  for (const auto& [key, bound] : {std::pair("min", &Limit::min), std::pair("max", &Limit::max)})
    for (const PlacedLimit* peer : peers) {
      // A peer with an end date overrules this limit only until that date.
      if (peer->limit.until) continue;
      const bool is_peer_stricter =
          is_stricter(peer->limit, placed.limit, bound) && peer->mode() >= placed.mode();
      if (!is_peer_stricter) continue;
      const bool peer_always_applies =
          surrounds(*peer, placed) && !may_be_replaced_within(*peer, bound, placed, peers);
      if (!peer_always_applies) continue;
      return Objection{.message = std::string(key) + ' ' + (placed.limit.*bound)->text +
                                  " never applies, because " + name_of_limit(*peer) + " has " +
                                  key + ' ' + (peer->limit.*bound)->text,
                       .hint =
                           "to replace that bound for some tenants or namespaces, write this limit "
                           "beside it, with exception: true"};
    }
  return std::nullopt;
}

// Returns whether two exceptions of one rule may apply together, and neither replaces the other.
bool are_coexisting_exceptions(const PlacedLimit& left, const PlacedLimit& right) {
  return left.limit.is_exception && right.limit.is_exception && left.rule == right.rule &&
         may_apply_together(left.limit, right.limit) &&
         !takes_precedence(left.limit, right.limit) && !takes_precedence(right.limit, left.limit);
}

// Returns the exception's tenants that `peer` may cover too. For an exception that names no
// tenants, returns such namespaces instead.
Globs names_shared_with(const Limit& exception, const Limit& peer) {
  const bool names_tenants = !exception.tenants.empty();
  const Globs& peer_names = names_tenants ? peer.tenants : peer.namespaces;
  Globs shared = names_tenants ? exception.tenants : exception.namespaces;
  std::erase_if(shared, [&](const std::string& glob) { return !may_overlap({glob}, peer_names); });
  return shared;
}

// Objects if a tenant or a namespace of this exception may also be in a stricter exception. Both
// then apply, so the stricter bound wins.
std::optional<Objection> yields_to_another_exception(const PlacedLimit& placed, Peers peers) {
  for (const auto& [key, bound] : {std::pair("min", &Limit::min), std::pair("max", &Limit::max)})
    for (const PlacedLimit* peer : peers) {
      if (peer->mode() < placed.mode() || !is_stricter(peer->limit, placed.limit, bound) ||
          !are_coexisting_exceptions(placed, *peer))
        continue;
      const Globs shared = names_shared_with(placed.limit, peer->limit);
      return Objection{.message = first_few(shared, max_listed_names) +
                                  " can also be in an exception with " + key + ' ' +
                                  (peer->limit.*bound)->text + ", which wins over " + key + ' ' +
                                  (placed.limit.*bound)->text,
                       .hint = "list each name in one exception only"};
    }
  return std::nullopt;
}

// Objects if a stored value that breaks the limit could never be corrected. If the rule makes the
// field immutable, the only correction is to remove the tenant's entry from Tempo's overrides file
// and add it again. A rule can forbid that removal in two ways: it can require the wildcard entry
// "*", or its `deleteProtection` can keep the last entry of the file.
std::optional<Objection> traps_a_stored_value(const PlacedLimit& placed) {
  if (placed.rule == nullptr || placed.mode() != Mode::enforce) return std::nullopt;
  const TextRule& rule = *placed.rule;
  const bool is_immutable =
      std::ranges::any_of(rule.changes.immutable, [&](const std::string& path) {
        return is_at_or_below(placed.limit.path, path) || is_at_or_below(path, placed.limit.path);
      });
  if (!is_immutable) return std::nullopt;
  const bool applies_to_wildcard = is_under_limit(/*tenant=*/"*", placed.limit);
  const bool keeps_wildcard =
      applies_to_wildcard && rule.names.wildcard == WildcardTenant::required;
  if (!keeps_wildcard && !keeps_last_entry(rule)) return std::nullopt;
  return Objection{
      .message = std::string("a stored value that breaks this limit cannot be corrected: the "
                             "field is immutable, and ") +
                 (keeps_wildcard ? "the entry \"*\" is required"
                                 : "deleteProtection keeps the last entry"),
      .hint = keeps_wildcard ? "narrow the limit with tenants, or take the field out of immutable"
                             : "add changes.removalAnnotation"};
}

// Objects to an exception that replaces no bound of any peer.
std::optional<Objection> replaces_nothing(const PlacedLimit& placed, Peers peers) {
  const auto is_replaced = [&](const PlacedLimit* general) {
    return replaces(placed, *general, &Limit::min) || replaces(placed, *general, &Limit::max);
  };
  if (!placed.limit.is_exception || std::ranges::any_of(peers, is_replaced)) return std::nullopt;
  return Objection{
      .message = "this exception replaces no limit in this list",
      .hint =
          "add the general limit beside it, in the same mode and without an except for "
          "these tenants"};
}

// Objects if other settings of the policy rule out all of the limit's namespaces or tenants.
std::optional<Objection> reaches_nobody(const PlacedLimit& placed, const Exemptions& exempt) {
  const Limit& limit = placed.limit;
  const auto because = [](const std::string& why) {
    return Objection{.message = "this limit never applies, because " + why,
                     .hint = "correct it, or remove it"};
  };
  if (!limit.namespaces.empty() && !exempt.namespaces.empty() &&
      includes(exempt.namespaces, limit.namespaces))
    return because("its namespaces are exempt");
  if (placed.rule == nullptr) return std::nullopt;
  if (!may_overlap(placed.rule->filter.namespaces, limit.namespaces))
    return because("its rule is for other namespaces");
  const TenantNameRules& names = placed.rule->names;
  if (!limit.tenants.empty() && (!may_overlap(names.allow, limit.tenants) ||
                                 (!names.deny.empty() && includes(names.deny, limit.tenants))))
    return because("tenantIds refuses all of its tenants");
  return std::nullopt;
}

// Objects to a useless key: a demand on the value of a forbidden field, or `max: 0` on a field
// where 0 means "no limit".
std::optional<Objection> has_useless_key(const Limit& limit) {
  if (limit.forbidden && (limit.min || limit.max || !limit.allowed.empty() || limit.pattern))
    return Objection{
        .message = "forbidden refuses every value, so the other keys of this limit never apply",
        .hint = "remove forbidden, or the other keys"};
  const ZeroMeans zero = zero_means(limit.path);
  const bool is_zero_unlimited =
      zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written;
  if (limit.max && number_in(*limit.max) == 0 && is_zero_unlimited)
    return Objection{.message = "no value meets max 0, because Tempo reads 0 here as no limit",
                     .hint = "write the highest value that you allow, or remove the limit"};
  return std::nullopt;
}

// One objection is enough, because the others often follow from it.
void warn_of_first_objection(const PlacedLimit& placed, Peers peers, const Model& model) {
  auto objection = reaches_nobody(placed, model.exempt);
  if (!objection) objection = has_useless_key(placed.limit);
  if (!objection) objection = replaces_nothing(placed, peers);
  if (!objection) objection = contradicts_another(placed, peers);
  if (!objection) objection = is_overruled(placed, peers);
  if (!objection) objection = yields_to_another_exception(placed, peers);
  if (!objection) objection = traps_a_stored_value(placed);
  if (objection)
    placed.location.warning(code::policy_no_effect, objection->message, objection->hint);
}

// A field is identified by its kind of file and its path in that file.
using RestrictedField = std::pair<TextFormat, std::string_view>;
using PeersByField = std::map<RestrictedField, std::vector<const PlacedLimit*>>;

// The limits under `retention` restrict the same value as a rule's limits on a tenant's retention.
RestrictedField field_restricted_by(const PlacedLimit& placed) {
  if (placed.rule == nullptr) return {TextFormat::overrides, retention_field};
  return {placed.rule->format, placed.limit.path};
}

// Groups the limits by their field. The size of a group is capped, because the work grows with the
// pairs in it. The limits on all tenants are added first, so that the cap drops narrower limits.
PeersByField group_into_peers(const std::vector<PlacedLimit>& placed_limits) {
  constexpr std::size_t max_peers = 200;
  PeersByField peers_by_field;
  const auto add_peer = [&](const PlacedLimit& placed) {
    auto& peers = peers_by_field[field_restricted_by(placed)];
    if (peers.size() < max_peers) peers.push_back(&placed);
  };
  for (const PlacedLimit& placed : placed_limits)
    if (placed.limit.tenants.empty()) add_peer(placed);
  for (const PlacedLimit& placed : placed_limits)
    if (!placed.limit.tenants.empty()) add_peer(placed);
  return peers_by_field;
}

}  // namespace

// `rules[i]` is where the policy file has the rule model.texts[i], and `retention[i]` is where it
// has the limit model.retention[i].
void warn_of_limit_conflicts(const Model& model, const std::vector<Location>& rules,
                             const std::vector<Location>& retention) {
  std::vector<PlacedLimit> placed_limits;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const std::vector<Location> items = items_under(rules[i], "limits");
    for (std::size_t j = 0; j < items.size(); ++j)
      placed_limits.push_back(
          {.limit = model.texts[i].limits[j], .rule = &model.texts[i], .location = items[j]});
  }
  for (std::size_t i = 0; i < retention.size(); ++i)
    placed_limits.push_back(
        {.limit = model.retention[i], .rule = nullptr, .location = retention[i]});

  PeersByField peers_by_field = group_into_peers(placed_limits);
  for (const PlacedLimit& placed : placed_limits) {
    // A plain limit that is off is meant to do nothing. An exception that is off is still checked,
    // because it seems to free its tenants from the general limit, and does not.
    if (placed.limit.mode == Mode::off && !placed.limit.is_exception) continue;
    warn_of_first_objection(placed, peers_by_field[field_restricted_by(placed)], model);
  }
}

}  // namespace tempo_admission::policy
