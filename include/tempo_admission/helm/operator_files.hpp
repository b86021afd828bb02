// The files that tempo-operator writes for a TempoStack or a TempoMonolithic. Knows nothing of what
// Tempo says about them.
#pragma once

#include <vector>

#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

[[nodiscard]] bool is_for_operator(const yaml::Value& object);

// The tenants with limits or a retention of their own, and `extraConfig.tempo`, which is merged
// over the operator's tempo.yaml. Source: tempo-overrides.yaml and overlays.go in
// internal/manifests/config of the operator.
[[nodiscard]] std::vector<TenantFile> operator_files(const yaml::Value& object, const Texts& texts);

// The part of the operator's own tempo.yaml that decides whether traces stay: retention, storage
// and multitenancy. What a Secret gives is a variable that is named after it.
[[nodiscard]] TenantFile operator_storage(const yaml::Value& object, const Texts& texts);

}  // namespace tempo_admission::helm
