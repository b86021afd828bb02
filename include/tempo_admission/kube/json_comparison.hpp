// Compares parts of the old and the new object of a review in linear time. The recursion is safe,
// because JsonReader limits the nesting depth.
#pragma once

#include <initializer_list>
#include <string_view>

#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::kube {

// Compares two values deeply. To keep the time linear, objects with more than 24 members must also
// have their members in the same order. That holds if the API server serialized both.
[[nodiscard]] bool are_equal(JsonValue left, JsonValue right);

// Compares two objects, skipping the `ignored` keys. If an object has more than 24 members, all
// members are compared in order and `ignored` has no effect.
[[nodiscard]] bool have_same_members(JsonValue left, JsonValue right,
                                     std::initializer_list<std::string_view> ignored = {});

// Compares two arrays or objects element by element, in order. A missing array counts as empty.
[[nodiscard]] bool have_same_elements_in_order(JsonValue left, JsonValue right);

}  // namespace tempo_admission::kube
