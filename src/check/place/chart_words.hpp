// Findings are written for Tempo's files. This says them in the words of what the user wrote
// instead: the values of a chart, or a resource of tempo-operator.
#pragma once

#include <string>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"

namespace tempo_admission::check {

// Replaces each of the finding's hint_paths in its hint with the key that the
// chart of `file` reads, and returns whether there was one. `file.key_of` must be set.
bool replace_hint_paths_with_keys(Diagnostic& what, const helm::TenantFile& file);

// For a finding in the tempo.yaml `file`.
void adapt_hint_to_chart(ReportedFinding& found, const helm::TenantFile& file);

// Moves a finding about what the chart writes itself to the key that changes it. If Tempo refuses
// it, the user can only choose another chart or image; the first such finding takes that `advice`.
void move_to_values_key(ReportedFinding& found, const helm::TenantFile& file, std::string& advice);

// For a finding in the limits that tempo-tenants renders.
void reword_for_tenant_limits(ReportedFinding& found);

// For a finding in the declaration that tempo-tenants renders.
void reword_for_declared_tenants(ReportedFinding& found, const helm::TenantFile& file);

void reword_for_operator(ReportedFinding& found, const helm::TenantFile& file);

}  // namespace tempo_admission::check
