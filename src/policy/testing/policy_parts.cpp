// `policy test` tells a user which parts of a policy no test covers: it removes a part, and sees
// whether any test notices. This file splits a policy into such parts. A part is a rule, an
// annotation or the max of a limit, for example.
//
// A Model holds the rules of a policy: `services` has those for Services, and `texts` those for
// files in ConfigMaps. The "preset" is the built-in policy that the user's policy extends.
#include "tempo_admission/policy/policy_parts.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <functional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/load/weakening.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/model/value_template.hpp"
#include "policy/testing/refusable_codes.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

// Resets the setting to its default, which is off. Returns whether it was on.
template <class Setting>
bool turn_off(Setting& setting) {
  return std::exchange(setting, Setting()) != Setting();
}

// A protection is a key of a rule that makes the rule refuse something, such as `maxTenants`.
struct Protection {
  const char* key;
  const FindingInfo* finding_info;      // The rule refuses with this finding.
  bool (*remove_from)(TextRule& rule);  // Returns whether the rule had the key.
};

// The test tests/functional/policy/test_every_key.py fails if a key of the policy is missing here.
constexpr auto protections = std::to_array<Protection>({
    {.key = "tenantIds.charset",
     .finding_info = &code::tenants_name_charset,
     .remove_from = [](TextRule& rule) { return turn_off(rule.names.charset); }},
    {.key = "tenantIds.minLength",
     .finding_info = &code::tenants_name_length,
     .remove_from = [](TextRule& rule) { return turn_off(rule.names.min_length); }},
    {.key = "tenantIds.maxLength",
     .finding_info = &code::tenants_name_length,
     .remove_from = [](TextRule& rule) { return turn_off(rule.names.max_length); }},
    {.key = "tenantIds.pattern",
     .finding_info = &code::tenants_name_pattern,
     .remove_from = [](TextRule& rule) { return turn_off(rule.names.pattern); }},
    {.key = "tenantIds.reserved",
     .finding_info = &code::tenants_name_reserved,
     .remove_from = [](TextRule& rule) { return turn_off(rule.names.reserved); }},
    {.key = "tenantIds.deny",
     .finding_info = &code::tenants_name_denied,
     .remove_from = [](TextRule& rule) { return turn_off(rule.names.deny); }},
    {.key = "tenantIds.wildcard",
     .finding_info = &code::tenants_wildcard_required,
     .remove_from =
         [](TextRule& rule) {
           return rule.names.wildcard == WildcardTenant::required && turn_off(rule.names.wildcard);
         }},
    {.key = "tenantIds.wildcard",
     .finding_info = &code::tenants_wildcard_forbidden,
     .remove_from =
         [](TextRule& rule) {
           return rule.names.wildcard == WildcardTenant::forbidden && turn_off(rule.names.wildcard);
         }},
    {.key = "maxTenants",
     .finding_info = &code::tenants_too_many,
     .remove_from = [](TextRule& rule) { return turn_off(rule.max_tenants); }},
    {.key = "changes.removalAnnotation",
     .finding_info = &code::tenants_removed,
     .remove_from = [](TextRule& rule) { return turn_off(rule.changes.removal_annotation); }},
    {.key = "deleteProtection",
     .finding_info = &code::tenants_delete_protected,
     .remove_from = [](TextRule& rule) { return turn_off(rule.delete_protection); }},
    {.key = "declared.secretNamespaces",
     .finding_info = &code::declared_secret_namespace,
     .remove_from = [](TextRule& rule) { return turn_off(rule.declared.secret_namespaces); }},
    {.key = "declared.requireExpiration",
     .finding_info = &code::declared_missing_expiration,
     .remove_from = [](TextRule& rule) { return turn_off(rule.declared.require_expiration); }},
    {.key = "declared.maxLifetimeDays",
     .finding_info = &code::declared_expiration_too_far,
     .remove_from = [](TextRule& rule) { return turn_off(rule.declared.max_lifetime); }},
    {.key = "tenantIds.allow",
     .finding_info = &code::tenants_name_not_allowed,
     .remove_from =
         [](TextRule& rule) {
           rule.names.allow_by_namespace.clear();
           return turn_off(rule.names.allow);
         }},
    {.key = "allowedChangers",
     .finding_info = &code::tenants_changer_not_allowed,
     .remove_from =
         [](TextRule& rule) { return !std::exchange(rule.allowed_changers, Users()).empty(); }},
});

// Returns whether this Limit represents a rule's `allowedFields`. That list is stored as a Limit
// with no path and no other constraints.
bool is_allowed_fields_limit(const Limit& limit) {
  return !limit.allowed_fields.empty();
}

