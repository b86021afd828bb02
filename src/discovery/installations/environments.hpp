// Fingerprints the environment variables that a container can load from a ConfigMap or Secret.
#pragma once

#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/helm/pod_spec.hpp"

namespace tempo_admission::discovery {

// Returns a fingerprint for each key of the ConfigMap or Secret. Pass null for an object that is
// not among the files; its data is then marked as unknown.
[[nodiscard]] helm::Environment fingerprint_config_object(const ConfigObject* config_object,
                                                          Repository& repository);

// Records fingerprints of the ConfigMaps and Secrets that a Tempo release loads through `extraEnv`
// or `extraEnvFrom`, or of an operator resource's storage Secret.
void add_config_object_fingerprints(InstallationDraft& draft, const DeploymentScopes& scopes,
                                    Repository& repository);

}  // namespace tempo_admission::discovery
