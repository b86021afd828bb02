// These functions tell which of Tempo's settings may depend on a gap, which is a Helm value or
// another part of the input that could not be read.
#pragma once

#include <span>
#include <string_view>
#include <vector>
#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::policy {

// Returns the reason of the first gap that may set this field of tempo.yaml, or "" if none can. It
// knows the fields about retention, storage and multitenancy.
[[nodiscard]] std::string_view doubt_from(std::span<const Gap> gaps, std::string_view field);

// Returns whether a line of a template may be about retention, storage or multitenancy.
[[nodiscard]] bool may_decide_loss(std::string_view line);

// This class stands for the one Helm value that a gap leaves unknown. It borrows the value's path.
class UnknownValue {
 public:
  explicit UnknownValue(std::string_view path);

  // Returns whether the value has the name of this limit, such as ingestion.rate_limit_bytes. Only
  // the last keys of the two paths are compared.
  [[nodiscard]] bool sets(std::string_view limit) const;
  // Returns whether the value's effect on limits is known: it names a limit, or it is in a section
  // that has none.
  [[nodiscard]] bool is_understood() const;
  // Returns whether the value is inside this tenant's overrides.
  [[nodiscard]] bool is_in_block_of(std::string_view tenant) const;

 private:
  std::vector<std::string_view> keys_;
};

}  // namespace tempo_admission::policy
