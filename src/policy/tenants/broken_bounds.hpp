// A limit of the policy can give a tenant's field a min and a max, which are called its "bounds".
// One value can break several bounds: a rate of 50MB is above both a max of 20MB and a max of 10MB.
// Only the strictest bound is reported, because a correction to 20MB would be refused again.
#pragma once

#include <vector>

#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::policy {

// Returns whether the finding says that a value breaks a min or a max.
[[nodiscard]] bool is_about_bound(const Diagnostic& diagnostic);

// A finding, and the limit whose bound the value breaks.
struct BrokenBound {
  const Limit* limit;
  Diagnostic fault;
};

// Collects one tenant's violations of a min or max, and keeps the strictest for each field. It
// borrows the limits and `effort`, which is the request's work budget.
class BrokenBounds {
 public:
  explicit BrokenBounds(Effort& effort) : effort_(effort) {}

  // Adds a finding, for which is_about_bound() must be true. If an earlier finding has the same
  // field and the same code, only the finding with the stricter bound is kept.
  //
  // Building a finding is charged to the budget. This function charges for a dropped finding, and
  // the caller charges for the findings that are kept.
  void add(const Limit& limit, Diagnostic diagnostic);

  // Returns one finding for each field and code. Among equal bounds, the first that was added wins.
  [[nodiscard]] const std::vector<BrokenBound>& strictest() const { return strictest_; }

 private:
  Effort& effort_;
  std::vector<BrokenBound> strictest_;
};

}  // namespace tempo_admission::policy
