// Finds the limits that no value can meet, and those that can never apply.
#pragma once

#include <vector>

#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// `rules[i]` is where the policy file has model.texts[i], and `retention[i]` where it has
// model.retention[i]. The policy must have been read without error. Call this before
// follow_moved_fields(), which adds limits that the file does not have.
void warn_of_limit_conflicts(const Model& model, const std::vector<Location>& rules,
                             const std::vector<Location>& retention);

}  // namespace tempo_admission::policy
