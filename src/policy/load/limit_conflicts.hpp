// Finds the limits that no value can meet, and those that can never apply.
#pragma once

#include <vector>

#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// `rules[i]` is the place of model.texts[i], and `retention[i]` that of model.retention[i]. The
// policy must have been read without error, and its limits not yet follow moved fields.
void warn_of_limit_conflicts(const Model& model, const std::vector<Location>& rules,
                             const std::vector<Location>& retention);

}  // namespace tempo_admission::policy
