// Groups the warnings that several tenants get for the same mistake, so that each is shown once.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

struct SharedCause {
  const Finding* first = nullptr;
  std::vector<std::string_view> other_tenants = {};
};

// Merges the warnings of different tenants that have the same code and field, and keeps the order.
// Errors and losses are never merged, and a new finding is never merged with an old one.
[[nodiscard]] std::vector<SharedCause> by_cause(std::span<const Finding* const> findings);

}  // namespace tempo_admission::policy
