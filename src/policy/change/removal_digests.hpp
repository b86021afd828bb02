// The confirmation of a tenant's removal cannot quote the retention that the tenant inherits from a
// fetched tempo.yaml. It has a digest instead, which other tenants' edits do not change.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

// Borrows the overrides file before and after the write.
class RemovalDigests {
 public:
  RemovalDigests(const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after)
      : before_(before), after_(after) {}

  // Returns a word such as "removal-0123456789ab". It covers the stored entries of these tenants
  // and the new entry "*", however they are written, and nothing of tempo.yaml.
  [[nodiscard]] const std::string& confirmation_value(const std::vector<std::string>& tenants);

 private:
  const tempo::OverridesJudgement& before_;
  const tempo::OverridesJudgement& after_;
  std::map<std::vector<std::string>, std::string> words_;
};

}  // namespace tempo_admission::policy
