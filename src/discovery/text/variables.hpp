// Fills in the variables of a tool. Knows nothing of where their values come from.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/layer.hpp"

namespace tempo_admission::discovery {

struct Expanded {
  std::string text;
  std::vector<std::string> unknown = {};  // as they are written, and still are in `text`
};

// Takes linear time in the result, and does not expand the values of variables again.
[[nodiscard]] Expanded expand(std::string_view text, const Variables& variables);

// The gap that a variable of Expanded::unknown leaves. It names the variable, but not its default.
[[nodiscard]] Gap variable_gap(Place place, const std::string& variable);

}  // namespace tempo_admission::discovery
