#include "tempo_admission/policy/policy.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "policy/model/model.hpp"

namespace tempo_admission::policy {

const std::vector<Policy::RuleName>& Policy::rules() const {
  return model_->rule_names;
}

std::string_view to_string(Mode mode) {
  static constexpr std::array<std::string_view, 4> names = {"off", "audit", "warn", "enforce"};
  return names[static_cast<std::size_t>(mode)];
}

}  // namespace tempo_admission::policy
