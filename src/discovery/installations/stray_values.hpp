// Finds values that are intended for Tempo's subchart, but are not nested under the subchart's key.
#pragma once

#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Records in `Release::stray_keys` the top-level keys that look like Tempo's settings but are
// outside the key of Tempo's subchart. Skips keys that another dependency or a template of the
// parent chart reads.
void record_values_outside_tempo_subchart(Installation& installation, Repository& repository);

}  // namespace tempo_admission::discovery
