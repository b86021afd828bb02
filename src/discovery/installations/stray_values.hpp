// Finds values that are meant for Tempo's subchart, and are written outside of its key.
#pragma once

#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Notes in the release each such key that no dependency or template of its chart reads.
void record_stray_values(Installation& installation, Repository& repository);

}  // namespace tempo_admission::discovery
