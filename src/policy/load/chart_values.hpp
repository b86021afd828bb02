// The policy that the chart tempo-admission makes of its values. templates/_policy.tpl is the
// model, and tests/e2e/test_chart_policy.py holds the two equal.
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
  FlatPolicy flat;
  std::uint32_t lines_before = 0;  // the text of policy.inline
  Diagnostics warnings = {};       // with their positions in the values
  ChartSettings chart = {};
};

// Takes a values file, a HelmRelease or an Application. nullopt if `root` has no value `policy`.
// Error: the chart would not render, or the policy is not in the values.
[[nodiscard]] std::optional<Result<PolicyOfValues, Diagnostic>> policy_of_values(
    const yaml::Node& root, const yaml::Limits& limits);

}  // namespace tempo_admission::policy
