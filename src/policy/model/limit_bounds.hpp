// Lets code treat the `min` and the `max` of a limit alike.
#pragma once

#include <optional>

#include "policy/model/limit_value.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {

// A Bound is either &Limit::min or &Limit::max.
using Bound = std::optional<tempo::FieldValue> Limit::*;

// Returns whether `limit` has the lower max, or the higher min. Returns false unless both limits
// have the bound.
[[nodiscard]] inline bool is_stricter(const Limit& limit, const Limit& than, Bound bound) {
  const auto& value = limit.*bound;
  const auto& other_value = than.*bound;
  if (!value || !other_value) return false;
  const bool is_upper_bound = bound == &Limit::max;
  return is_upper_bound ? compare(*value, *other_value) < 0 : compare(*value, *other_value) > 0;
}

}  // namespace tempo_admission::policy
