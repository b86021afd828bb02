// The variables that a container can take from a ConfigMap or Secret. Knows nothing of containers.
#pragma once

#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/helm/pod_spec.hpp"

namespace tempo_admission::discovery {

// Returns fingerprints by the keys of the store, which is null if it is not among the files.
[[nodiscard]] helm::Environment data_of_store(const Store* store, Repository& repository);

}  // namespace tempo_admission::discovery
