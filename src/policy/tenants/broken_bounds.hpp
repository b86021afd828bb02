// Chooses among the findings about the `min` and `max` of one tenant's fields. If a value breaks
// several bounds, only the strictest is reported, because a correction that met only a wider bound
// would be refused again.
#pragma once

#include <vector>

#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::policy {

[[nodiscard]] bool is_about_bound(const Diagnostic& fault);

struct BrokenBound {
  const Limit* limit;
  Diagnostic fault;
};

// Collects the findings of one tenant. It borrows the limits and the effort, which is the budget of
// work for a request.
class BrokenBounds {
 public:
  explicit BrokenBounds(Effort& effort) : effort_(effort) {}

  // Adds a finding, for which is_about_bound() must be true. Of two findings with the same field
  // and code, one is dropped and its cost is charged to the effort. The caller charges for the kept
  // findings, and learns then whether the budget has run out.
  void add(const Limit& limit, Diagnostic fault);

  // Returns one finding for each field and code. Among equal bounds, the first that was added wins.
  [[nodiscard]] const std::vector<BrokenBound>& strictest() const { return strictest_; }

 private:
  Effort& effort_;
  std::vector<BrokenBound> strictest_;
};

}  // namespace tempo_admission::policy
