// Builds the policy that the Helm chart tempo-admission would render from its values. The values
// below `policy` are added either to the text of `policy.inline`, or to a policy that only extends
// a preset (a built-in policy).
#include "policy/load/chart_values.hpp"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/limits.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::policy {
namespace {

// Returns a piece of YAML that the chart's template writes itself.
const PolicyTree& chart_constant(std::string_view key) {
  static const auto document =
      yaml::read(
          "head: {apiVersion: tempo-admission.io/v1alpha1, kind: Policy, extends: default}\n"
          "refuseLosses: {lossMode: enforce, severity: {change/loses-traces: error}}\n"
          "'true': true\n'false': false\n'off': 'off'\n")
          .value();
  static const PolicyTree tree = tree_of(document.root(), PolicyTree::From::preset);
  return *tree.find(key);
}

// Returns the value as Helm reads it: with YAML's merge keys (<<) applied, and with words such as
// yes and off as booleans. For a mode, the chart turns false back into "off". `from` says whether
// errors may point at the value's own position (`file`) or not (`preset`).
PolicyTree as_helm_reads(const yaml::Value& value, const yaml::Node& key, PolicyTree::From from) {
  PolicyTree tree{.key = key, .value = value.source, .from = from, .children = {}};
  if (const bool* is_true = std::get_if<bool>(&value.scalar)) {
    const bool is_mode_key = tree.name() == "mode" || tree.name().ends_with("Mode");
    const char* word_for_false = is_mode_key ? "off" : "false";
    // The replacement is not in the user's file, so `rewritten_at` keeps the position for errors.
    tree.value = chart_constant(*is_true ? "true" : word_for_false).value;
    if (from == PolicyTree::From::file) tree.rewritten_at = (key ? key : value.source).written_at();
    tree.from = PolicyTree::From::preset;
  }
  for (const yaml::Value& item : value.items)
    tree.children.push_back(as_helm_reads(item, yaml::Node(), from));
  for (const yaml::Member& member : value.members)
    tree.children.push_back(as_helm_reads(member.value, member.written, from));
  return tree;
}

// Returns whether the value adds something to the policy. An absent, empty or false value adds
// nothing. The exception is `strictUpdates: false`, which overrides a preset that turns it on.
bool has_content(const PolicyTree* value) {
  if (value == nullptr) return false;
  if (value->name() == "strictUpdates") return !is_left_empty(value->value);
  return !value->children.empty() ||
         (!is_left_empty(value->value) && !is_one_of(value->value.text(), {"", "false"}));
}

// Returns the chart's values in a values file, a Flux HelmRelease or an Argo CD Application.
// Returns null unless they have the mapping `policy`.
const yaml::Value* values_in(const yaml::Value& root) {
  using Path = std::initializer_list<const char*>;
  for (const Path& path :
       {Path{}, Path{"spec", "values"}, Path{"spec", "source", "helm", "valuesObject"}}) {
    const yaml::Value* section = &root;
    for (const char* key : path)
      section = section == nullptr ? nullptr : find_member(*section, key);
    const yaml::Value* policy = section == nullptr ? nullptr : find_member(*section, "policy");
    if (policy != nullptr && policy->kind == yaml::NodeKind::mapping) return section;
  }
  return nullptr;
}

// Returns a warning for each key, such as `tenants`, that belongs below `policy` but is written at
// the top of the values. `mode` is valid there, because the chart has a value of that name.
Diagnostics keys_beside_policy(const yaml::Value& values) {
  Diagnostics warnings;
  for (const yaml::Member& member : values.members) {
    const std::string key(member.written.text());
    if (key == "mode" || !is_one_of(key, policy_keys)) continue;
    warnings.push_back(diagnostic(code::policy_no_effect, member.written.position(),
                                  in_quotes(key) + " is ignored, because it is not below 'policy'",
                                  "indent it below policy, or Helm refuses these values", key));
  }
  return warnings;
}

// Reads the `mode` at the top of the values. Helm turns an unquoted `off` into false, so false
// means off.
void read_chart_mode(const yaml::Value& values, PolicyOfValues& rendered) {
  const yaml::Value* written = find_member(values, "mode");
  if (written == nullptr) return;
  const bool* flag = std::get_if<bool>(&written->scalar);
  const std::string_view word = flag != nullptr && !*flag ? "off" : written->source.text();
  for (const Mode mode : {Mode::off, Mode::audit, Mode::warn, Mode::enforce})
    if (word == to_string(mode)) rendered.chart.mode = mode;
  rendered.chart.has_invalid_mode = !rendered.chart.mode;
  if (rendered.chart.has_invalid_mode)
    rendered.warnings.push_back(
        diagnostic(code::policy_no_effect, written->source.position(),
                   in_quotes(word) + " is not a mode, so Helm refuses these values",
                   "write enforce, warn, audit or off", "mode"));
}

std::optional<bool> written_read_config_maps(const yaml::Value& values) {
  const yaml::Value* section = find_member(values, "readConfigMaps");
  const yaml::Value* enabled = section == nullptr ? nullptr : find_member(*section, "enabled");
  const bool* is_enabled = enabled == nullptr ? nullptr : std::get_if<bool>(&enabled->scalar);
  return is_enabled == nullptr ? std::nullopt : std::optional(*is_enabled);
}

// Returns the names of the webhook's selectors for which the values set a requirement.
std::vector<std::string> written_selectors(const yaml::Value& values) {
  const auto has_requirements = [](const yaml::Member& member) {
    return !member.value.members.empty() || !member.value.items.empty();
  };
  std::vector<std::string> names;
  for (const char* name : {"namespaceSelector", "objectSelector"})
    if (const yaml::Value* selector = find_member(values, name);
        selector != nullptr && std::ranges::any_of(selector->members, has_requirements))
      names.emplace_back(name);
  return names;
}

tl::unexpected<Diagnostic> bad_chart_value(const PolicyTree& value, const std::string& why) {
  return tl::unexpected(diagnostic(code::policy_bad_value, value.key.position(),
                                   "policy." + std::string(value.name()) + ' ' + why));
}

// Merges the settings into the policy. Returns false if the policy has another value for one of
// them.
bool add_settings(const PolicyTree& settings, PolicyTree& policy) {
  for (const PolicyTree& setting : settings.children) {
    PolicyTree* existing = policy.find(setting.name());
    if (existing == nullptr)
      policy.children.push_back(setting);
    else if (existing->value.text() != setting.value.text() || !add_settings(setting, *existing))
      return false;
  }
  return true;
}

// Copies one value into the policy. If `policy.inline` has the same key, the two must be equal.
// Only `ownersConfirm` may differ, and then the inline text wins.
Result<void, Diagnostic> add_value(const PolicyTree& value, PolicyTree& policy) {
  if (value.name() == "existingConfigMap")
    return bad_chart_value(value, "has the policy; give its policy.yaml instead");
  if (value.name() == "extends")
    return bad_chart_value(value, "is not a value of the chart; write policy.preset");
  if (policy.find(value.name()) == nullptr)
    policy.children.push_back(value);
  else if (value.name() != "ownersConfirm" &&
           sorted_text(value) != sorted_text(*policy.find(value.name())))
    return bad_chart_value(value, "differs from that key in policy.inline; remove one of them");
  return {};
}

// Copies the values below `policy` into the policy. Four of them instruct the chart and are not
// copied. Among those, `refuseLosses` is short for the two settings in chart_constant().
Result<void, Diagnostic> add_values(const PolicyTree& values, PolicyTree& policy) {
  for (const PolicyTree& value : values.children) {
    if (!has_content(&value) ||
        is_one_of(value.name(), {"preset", "inline", "valuesSecret", "refuseLosses"}))
      continue;
    if (auto added = add_value(value, policy); !added) return added;
  }
  if (const PolicyTree* value = values.find("refuseLosses");
      has_content(value) && !add_settings(chart_constant("refuseLosses"), policy))
    return bad_chart_value(
        *value, "contradicts the policy's lossMode or its severity of change/loses-traces");
  if (values.text_of("preset") == "recommended" && policy.text_of("extends") != "recommended")
    return bad_chart_value(*values.find("preset"),
                           "is recommended, so policy.inline must have extends: recommended");
  return {};
}

Result<PolicyOfValues, Diagnostic> policy_from_preset(const PolicyTree& values,
                                                      const yaml::Limits& limits) {
  PolicyTree policy = chart_constant("head");
  if (const PolicyTree* preset = values.find("preset"); has_content(preset))
    policy.find("extends")->value = preset->value;
  return add_values(values, policy).map([&] {
    return PolicyOfValues{.flat = FlatPolicy(policy, values.value.position(), limits.max_bytes)};
  });
}

Result<PolicyOfValues, Diagnostic> policy_from_inline(const PolicyTree& values,
                                                      const yaml::Limits& limits) {
  const PolicyTree& file = *values.find("inline");
  const auto document = yaml::read(file.value.text(), limits);
  if (!document)
    return bad_chart_value(file, "is not valid YAML in its line " +
                                     std::to_string(document.error().position.line) + ": " +
                                     document.error().message);
  if (!document->root() || document->root().kind() != yaml::NodeKind::mapping ||
      document->more_documents())
    return bad_chart_value(file, "must be the text of one policy file");
  PolicyTree policy = tree_of(document->root(), PolicyTree::From::file);
  return add_values(values, policy).map([&] {
    return PolicyOfValues{.flat = FlatPolicy(policy, {.line = 1, .column = 1}, limits.max_bytes),
                          .lines_before = file.key.position().line};
  });
}

}  // namespace

std::optional<Result<PolicyOfValues, Diagnostic>> policy_of_values(const yaml::Node& root,
                                                                   const yaml::Limits& limits) {
  const auto root_value = yaml::to_value(root);
  const yaml::Value* values = root_value ? values_in(*root_value) : nullptr;
  if (values == nullptr) return std::nullopt;
  const yaml::Value& policy = *find_member(*values, "policy");
  const PolicyTree tree = as_helm_reads(policy, yaml::Node(), PolicyTree::From::file);
  // With `policy.inline`, positions refer to its text. The other values are then marked as coming
  // from a preset, so that their positions are not used.
  auto rendered = has_content(tree.find("inline"))
                      ? policy_from_inline(
                            as_helm_reads(policy, yaml::Node(), PolicyTree::From::preset), limits)
                      : policy_from_preset(tree, limits);
  if (!rendered) return rendered;
  rendered->warnings = keys_beside_policy(*values);
  read_chart_mode(*values, *rendered);
  rendered->chart.reads_config_maps = written_read_config_maps(*values);
  rendered->chart.selectors = written_selectors(*values);
  return rendered;
}

}  // namespace tempo_admission::policy
