#include "policy/judge/tenant_rules/kept_elsewhere.hpp"
#include "tempo_admission/base/words.hpp"

#include <algorithm>
#include <string>

#include "policy/judge/rules_for_both/config_beside.hpp"

namespace tempo_admission::policy {
namespace {

// True if the names of all lost tenants are known.
bool are_all_known(const ConfigMapUnderRule& config_map, const LostTenants& lost) {
  const Readings& before = config_map.readings.before;
  const auto hides_some = [&](const ConfigMapText& old) {
    const auto& judgement = config_map.read_stored(old);
    return !judgement.is_complete || judgement.hides_tenants;
  };
  const auto is_from_env = [&](std::string_view name) {
    return before.expands_variables() && name.find("${") != std::string_view::npos;
  };
  return !before.effort().is_spent() && std::ranges::none_of(lost.stored, hides_some) &&
         std::ranges::none_of(lost.names, is_from_env);
}

std::string_view any_of_them(const LostTenants& lost, bool are_known) {
  return are_known && !lost.names.empty() ? *lost.names.begin() : std::string_view();
}

std::optional<WayOfLeaving> look_into(const ConfigMapUnderRule& config_map,
                                      const ConfigMapText& other, const LostTenants& lost,
                                      bool are_known) {
  const auto& rule = config_map.rule;
  const auto any = any_of_them(lost, are_known);
  // What Tempo refused before may be corrected there.
  for (const auto& old : lost.stored)
    if (old.is_same(other) && may_hold_tenants(config_map.read_stored(old)))
      return kept_under(other.key, any, {}, rule);
  const auto& judgement = config_map.read_new(other);
  if (!judgement.tempo_accepts.value_or(protects_tenants(rule))) return std::nullopt;
  if (!judgement.is_complete) return kept_under(other.key, any, beyond_limits, rule);
  if (judgement.hides_tenants)
    return kept_under(other.key, any, "its tenants depend on the environment", rule);
  if (!are_known && !judgement.tenants.empty())
    return kept_under(other.key, {}, stored_unknown, rule);
  for (const auto& tenant : judgement.tenants)
    if (lost.names.contains(tenant.name)) return kept_under(other.key, tenant.name, {}, rule);
  return std::nullopt;
}

}  // namespace

std::optional<WayOfLeaving> find_elsewhere(const ConfigMapUnderRule& config_map,
                                           const LostTenants& lost) {
  const bool is_protected = protects_tenants(config_map.rule);
  const bool are_known = are_all_known(config_map, lost);
  Readings& after = config_map.readings.after;
  for (const auto& other : after.other_texts(with_twins(config_map.rule.keys))) {
    auto way = look_into(config_map, other, lost, are_known);
    if (way && (is_protected || !names_key(config_map, other.key))) return way;
  }
  if (!is_protected || !after.effort().is_spent()) return std::nullopt;
  return kept_under({}, any_of_them(lost, are_known), beyond_limits, config_map.rule);
}

WayOfLeaving kept_under(std::string_view key, std::string_view tenant, std::string_view doubt,
                        const TextRule& rule) {
  const std::string it = tenant.empty() ? "them" : "it";
  WayOfLeaving way;
  way.message = "rule " + in_quotes(rule.name) + " would no longer check " +
                (tenant.empty() ? "these tenants" : "tenant " + in_quotes(tenant)) + ", but " +
                (key.empty() ? "another key" : "key " + in_quotes(key)) +
                (doubt.empty() ? " still has " + it : " may have " + it + ": ") +
                std::string(doubt);
  way.hint = doubt.empty() ? "remove " + it + " there as well"
                           : "move " + (key.empty() ? "the other keys" : in_quotes(key)) +
                                 " to another ConfigMap";
  if (!key.empty()) way.allowed_by = "add " + in_quotes(key) + " to the rule's keys in the policy";
  return way;
}

}  // namespace tempo_admission::policy
