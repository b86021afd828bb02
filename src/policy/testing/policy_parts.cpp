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

// Returns whether the setting was on.
template <class Setting>
bool turn_off(Setting& setting) {
  return std::exchange(setting, {}) != Setting();
}

struct Protection {
  const char* key;
  const FindingInfo* breach;
  bool (*remove_from)(TextRule& rule);  // Returns whether the rule had it.
};

// tests/functional/policy/test_every_key.py fails for a key that is missing here.
constexpr auto protections = std::to_array<Protection>({
    {"tenantIds.charset", &code::tenants_name_charset,
     [](TextRule& rule) { return turn_off(rule.names.charset); }},
    {"tenantIds.minLength", &code::tenants_name_length,
     [](TextRule& rule) { return turn_off(rule.names.min_length); }},
    {"tenantIds.maxLength", &code::tenants_name_length,
     [](TextRule& rule) { return turn_off(rule.names.max_length); }},
    {"tenantIds.pattern", &code::tenants_name_pattern,
     [](TextRule& rule) { return turn_off(rule.names.pattern); }},
    {"tenantIds.reserved", &code::tenants_name_reserved,
     [](TextRule& rule) { return turn_off(rule.names.reserved); }},
    {"tenantIds.deny", &code::tenants_name_denied,
     [](TextRule& rule) { return turn_off(rule.names.deny); }},
    {"tenantIds.wildcard", &code::tenants_wildcard_required,
     [](TextRule& rule) {
       return rule.names.wildcard == WildcardTenant::required && turn_off(rule.names.wildcard);
     }},
    {"tenantIds.wildcard", &code::tenants_wildcard_forbidden,
     [](TextRule& rule) {
       return rule.names.wildcard == WildcardTenant::forbidden && turn_off(rule.names.wildcard);
     }},
    {"maxTenants", &code::tenants_too_many,
     [](TextRule& rule) { return turn_off(rule.max_tenants); }},
    {"changes.removalAnnotation", &code::tenants_removed,
     [](TextRule& rule) { return turn_off(rule.changes.removal_annotation); }},
    {"deleteProtection", &code::tenants_delete_protected,
     [](TextRule& rule) { return turn_off(rule.delete_protection); }},
    {"declared.secretNamespaces", &code::declared_secret_namespace,
     [](TextRule& rule) { return turn_off(rule.declared.secret_namespaces); }},
    {"declared.requireExpiration", &code::declared_missing_expiration,
     [](TextRule& rule) { return turn_off(rule.declared.require_expiration); }},
    {"declared.maxLifetimeDays", &code::declared_expiration_too_far,
     [](TextRule& rule) { return turn_off(rule.declared.max_lifetime); }},
    {"tenantIds.allow", &code::tenants_name_not_allowed,
     [](TextRule& rule) {
       rule.names.allow_by_namespace.clear();
       return turn_off(rule.names.allow);
     }},
    {"allowedChangers", &code::tenants_changer_not_allowed,
     [](TextRule& rule) { return !std::exchange(rule.allowed_changers, {}).empty(); }},
});

std::string name_of_demand(const Limit& limit, const Refusal& refusal) {
  if (!limit.allowed_fields.empty()) return "allowedFields";
  return limit.path + ' ' + refusal.what + scope_of(limit) +
         (limit.namespaces.empty() ? "" : ", in " + first_few(limit.namespaces, shown_names));
}

// A limit on a setting that has moved is in the list once for each place of the setting.
void remove_demand(std::string_view breach, Position written_at, std::vector<Limit>& limits) {
  for (Limit& limit : limits) {
    if (limit.written_at != written_at) continue;
    limit.allowed_fields.clear();
    for (const Demand& demand : limit_demands)
      if (demand.breach->code == breach) demand.remove_from(limit);
  }
}

void remove_item(auto& list, std::size_t index) {
  list.erase(list.begin() + static_cast<std::ptrdiff_t>(index));
}

