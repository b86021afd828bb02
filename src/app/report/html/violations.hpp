// Renders the tenants in two sections: those that violate the policy, and the others. Each tenant
// appears only once.
#pragma once

#include <vector>

#include "app/report/html/markup.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::app {

// Returns whether the page shows this finding under its tenant instead of under "Other findings".
[[nodiscard]] bool is_violation_by_tenant(const Diagnostic& diagnostic);

// Both sections are grouped by installation, and may be empty. A long list is collapsed.
struct TenantSections {
  Html violators;  // each tenant with its limit bars and its errors
  Html others;
};

[[nodiscard]] TenantSections tenant_sections(const check::CheckReport& report,
                                             const std::vector<check::BoundedTable>& tables,
                                             const char* refusal_badge);

}  // namespace tempo_admission::app
