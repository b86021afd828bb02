// Compares the policy that a scan previews with the installed one, by their effect on the stored
// objects.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "app/policy_source.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

struct PolicyDifference {
  // The violations that both policies find, and for which the proposed one has no stricter mode.
  std::set<check::Violation> shared;
  std::size_t added = 0;
  std::size_t resolved = 0;
  std::size_t changed_services = 0;  // their next update sets other annotations
  bool is_cut = false;               // some violations were not listed, and so not compared

  // Returns the sentence with the numbers of violations.
  [[nodiscard]] std::string headline() const;
  [[nodiscard]] Lines details() const;
};

// The webhook's --mode with each of the two policies.
struct WebhookModes {
  policy::Mode installed, proposed;
};

[[nodiscard]] PolicyDifference compare_outcomes(const check::PolicyOutcome& installed,
                                                const check::PolicyOutcome& proposed,
                                                WebhookModes modes);

// Removes the shared violations from `report`, and counts them in `report.old`. The errors that
// keep Tempo from starting stay, because the verdict asks the user to fix them first.
void leave_out_shared_violations(const PolicyDifference& difference, check::CheckReport& report);

}  // namespace tempo_admission::app