// Otherwise `required` refuses only if the mutating phase fails, which no test can show.
bool can_lack_annotation(const ServiceRule& rule) {
  const auto reads_service = [](const AnnotationRule& annotation) {
    using enum ValueTemplate::Piece::Kind;
    const auto* value = std::get_if<ValueTemplate>(&annotation.value);
    return value != nullptr && std::ranges::any_of(value->pieces, [](const auto& piece) {
             return piece.kind == label || piece.kind == name;
           });
  };
  return !covers(rule.filter, kube::Operation::create) ||
         !covers(rule.filter, kube::Operation::update) ||
         std::ranges::any_of(rule.annotations, reads_service);
}

bool have_same_value(const AnnotationRule& left, const AnnotationRule& right) {
  const auto* left_value = std::get_if<ValueTemplate>(&left.value);
  const auto* right_value = std::get_if<ValueTemplate>(&right.value);
  return left_value != nullptr && right_value != nullptr &&
         left_value->pieces == right_value->pieces;
}

class PartList {
 public:
  PartList(const Policy& policy, const Model& preset, std::chrono::sys_seconds now)
      : policy_(policy), preset_(preset), now_(now) {}

  std::vector<PolicyPart> parts() && {
    Mode of_services = Mode::off;
    for (std::size_t i = 0; i < model_.services.size(); ++i) {
      add_service_rule(i);
      of_services = std::max(of_services, mode_of(model_.services[i]));
    }
    for (std::size_t i = 0; i < model_.common_annotations.size(); ++i)
      add("commonAnnotations: " + model_.common_annotations[i].key, of_services,
          [i](Model& model) { remove_item(model.common_annotations, i); });
    for (std::size_t i = 0; i < model_.texts.size(); ++i) add_text_rule(i);
    add_limits("", Mode::enforce, model_.retention,
               [](Model& model) -> auto& { return model.retention; });
    add_raised_severities();
    return std::move(parts_);
  }

 private:
  void add(std::string name, Mode mode, std::function<void(Model&)> remove) {
    if (mode == Mode::off) return;
    parts_.push_back({.name = std::move(name),
                      .remove = std::move(remove),
                      .can_fail_test = mode == Mode::enforce});
  }

  [[nodiscard]] Mode mode_of(const Rule& rule) const {
    return under_ceiling(rule.mode, highest_ceiling(policy_, rule.filter.namespaces));
  }

  // A lowered severity or a suppression lowers the mode too.
  [[nodiscard]] Mode mode_of(const Rule& rule, const FindingInfo& breach) const {
    const Refusal refusal{.finding = &breach, .what = "", .operations = {}};
    return under_ceiling(
        mode_of(rule),
        weakening_of(refusal, {.namespaces = rule.filter.namespaces}, model_, now_).ceiling);
  }

  // A rule of the policy's own is held by the tests of its parts, so it only has to select a write.
  void add_service_rule(std::size_t i) {
    const ServiceRule& rule = model_.services[i];
    const std::string name = "services/" + rule.name;
    const auto inherited = std::ranges::find(preset_.services, rule.name, &Rule::name);
    const bool is_own = inherited == preset_.services.end();
    if (is_own)
      add(name, under_ceiling(mode_of(rule), Mode::warn),
          [i](Model& model) { model.services[i].mode = Mode::off; });
    const std::size_t first_part = parts_.size();
    add_annotations(name, i, is_own ? std::vector<AnnotationRule>() : inherited->annotations);
    if (rule.is_exact)
      add(name + ": exact", mode_of(rule, code::service_different_value),
          [i](Model& model) { model.services[i].is_exact = false; });
    if (rule.required && can_lack_annotation(rule))
      add(name + ": required", mode_of(rule, code::service_missing_annotation),
          [i](Model& model) { model.services[i].required = false; });
    for (PolicyPart& part : std::span(parts_).subspan(first_part)) part.summarized_by = name;
  }

  void add_annotations(const std::string& rule_name, std::size_t i,
                       const std::vector<AnnotationRule>& of_preset) {
    const ServiceRule& rule = model_.services[i];
    for (std::size_t j = 0; j < rule.annotations.size(); ++j) {
      const std::string name = rule_name + ": " + rule.annotations[j].key;
      const auto replaced =
          std::ranges::find(of_preset, rule.annotations[j].key, &AnnotationRule::key);
      if (replaced == of_preset.end())
        add(name, mode_of(rule),
            [i, j](Model& model) { remove_item(model.services[i].annotations, j); });
      else if (!have_same_value(*replaced, rule.annotations[j]))
        add(name, mode_of(rule), [i, j, original = *replaced](Model& model) {
          model.services[i].annotations[j] = original;
        });
    }
  }

