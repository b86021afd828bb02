// The Applications that an ApplicationSet makes of a literal list. Source: Argo CD's List
// Generator.
#pragma once

#include <vector>

#include "discovery/text/object.hpp"
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// One copy of the set for each element, with its template filled in and placed at the element. None
// unless the object is a set with only lists of single values. Addresses lead to the template as
// written.
[[nodiscard]] std::vector<Object> expand_application_set(const Object& set, Documents& documents);

}  // namespace tempo_admission::discovery
