// Builds the two built-in "rollout" rules. One checks the workloads that run Tempo, and the other
// checks the Tempo Operator's resources. A policy file sets only their modes (off, audit, warn or
// enforce), with the keys `workloadMode` and `operatorMode`.
#pragma once

#include "policy/load/rule_readers.hpp"
#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Adds the rules for workloads and for operator resources to `model`, unless they are `off`. Their
// modes come from `workloadMode` and `operatorMode` in `file`, the policy file's top mapping.
// `inherited` has the default mode and the strictest allowed mode.
//
// Call this function after the other rules and `recognize.charts` have been read. The new rules
// take their defaults and the list of Tempo's Helm charts from the other rules.
void read_rollout_rules(const Section& file, const InheritedMode& inherited, Model& model);

}  // namespace tempo_admission::policy
