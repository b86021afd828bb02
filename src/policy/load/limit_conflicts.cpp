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
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {
namespace {

// Each limit is compared with this many on its path, the widest first, which bounds the work.
constexpr std::size_t max_compared_limits = 200;

struct PlacedLimit {
  const Limit& limit;
  const TextRule* rule;  // null for one of `retention`
  Location location;

  [[nodiscard]] Mode mode() const {
    return rule == nullptr ? limit.mode : under_ceiling(limit.mode, rule->mode);
  }
};

using Peers = std::span<const PlacedLimit* const>;

// Why a limit does not do what it seems to say.
struct Objection {
  std::string message;
  std::string hint;
};

bool has_requirements_of(const ObjectFilter& inner, const ObjectFilter& outer) {
  return std::ranges::all_of(outer.selector.requirements, [&](const auto& wanted) {
    return std::ranges::count(inner.selector.requirements, wanted) > 0;
  });
}

// True only if `outer` checks every file that `inner` does. Null stands for `retention`, which
// holds under every rule.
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

bool excepts_all_of(const Limit& limit, const Globs& tenants) {
  return !limit.except.empty() && includes(limit.except, tenants);
}

bool may_meet(const Limit& one, const Limit& other) {
  return may_overlap(one.tenants, other.tenants) && may_overlap(one.namespaces, other.namespaces) &&
         !excepts_all_of(one, other.tenants) && !excepts_all_of(other, one.tenants);
}

// True only if `outer` applies wherever `inner` does.
bool surrounds(const PlacedLimit& outer, const PlacedLimit& inner) {
  const Globs& except = outer.limit.except;
  const bool excepts_no_more = except.empty() || !may_overlap(except, inner.limit.tenants) ||
                               excepts_all_of(inner.limit, except);
  return checks_files_of(outer.rule, inner.rule) && excepts_no_more &&
         includes(outer.limit.tenants, inner.limit.tenants) &&
         includes(outer.limit.namespaces, inner.limit.namespaces);
}

bool replaces(const PlacedLimit& exception, const PlacedLimit& general, Bound bound) {
  return exception.rule == general.rule && exception.limit.*bound && general.limit.*bound &&
         may_replace(exception.limit, general.limit) && may_meet(exception.limit, general.limit);
}

// Whether the bound of `general` may be lifted where `other` applies.
bool may_be_lifted(const PlacedLimit& general, Bound bound, const PlacedLimit& other, Peers peers) {
  const auto lifts = [&](const PlacedLimit* exception) {
    return replaces(*exception, general, bound) && may_meet(exception->limit, other.limit);
  };
  return lifts(&other) || std::ranges::any_of(peers, lifts);
}

bool is_list(const tempo::FieldValue& value) {
  return std::holds_alternative<std::vector<std::string>>(value.value);
}

// Whether the limit can admit a value that another one lists as allowed.
bool may_admit(const Limit& limit, const tempo::FieldValue& value) {
  const auto is_it = [&](const tempo::FieldValue& one) { return compare(one, value) == 0; };
  const auto* text = std::get_if<std::string>(&value.value);
  if (limit.pattern && text != nullptr && !re2::RE2::FullMatch(*text, *limit.pattern)) return false;
  if (!limit.allowed.empty() && std::ranges::none_of(limit.allowed, is_it)) return false;
  const bool may_be_special = number_in(value) == 0 || is_list(value);
  return may_be_special || (!(limit.min && compare(value, *limit.min) < 0) &&
                            !(limit.max && compare(value, *limit.max) > 0));
}

// How `one` rules out every value of `other`; empty if it does not. Both may be the same limit.
std::string contradiction(const PlacedLimit& one, const PlacedLimit& other, Peers peers) {
  const Limit& a = one.limit;
  const Limit& b = other.limit;
  if (a.required && b.forbidden) return "the field is both required and forbidden";
  if (a.min && b.max && compare(*a.min, *b.max) > 0 &&
      !may_be_lifted(one, &Limit::min, other, peers) &&
      !may_be_lifted(other, &Limit::max, one, peers))
    return "min " + a.min->text + " is above max " + b.max->text;
  const auto is_admitted = [&](const tempo::FieldValue& value) { return may_admit(b, value); };
  if (!a.allowed.empty() && std::ranges::none_of(a.allowed, is_admitted))
    return "every value in allowed is refused";
  return {};
}

std::string name_of_limit(const PlacedLimit& placed) {
  if (placed.rule == nullptr) return "a limit under retention";
  return "a limit of rule " + in_quotes(placed.rule->name);
}

// Of two limits that contradict each other, the later one is reported. A limit in a lower mode may
// be on trial to replace the other.
std::optional<Objection> contradicts_another(const PlacedLimit& own, Peers peers) {
  for (const PlacedLimit* other : peers) {
    const bool share_files =
        checks_files_of(own.rule, other->rule) || checks_files_of(other->rule, own.rule);
    if (own.location.node.position() < other->location.node.position() || !share_files ||
        own.mode() != other->mode() || !may_meet(own.limit, other->limit))
      continue;
    std::string how = contradiction(own, *other, peers);
    if (how.empty()) how = contradiction(*other, own, peers);
    if (how.empty()) continue;
    if (other == &own)
      return Objection{"no value meets this limit: " + how, "correct one of its keys"};
    return Objection{"no value meets both this limit and " + name_of_limit(*other) + ": " + how,
                     "a value must meet every limit that applies, so narrow one of them with "
                     "tenants, except or namespaces"};
  }
  return std::nullopt;
}

// A dated exception overrules nothing, because it ends.
std::optional<Objection> is_overruled(const PlacedLimit& own, Peers peers) {
  for (const auto& [key, bound] : {std::pair("min", &Limit::min), std::pair("max", &Limit::max)})
    for (const PlacedLimit* other : peers) {
      if (other->limit.until || !is_stricter(other->limit, own.limit, bound) ||
          other->mode() < own.mode() || !surrounds(*other, own) ||
          may_be_lifted(*other, bound, own, peers))
        continue;
      return Objection{std::string(key) + ' ' + (own.limit.*bound)->text +
                           " never applies, because " + name_of_limit(*other) + " has " + key +
                           ' ' + (other->limit.*bound)->text,
                       "to replace that bound for some tenants or namespaces, write this limit "
                       "beside it, with exception: true"};
    }
  return std::nullopt;
}

bool are_rival_exceptions(const PlacedLimit& one, const PlacedLimit& other) {
  return one.limit.is_exception && other.limit.is_exception && one.rule == other.rule &&
         may_meet(one.limit, other.limit) && !may_replace(one.limit, other.limit) &&
         !may_replace(other.limit, one.limit);
}

std::optional<Objection> yields_to_another_exception(const PlacedLimit& own, Peers peers) {
  for (const auto& [key, bound] : {std::pair("min", &Limit::min), std::pair("max", &Limit::max)})
    for (const PlacedLimit* other : peers) {
      if (other->mode() < own.mode() || !is_stricter(other->limit, own.limit, bound) ||
          !are_rival_exceptions(own, *other))
        continue;
      const auto names = own.limit.tenants.empty() ? &Limit::namespaces : &Limit::tenants;
      Globs shared = own.limit.*names;
      std::erase_if(shared, [&](const std::string& glob) {
        return !may_overlap({glob}, other->limit.*names);
      });
      return Objection{first_few(shared, shown_names) + " can also be in an exception with " + key +
                           ' ' + (other->limit.*bound)->text + ", which wins over " + key + ' ' +
                           (own.limit.*bound)->text,
                       "list each name in one exception only"};
    }
  return std::nullopt;
}

// The only way to correct an immutable value is to remove its entry.
std::optional<Objection> traps_a_stored_value(const PlacedLimit& own) {
  if (own.rule == nullptr || own.mode() != Mode::enforce) return std::nullopt;
  const TextRule& rule = *own.rule;
  const bool is_immutable =
      std::ranges::any_of(rule.changes.immutable, [&](const std::string& path) {
        return is_at_or_below(own.limit.path, path) || is_at_or_below(path, own.limit.path);
      });
  const bool keeps_wildcard =
      rule.names.wildcard == WildcardTenant::required && is_under_limit("*", own.limit);
  if (!is_immutable || !(keeps_wildcard || keeps_last_entry(rule))) return std::nullopt;
  return Objection{std::string("a stored value that breaks this limit cannot be corrected: the "
                               "field is immutable, and ") +
                       (keeps_wildcard ? "the entry \"*\" is required"
                                       : "deleteProtection keeps the last entry"),
                   keeps_wildcard
                       ? "narrow the limit with tenants, or take the field out of immutable"
                       : "add changes.removalAnnotation"};
}

std::optional<Objection> replaces_nothing(const PlacedLimit& own, Peers peers) {
  const auto is_replaced = [&](const PlacedLimit* general) {
    return replaces(own, *general, &Limit::min) || replaces(own, *general, &Limit::max);
  };
  if (!own.limit.is_exception || std::ranges::any_of(peers, is_replaced)) return std::nullopt;
  return Objection{"this exception replaces no limit in this list",
                   "add the general limit beside it, in the same mode and without an except for "
                   "these tenants"};
}

std::optional<Objection> reaches_nobody(const PlacedLimit& own, const Exemptions& exempt) {
  const Limit& limit = own.limit;
  const auto because = [](const std::string& why) {
    return Objection{"this limit never applies, because " + why, "correct it, or remove it"};
  };
  if (!limit.namespaces.empty() && !exempt.namespaces.empty() &&
      includes(exempt.namespaces, limit.namespaces))
    return because("its namespaces are exempt");
  if (own.rule == nullptr) return std::nullopt;
  if (!may_overlap(own.rule->filter.namespaces, limit.namespaces))
    return because("its rule is for other namespaces");
  const TenantNameRules& names = own.rule->names;
  if (!limit.tenants.empty() && (!may_overlap(names.allow, limit.tenants) ||
                                 (!names.deny.empty() && includes(names.deny, limit.tenants))))
    return because("tenantIds refuses all of its tenants");
  return std::nullopt;
}

std::optional<Objection> has_idle_key(const Limit& limit) {
  if (limit.forbidden && (limit.min || limit.max || !limit.allowed.empty() || limit.pattern))
    return Objection{"forbidden refuses every value, so the other keys of this limit never apply",
                     "remove forbidden, or the other keys"};
  const ZeroMeans zero = zero_means(limit.path);
  if (limit.max && number_in(*limit.max) == 0 &&
      (zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written))
    return Objection{"no value meets max 0, because Tempo reads 0 here as no limit",
                     "write the highest value that you allow, or remove the limit"};
  return std::nullopt;
}

// One objection is enough, because the others often follow from it.
void warn_of_first_objection(const PlacedLimit& own, Peers peers, const Model& model) {
  auto objection = reaches_nobody(own, model.exempt);
  if (!objection) objection = has_idle_key(own.limit);
  if (!objection) objection = replaces_nothing(own, peers);
  if (!objection) objection = contradicts_another(own, peers);
  if (!objection) objection = is_overruled(own, peers);
  if (!objection) objection = yields_to_another_exception(own, peers);
  if (!objection) objection = traps_a_stored_value(own);
  if (objection) own.location.warning(code::policy_no_effect, objection->message, objection->hint);
}

// The limits under `retention` bound the same value as those on a tenant's own retention.
std::pair<TextFormat, std::string_view> bounded_by(const PlacedLimit& placed) {
  if (placed.rule == nullptr) return {TextFormat::overrides, retention_field};
  return {placed.rule->format, placed.limit.path};
}

}  // namespace

void warn_of_limit_conflicts(const Model& model, const std::vector<Location>& rules,
                             const std::vector<Location>& retention) {
  std::vector<PlacedLimit> all;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const std::vector<Location> items = items_under(rules[i], "limits");
    for (std::size_t j = 0; j < items.size(); ++j)
      all.push_back({model.texts[i].limits[j], &model.texts[i], items[j]});
  }
  for (std::size_t i = 0; i < retention.size(); ++i)
    all.push_back({model.retention[i], nullptr, retention[i]});

  std::map<std::pair<TextFormat, std::string_view>, std::vector<const PlacedLimit*>> peers;
  for (const bool is_wide : {true, false})
    for (const PlacedLimit& one : all) {
      auto& on_path = peers[bounded_by(one)];
      if (one.limit.tenants.empty() == is_wide && on_path.size() < max_compared_limits)
        on_path.push_back(&one);
    }
  for (const PlacedLimit& one : all)
    if (one.limit.mode != Mode::off || one.limit.is_exception)
      warn_of_first_objection(one, peers[bounded_by(one)], model);
}

}  // namespace tempo_admission::policy
