#include "tempo_admission/kube/json_comparison.hpp"

#include <cstddef>
#include <initializer_list>
#include <string_view>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::kube {

bool are_equal(JsonValue left, JsonValue right) {
  if (left.type() != right.type()) return false;
  if (left.is(JsonType::object)) return have_same_members(left, right);
  if (left.is(JsonType::array)) return have_same_elements_in_order(left, right);
  return left.string() == right.string() && left.boolean() == right.boolean() &&
         left.integer() == right.integer() && left.number() == right.number();
}

bool have_same_members(JsonValue left, JsonValue right,
                       std::initializer_list<std::string_view> ignored) {
  constexpr std::size_t max_unordered = 24;  // Looking up a key takes linear time.
  if (left.size_hint() > max_unordered || right.size_hint() > max_unordered)
    return have_same_elements_in_order(left, right);
  if (duplicate_key(left)) return false;
  std::size_t unmatched = 0;
  for (const auto& [key, value] : right)
    if (!is_one_of(key, ignored)) ++unmatched;
  for (const auto& [key, value] : left) {
    if (is_one_of(key, ignored)) continue;
    if (!are_equal(value, right[key])) return false;
    --unmatched;
  }
  return unmatched == 0;
}

bool have_same_elements_in_order(JsonValue left, JsonValue right) {
  auto next = right.begin();
  for (const auto& [key, value] : left) {
    if (next == right.end() || (*next).key != key || !are_equal(value, (*next).value)) return false;
    ++next;
  }
  return next == right.end();
}

}  // namespace tempo_admission::kube
