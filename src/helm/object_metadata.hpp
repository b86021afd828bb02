// Predicts the names and labels that charts give the objects that hold Tempo's files.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include "helm/installation.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/kube/planned_object.hpp"

namespace tempo_admission::helm {

// Returns the chart's "fullname", the prefix of its object names. An unknown release name is
// assumed to be "tempo".
[[nodiscard]] std::string full_name_of(const Installation& installation);

// Returns the labels, as "KEY=VALUE", by which the chart selects the pods of a container.
[[nodiscard]] std::set<std::string> selector_labels_of(const Installation& installation,
                                                       std::string_view container);

// Returns the name and labels of the object in which a Tempo chart stores `file`.
[[nodiscard]] kube::PlannedObject object_in_tempo_chart(const Installation& installation,
                                                        const TenantFile& file);

// Returns the name and labels of the ConfigMap in which the tempo-tenants chart stores `file`,
// which holds either the declared tenants or their overrides.
[[nodiscard]] kube::PlannedObject predict_tenants_chart_config_map(const Release& release,
                                                                   const TenantFile& file);

}  // namespace tempo_admission::helm
