// This header lists the parts of a policy that its tests should cover: each rule, bound,
// annotation, protection and raised severity that it adds to its preset.
#pragma once

#include <chrono>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

struct PolicyPart {
  std::string name;
  std::function<void(Model&)> remove;
  // If this is false, the part can change only findings, which no test can expect.
  bool can_fail_test = true;
  bool is_exception = false;       // It allows what another part refuses.
  std::string summarized_by = {};  // If the part of this name is untested too, it stands for both.
};

// `extends` names the preset, and may be empty. Parts that can do nothing at `now` are left out.
[[nodiscard]] std::vector<PolicyPart> parts_of(const Policy& policy, std::string_view extends,
                                               std::chrono::sys_seconds now);

// The parts must be those of this policy, in their order.
[[nodiscard]] Policy without_parts(const Policy& policy, std::span<const PolicyPart* const> parts);

}  // namespace tempo_admission::policy
