// Determines which installation the declared tokens and limits belong to, and what prevents them
// from taking effect there.
#pragma once

#include <span>

#include "discovery/installations/scopes.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Fills in each installation's `provisioning`. Each access object applies to the nearest
// installations in its namespace. A missing object is reported only if all values are known.
void add_provisioning(std::span<Installation> installations, const Scopes& scopes,
                      Documents& documents);

}  // namespace tempo_admission::discovery
