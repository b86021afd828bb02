// Follows the references of releases to their charts and values. Reads no values.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "discovery/found.hpp"

namespace tempo_admission::discovery {

// The releases of all charts. Values that nothing refers
// to make one more release of the chart that they are most likely for. Adds the files that hold
// values to `used`.
[[nodiscard]] std::vector<Found> releases_in(const Scopes& scopes, Repository& repository,
                                             std::set<std::string>& used);

}  // namespace tempo_admission::discovery
