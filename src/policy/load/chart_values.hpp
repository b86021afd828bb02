// Builds the policy that the Helm chart tempo-admission renders from its values. This mirrors the
// chart's templates/_policy.tpl, and tests/e2e/test_chart_policy.py checks that the two agree.
#pragma once

#include <cstdint>
#include <optional>

#include "policy/load/policy_tree.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

struct PolicyOfValues {
  // This is the policy as one YAML text, with a map from its positions to those of the user's text.
  FlatPolicy flat;
  // The values have this many lines before the text of `policy.inline`.
  std::uint32_t lines_before = 0;
  Diagnostics warnings = {};  // Their positions refer to the values.
  ChartSettings chart = {};
};

// Reads a values file, a Flux HelmRelease or an Argo CD Application. Returns nullopt if `root` has
// no value `policy`. Returns an error if the chart would not render, or if the values only name a
// ConfigMap that has the policy.
[[nodiscard]] std::optional<Result<PolicyOfValues, Diagnostic>> policy_of_values(
    const yaml::Node& root, const yaml::Limits& limits);

}  // namespace tempo_admission::policy
