// A policy can raise a warning to an error. This file decides whether the webhook could then refuse
// a write, so that `policy test` does not ask a user for an impossible test. A refusal needs a rule
// that can report the warning and has the mode enforce.
#include "policy/testing/refusable_codes.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// The webhook never refuses for these findings. They depend on a pod as well as on the file, or are
// about the handling of the request itself.
constexpr std::array only_advised = {
    code::config_closed_port.code,         code::config_unexpanded_env.code,
    code::config_unkept_path.code,         code::config_unwritable_path.code,
    code::config_kafka_partitions.code,    code::configmap_not_read.code,
    code::service_malformed_metadata.code, code::service_would_patch.code,
    code::tenants_more_findings.code};

bool is_enforced(const Rule& rule) {
  return rule.mode == Mode::enforce;
}

// Returns whether the policy (`model`) enforces a rule for this kind of file. `texts` has its rules
// for files in ConfigMaps, and TextFormat::config stands for tempo.yaml.
bool enforces_format(const Model& model, TextFormat format) {
  return std::ranges::any_of(model.texts, [format](const TextRule& rule) {
    return rule.format == format && is_enforced(rule);
  });
}

// Returns whether the rule enforces a limit that can apply to the tenants' defaults in tempo.yaml.
bool enforces_limit_on_defaults(const TextRule& rule) {
  return is_enforced(rule) && std::ranges::any_of(rule.limits, [&](const Limit& limit) {
           return limit.mode == Mode::enforce &&
                  (rule.format == TextFormat::config || binds_defaults(limit));
         });
}

}  // namespace

// A code such as overrides/no-rate-limit starts with its "area", which tells what kind of rule
// reports it. Any area that is not named below gives false: such codes come only from the commands
// `check` and `scan`, or from loading the policy.
bool can_refuse_if_raised(const FindingInfo& warning, const Model& model) {
  if (is_one_of(warning.code, only_advised)) return false;
  if (warning.code == code::configmap_defaults_above_limit.code)
    return std::ranges::any_of(model.texts, enforces_limit_on_defaults);
  const std::string_view area = warning.code.substr(0, warning.code.find('/'));
  // The area "change" is about updates that lose traces, for which the policy has a separate mode.
  if (area == "change") return model.loss_mode == Mode::enforce;
  if (area == "config" || warning.code == code::configmap_plaintext_credential.code)
    return enforces_format(model, TextFormat::config);
  if (area == "declared") return enforces_format(model, TextFormat::declared_tenants);
  if (is_one_of(area, {"annotation", "service"}))
    return std::ranges::any_of(model.services, is_enforced);
  return is_one_of(area, {"configmap", "overrides", "tempo", "tenants"}) &&
         enforces_format(model, TextFormat::overrides);
}

}  // namespace tempo_admission::policy
