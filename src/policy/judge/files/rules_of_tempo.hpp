// Finds the rules for tenants that concern a whole Tempo, from the object that has its tempo.yaml.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "policy/judge/review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns the indexes in Model::texts of the rules for overrides that select one of this Tempo's
// files. `overrides_path` is what its tempo.yaml names, and may be empty.
[[nodiscard]] std::vector<std::size_t> tenant_rules_of_tempo(const Review& review,
                                                             const kube::Object& object,
                                                             std::string_view overrides_path);

}  // namespace tempo_admission::policy
