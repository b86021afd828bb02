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
bool is_scalar_of_type(const yaml::Value& value) {
  return value.kind == yaml::NodeKind::scalar && std::holds_alternative<Type>(value.scalar);
}

bool is_nonempty_string(const yaml::Value& value) {
  return is_scalar_of_type<std::string>(value) && !value.source.text().empty();
}

struct ChartValueType {
  std::string_view description;
  bool (*accepts)(const yaml::Value&);
};

constexpr ChartValueType preset_type{"the name of a preset", is_nonempty_string};
constexpr ChartValueType boolean_type{"true or false", is_scalar_of_type<bool>};
constexpr ChartValueType string_type{"a string", is_scalar_of_type<std::string>};
constexpr ChartValueType mode_type{
    "a mode", [](const yaml::Value& value) { return value.kind == yaml::NodeKind::scalar; }};
constexpr ChartValueType list_type{
    "a list", [](const yaml::Value& value) { return value.kind == yaml::NodeKind::sequence; }};
constexpr ChartValueType mapping_type{
    "a mapping", [](const yaml::Value& value) { return value.kind == yaml::NodeKind::mapping; }};

struct ChartPolicyKey {
  std::string_view name;
  ChartValueType type;
};

// This table mirrors the chart's values.schema.json. tests/e2e/test_refused_values.py checks that
// Helm agrees with it.
constexpr auto chart_policy_keys = std::to_array<ChartPolicyKey>({
    {"preset", preset_type},
    {"ownersConfirm", boolean_type},
    {"refuseLosses", boolean_type},
    {"strictUpdates", boolean_type},
    {"mode", mode_type},
    {"lossMode", mode_type},
    {"workloadMode", mode_type},
    {"operatorMode", mode_type},
    {"services", list_type},
    {"tenants", list_type},
    {"configs", list_type},
    {"namespaceModes", list_type},
    {"retention", list_type},
    {"suppressions", list_type},
    {"tempo", mapping_type},
    {"recognize", mapping_type},
    {"exempt", mapping_type},
    {"textLimits", mapping_type},
    {"severity", mapping_type},
    {"commonAnnotations", mapping_type},
    {"inline", string_type},
    {"existingConfigMap", string_type},
    {"valuesSecret", string_type},
});

// Returns whether the value is a null that the chart accepts. Helm deletes a key whose value is
// null, and the chart can do without every key except `preset`. That key is needed unless `inline`
// has a policy.
bool is_null_accepted_by_chart(const yaml::Member& member, const yaml::Value& policy_values) {
  const yaml::Value* inline_policy = find_member(policy_values, "inline");
  return is_scalar_of_type<yaml::Null>(member.value) &&
         (member.key != "preset" ||
          (inline_policy != nullptr && is_nonempty_string(*inline_policy)));
}

std::string hint_for_unknown_key(std::string_view key) {
  std::vector<std::string_view> names(chart_policy_keys.size());
  std::ranges::transform(chart_policy_keys, names.begin(), &ChartPolicyKey::name);
  const auto nearest = nearest_name(key, names);
  return nearest ? "did you mean " + in_quotes(*nearest) + '?' : "remove it";
}

}  // namespace

void warn_of_values_refused_by_helm(const yaml::Value& policy_values, Diagnostics& warnings) {
  for (const yaml::Member& member : policy_values.members) {
    const auto warn = [&](const std::string& cause, const std::string& hint) {
      warnings.push_back(diagnostic(code::policy_no_effect, member.written.position(),
                                    cause + ", so Helm refuses these values", hint, member.key));
    };
    const auto* const known_key =
        std::ranges::find(chart_policy_keys, member.key, &ChartPolicyKey::name);
    if (known_key == chart_policy_keys.end())
      warn("unknown key " + in_quotes(member.key) + " below 'policy'",
           hint_for_unknown_key(member.key));
    else if (!known_key->type.accepts(member.value) &&
             !is_null_accepted_by_chart(member, policy_values))
      warn(in_quotes(member.key) + " is not " + std::string(known_key->type.description),
           "give it such a value, or remove the key");
  }
}

}  // namespace tempo_admission::policy
