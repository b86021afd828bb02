// Decides whether Tempo certainly runs with an input as it was checked. Only then can a finding
// about that input be an outage.
#pragma once

#include <set>
#include <string>

#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::check {

// `options` must outlive this object.
class DeployedInputs {
 public:
  DeployedInputs(const CheckOptions& options, const ResolvedInputs& resolved);

  // Returns false if nothing seems to deploy the input's file, or if every installation that reads
  // it is only partly known or not deployed. An input that no installation claims is taken as it
  // is. `input` must belong to `group`, and `group` to `batch`.
  [[nodiscard]] bool is_certain(const Batch& batch, const InputGroup& group,
                                const CheckInput& input) const;

 private:
  [[nodiscard]] bool is_certain(const discovery::Installation& installation) const;

  const CheckOptions& options_;
  std::set<std::string> partial_releases_;  // by location
};

}  // namespace tempo_admission::check
