// Renders the values of this project's tempo-tenants chart, and checks the values for its gateway.
// It does not validate the declared tenants.
#pragma once

#include <optional>

#include "helm/installation.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

// If the release's values are for the tempo-tenants chart, adds the two files that it renders:
// tenants.yaml, and the overrides file with the tenants' limits.
void add_files_of_tenants_chart(const ReleaseValues& values, const Settings& settings,
                                const Texts& texts, TenantFiles& result);

// Like check_gateway(), but each finding points at the Helm value that causes it. Returns nullopt
// unless the values enable a gateway that authenticates the tokens of declared tenants.
[[nodiscard]] std::optional<TenantFile> check_gateway_values(const Installation& installation,
                                                             const Texts& texts);

}  // namespace tempo_admission::helm
