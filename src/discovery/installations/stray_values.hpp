// Finds values that are intended for Tempo's subchart, but are not nested under the subchart's key.
#pragma once

#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Records each such top-level key in `Release::stray_keys`, unless a dependency or template of the
// chart reads it.
void record_stray_values(Installation& installation, Repository& repository);

}  // namespace tempo_admission::discovery
