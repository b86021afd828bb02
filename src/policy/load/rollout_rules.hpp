// Builds the two built-in "rollout" rules. One checks the workloads that run Tempo, and the other
// checks the Tempo Operator's resources. A policy file sets only their modes (off, audit, warn or
// enforce), with the keys `workloadMode` and `operatorMode`.
#pragma once

#include "policy/load/rule_readers.hpp"
#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Reads the two keys from `file`, the top mapping of the policy file. Adds each rule that is not
// off to `model`, the policy that is being loaded. `inherited` has the default mode and the
// strictest allowed mode.
//
// Call this function after the other rules and `recognize.charts` have been read. The new rules
// take their defaults and the list of Tempo's Helm charts from the other rules.
void read_rollout_rules(const Section& file, const InheritedMode& inherited, Model& model);

}  // namespace tempo_admission::policy
