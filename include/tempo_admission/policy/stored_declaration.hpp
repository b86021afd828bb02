// Users list the tenants, access policies and tokens that they want in a ConfigMap, usually under
// the key tenants.yaml. That list is a declaration, and its items are the declared objects. The
// command `provision` creates the objects, and uses this header to check and read the declaration
// first.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::policy {

struct StoredDeclaredTenants {
  // The errors and warnings that the policy's rules report for the ConfigMap.
  std::vector<Finding> findings;
  // The declaration's files, concatenated. A hash of this text identifies what was provisioned.
  std::string text;
  // The tenants, access policies and tokens, or the reason why they must not be provisioned.
  Result<tempo::DeclaredObjects> objects;

  // The remaining members are set only if `objects` is an error.

  // The objects as the user wrote them, unvalidated and as far as they can be read. The caller
  // needs them to revoke access even while the declaration has errors.
  tempo::DeclaredObjects raw_objects = {};
  // True if the list of tenants is well-formed, and is unusable only because it violates the
  // policy.
  bool is_only_forbidden = false;
};

// Checks a stored ConfigMap as if it were created now, and reads the tenants, access policies and
// tokens that it declares. The function is pure and thread-safe.
//
// The result's `objects` is an error if no rule for declared tenants selects the ConfigMap. It is
// also an error if any finding is, even under a rule that is not enforced.
[[nodiscard]] StoredDeclaredTenants read_declared_tenants_config_map(const Policy& policy,
                                                                     const kube::Object& config_map,
                                                                     std::chrono::sys_seconds now);

}  // namespace tempo_admission::policy
