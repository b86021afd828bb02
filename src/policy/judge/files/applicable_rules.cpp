#include "policy/judge/files/applicable_rules.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

#include "policy/judge/files/held_files.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the rule selects the reviewed object. `review.holder` has what the caller knows
// about that object, such as the data keys from which Tempo reads its files.
bool selects_reviewed_object(const TextRule& rule, const Review& review,
                             const kube::Object& object) {
  if (!review.holder.is_known_to_be_read_by_tempo())
    return selects(rule.filter, object, review.request);
  ObjectFilter filter = rule.filter;
  // The object is known to be Tempo's, so it does not need the label app.kubernetes.io/name.
  filter.drop_name_requirement();
  // A manifest in a repository may have no namespace, and could then be deployed to any.
  if (!review.holder.has_namespace) filter.namespaces.clear();
  return selects(filter, object, review.request);
}

// Returns whether the rule selects the ConfigMap with Tempo's other file. If that ConfigMap is not
// stored yet, it is assumed to get the labels of the reviewed `object`, because both come from one
// Helm release.
bool selects_neighbour(const TextRule& rule, const Review& review, const kube::Object& object) {
  if (review.neighbour == nullptr) return false;
  const kube::Object& stored = review.neighbour->stored.object();
  // The neighbour's name is matched here, because selects() would match the name in the request.
  if (!rule.filter.names.empty() && !matches_any(rule.filter.names, review.neighbour->name))
    return false;
  ObjectFilter filter = rule.filter;
  filter.names.clear();
  return selects(filter, stored.present() ? stored : object, review.request);
}

// Returns whether the rule checks the key "overrides.yaml", or the file name in `path`. A rule for
// any other key may be about files that this installation never reads.
bool rule_checks_overrides_file_name(std::string_view path, const TextRule& rule) {
  return is_one_of("overrides.yaml", rule.keys) ||
         is_one_of(path.substr(path.rfind('/') + 1), rule.keys);
}

bool has_active_tenant_limits(const TextRule& rule) {
  return rule.format == TextFormat::overrides && rule.mode != Mode::off && !rule.limits.empty();
}

// Returns the indexes of the rules that select the object with the overrides file. The result is
// empty unless the caller has identified that object in `review.setup`. The command `check` and the
// review of a workload can do so, because they see what Tempo mounts. The review of a ConfigMap
// cannot.
std::vector<std::size_t> find_rules_for_overrides_config_map(const Review& review) {
  const auto& overrides_object = review.setup.overrides_object;
  if (!overrides_object) return {};
  return find_rules_for_planned_object(review.model, TextFormat::overrides, *overrides_object,
                                       review.known_namespace().value_or(""));
}

}  // namespace

// Returns the rules whose limits the tenants' defaults must meet, as indexes into
// `review.model.texts`. `overrides_path` is where tempo.yaml expects the overrides file.
std::vector<std::size_t> find_applicable_tenant_rules(const Review& review,
                                                      const kube::Object& object,
                                                      std::string_view overrides_path) {
  // If a manifest has no namespace, the request has a guessed one, which must not make the manifest
  // exempt.
  if (review.holder.has_namespace && is_exempt(review.model.exempt, review.request)) return {};
  const std::vector<std::size_t> known_indexes = find_rules_for_overrides_config_map(review);
  std::vector<std::size_t> rule_indexes;
  for (std::size_t index = 0; index < review.model.texts.size(); ++index) {
    const TextRule& rule = review.model.texts[index];
    if (!has_active_tenant_limits(rule)) continue;
    const bool is_for_this_operation = review.is_covered_by(rule.filter);
    if (!is_for_this_operation) continue;
    const bool selects_either_object = (selects_reviewed_object(rule, review, object) &&
                                        !skips_planned_object(rule, review.holder.planned)) ||
                                       selects_neighbour(rule, review, object);
    if (std::ranges::count(known_indexes, index) > 0 ||
        (selects_either_object && rule_checks_overrides_file_name(overrides_path, rule)))
      rule_indexes.push_back(index);
  }
  return rule_indexes;
}

}  // namespace tempo_admission::policy
