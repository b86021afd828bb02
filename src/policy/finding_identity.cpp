#include "tempo_admission/policy/finding_identity.hpp"

#include <string>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

std::string identity_across_states(const Diagnostic& what) {
  std::string identity = what.code + '\0' + what.tenant_name + '\0' + what.offending_value + '\0';
  for (const char c : what.path) {
    const bool is_in_index = is_digit(c) && identity.ends_with('[');
    if (!is_in_index) identity += c;
  }
  return identity;
}

}  // namespace tempo_admission::policy
