// Finds the rules with limits for tenants that concern one Tempo. Such a rule selects the object
// with its tempo.yaml (the holder), or the separate ConfigMap with its overrides (the neighbour).
#include "policy/judge/files/rules_of_tempo.hpp"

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

// Returns whether the rule selects the object with tempo.yaml. If Tempo is known to read that
// object (`holder.keys` is set), the object does not need Tempo's name label.
bool selects_holder(const TextRule& rule, const Review& review, const kube::Object& object) {
  if (review.holder.keys.empty()) return selects(rule.filter, object, review.request);
  ObjectFilter filter = rule.filter;
  filter.drop_name_requirement();
  if (!review.holder.has_namespace) filter.namespaces.clear();
  return selects(filter, object, review.request);
}

// A neighbour that is not stored yet is assumed to get the labels of `object`, because both come
// from one Helm release.
bool selects_neighbour(const TextRule& rule, const Review& review, const kube::Object& object) {
  if (review.neighbour == nullptr) return false;
  const kube::Object& stored = review.neighbour->stored.object();
  if (!rule.filter.names.empty() && !matches_any(rule.filter.names, review.neighbour->name))
    return false;
  ObjectFilter filter = rule.filter;
  filter.names.clear();
  return selects(filter, stored.present() ? stored : object, review.request);
}

// Returns whether the rule is for the usual key, or for the file name in `path`. A rule for any
// other key may be about files that this Tempo never reads.
bool is_for_file_at(std::string_view path, const TextRule& rule) {
  return is_one_of("overrides.yaml", rule.keys) ||
         is_one_of(path.substr(path.rfind('/') + 1), rule.keys);
}

bool limits_tenants(const TextRule& rule) {
  return rule.format == TextFormat::overrides && rule.mode != Mode::off && !rule.limits.empty();
}

}  // namespace

std::vector<std::size_t> tenant_rules_of_tempo(const Review& review, const kube::Object& object,
                                               std::string_view overrides_path) {
  std::vector<std::size_t> rule_indexes;
  // A file in a repository may have no namespace, and a guessed one must not exempt it.
  if (review.holder.has_namespace && is_exempt(review.model.exempt, review.request))
    return rule_indexes;
  // `check` and the review of a workload know which object has the overrides file, and say so in
  // the
  // setup. The review of a ConfigMap can only look for its neighbour.
  std::vector<std::size_t> rules_of_overrides_file;
  if (const auto& overrides_object = review.setup.overrides_object)
    rules_of_overrides_file =
        rules_selecting(review.model, TextFormat::overrides, *overrides_object,
                        review.known_namespace().value_or(""));
  for (std::size_t index = 0; index < review.model.texts.size(); ++index) {
    const TextRule& rule = review.model.texts[index];
    if (!limits_tenants(rule) || !review.is_covered_by(rule.filter)) continue;
    const bool selects_an_object =
        selects_holder(rule, review, object) || selects_neighbour(rule, review, object);
    if (std::ranges::count(rules_of_overrides_file, index) > 0 ||
        (selects_an_object && is_for_file_at(overrides_path, rule)))
      rule_indexes.push_back(index);
  }
  return rule_indexes;
}

}  // namespace tempo_admission::policy
