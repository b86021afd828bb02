// Prints the effective limits of each tenant, as tables or as JSON.
#pragma once

#include <string>
#include <vector>
#include "app/command.hpp"
#include "tempo_admission/check/tenant_limits.hpp"

namespace tempo_admission::app {

// Returns the tenant that the command selects, or else all tenants that have overrides or are
// declared, with "*" last.
[[nodiscard]] std::vector<std::string> tenant_names_to_show(const check::TenantLimits& limits,
                                                            const TenantsCommand& command);

// Prints one line. In Markdown, the line is escaped and starts with `markdown_prefix`.
void print_text_or_markdown_line(const char* markdown_prefix, const std::string& text,
                                 const TenantsCommand& command);

void print_limits(const std::vector<check::TenantLimits>& installations,
                  const TenantsCommand& command);

}  // namespace tempo_admission::app