// Returns a name such as "ingestion.rate_limit_bytes above 50MB, for shop". `refusal` describes one
// constraint of the limit, and `refusal.what` is the refused value, such as "above 50MB".
std::string describe_limit_constraint(const Limit& limit, const Refusal& refusal) {
  if (is_allowed_fields_limit(limit)) return "allowedFields";
  return limit.path + ' ' + refusal.what + describe_scope_and_expiry(limit) +
         (limit.namespaces.empty() ? "" : ", in " + first_few(limit.namespaces, max_listed_names));
}

// Removes one constraint, such as `max`, from one limit. `finding_code` is the code that the
// constraint reports, and `written_at` is the limit's position in the policy file. Several items of
// `limits` can match: if the field's path differs between versions of Tempo, the limit is copied
// for each path.
void remove_constraint_from_limit(std::string_view finding_code, Position written_at,
                                  std::vector<Limit>& limits) {
  for (Limit& limit : limits) {
    if (limit.written_at != written_at) continue;
    if (is_allowed_fields_limit(limit)) limit.allowed_fields.clear();
    for (const Demand& demand : limit_demands)
      if (demand.breach->code == finding_code) demand.remove_from(limit);
  }
}

void remove_item(auto& list, std::size_t index) {
  list.erase(list.begin() + static_cast<std::ptrdiff_t>(index));
}

// Returns whether a Service can still lack an annotation after the rule has patched it. Only then
// can a test show that the rule's `required` refuses a Service.
bool can_patched_service_lack_annotation(const ServiceRule& rule) {
  // A template has no value if it uses a missing label, or the name of a Service with generateName.
  const auto may_have_no_value = [](const AnnotationRule& annotation) {
    using enum ValueTemplate::Piece::Kind;
    const auto* value = std::get_if<ValueTemplate>(&annotation.value);
    return value != nullptr && std::ranges::any_of(value->pieces, [](const auto& piece) {
             return piece.kind == label || piece.kind == name;
           });
  };
  const bool skips_some_writes = !covers(rule.filter, kube::Operation::create) ||
                                 !covers(rule.filter, kube::Operation::update);
  return skips_some_writes || std::ranges::any_of(rule.annotations, may_have_no_value);
}

bool have_same_value(const AnnotationRule& left, const AnnotationRule& right) {
  const auto* left_value = std::get_if<ValueTemplate>(&left.value);
  const auto* right_value = std::get_if<ValueTemplate>(&right.value);
  return left_value != nullptr && right_value != nullptr &&
         left_value->pieces == right_value->pieces;
}

// Returns whether the rule's `operations` leave out every request that could have this finding.
bool is_finding_excluded_by_rule_operations(const TextRule& rule, const FindingInfo& finding_info) {
  const auto is_left_out = [&](const Refusal& refusal) {
    return refusal.finding->code == finding_info.code &&
           compute_weakening_by_skipped_operations(refusal.operations, rule.filter).ceiling ==
               Mode::off;
  };
  return std::ranges::any_of(refusals_of_names(rule), is_left_out) ||
         std::ranges::any_of(refusals_of_tenant_changes(rule), is_left_out);
}

// Splits a policy into the parts that tests should cover, such as rules and limits. Each part comes
// with a function that removes it from the policy.
//
// Parts whose mode is `off` are left out. A "ceiling" is the highest mode allowed, as when a
// namespace lowers all rules to `warn`.
class PolicyPartCollector {
 public:
  PolicyPartCollector(const Policy& policy, const Model& preset, std::chrono::sys_seconds now)
      : policy_(policy), preset_(preset), now_(now) {}

  std::vector<PolicyPart> collect_parts() && {
    Mode strictest_service_mode = Mode::off;
    for (std::size_t i = 0; i < model_.services.size(); ++i) {
      collect_parts_of_service_rule(i);
      strictest_service_mode = std::max(strictest_service_mode, mode_of(model_.services[i]));
    }
    for (std::size_t i = 0; i < model_.common_annotations.size(); ++i)
      add_part("commonAnnotations: " + model_.common_annotations[i].key, strictest_service_mode,
               [i](Model& model) { remove_item(model.common_annotations, i); });
    for (std::size_t i = 0; i < model_.texts.size(); ++i) collect_parts_of_file_rule(i);
    add_limits("", Mode::enforce, /*filter=*/nullptr, model_.retention,
               [](Model& model) -> auto& { return model.retention; });
    collect_warnings_raised_to_errors();
    return std::move(parts_);
  }

 private:
  // Adds a part of the policy, unless its mode is `off`. In the mode `enforce`, the part counts as
  // covered only if some test fails without it. In other modes, it is enough that a test's findings
  // or matching rules change.
  void add_part(std::string name, Mode mode, std::function<void(Model&)> remove) {
    if (mode == Mode::off) return;
    parts_.push_back({.name = std::move(name),
                      .remove = std::move(remove),
                      .can_fail_test = mode == Mode::enforce});
  }

