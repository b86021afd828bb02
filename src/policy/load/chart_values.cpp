// A user who installs the Helm chart tempo-admission writes the policy as Helm values:
//
//   mode: warn             # The "chart values" are the whole file.
//   policy:                # The "policy values" are the entries below this key.
//     preset: default
//     lossMode: enforce
//
// This file builds the policy that the chart would render, so that the policy can be checked
// without Helm. The chart starts from the policy file whose text is in `policy.inline`, or else
// from a preset (a built-in policy), and adds the other policy values.
#include "policy/load/chart_values.hpp"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/load/dropped_values.hpp"
#include "policy/load/policy_tree.hpp"
#include "policy/load/refused_values.hpp"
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

// These aliases say whether a YAML node (PolicyTree) has a position in the user's file. An error in
// a node without a position is reported at the node's parent.
constexpr PolicyTree::From with_positions = PolicyTree::From::file;
constexpr PolicyTree::From without_positions = PolicyTree::From::preset;

// Returns a piece of YAML that is hard-coded in the chart's template.
const PolicyTree& hard_coded_chart_yaml(std::string_view key) {
  static const auto document =
      yaml::read(
          "head: {apiVersion: tempo-admission.io/v1alpha1, kind: Policy, extends: default}\n"
          "lossMode: enforce\n"
          "'true': true\n'false': false\n'off': 'off'\n")
          .value();
  static const PolicyTree tree = tree_of(document.root(), without_positions);
  return *tree.find(key);
}

// Returns the node that the chart renders for a boolean under this key. Helm reads an unquoted
// `off` as false, so for a mode the chart turns false back into "off".
yaml::Node yaml_node_for_helm_boolean(std::string_view key, bool is_true) {
  if (is_true) return hard_coded_chart_yaml("true").value;
  const bool is_mode_key = key == "mode" || key.ends_with("Mode");
  return hard_coded_chart_yaml(is_mode_key ? "off" : "false").value;
}

// Converts a value to a tree as Helm would read it: with YAML's merge keys (<<) applied, and with
// words such as yes and no as booleans. `key` is empty for the root and for an item of a list.
PolicyTree to_policy_tree_as_helm_reads_it(const yaml::Value& value, const yaml::Node& key,
                                           PolicyTree::From from) {
  PolicyTree tree{.key = key, .value = value.source, .from = from, .children = {}};
  if (const bool* is_true = std::get_if<bool>(&value.scalar)) {
    // Replaces the user's spelling, such as `yes`, by a built-in node, such as `true`. That node is
    // not in the user's file, so the position of the original spelling is saved for errors.
    tree.value = yaml_node_for_helm_boolean(tree.name(), *is_true);
    tree.from = without_positions;
    if (from == with_positions) tree.replaced_word_at = (key ? key : value.source).written_at();
  }
  for (const yaml::Value& item : value.items)
    tree.children.push_back(to_policy_tree_as_helm_reads_it(item, yaml::Node(), from));
  for (const yaml::Member& member : value.members)
    tree.children.push_back(to_policy_tree_as_helm_reads_it(member.value, member.written, from));
  return tree;
}

// Returns whether the value adds something to the policy. An absent, empty or false value adds
// nothing. The exception is `strictUpdates: false`, which gets a warning.
bool has_content(const PolicyTree* value) {
  if (value == nullptr) return false;
  if (value->name() == "strictUpdates") return !is_left_empty(value->value);
  return !value->children.empty() ||
         (!is_left_empty(value->value) && !is_one_of(value->value.text(), {"", "false"}));
}

const yaml::Value* find_at_path(const yaml::Value& root, std::initializer_list<const char*> path) {
  const yaml::Value* value = &root;
  for (const char* key : path) value = value == nullptr ? nullptr : find_member(*value, key);
  return value;
}

