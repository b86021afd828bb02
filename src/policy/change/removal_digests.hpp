// Removing a tenant's overrides can shorten its retention, which the user must confirm. The
// confirmation cannot quote the new retention if that comes from a tempo.yaml that the webhook
// fetched. It quotes a digest of the removed overrides instead, which stays valid when other
// tenants are edited.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

// Computes the digests that confirm the removal of tenants. Borrows the parsed overrides file from
// before and after the write.
class RemovalDigests {
 public:
  RemovalDigests(const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after)
      : before_(before), after_(after) {}

  // Returns a string such as "removal-0123456789ab". The digest covers the stored entries of these
  // tenants and the new entry "*". It depends neither on their formatting nor on tempo.yaml.
  [[nodiscard]] const std::string& digest_for_removed_tenants(
      const std::vector<std::string>& tenants);

 private:
  const tempo::OverridesJudgement& before_;
  const tempo::OverridesJudgement& after_;
  std::map<std::vector<std::string>, std::string> cached_values_;
};

}  // namespace tempo_admission::policy
