// Expands an ApplicationSet with a literal list into its Applications. Source: Argo CD's List
// Generator.
#pragma once

#include <vector>

#include "discovery/text/object.hpp"
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// Returns one copy of the ApplicationSet for each element of its list generators, with the template
// filled in and the location set to that element. Supports only list generators with scalar fields,
// and returns an empty list for anything else. An `Address` in a copy still leads to the unfilled
// template.
[[nodiscard]] std::vector<Object> expand_application_set(const Object& set, Documents& documents);

}  // namespace tempo_admission::discovery