  // Adds a whole rule, which counts as covered as soon as it matches some test's object.
  void add_rule_covered_by_any_matching_test(std::string name, Mode mode,
                                             std::function<void(Model&)> remove) {
    if (mode == Mode::off) return;
    parts_.push_back(
        {.name = std::move(name), .remove = std::move(remove), .can_fail_test = false});
  }

  // Returns the strictest mode that the rule has in any of its namespaces.
  [[nodiscard]] Mode mode_of(const Rule& rule) const {
    return under_ceiling(rule.mode, max_mode_in_any_namespace(policy_, rule.filter.namespaces));
  }

  // Returns the rule's mode for one finding, which a severity or a suppression may lower.
  [[nodiscard]] Mode mode_of(const Rule& rule, const FindingInfo& finding_info) const {
    const Refusal refusal{.finding = &finding_info, .what = "", .operations = {}};
    const RefusalScope scope{.namespaces = rule.filter.namespaces};
    return under_ceiling(mode_of(rule),
                         find_settings_that_weaken_refusal(refusal, scope, model_, now_).ceiling);
  }

  [[nodiscard]] Mode effective_mode_for_finding(const TextRule& rule,
                                                const FindingInfo& finding_info) const {
    return is_finding_excluded_by_rule_operations(rule, finding_info) ? Mode::off
                                                                      : mode_of(rule, finding_info);
  }

  // Adds the parts of a rule for Services that tests should cover: each annotation, `exact` (which
  // refuses other values) and `required` (which refuses a missing annotation). A rule that the
  // built-in preset lacks is also added as a whole.
  void collect_parts_of_service_rule(std::size_t rule_index) {
    const ServiceRule& rule = model_.services[rule_index];
    const std::string name = "services/" + rule.name;
    const auto preset_rule = std::ranges::find(preset_.services, rule.name, &Rule::name);
    const bool is_new_rule = preset_rule == preset_.services.end();
    if (is_new_rule)
      add_rule_covered_by_any_matching_test(name, mode_of(rule), [rule_index](Model& model) {
        model.services[rule_index].mode = Mode::off;
      });
    const std::size_t first_part = parts_.size();
    add_annotations(name, rule_index,
                    is_new_rule ? std::vector<AnnotationRule>() : preset_rule->annotations);
    if (rule.is_exact)
      add_part(name + ": exact", mode_of(rule, code::service_different_value),
               [rule_index](Model& model) { model.services[rule_index].is_exact = false; });
    if (rule.required && can_patched_service_lack_annotation(rule))
      add_part(name + ": required", mode_of(rule, code::service_missing_annotation),
               [rule_index](Model& model) { model.services[rule_index].required = false; });
    // If the whole rule is untested, the report lists only the rule instead of each of its parts.
    for (PolicyPart& part : std::span(parts_).subspan(first_part)) part.summarized_by = name;
  }

  // Adds each annotation that is new or differs from the built-in preset's, as a part for tests to
  // cover. Removing a changed annotation restores the preset's value.
  void add_annotations(const std::string& rule_name, std::size_t rule_index,
                       const std::vector<AnnotationRule>& preset_annotations) {
    const ServiceRule& rule = model_.services[rule_index];
    for (std::size_t j = 0; j < rule.annotations.size(); ++j) {
      const std::string name = rule_name + ": " + rule.annotations[j].key;
      const auto replaced =
          std::ranges::find(preset_annotations, rule.annotations[j].key, &AnnotationRule::key);
      if (replaced == preset_annotations.end())
        add_part(name, mode_of(rule), [rule_index, j](Model& model) {
          remove_item(model.services[rule_index].annotations, j);
        });
      else if (!have_same_value(*replaced, rule.annotations[j]))
        add_part(name, mode_of(rule), [rule_index, j, original = *replaced](Model& model) {
          model.services[rule_index].annotations[j] = original;
        });
    }
  }

