#include "policy/judge/kept_elsewhere.hpp"
#include "tempo_admission/base/words.hpp"

#include <algorithm>
#include <string>

#include "policy/judge/config_beside.hpp"

namespace tempo_admission::policy {
namespace {

class OtherKeys {
 public:
  OtherKeys(const ConfigMapUnderRule& config_map, const VersionsUnderRule& versions,
            const LostTenants& lost)
      : config_map_(config_map),
        versions_(versions),
        lost_(lost),
        is_protected_(protects_tenants(config_map.rule)),
        is_known_(are_names_known()) {}

  std::optional<WayOfLeaving> find() {
    const auto& rule = config_map_.rule;
    Readings& after = config_map_.readings.after;
    for (const auto& other : after.other_texts(with_twins(rule.keys))) {
      auto way = look_into(other);
      if (way && (is_protected_ || !names_key(config_map_, versions_.now, other.key))) return way;
    }
    if (!is_protected_ || !after.effort().is_spent()) return std::nullopt;
    return kept_under({}, any_tenant(), beyond_limits, rule);
  }

 private:
  [[nodiscard]] bool is_from_env(std::string_view name) const {
    return config_map_.readings.before.expands_variables() &&
           name.find("${") != std::string_view::npos;
  }

  [[nodiscard]] bool are_names_known() const {
    Readings& before = config_map_.readings.before;
    return !before.effort().is_spent() && std::ranges::none_of(lost_.stored, [&](const auto& old) {
      const auto& judgement = before.overrides(old, config_map_.rule, versions_.before);
      return !judgement.is_complete || judgement.hides_tenants;
    }) && std::ranges::none_of(lost_.names, [&](auto name) { return is_from_env(name); });
  }

  [[nodiscard]] std::string_view any_tenant() const {
    return is_known_ && !lost_.names.empty() ? *lost_.names.begin() : std::string_view();
  }

  // What Tempo refused before may be corrected there.
  [[nodiscard]] bool is_stored_file(const ConfigMapText& other) const {
    return std::ranges::any_of(lost_.stored, [&](const auto& old) {
      return old.is_same(other) &&
             config_map_.readings.before.may_hold_tenants(old, config_map_.rule, versions_.before);
    });
  }

  std::optional<WayOfLeaving> look_into(const ConfigMapText& other) {
    const auto& rule = config_map_.rule;
    if (is_stored_file(other)) return kept_under(other.key, any_tenant(), {}, rule);
    const auto& judgement = config_map_.readings.after.overrides(other, rule, versions_.now);
    const bool may_be_read = judgement.tempo_accepts.value_or(is_protected_);
    if (!may_be_read) return std::nullopt;
    if (!judgement.is_complete) return kept_under(other.key, any_tenant(), beyond_limits, rule);
    if (judgement.hides_tenants)
      return kept_under(other.key, any_tenant(), "its tenants depend on the environment", rule);
    if (!is_known_ && !judgement.tenants.empty())
      return kept_under(other.key, {}, stored_unknown, rule);
    for (const auto& tenant : judgement.tenants)
      if (lost_.names.contains(tenant.name)) return kept_under(other.key, tenant.name, {}, rule);
    return std::nullopt;
  }

  const ConfigMapUnderRule& config_map_;
  const VersionsUnderRule& versions_;
  const LostTenants& lost_;
  bool is_protected_;
  bool is_known_;  // the names of all that are lost
};

}  // namespace

std::optional<WayOfLeaving> find_elsewhere(const ConfigMapUnderRule& config_map,
                                           const VersionsUnderRule& versions,
                                           const LostTenants& lost) {
  return OtherKeys(config_map, versions, lost).find();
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
