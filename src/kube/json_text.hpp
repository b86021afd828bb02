// What simdjson does not do for us: it rejects integers beyond 64 bits, accepts lone surrogates in
// version 3.0, and has no limit on the number of values.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace tempo_admission::kube {

// Returns a copy with ".0" appended to every integer that may not fit 64 bits, so that it is read
// as a double, as Go and nlohmann do; nullopt if there is none. Never changes whether the input is
// valid JSON.
[[nodiscard]] std::optional<std::string> with_long_integers_as_decimals(std::string_view json);

// Returns true if the text has more keys and values than the limit. The count is exact for valid
// JSON, and a text that is too short to exceed the limit is not read.
[[nodiscard]] bool has_more_values_than(std::size_t limit, std::string_view json);

// Returns true if a \u escape is one half of a UTF-16 pair without the other. The input must be
// valid JSON.
[[nodiscard]] bool has_lone_surrogate(std::string_view valid_json);

}  // namespace tempo_admission::kube
