// Reads `workloadMode` and `operatorMode`, and makes the two rules that they stand for.
#pragma once

#include "policy/load/rule_readers.hpp"
#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Adds each of the two rules to `model`, unless it is off. `model` must already have all other
// rules, and their filters must have the charts of `recognize.charts`.
void read_rollout_rules(const Section& file, const InheritedMode& inherited, Model& model);

}  // namespace tempo_admission::policy
