// Takes the parts of a policy away one by one. A part that no test misses is not tested.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/model/value_template.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/policy_tests.hpp"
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
  bool (*remove_from)(TextRule& rule);  // Returns whether the rule had it.
};

// tests/functional/policy/test_every_key.py fails for a key that is missing here.
constexpr auto protections = std::to_array<Protection>({
    {"tenantIds.charset", [](TextRule& rule) { return turn_off(rule.names.charset); }},
    {"tenantIds.minLength", [](TextRule& rule) { return turn_off(rule.names.min_length); }},
    {"tenantIds.maxLength", [](TextRule& rule) { return turn_off(rule.names.max_length); }},
    {"tenantIds.pattern", [](TextRule& rule) { return turn_off(rule.names.pattern); }},
    {"tenantIds.reserved", [](TextRule& rule) { return turn_off(rule.names.reserved); }},
    {"tenantIds.deny", [](TextRule& rule) { return turn_off(rule.names.deny); }},
    {"tenantIds.wildcard", [](TextRule& rule) { return turn_off(rule.names.wildcard); }},
    {"maxTenants", [](TextRule& rule) { return turn_off(rule.max_tenants); }},
    {"changes.removalAnnotation",
     [](TextRule& rule) { return turn_off(rule.changes.removal_annotation); }},
    {"deleteProtection", [](TextRule& rule) { return turn_off(rule.delete_protection); }},
    {"declared.secretNamespaces",
     [](TextRule& rule) { return turn_off(rule.declared.secret_namespaces); }},
    {"declared.requireExpiration",
     [](TextRule& rule) { return turn_off(rule.declared.require_expiration); }},
    {"declared.maxLifetimeDays",
     [](TextRule& rule) { return turn_off(rule.declared.max_lifetime); }},
    {"tenantIds.allow",
     [](TextRule& rule) {
       rule.names.allow_by_namespace.clear();
       return turn_off(rule.names.allow);
     }},
    {"allowedChangers",
     [](TextRule& rule) { return !std::exchange(rule.allowed_changers, {}).empty(); }},
});

std::string words_for_limit(const Limit& limit) {
  if (!limit.allowed_fields.empty()) return "allowedFields";
  std::vector<std::string> ways;
  for (const Refusal& refusal : refusals_of(limit))
    if (!refusal.is_implied) ways.push_back(refusal.what);
  return limit.path + ' ' + joined(ways, " or ") + scope_of(limit) +
         (limit.namespaces.empty() ? "" : ", in " + first_few(limit.namespaces, shown_names));
}

void remove_item(auto& list, std::size_t index) {
  list.erase(list.begin() + static_cast<std::ptrdiff_t>(index));
}

class PartSearch {
 public:
  PartSearch(const Policy& policy, const Model& preset, std::chrono::sys_seconds now,
             const std::function<bool(const Policy&)>& is_noticed)
      : policy_(policy), preset_(preset), now_(now), is_noticed_(is_noticed) {}

  std::vector<std::string> unnoticed() && {
    for (std::size_t i = 0; i < model_.services.size(); ++i)
      if (model_.services[i].mode != Mode::off) try_service_rule(i);
    for (std::size_t i = 0; i < model_.common_annotations.size(); ++i)
      try_without("commonAnnotations: " + model_.common_annotations[i].key,
                  [i](Model& model) { remove_item(model.common_annotations, i); });
    for (std::size_t i = 0; i < model_.texts.size(); ++i)
      if (model_.texts[i].mode != Mode::off) try_text_rule(i);
    try_limits("", model_.retention, [](Model& model) -> auto& { return model.retention; });
    return std::move(unnoticed_);
  }

 private:
  // Returns whether the part is missed.
  bool try_without(std::string name, const std::function<void(Model&)>& remove) {
    if (is_noticed_(edited(policy_, remove))) return true;
    unnoticed_.push_back(std::move(name));
    return false;
  }

  // A rule that selects no test's object stands for all its annotations.
  void try_service_rule(std::size_t i) {
    const ServiceRule& rule = model_.services[i];
    const std::string name = "services/" + rule.name;
    const auto inherited = std::ranges::find(preset_.services, rule.name, &Rule::name);
    const bool is_own = inherited == preset_.services.end();
    if (is_own && !try_without(name, [i](Model& model) { model.services[i].mode = Mode::off; }))
      return;
    for (std::size_t j = 0; j < rule.annotations.size(); ++j)
      if (is_own || std::ranges::count(inherited->annotations, rule.annotations[j].key,
                                       &AnnotationRule::key) == 0)
        try_without(name + ": " + rule.annotations[j].key,
                    [i, j](Model& model) { remove_item(model.services[i].annotations, j); });
    if (rule.is_exact)
      try_without(name + ": exact", [i](Model& model) { model.services[i].is_exact = false; });
    if (rule.required && can_lack_annotation(rule))
      try_without(name + ": required", [i](Model& model) { model.services[i].required = false; });
  }

  // Otherwise `required` refuses only if the mutating phase fails, which no test can show.
  static bool can_lack_annotation(const ServiceRule& rule) {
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

  void try_text_rule(std::size_t i) {
    const TextRule& rule = model_.texts[i];
    const std::string name =
        std::string(model_.rule_names[model_.services.size() + i].section) + '/' + rule.name;
    if (std::ranges::count(preset_.texts, rule.name, &Rule::name) == 0)
      try_without(name, [i](Model& model) { model.texts[i].mode = Mode::off; });
    try_limits(name + ": ", rule.limits,
               [i](Model& model) -> auto& { return model.texts[i].limits; });
    TextRule rest = rule;
    for (const Protection& one : protections)
      if (one.remove_from(rest))
        try_without(name + ": " + one.key, [&](Model& model) { one.remove_from(model.texts[i]); });
    for (std::size_t j = 0; j < rule.changes.immutable.size(); ++j)
      try_without(name + ": changes.immutable of " + rule.changes.immutable[j],
                  [i, j](Model& model) { remove_item(model.texts[i].changes.immutable, j); });
    for (std::size_t j = 0; j < rule.changes.maximum.size(); ++j)
      try_without(name + ": changes.maxChange of " + rule.changes.maximum[j].path,
                  [i, j](Model& model) { remove_item(model.texts[i].changes.maximum, j); });
  }

  void try_limits(const std::string& prefix, const std::vector<Limit>& limits,
                  const std::function<std::vector<Limit>&(Model&)>& limits_in) {
    std::set<Position> tried;
    for (const Limit& limit : limits) {
      if (limit.mode == Mode::off || is_past(limit.until, now_) ||
          !tried.insert(limit.written_at).second)
        continue;
      try_without(prefix + words_for_limit(limit), [&](Model& model) {
        std::erase_if(limits_in(model),
                      [&](const Limit& one) { return one.written_at == limit.written_at; });
      });
    }
  }

  const Policy& policy_;
  const Model& model_ = policy_.model();
  const Model& preset_;
  std::chrono::sys_seconds now_;
  const std::function<bool(const Policy&)>& is_noticed_;
  std::vector<std::string> unnoticed_;
};

}  // namespace

std::vector<std::string> unnoticed_parts(const Policy& policy, std::string_view extends,
                                         std::chrono::sys_seconds now,
                                         const std::function<bool(const Policy&)>& is_noticed) {
  const auto inherited = preset(extends);
  if (!inherited) return PartSearch(policy, Model(), now, is_noticed).unnoticed();
  return PartSearch(policy, load_policy(*inherited).value().policy.model(), now, is_noticed)
      .unnoticed();
}

}  // namespace tempo_admission::policy
