#include "policy/load/refused_values.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/scalar.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::policy {
namespace {

template <class Type>
bool is_scalar_of(const yaml::Value& value) {
  return value.kind == yaml::NodeKind::scalar && std::holds_alternative<Type>(value.scalar);
}

bool is_nonempty_string(const yaml::Value& value) {
  return is_scalar_of<std::string>(value) && !value.source.text().empty();
}

struct ChartValueType {
  std::string_view words;
  bool (*takes)(const yaml::Value&);
};

constexpr ChartValueType a_preset{"the name of a preset", is_nonempty_string};
constexpr ChartValueType a_boolean{"true or false", is_scalar_of<bool>};
constexpr ChartValueType a_string{"a string", is_scalar_of<std::string>};
constexpr ChartValueType a_mode{
    "a mode", [](const yaml::Value& value) { return value.kind == yaml::NodeKind::scalar; }};
constexpr ChartValueType a_list{
    "a list", [](const yaml::Value& value) { return value.kind == yaml::NodeKind::sequence; }};
constexpr ChartValueType a_mapping{
    "a mapping", [](const yaml::Value& value) { return value.kind == yaml::NodeKind::mapping; }};

struct ChartPolicyKey {
  std::string_view name;
  ChartValueType type;
};

// This follows the chart's values.schema.json. tests/e2e/test_refused_values.py compares it with
// Helm.
constexpr auto chart_policy_keys = std::to_array<ChartPolicyKey>({
    {"preset", a_preset},
    {"ownersConfirm", a_boolean},
    {"refuseLosses", a_boolean},
    {"strictUpdates", a_boolean},
    {"mode", a_mode},
    {"lossMode", a_mode},
    {"workloadMode", a_mode},
    {"operatorMode", a_mode},
    {"services", a_list},
    {"tenants", a_list},
    {"configs", a_list},
    {"namespaceModes", a_list},
    {"retention", a_list},
    {"suppressions", a_list},
    {"tempo", a_mapping},
    {"recognize", a_mapping},
    {"exempt", a_mapping},
    {"textLimits", a_mapping},
    {"severity", a_mapping},
    {"commonAnnotations", a_mapping},
    {"inline", a_string},
    {"existingConfigMap", a_string},
    {"valuesSecret", a_string},
});

// Helm deletes a key whose value is null. The chart can do without any key but the preset, which
// only a policy file replaces.
bool is_harmless_null(const yaml::Member& member, const yaml::Value& policy_values) {
  const yaml::Value* file = find_member(policy_values, "inline");
  return is_scalar_of<yaml::Null>(member.value) &&
         (member.key != "preset" || (file != nullptr && is_nonempty_string(*file)));
}

std::string advice_on_unknown_value(std::string_view key) {
  std::vector<std::string_view> names(chart_policy_keys.size());
  std::ranges::transform(chart_policy_keys, names.begin(), &ChartPolicyKey::name);
  const auto nearest = nearest_name(key, names);
  return nearest ? "did you mean " + in_quotes(*nearest) + '?' : "remove it";
}

}  // namespace

void add_refused_values(const yaml::Value& policy_values, Diagnostics& warnings) {
  for (const yaml::Member& member : policy_values.members) {
    const auto warn = [&](const std::string& cause, const std::string& hint) {
      warnings.push_back(diagnostic(code::policy_no_effect, member.written.position(),
                                    cause + ", so Helm refuses these values", hint, member.key));
    };
    const auto* const known =
        std::ranges::find(chart_policy_keys, member.key, &ChartPolicyKey::name);
    if (known == chart_policy_keys.end())
      warn("unknown key " + in_quotes(member.key) + " below 'policy'",
           advice_on_unknown_value(member.key));
    else if (!known->type.takes(member.value) && !is_harmless_null(member, policy_values))
      warn(in_quotes(member.key) + " is not " + std::string(known->type.words),
           "give it such a value, or remove the key");
  }
}

}  // namespace tempo_admission::policy
