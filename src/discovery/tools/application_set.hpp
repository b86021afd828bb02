// Expands an ApplicationSet with a literal list into its Applications. Source: Argo CD's List
// Generator.
#pragma once

#include <vector>

#include "discovery/text/object.hpp"
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// Returns one copy of the set for each list element, with the template filled in and the location
// set to that element. Returns an empty list unless `set` is an ApplicationSet whose generators are
// all lists with scalar fields. Addresses in the copies still point to the original template.
[[nodiscard]] std::vector<Object> expand_application_set(const Object& set, Documents& documents);

}  // namespace tempo_admission::discovery
