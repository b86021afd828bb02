// Compares parts of the old and the new object of a review in linear time. The recursion is safe,
// because JsonReader limits the nesting depth.
#pragma once

#include <initializer_list>
#include <string_view>

#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::kube {

// Compares two values deeply. Objects with many members are equal only if their members are in the
// same order, as they are when the API server serializes both.
[[nodiscard]] bool are_equal(JsonValue left, JsonValue right);

// Compares two objects, skipping the `ignored` keys. If an object has many members, all members are
// compared in order and `ignored` has no effect.
[[nodiscard]] bool have_same_members(JsonValue left, JsonValue right,
                                     std::initializer_list<std::string_view> ignored = {});

// Compares two arrays or objects element by element, in order. A missing array counts as empty.
[[nodiscard]] bool have_same_sequence(JsonValue left, JsonValue right);

}  // namespace tempo_admission::kube
