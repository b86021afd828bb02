// The variables that a container can take from a ConfigMap or Secret.
#pragma once

#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/helm/pod_spec.hpp"

namespace tempo_admission::discovery {

// Returns fingerprints by the keys of the store, which is null if it is not among the files.
[[nodiscard]] helm::Environment fingerprint_config_object(const ConfigObject* store,
                                                          Repository& repository);

// Gives a release of one of Tempo's charts the data of the stores that its values refer to.
void add_config_object_fingerprints(InstallationDraft& found, const Scopes& scopes,
                                    Repository& repository);

}  // namespace tempo_admission::discovery
