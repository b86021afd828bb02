// Prints what each tenant gets, as tables or as JSON.
#pragma once

#include <string>
#include <vector>
#include "app/command.hpp"
#include "tempo_admission/check/tenant_limits.hpp"

namespace tempo_admission::app {

// The tenants that have a block or are declared, with "*" last; or the one that the command names.
[[nodiscard]] std::vector<std::string> names_in(const check::TenantLimits& one,
                                                const TenantsCommand& command);

// One line; in Markdown, it starts with the mark.
void print_item(const char* mark, const std::string& text, const TenantsCommand& command);

void print_limits(const std::vector<check::TenantLimits>& all, const TenantsCommand& command);

}  // namespace tempo_admission::app
