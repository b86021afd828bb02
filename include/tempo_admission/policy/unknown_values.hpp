// Which of Tempo's settings a value or a line may decide that could not be read.
#pragma once

#include <span>
#include <string_view>
#include <vector>
#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::policy {

// The reason of the first gap that may set this field of tempo.yaml; empty if none can. It knows
// the fields about retention, storage and multitenancy.
[[nodiscard]] std::string_view doubt_from(std::span<const Gap> gaps, std::string_view field);

// Whether a line of a template may be about retention, storage or multitenancy.
[[nodiscard]] bool may_decide_loss(std::string_view line);

// The one Helm value that a gap leaves unknown. Borrows its path.
class UnknownValue {
 public:
  explicit UnknownValue(std::string_view path);

  [[nodiscard]] bool sets(std::string_view limit) const;
  // Whether it is known which limits it changes: those that it sets, or none.
  [[nodiscard]] bool is_understood() const;
  [[nodiscard]] bool is_in_block_of(std::string_view tenant) const;

 private:
  std::vector<std::string_view> keys_;
};

}  // namespace tempo_admission::policy
