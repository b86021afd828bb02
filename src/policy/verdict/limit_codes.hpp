// Tells a broken limit of the policy from the other errors of a file.
#pragma once

#include <algorithm>
#include <array>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {

// Returns whether the problem breaks `limits`, `allowedFields`, `tenantIds`, `maxTenants` or
// `maxChange`. The protections against a writer, a removal or a change of a field are no limits.
[[nodiscard]] inline bool breaks_a_limit(const Diagnostic& problem) {
  static constexpr std::array codes = {
      code::tenants_below_minimum.code,      code::tenants_above_maximum.code,
      code::tenants_unlimited.code,          code::tenants_value_not_allowed.code,
      code::tenants_placeholder.code,        code::tenants_required_field.code,
      code::tenants_forbidden_field.code,    code::tenants_pattern_mismatch.code,
      code::tenants_name_charset.code,       code::tenants_name_length.code,
      code::tenants_name_pattern.code,       code::tenants_name_reserved.code,
      code::tenants_name_not_allowed.code,   code::tenants_name_denied.code,
      code::tenants_wildcard_forbidden.code, code::tenants_wildcard_required.code,
      code::tenants_too_many.code,           code::tenants_change_too_large.code};
  return std::ranges::count(codes, problem.code) > 0;
}

}  // namespace tempo_admission::policy