  // Adds the parts of a rule for files that tests should cover: its limits, keys such as
  // `maxTenants`, and its restrictions on changes. A rule that the built-in preset lacks is also
  // added as a whole.
  void collect_parts_of_file_rule(std::size_t rule_index) {
    const TextRule& rule = model_.texts[rule_index];
    // `rule_names` lists the rules for Services first, and then the rules for files.
    const std::string name =
        std::string(model_.rule_names[model_.services.size() + rule_index].section) + '/' +
        rule.name;
    const bool is_new_rule = std::ranges::count(preset_.texts, rule.name, &Rule::name) == 0;
    if (is_new_rule) {
      const auto remove_rule = [rule_index](Model& model) {
        model.texts[rule_index].mode = Mode::off;
      };
      // A rule counts as covered only if some test fails without it. For a rule with limits, a
      // match is enough here, because each limit needs such a test anyway.
      if (rule.limits.empty())
        add_part(name, mode_of(rule), remove_rule);
      else
        add_rule_covered_by_any_matching_test(name, mode_of(rule), remove_rule);
    }
    add_limits(name + ": ", mode_of(rule), &rule.filter, rule.limits,
               [rule_index](Model& model) -> auto& { return model.texts[rule_index].limits; });
    // Find out which keys the rule sets, by trying to remove each from a copy of the rule.
    TextRule unprotected = rule;
    for (const Protection& protection : protections)
      if (protection.remove_from(unprotected))
        add_part(name + ": " + protection.key,
                 effective_mode_for_finding(rule, *protection.finding_info),
                 [rule_index, protection](Model& model) {
                   protection.remove_from(model.texts[rule_index]);
                 });
    for (std::size_t j = 0; j < rule.changes.immutable.size(); ++j)
      add_part(name + ": changes.immutable of " + rule.changes.immutable[j],
               effective_mode_for_finding(rule, code::tenants_immutable_field),
               [rule_index, j](Model& model) {
                 remove_item(model.texts[rule_index].changes.immutable, j);
               });
    for (std::size_t j = 0; j < rule.changes.maximum.size(); ++j)
      add_part(name + ": changes.maxChange of " + rule.changes.maximum[j].path,
               effective_mode_for_finding(rule, code::tenants_change_too_large),
               [rule_index, j](Model& model) {
                 remove_item(model.texts[rule_index].changes.maximum, j);
               });
  }

  // Adds each constraint (such as `max`) of each unexpired limit, as a part for tests to cover.
  // `get_limits` finds `limits` again in a copy of the policy, to remove the constraint there.
  // Limits with the same position in the policy file are duplicates, and count once.
  void add_limits(const std::string& prefix, Mode ceiling, const ObjectFilter* filter,
                  const std::vector<Limit>& limits,
                  const std::function<std::vector<Limit>&(Model&)>& get_limits) {
    std::set<Position> seen_positions;
    for (const Limit& limit : limits) {
      if (is_past(limit.until, now_) || !seen_positions.insert(limit.written_at).second) continue;
      const RefusalScope scope{.filter = filter,
                               .namespaces = limit.namespaces,
                               .tenants = limit.tenants,
                               .path = limit.path};
      for (const Refusal& refusal : refusals_of(limit)) {
        // Skip a refusal that needs no test of its own. For example, a `max` implies that
        // "unlimited" is refused too.
        if (refusal.is_implied) continue;
        const Mode mode =
            std::min({ceiling, limit.mode, max_mode_in_any_namespace(policy_, limit.namespaces),
                      find_settings_that_weaken_refusal(refusal, scope, model_, now_).ceiling});
        if (mode == Mode::off) continue;
        add_part(prefix + describe_limit_constraint(limit, refusal), mode,
                 [get_limits, finding_code = refusal.finding->code,
                  position = limit.written_at](Model& model) {
                   remove_constraint_from_limit(finding_code, position, get_limits(model));
                 });
        parts_.back().is_exception = limit.is_exception;
      }
    }
  }

  // Adds each warning that the policy raises to an error, as a part for tests to cover.
  void collect_warnings_raised_to_errors() {
    if (effective_mode(policy_) != Mode::enforce) return;
    for (const auto& entry : model_.severities) {
      const FindingInfo& finding = *find_finding(entry.first);
      const bool is_raised = entry.second == Severity::error && finding.effect == Effect::warning;
      if (is_raised && can_refuse_write_if_raised_to_error(finding, model_))
        add_part("severity: " + entry.first,
                 compute_weakening_by_suppressions(finding, RefusalScope(), model_, now_).ceiling,
                 [code = entry.first](Model& model) { model.severities.erase(code); });
    }
  }

  const Policy& policy_;
  const Model& model_ = policy_.model();
  const Model& preset_;
  std::chrono::sys_seconds now_;
  std::vector<PolicyPart> parts_;
};

}  // namespace

std::vector<PolicyPart> list_removable_policy_parts(const Policy& policy, std::string_view extends,
                                                    std::chrono::sys_seconds now) {
  const auto preset_yaml = preset(extends);
  if (!preset_yaml) return PolicyPartCollector(policy, Model(), now).collect_parts();
  return PolicyPartCollector(policy, load_policy(*preset_yaml).value().policy.model(), now)
      .collect_parts();
}

// The parts are removed from last to first, so that the indices of the remaining ones stay valid.
Policy copy_policy_without_parts(const Policy& policy, std::span<const PolicyPart* const> parts) {
  return edited(policy, [parts](Model& model) {
    for (const PolicyPart* part : std::views::reverse(parts)) part->remove(model);
  });
}

}  // namespace tempo_admission::policy
