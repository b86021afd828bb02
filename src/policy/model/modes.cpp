// Works out the mode of a policy in each namespace. The policy's `namespaceModes` gives a namespace
// a "ceiling": the strictest mode that a rule can have there.
#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/model/glob_sets.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {
namespace {

void cap_all_rule_modes(Mode ceiling, Model& model) {
  const auto cap_each = [ceiling](auto& rules) {
    for (auto& rule : rules) rule.mode = under_ceiling(rule.mode, ceiling);
  };
  cap_each(model.services);
  cap_each(model.texts);
  cap_each(model.rollouts);
  cap_each(model.retention);
  cap_each(model.rule_names);
  model.loss_mode = under_ceiling(model.loss_mode, ceiling);
}

Policy make_policy_with_capped_modes(Mode ceiling, Model model) {
  cap_all_rule_modes(ceiling, model);
  return Policy(std::make_shared<const Model>(std::move(model)));
}

}  // namespace

// Stores the policy's `namespaceModes`. Also builds a copy of the policy capped at each of the four
// modes, so that a request only has to pick the copy for its namespace. `by_ceiling` is indexed by
// `Mode`, and stays empty if there are no entries.
void set_namespace_modes(std::vector<NamespaceMode> entries, Model& model) {
  if (entries.empty()) return;
  model.by_ceiling = {make_policy_with_capped_modes(Mode::off, model),
                      make_policy_with_capped_modes(Mode::audit, model),
                      make_policy_with_capped_modes(Mode::warn, model),
                      make_policy_with_capped_modes(Mode::enforce, model)};
  model.namespace_modes = std::move(entries);
}

// Returns an edited copy of the policy. The capped copies for `namespaceModes` are rebuilt, so they
// include the edit.
Policy edited(const Policy& policy, const std::function<void(Model&)>& edit) {
  Model model = without_namespace_modes(policy).model();
  edit(model);
  set_namespace_modes(namespace_modes(policy), model);
  return Policy(std::make_shared<const Model>(std::move(model)));
}

Policy capped_at(Mode ceiling, const Policy& policy) {
  return edited(policy, [ceiling](Model& model) { cap_all_rule_modes(ceiling, model); });
}

const std::vector<NamespaceMode>& namespace_modes(const Policy& policy) {
  return policy.model().namespace_modes;
}

// Only the first 63 bytes of the name are matched. No real namespace has a longer name, and
// truncating bounds the work for a forged one.
Mode max_mode_in_namespace(const Policy& policy, std::string_view namespace_name) {
  constexpr std::size_t max_name_bytes = 63;
  if (namespace_name.empty()) return Mode::enforce;
  for (const NamespaceMode& entry : namespace_modes(policy))
    if (matches_any(entry.namespaces, namespace_name.substr(0, max_name_bytes))) return entry.mode;
  return Mode::enforce;
}

Mode ceiling_of_unlisted(const Policy& policy) {
  for (const NamespaceMode& entry : namespace_modes(policy))
    if (is_one_of("*", entry.namespaces)) return entry.mode;
  return Mode::enforce;
}

const Policy& in_namespace(const Policy& policy, std::string_view namespace_name) {
  const std::vector<Policy>& capped_policies = policy.model().by_ceiling;
  return capped_policies.empty() ? policy
                                 : capped_policies[static_cast<std::size_t>(
                                       max_mode_in_namespace(policy, namespace_name))];
}

// If the request's namespace is only a guess, `namespaceModes` is ignored.
const Policy& in_namespace(const Policy& policy, const Question& question) {
  return in_namespace(policy, question.holder.has_namespace ? question.request.namespace_name : "");
}

// For an empty namespace name, in_namespace() lowers no mode.
const Policy& without_namespace_modes(const Policy& policy) {
  return in_namespace(policy, "");
}

Mode strictest_mode(const Policy& policy) {
  const Model& model = policy.model();
  // The mode for losses of traces counts only if there are rules for Tempo's files (`texts`).
  Mode mode = model.texts.empty() ? Mode::off : model.loss_mode;
  for (const Policy::RuleName& rule : model.rule_names) mode = std::max(mode, rule.mode);
  for (const Limit& limit : model.retention) mode = std::max(mode, limit.mode);
  return mode;
}

// A namespace that matches no entry of `namespaceModes` allows `enforce`.
Mode max_mode_in_any_namespace(const Policy& policy, const std::vector<std::string>& namespaces) {
  Mode highest = Mode::off;
  // The first matching entry decides a namespace's mode. So once an entry matches all namespaces of
  // a glob, later entries cannot affect that glob, and it is removed from `remaining`.
  Globs remaining = namespaces.empty() ? Globs{"*"} : namespaces;
  for (const NamespaceMode& entry : namespace_modes(policy)) {
    if (may_overlap(entry.namespaces, remaining)) highest = std::max(highest, entry.mode);
    std::erase_if(remaining,
                  [&](const std::string& glob) { return includes(entry.namespaces, {glob}); });
    if (remaining.empty()) return highest;
  }
  return Mode::enforce;
}

Mode effective_mode(const Policy& policy) {
  return under_ceiling(strictest_mode(policy),
                       max_mode_in_any_namespace(policy, /*namespaces=*/Globs()));
}

}  // namespace tempo_admission::policy
