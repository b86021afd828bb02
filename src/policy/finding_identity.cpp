#include "tempo_admission/policy/finding_identity.hpp"

#include <string>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

std::string identity_across_states(const Diagnostic& problem) {
  std::string identity =
      problem.code + '\0' + problem.tenant_name + '\0' + problem.offending_value + '\0';
  for (const char c : problem.path) {
    const bool is_in_index = is_digit(c) && identity.ends_with('[');
    if (!is_in_index) identity += c;
  }
  return identity;
}

}  // namespace tempo_admission::policy
