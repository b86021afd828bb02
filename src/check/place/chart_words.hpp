// Rules describe findings in terms of Tempo's files. These functions reword them in terms of the
// user's input: Helm values, or a tempo-operator resource.
#pragma once

#include <string>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"

namespace tempo_admission::check {

// Replaces each of the diagnostic's `hint_paths` in its hint with the Helm key that sets that
// field. Returns true if the hint contained such a path. `file.key_of` must be set.
bool replace_hint_paths_with_keys(Diagnostic& diagnostic, const helm::TenantFile& file);

// Rewrites the hint of a finding in the generated tempo.yaml `file`, so that it refers to Helm
// keys.
void adapt_hint_to_chart(ReportedFinding& reported, const helm::TenantFile& file);

// Moves a finding about a field that the chart itself writes to the Helm key that controls it. If
// Tempo rejects the field, only another chart or image helps. The first such finding gets `advice`
// as its hint, and `advice` is then cleared.
void move_to_values_key(ReportedFinding& reported, const helm::TenantFile& file,
                        std::string& advice);

// Rewords a finding in the limits that the tempo-tenants chart renders.
void reword_for_tenant_limits(ReportedFinding& reported);

// Rewords a finding in the declared tenants that the tempo-tenants chart renders.
void reword_for_declared_tenants(ReportedFinding& reported, const helm::TenantFile& file);

void reword_for_operator(ReportedFinding& reported, const helm::TenantFile& file);

}  // namespace tempo_admission::check
