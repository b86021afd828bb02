#include "policy/testing/refusable_codes.hpp"

#include <algorithm>
#include <optional>
#include <string_view>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

bool is_enforced(const Rule& rule) {
  return rule.mode == Mode::enforce;
}

// Returns whether the policy enforces a rule for this kind of file. `texts` has its rules for files
// in ConfigMaps, and TextFormat::config stands for tempo.yaml.
bool enforces_rule_for_file_format(const Model& model, TextFormat format) {
  return std::ranges::any_of(model.texts, [format](const TextRule& rule) {
    return rule.format == format && is_enforced(rule);
  });
}

bool enforces_rule_for_api_group(std::string_view group, const Model& model) {
  return std::ranges::any_of(model.rollouts, [group](const RolloutRule& rule) {
    return rule.group == group && rule.mode == Mode::enforce;
  });
}

// Implements can_refuse_write_if_raised_to_error() for the codes whose prefix does not show which
// kind of rule reports them. Returns nullopt for all other codes.
std::optional<bool> can_refuse_code_with_ambiguous_prefix(std::string_view finding_code,
                                                          const Model& model) {
  if (is_one_of(finding_code,
                {code::manifest_version_differs.code, code::manifest_leaves_policy.code}))
    return enforces_rule_for_api_group(workload_group, model);
  if (finding_code == code::manifest_tenant_name.code)
    return enforces_rule_for_api_group(operator_group, model);
  return std::nullopt;
}

}  // namespace

// A code such as overrides/no-rate-limit starts with its "area", which shows what kind of rule
// reports it. For areas that are not listed here, the webhook reports a warning only as advice, or
// not at all.
bool can_refuse_write_if_raised_to_error(const FindingInfo& warning, const Model& model) {
  if (warning.is_only_advice) return false;
  if (const auto answer = can_refuse_code_with_ambiguous_prefix(warning.code, model))
    return *answer;
  const std::string_view area = warning.code.substr(0, warning.code.find('/'));
  // The area "change" is about updates that lose traces, for which the policy has a separate mode.
  if (area == "change") return model.loss_mode == Mode::enforce;
  if (area == "config" || warning.code == code::configmap_plaintext_credential.code)
    return enforces_rule_for_file_format(model, TextFormat::config);
  if (area == "declared") return enforces_rule_for_file_format(model, TextFormat::declared_tenants);
  if (is_one_of(area, {"annotation", "service"}))
    return std::ranges::any_of(model.services, is_enforced);
  return is_one_of(area, {"configmap", "overrides", "tempo", "tenants"}) &&
         enforces_rule_for_file_format(model, TextFormat::overrides);
}

}  // namespace tempo_admission::policy
