#include "tempo_admission/policy/rule_for_file.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/fnv.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

const TextRule* find_rule_for_object_and_format(const Model& model,
                                                const kube::AdmissionRequest& request,
                                                TextFormat format) {
  const auto usual_rule = std::ranges::find_if(model.texts, [&](const TextRule& rule) {
    return rule.format == format && rule.mode != Mode::off && rule.written != nullptr &&
           (selects(rule.filter, request.object, request) ||
            lacks_only_the_name_label(rule.filter, request.object, request));
  });
  return usual_rule == model.texts.end() ? nullptr : &*usual_rule;
}

// Returns a rule name that is unique to the file, so that all suggested rules of one report can be
// pasted into the same policy.
std::string suggested_rule_name(const kube::AdmissionRequest& request, std::string_view key) {
  constexpr std::size_t max_prefix_bytes = 50;
  std::string name = joined(std::vector{request.namespace_name, request.name, key}, ".");
  if (kube::check_label_value(name) && name == lower_case(name)) return name;
  return lower_case(name.substr(0, max_prefix_bytes)) + '-' +
         std::to_string(fnv1a<std::uint32_t>(name));
}

std::vector<std::string> limits_yaml_for_namespace(std::string_view namespace_name,
                                                   const TextRule& rule) {
  std::vector<std::string> limits;
  for (std::size_t i = 0; i < rule.written->limits.size(); ++i)
    if (const Globs& namespaces = rule.limits[i].namespaces;
        namespaces.empty() || matches_any(namespaces, namespace_name))
      limits.push_back(rule.written->limits[i]);
  return limits;
}

}  // namespace

bool is_file_under_unexpected_key(const Model& model, const kube::AdmissionRequest& request,
                                  std::string_view key, TextFormat format) {
  const TextRule* usual_rule = find_rule_for_object_and_format(model, request, format);
  return usual_rule != nullptr && std::ranges::none_of(model.texts, [&](const TextRule& rule) {
           return is_one_of(key, with_twins(rule.keys)) &&
                  (&rule == usual_rule || selects(rule.filter, request.object, request));
         });
}

std::optional<RuleToAdd> suggest_rule_for_file(const Model& model,
                                               const kube::AdmissionRequest& request,
                                               std::string_view key, TextFormat format) {
  const TextRule* usual_rule = find_rule_for_object_and_format(model, request, format);
  if (usual_rule == nullptr) return std::nullopt;
  std::vector<std::string> entries{"name: " + suggested_rule_name(request, key),
                                   "namespaces: [" + in_quotes(request.namespace_name) + ']',
                                   "names: [" + in_quotes(request.name) + ']',
                                   "key: " + in_quotes(key)};
  entries.insert(entries.end(), usual_rule->written->settings.begin(),
                 usual_rule->written->settings.end());
  if (const auto limits = limits_yaml_for_namespace(request.namespace_name, *usual_rule);
      !limits.empty())
    entries.push_back("limits: [" + joined(limits) + ']');
  return RuleToAdd{
      .advice = "add a rule to the policy's " + std::string(kind_of(format).section) +
                "; if you printed the webhook configurations, as for kustomize, print them again",
      .item = "- {" + joined(entries) + '}'};
}

}  // namespace tempo_admission::policy
