// Rules describe findings in terms of Tempo's files. These functions reword them in terms of the
// user's input: Helm values, or a tempo-operator resource.
#pragma once

#include <string>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"

namespace tempo_admission::check {

// Rewrites a hint so that it mentions Helm keys instead of tempo.yaml fields. `hint_paths` lists
// the fields to replace. Returns true if the hint contained any of them. `file.key_of` must be set.
bool replace_hint_paths_with_keys(Diagnostic& diagnostic, const helm::TenantFile& file);

// Rewrites the hint of a finding in the generated tempo.yaml `file`, so that it refers to Helm
// keys.
void adapt_hint_to_chart(ReportedFinding& reported, const helm::TenantFile& file);

// Moves a finding about a field that the chart's templates write to the Helm key that controls the
// field. If Tempo rejects the field, the only remedy is another chart or image, which `advice`
// describes. It becomes the finding's hint, and is then cleared so that it is shown only once.
void point_finding_at_helm_key(ReportedFinding& reported, const helm::TenantFile& file,
                               std::string& advice);

// Rewords a finding in the overrides file that the tempo-tenants chart generates, so that it refers
// to the chart's values.
void reword_for_tenants_chart_limits(ReportedFinding& reported);

// Rewords a finding in the declared tenants that the tempo-tenants chart generates, so that it
// refers to the chart's values.
void reword_for_declared_tenants(ReportedFinding& reported, const helm::TenantFile& file);

void reword_for_operator(ReportedFinding& reported, const helm::TenantFile& file);

}  // namespace tempo_admission::check
