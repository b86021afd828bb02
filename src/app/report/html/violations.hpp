// Sorts the tenants of a page into those that violate the policy and the others. Each is shown
// once.
#pragma once

#include <vector>

#include "app/report/html/markup.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::app {

// Whether the page shows this finding with its tenant, and so not among the other findings.
[[nodiscard]] bool is_violation_by_tenant(const Diagnostic& problem);

// Both are grouped by Tempo, and may be empty. A long list is folded.
struct TenantSections {
  Html violators;  // each with its bars and its errors
  Html others;
};

[[nodiscard]] TenantSections tenant_sections(const check::CheckReport& report,
                                             const std::vector<check::BoundedTable>& tables,
                                             const char* refusal_badge);

}  // namespace tempo_admission::app
