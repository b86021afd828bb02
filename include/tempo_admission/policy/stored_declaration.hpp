// This header reads the tenants that a stored ConfigMap declares, for a caller that acts on them.
// It knows nothing of clusters or of provisioning.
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

struct StoredDeclaration {
  std::vector<Finding> findings;
  std::string text;  // This has the values of the checked keys, one after the other.
  Result<tempo::DeclaredObjects> objects;
  // If `objects` is an error, this has what can be read anyway.
  tempo::DeclaredObjects written = {};
  bool is_only_forbidden = false;  // `written` is complete, but the policy refuses it.
};

// Judges the ConfigMap as if it were created now. There are no objects if it has an error, whatever
// the mode of the rule, or if no rule for declared tenants judges it. It is pure and thread-safe.
[[nodiscard]] StoredDeclaration read_stored_declaration(const Policy& policy,
                                                        const kube::Object& config_map,
                                                        std::chrono::sys_seconds now);

}  // namespace tempo_admission::policy