// Finds the Helm values in a values file, a Flux HelmRelease or an Argo CD Application. Only values
// with a mapping named `policy` count. Returns null if there are none.
const yaml::Value* find_chart_values(const yaml::Value& root) {
  std::vector candidates{&root, find_at_path(root, {"spec", "values"}),
                         find_at_path(root, {"spec", "source", "helm", "valuesObject"})};
  if (const yaml::Value* sources = find_at_path(root, {"spec", "sources"}))
    for (const yaml::Value& source : sources->items) {
      // Another chart of the Application may have a value named `policy` too.
      const yaml::Value* chart = find_member(source, "chart");
      if (chart == nullptr || (chart->source && chart->source.text().ends_with("tempo-admission")))
        candidates.push_back(find_at_path(source, {"helm", "valuesObject"}));
    }
  for (const yaml::Value* values : candidates) {
    const yaml::Value* policy = values == nullptr ? nullptr : find_member(*values, "policy");
    if (policy != nullptr && policy->kind == yaml::NodeKind::mapping) return values;
  }
  return nullptr;
}

// Returns a warning for each key, such as `tenants`, that belongs below `policy` but is written at
// the top of the values. `mode` is valid there, because the chart has a value of that name.
Diagnostics find_misplaced_policy_keys(const yaml::Value& chart_values) {
  Diagnostics warnings;
  for (const yaml::Member& member : chart_values.members) {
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
void read_chart_mode(const yaml::Value& chart_values, PolicyOfValues& rendered) {
  const yaml::Value* mode_value = find_member(chart_values, "mode");
  if (mode_value == nullptr) return;
  const bool* flag = std::get_if<bool>(&mode_value->scalar);
  const std::string_view word = flag != nullptr && !*flag ? "off" : mode_value->source.text();
  for (const Mode mode : {Mode::off, Mode::audit, Mode::warn, Mode::enforce})
    if (word == to_string(mode)) rendered.chart.mode = mode;
  rendered.chart.has_invalid_mode = !rendered.chart.mode;
  if (rendered.chart.has_invalid_mode)
    rendered.warnings.push_back(
        diagnostic(code::policy_no_effect, mode_value->source.position(),
                   in_quotes(word) + " is not a mode, so Helm refuses these values",
                   "write enforce, warn, audit or off", "mode"));
}

// Returns nullopt if the value is missing or is not a boolean.
std::optional<bool> find_boolean(const yaml::Value& root, std::initializer_list<const char*> path) {
  const yaml::Value* value = find_at_path(root, path);
  const bool* flag = value == nullptr ? nullptr : std::get_if<bool>(&value->scalar);
  return flag == nullptr ? std::nullopt : std::optional(*flag);
}

// Returns whether the chart lets the webhook read ConfigMaps. It does so by default, but grants
// nothing to the service account `default`, which other pods use too.
bool lets_webhook_read_config_maps(const yaml::Value& chart_values) {
  const yaml::Value* name = find_at_path(chart_values, {"serviceAccount", "name"});
  const bool is_named =
      name != nullptr && !is_left_empty(name->source) && !name->source.text().empty();
  const bool has_own_account =
      is_named ? name->source.text() != "default"
               : find_boolean(chart_values, {"serviceAccount", "create"}).value_or(true);
  return has_own_account &&
         find_boolean(chart_values, {"readConfigMaps", "enabled"}).value_or(true);
}

// Returns which of the webhook's `namespaceSelector` and `objectSelector` are non-empty in the
// values.
std::vector<std::string> list_configured_selectors(const yaml::Value& chart_values) {
  const auto has_requirements = [](const yaml::Member& member) {
    return !member.value.members.empty() || !member.value.items.empty();
  };
  std::vector<std::string> names;
  for (const char* name : {"namespaceSelector", "objectSelector"})
    if (const yaml::Value* selector = find_member(chart_values, name);
        selector != nullptr && std::ranges::any_of(selector->members, has_requirements))
      names.emplace_back(name);
  return names;
}

tl::unexpected<Diagnostic> bad_chart_value(const PolicyTree& value, const std::string& complaint) {
  return tl::unexpected(diagnostic(code::policy_bad_value, value.key.position(),
                                   "policy." + std::string(value.name()) + ' ' + complaint));
}

// Copies one policy value into the policy, or fails if the value cannot be used.
Result<void, Diagnostic> copy_helm_value_into_policy(const PolicyTree& value, PolicyTree& policy) {
  if (value.name() == "existingConfigMap")
    return bad_chart_value(value, "has the policy; give its policy.yaml instead");
  if (value.name() == "extends")
    return bad_chart_value(value, "is not a value of the chart; write policy.preset");
  const PolicyTree* existing = policy.find(value.name());
  if (existing == nullptr) {
    policy.children.push_back(value);
    return {};
  }
  // The key is set both as a Helm value and in `policy.inline`. The two must be equal, apart from
  // layout and key order. Only `ownersConfirm` may differ, because that Helm value is just a
  // default.
  if (value.name() != "ownersConfirm" && sorted_text(value) != sorted_text(*existing))
    return bad_chart_value(value, "differs from that key in policy.inline; remove one of them");
  return {};
}

// Copies the policy values into the policy, and fails if they contradict it.
Result<void, Diagnostic> copy_helm_values_into_policy(const PolicyTree& policy_values,
                                                      PolicyTree& policy) {
  for (const PolicyTree& value : policy_values.children) {
    if (!has_content(&value)) continue;
    // These values tell the chart how to build the policy. They are not keys of a policy file.
    if (is_one_of(value.name(), {"preset", "inline", "valuesSecret", "refuseLosses"})) continue;
    if (auto added = copy_helm_value_into_policy(value, policy); !added) return added;
  }
  // Stored values may have `refuseLosses`, which stands for `lossMode: enforce`.
  const PolicyTree* refuse_losses = policy_values.find("refuseLosses");
  if (!has_content(refuse_losses)) return {};
  if (policy.find("lossMode") == nullptr)
    policy.children.push_back(hard_coded_chart_yaml("lossMode"));
  const PolicyTree* severities = policy.find("severity");
  if (policy.text_of("lossMode") != "enforce" ||
      (severities != nullptr && severities->text_of(code::change_loses_traces.code) == "warning"))
    return bad_chart_value(
        *refuse_losses, "contradicts the policy's lossMode or its severity of change/loses-traces");
  return {};
}

// Builds the policy from the preset named in `policy.preset`, plus the other Helm values below
// `policy`. Positions in the result map back to the values file.
Result<PolicyOfValues, Diagnostic> policy_from_preset(const PolicyTree& policy_values,
                                                      const yaml::Limits& limits) {
  PolicyTree policy = hard_coded_chart_yaml("head");
  if (const PolicyTree* preset = policy_values.find("preset"); has_content(preset))
    policy.find("extends")->value = preset->value;
  return copy_helm_values_into_policy(policy_values, policy).map([&] {
    return PolicyOfValues{.flat =
                              FlatPolicy(policy, policy_values.value.position(), limits.max_bytes)};
  });
}

// Builds the policy from the YAML string in `policy.inline`, plus the other Helm values below
// `policy`. Positions in the result count from the start of that string.
Result<PolicyOfValues, Diagnostic> policy_from_inline(const PolicyTree& policy_values,
                                                      const yaml::Limits& limits) {
  const PolicyTree& inline_entry = *policy_values.find("inline");
  const auto document = yaml::read(inline_entry.value.text(), limits);
  if (!document)
    return bad_chart_value(inline_entry, "is not valid YAML in its line " +
                                             std::to_string(document.error().position.line) + ": " +
                                             document.error().message);
  if (!document->root() || document->root().kind() != yaml::NodeKind::mapping ||
      document->more_documents())
    return bad_chart_value(inline_entry, "must be the text of one policy file");
  PolicyTree policy = tree_of(document->root(), with_positions);
  return copy_helm_values_into_policy(policy_values, policy).map([&] {
    return PolicyOfValues{.flat = FlatPolicy(policy, {.line = 1, .column = 1}, limits.max_bytes),
                          .lines_before = inline_entry.key.position().line};
  });
}

Result<PolicyOfValues, Diagnostic> policy_from_inline_or_preset(const yaml::Value& policy_values,
                                                                const yaml::Limits& limits) {
  const PolicyTree tree =
      to_policy_tree_as_helm_reads_it(policy_values, yaml::Node(), with_positions);
  if (!has_content(tree.find("inline"))) return policy_from_preset(tree, limits);
  // Positions in an inline policy count from the start of its string, and must not be mixed with
  // positions in the values file. So the Helm values are converted again, without positions.
  return policy_from_inline(
      to_policy_tree_as_helm_reads_it(policy_values, yaml::Node(), without_positions), limits);
}

Result<PolicyOfValues, Diagnostic> render_policy_from_values(const yaml::Value& chart_values,
                                                             const yaml::Limits& limits) {
  auto rendered = policy_from_inline_or_preset(*find_member(chart_values, "policy"), limits);
  if (!rendered) return rendered;
  rendered->warnings = find_misplaced_policy_keys(chart_values);
  warn_of_values_refused_by_helm(*find_member(chart_values, "policy"), rendered->warnings);
  read_chart_mode(chart_values, *rendered);
  rendered->chart.reads_config_maps = lets_webhook_read_config_maps(chart_values);
  rendered->chart.selectors = list_configured_selectors(chart_values);
  return rendered;
}

// Merges `later` into `merged` as Helm does: mappings are merged by key, and any other value in
// `later` replaces the value in `merged`.
void merge_as_helm(const yaml::Value& later, yaml::Value& merged) {
  for (const yaml::Member& member : later.members) {
    const auto earlier = std::ranges::find(merged.members, member.key, &yaml::Member::key);
    if (earlier == merged.members.end())
      merged.members.push_back(member);
    else if (earlier->value.kind == yaml::NodeKind::mapping &&
             member.value.kind == yaml::NodeKind::mapping)
      merge_as_helm(member.value, earlier->value);
    else
      *earlier = member;
  }
}

// Returns the chart values in one of several files that are being merged. Such a file need not have
// the key `policy`.
Result<yaml::Value, Diagnostic> extract_chart_values(const yaml::Node& root) {
  auto file = yaml::to_value(root);
  if (!file) return file;
  if (const yaml::Value* chart_values = find_chart_values(*file)) return *chart_values;
  if (is_left_empty(root) ||
      (file->kind == yaml::NodeKind::mapping && find_member(*file, "kind") == nullptr))
    return file;
  return tl::unexpected(diagnostic(code::policy_bad_value, root.position(),
                                   "only values of the chart can be merged, and this file has none",
                                   "validate a policy file by itself"));
}

}  // namespace

// Returns nullopt if the document has no Helm values with a mapping named `policy`.
std::optional<Result<PolicyOfValues, Diagnostic>> policy_of_values(const yaml::Node& root,
                                                                   const yaml::Limits& limits) {
  const auto root_value = yaml::to_value(root);
  const yaml::Value* chart_values = root_value ? find_chart_values(*root_value) : nullptr;
  if (chart_values == nullptr) return std::nullopt;
  return render_policy_from_values(*chart_values, limits);
}

Result<PolicyOfValues, Diagnostic> policy_of_merged_values(const std::vector<yaml::Node>& roots,
                                                           const yaml::Limits& limits) {
  yaml::Value merged{.kind = yaml::NodeKind::mapping, .members = {}};
  std::vector<PolicyTree> policy_per_file;
  for (const yaml::Node& root : roots) {
    const auto chart_values = extract_chart_values(root);
    if (!chart_values) return tl::unexpected(chart_values.error());
    merge_as_helm(*chart_values, merged);
    if (const yaml::Value* policy = find_member(*chart_values, "policy"))
      policy_per_file.push_back(
          to_policy_tree_as_helm_reads_it(*policy, yaml::Node(), with_positions));
  }
  if (find_chart_values(merged) != &merged)
    return tl::unexpected(diagnostic(
        code::policy_missing_key, {}, "the merged values have no mapping 'policy'",
        "give the file with your policy too; a later 'policy' without a value removes it"));
  auto rendered = render_policy_from_values(merged, limits);
  if (!rendered) return rendered;
  const PolicyTree merged_policy =
      to_policy_tree_as_helm_reads_it(*find_member(merged, "policy"), yaml::Node(), with_positions);
  for (const PolicyTree& earlier : policy_per_file)
    warn_of_dropped_values(earlier, merged_policy, rendered->warnings);
  return rendered;
}

}  // namespace tempo_admission::policy
