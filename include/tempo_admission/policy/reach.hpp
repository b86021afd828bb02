// A rule with a misspelt label or namespace loads, and then does nothing. These functions count the
// objects that each user-defined rule and limit applies to (its "reach"), and explain why a rule or
// limit applies to nothing.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/exceptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::policy {

struct Reach {
  std::string rule;  // For example, "tenants/overrides" or "retention".
  // The policy's limit in short form, such as "ingestion.rate_limit_bytes max 50MB". Empty if the
  // counts below are for the rule itself.
  std::string limit = {};
  std::size_t services = 0;
  std::size_t config_maps = 0;
  std::size_t secrets = 0;
  std::size_t tenants = 0;
  std::size_t defaults = 0;  // The number of tempo.yaml files whose defaults the limit applies to.
  // Explains why the rule or limit applies to nothing. It is also set if a retention limit seems to
  // misspell a tenant's name, and so applies only to the defaults.
  std::string no_match_reason = {};
  // Set if the limit replaces a general limit for some tenants or namespaces.
  std::optional<PolicyException> exception = {};

  [[nodiscard]] bool is_empty() const { return services + config_maps + secrets + defaults == 0; }
};

// A Service or ConfigMap that belongs to Tempo, or that a rule selects.
struct ScannedObject {
  std::string_view json;
  bool is_sent = true;  // Whether the registered webhooks' selectors match the object.
};

// A file that is not in a stored ConfigMap, because it comes from an operator resource or a Secret.
struct FileOutsideConfigMap {
  std::string namespace_name;
  kube::PlannedObject object;
  tempo::Text text;
};

// Counts the objects and tenants that each rule and limit of the policy applies to, in the policy's
// order. Omits built-in rules, and any rule or limit that is off or has expired.
[[nodiscard]] std::vector<Reach> count_matches_of_rules_and_limits(
    const Policy& policy, std::optional<std::chrono::sys_seconds> now,
    const std::vector<ScannedObject>& objects, const std::vector<FileOutsideConfigMap>& files);

// Returns a sentence for each of the user's rules that does not select the Service.
[[nodiscard]] std::vector<std::string> explain_unmatched_user_rules(
    const Policy& policy, const kube::AdmissionRequest& service);

}  // namespace tempo_admission::policy
