// The names and labels that charts give the objects with Tempo's files.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include "helm/installation.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/kube/planned_object.hpp"

namespace tempo_admission::helm {

// What the names of a release's objects start with. A release whose name nobody says is taken for
// "tempo".
[[nodiscard]] std::string full_name_of(const Installation& installation);

// The labels by which the chart selects the pods of a container, as "KEY=VALUE".
[[nodiscard]] std::set<std::string> selector_labels_of(const Installation& installation,
                                                       std::string_view container);

// For a file of one of Tempo's charts.
[[nodiscard]] kube::PlannedObject object_in_tempo_chart(const Installation& installation,
                                                        const TenantFile& file);

// For the declaration or the limits of the chart tempo-tenants.
[[nodiscard]] kube::PlannedObject plan_tenants_chart_object(const Release& release,
                                                            const TenantFile& file);

}  // namespace tempo_admission::helm
