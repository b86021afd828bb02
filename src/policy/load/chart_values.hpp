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
  // This is the rendered policy as YAML text. It maps each of its positions back to what the user
  // wrote.
  FlatPolicy flat;
  // The value `policy.inline` may hold a whole policy file as a string. The mapped positions then
  // count from the start of that string. Adding this number gives the line in the values file.
  std::uint32_t lines_before = 0;
  // These warn of misplaced or invalid values, at their positions in the values file.
  Diagnostics warnings = {};
  // These are the values outside `policy` that change what the webhook does, such as `mode`.
  ChartSettings chart = {};
};

// Renders the policy. `root` is a values file, a Flux HelmRelease or an Argo CD Application.
// `limits` caps the size of the policy's YAML.
//
// Returns nullopt if the values have no mapping `policy`. Returns an error if the chart would not
// render, or if the policy is kept elsewhere, in `policy.existingConfigMap`.
[[nodiscard]] std::optional<Result<PolicyOfValues, Diagnostic>> policy_of_values(
    const yaml::Node& root, const yaml::Limits& limits);

// Does the same for several files in the order of Helm's --values, and warns of what a later one
// drops.
[[nodiscard]] Result<PolicyOfValues, Diagnostic> policy_of_merged_values(
    const std::vector<yaml::Node>& roots, const yaml::Limits& limits);

}  // namespace tempo_admission::policy
