// Compares parts of the two objects of a review, in linear time. The reader has bounded their
// depth.
#pragma once

#include <initializer_list>
#include <string_view>

#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::kube {

// Objects with many members are equal only if those are in the same order. The API server writes
// both objects of a review that way.
[[nodiscard]] bool are_equal(JsonValue left, JsonValue right);

// Compares two objects without the `ignored` keys. In objects with many members, none is ignored.
[[nodiscard]] bool have_same_members(JsonValue left, JsonValue right,
                                     std::initializer_list<std::string_view> ignored = {});

// Compares items or members in their order. A missing list counts as an empty one.
[[nodiscard]] bool have_same_sequence(JsonValue left, JsonValue right);

}  // namespace tempo_admission::kube
