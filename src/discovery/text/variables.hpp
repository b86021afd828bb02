// Expands variables in the syntax of a deployment tool. The caller supplies their values.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/layer.hpp"

namespace tempo_admission::discovery {

struct ExpandedText {
  std::string text;
  std::vector<std::string> unknown = {};  // variables left unexpanded, as spelled in `text`
};

// Expands the variables in `text`, in time linear in the result's size. The substituted values are
// not expanded again.
[[nodiscard]] ExpandedText expand(std::string_view text, const Variables& variables);

// Returns a `Gap` saying that a variable from Expanded::unknown has no known value. The message
// includes the variable's name, but not its default value.
[[nodiscard]] Gap make_unknown_variable_gap(Place place, const std::string& variable);

}  // namespace tempo_admission::discovery
