// A Limit in a policy restricts one of Tempo's settings, and may have two "bounds": `min` and
// `max`. This header lets one piece of code handle either bound.
#pragma once

#include <optional>

#include "policy/model/limit_value.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {

// A Bound is either &Limit::min or &Limit::max.
using Bound = std::optional<tempo::FieldValue> Limit::*;

// Returns whether this bound is stricter in `limit` than in `other`. A lower max is stricter, and
// so is a higher min. Returns false unless both limits have the bound.
[[nodiscard]] inline bool is_stricter(const Limit& limit, const Limit& other, Bound bound) {
  const auto& value = limit.*bound;
  const auto& other_value = other.*bound;
  if (!value || !other_value) return false;
  const bool is_upper_bound = bound == &Limit::max;
  return is_upper_bound ? compare(*value, *other_value) < 0 : compare(*value, *other_value) > 0;
}

}  // namespace tempo_admission::policy
