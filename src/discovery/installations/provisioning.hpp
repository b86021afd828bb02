// Which Tempo declared tokens and limits are for, and what keeps them from taking effect there.
#pragma once

#include <span>

#include "discovery/installations/scopes.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Each object counts for the nearest Tempos of its namespace. Something counts as absent only if
// all values are known.
void add_provisioning(std::span<Installation> installations, const Scopes& scopes,
                      Documents& documents);

}  // namespace tempo_admission::discovery
