// The `min` and `max` of a limit, for code that treats both alike.
#pragma once

#include <optional>

#include "policy/model/limit_value.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {

// &Limit::min or &Limit::max.
using Bound = std::optional<tempo::FieldValue> Limit::*;

// False unless both limits have the bound.
[[nodiscard]] inline bool is_stricter(const Limit& one, const Limit& than, Bound bound) {
  const auto& own = one.*bound;
  const auto& other = than.*bound;
  if (!own || !other) return false;
  return bound == &Limit::max ? compare(*own, *other) < 0 : compare(*own, *other) > 0;
}

}  // namespace tempo_admission::policy
