#include "tempo_admission/kube/label_selector.hpp"

#include <algorithm>
#include <optional>
#include <string_view>

namespace tempo_admission::kube {
namespace {

using enum SelectorOperator;

bool admits(const SelectorRequirement& requirement, std::optional<std::string_view> value) {
  const auto& [key, op, values] = requirement;
  if (op == exists || op == does_not_exist) return value.has_value() == (op == exists);
  const bool is_listed = value && std::find(values.begin(), values.end(), *value) != values.end();
  return is_listed == (op == in);
}

SelectorRequirement read_requirement(JsonValue json) {
  SelectorRequirement requirement;
  requirement.key = json["key"].string_or_empty();
  requirement.op = parse_selector_operator(json["operator"].string_or_empty()).value_or(in);
  for (const auto& [key, value] : json["values"])
    if (const auto text = value.string()) requirement.values.emplace_back(*text);
  return requirement;
}

}  // namespace

LabelSelector read_label_selector(JsonValue json) {
  LabelSelector selector;
  for (const auto& [key, value] : json["matchLabels"])
    selector.requirements.push_back(
        {std::string(key), in, {std::string(value.string().value_or("null"))}});
  for (const auto& [key, expression] : json["matchExpressions"])
    selector.requirements.push_back(read_requirement(expression));
  return selector;
}

const SelectorRequirement* first_unmet(const LabelSelector& selector, const StringMap& labels) {
  for (const auto& requirement : selector.requirements)
    if (!admits(requirement, labels.find(requirement.key))) return &requirement;
  return nullptr;
}

bool matches(const LabelSelector& selector, const StringMap& labels) {
  return first_unmet(selector, labels) == nullptr;
}

// Only `in` and `does_not_exist` leave a label few values: under the others, any unlisted one does.
bool can_both_match(const LabelSelector& a, const LabelSelector& b) {
  auto both = a.requirements;
  both.insert(both.end(), b.requirements.begin(), b.requirements.end());
  return std::ranges::all_of(both, [&](const SelectorRequirement& one) {
    const auto suits_all = [&](std::optional<std::string_view> value) {
      return std::ranges::all_of(
          both, [&](const auto& other) { return other.key != one.key || admits(other, value); });
    };
    if (one.op == in) return std::ranges::any_of(one.values, suits_all);
    return one.op != does_not_exist || suits_all(std::nullopt);
  });
}

Result<SelectorOperator> parse_selector_operator(std::string_view text) {
  if (text == "In") return in;
  if (text == "NotIn") return not_in;
  if (text == "Exists") return exists;
  if (text == "DoesNotExist") return does_not_exist;
  return failure("must be one of In, NotIn, Exists, DoesNotExist");
}

}  // namespace tempo_admission::kube
