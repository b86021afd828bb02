// A user of the Helm chart tempo-admission writes the policy in the chart's values, below the key
// `policy`. This header builds the policy file that the chart would render, so that the policy can
// be checked without Helm.
//
// The code mirrors the chart's templates/_policy.tpl. tests/e2e/test_chart_policy.py checks that
// the two agree.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "policy/load/policy_tree.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

struct PolicyOfValues {
  // The rendered policy as YAML text, with a map from its positions back to the user's file.
  FlatPolicy flat;
  // Add this offset to a line number from `flat` to get the line in the values file. It is 0 unless
  // the policy is a string in `policy.inline`, whose lines are counted from the string's start.
  std::uint32_t lines_before = 0;
  // Warnings about misplaced or invalid values, with their positions in the values file.
  Diagnostics warnings = {};
  // The values outside `policy` that affect the webhook, such as `mode`.
  ChartSettings chart = {};
};

// Renders the policy. `root` is a values file, a Flux HelmRelease or an Argo CD Application.
// `limits` caps the size of the policy's YAML.
//
// Returns nullopt if the values lack a mapping named `policy`. Returns an error if Helm would fail
// to render the chart, or if `policy.existingConfigMap` points to a policy outside the values.
[[nodiscard]] std::optional<Result<PolicyOfValues, Diagnostic>> policy_of_values(
    const yaml::Node& root, const yaml::Limits& limits);

// Merges several values files in order, as Helm's --values does, and renders the policy. Warns
// about rules and limits that a later file drops.
[[nodiscard]] Result<PolicyOfValues, Diagnostic> policy_of_merged_values(
    const std::vector<yaml::Node>& roots, const yaml::Limits& limits);

}  // namespace tempo_admission::policy