  void add_text_rule(std::size_t i) {
    const TextRule& rule = model_.texts[i];
    const std::string name =
        std::string(model_.rule_names[model_.services.size() + i].section) + '/' + rule.name;
    // A rule that only carries limits is held by their tests, in their modes.
    if (std::ranges::count(preset_.texts, rule.name, &Rule::name) == 0)
      add(name, under_ceiling(mode_of(rule), rule.limits.empty() ? Mode::enforce : Mode::warn),
          [i](Model& model) { model.texts[i].mode = Mode::off; });
    add_limits(name + ": ", mode_of(rule), rule.limits,
               [i](Model& model) -> auto& { return model.texts[i].limits; });
    TextRule unprotected = rule;
    for (const Protection& protection : protections)
      if (protection.remove_from(unprotected))
        add(name + ": " + protection.key, mode_of(rule, *protection.breach),
            [i, protection](Model& model) { protection.remove_from(model.texts[i]); });
    for (std::size_t j = 0; j < rule.changes.immutable.size(); ++j)
      add(name + ": changes.immutable of " + rule.changes.immutable[j],
          mode_of(rule, code::tenants_immutable_field),
          [i, j](Model& model) { remove_item(model.texts[i].changes.immutable, j); });
    for (std::size_t j = 0; j < rule.changes.maximum.size(); ++j)
      add(name + ": changes.maxChange of " + rule.changes.maximum[j].path,
          mode_of(rule, code::tenants_change_too_large),
          [i, j](Model& model) { remove_item(model.texts[i].changes.maximum, j); });
  }

  void add_limits(const std::string& prefix, Mode ceiling, const std::vector<Limit>& limits,
                  const std::function<std::vector<Limit>&(Model&)>& limits_in) {
    std::set<Position> listed;
    for (const Limit& limit : limits) {
      if (is_past(limit.until, now_) || !listed.insert(limit.written_at).second) continue;
      const RefusalScope scope{
          .namespaces = limit.namespaces, .tenants = limit.tenants, .path = limit.path};
      for (const Refusal& refusal : refusals_of(limit)) {
        const Mode mode = std::min({ceiling, limit.mode, highest_ceiling(policy_, limit.namespaces),
                                    weakening_of(refusal, scope, model_, now_).ceiling});
        if (refusal.is_implied || mode == Mode::off) continue;
        add(prefix + name_of_demand(limit, refusal), mode,
            [limits_in, breach = refusal.finding->code, place = limit.written_at](Model& model) {
              remove_demand(breach, place, limits_in(model));
            });
        parts_.back().is_exception = limit.is_exception;
      }
    }
  }

  void add_raised_severities() {
    if (effective_mode(policy_) != Mode::enforce) return;
    for (const auto& entry : model_.severities) {
      const FindingInfo& finding = *find_finding(entry.first);
      const bool is_raised = entry.second == Severity::error && finding.effect == Effect::warning &&
                             std::ranges::count(preset_.severities, entry) == 0;
      if (is_raised && can_refuse_if_raised(finding, model_))
        add("severity: " + entry.first,
            by_suppressions(finding, RefusalScope(), model_, now_).ceiling,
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

std::vector<PolicyPart> parts_of(const Policy& policy, std::string_view extends,
                                 std::chrono::sys_seconds now) {
  const auto inherited = preset(extends);
  if (!inherited) return PartList(policy, Model(), now).parts();
  return PartList(policy, load_policy(*inherited).value().policy.model(), now).parts();
}

// The last part goes first, so that the indices of the others stay valid.
Policy without_parts(const Policy& policy, std::span<const PolicyPart* const> parts) {
  return edited(policy, [parts](Model& model) {
    for (const PolicyPart* part : std::views::reverse(parts)) part->remove(model);
  });
}

}  // namespace tempo_admission::policy
