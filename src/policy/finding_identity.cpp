// An edit of a file should not be blamed for a problem that the file already had. So the problems
// in the file's two states, before and after the edit, are matched by a key.
#include "tempo_admission/policy/finding_identity.hpp"

#include <string>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {

bool stands_for_whole_file(const Diagnostic& problem) {
  // This code is about the whole overrides file only if it has a tenant's name. Without one, it is
  // about the defaults in tempo.yaml.
  if (problem.code == code::config_message_size.code) return !problem.tenant_name.empty();
  return is_one_of(problem.code,
                   {code::overrides_legacy_deprecated.code, code::configmap_single_tenant.code});
}

// Returns a key that is equal if the same value of the same field has the same problem.
std::string identity_across_states(const Diagnostic& problem) {
  if (stands_for_whole_file(problem)) return problem.code;
  std::string identity =
      problem.code + '\0' + problem.tenant_name + '\0' + problem.offending_value + '\0';
  // The path is appended without its indexes, so "forwarders[12].name" becomes "forwarders[].name".
  // Otherwise, inserting an item into a list would make the problems of all later items look new.
  for (const char c : problem.path) {
    const bool is_in_index = is_digit(c) && identity.ends_with('[');
    if (!is_in_index) identity += c;
  }
  return identity;
}

}  // namespace tempo_admission::policy
