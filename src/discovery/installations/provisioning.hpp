// Determines which installation the tenants' declared access tokens and limits belong to, and what
// prevents them from taking effect there.
#pragma once

#include <span>

#include "discovery/installations/scopes.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Fills in each installation's `provisioning`. Each gateway, NetworkPolicy or other
// `TenantAccessObject` is assigned to the installations in its namespace whose files are closest. A
// missing gateway or NetworkPolicy is reported only if no unknown values could supply it.
void analyze_tenant_provisioning(std::span<Installation> installations,
                                 const DeploymentScopes& scopes, Documents& documents);

}  // namespace tempo_admission::discovery
