// A rule with a misspelt label or namespace loads, and then does nothing. These functions say what
// each of the user's own rules and limits applies to, and why one applies to nothing.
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
  std::string rule;        // "tenants/overrides", or "retention"
  std::string limit = {};  // "ingestion.rate_limit_bytes max 50MB"; empty for the rule itself
  std::size_t services = 0;
  std::size_t config_maps = 0;
  std::size_t secrets = 0;
  std::size_t tenants = 0;
  std::size_t defaults = 0;  // the number of tempo.yaml files whose defaults it limits
  // This is set if all counts are 0, or if a retention for a misspelt tenant limits only defaults.
  std::string no_match_reason = {};
  std::optional<PolicyException> exception = {};  // if the limit is one

  [[nodiscard]] bool is_empty() const { return services + config_maps + secrets + defaults == 0; }
};

// A Service or a ConfigMap of Tempo, or one that a rule selects.
struct ScannedObject {
  std::string_view json;
  bool is_sent = true;  // by the selectors of the webhook
};

// A file that is checked without a stored ConfigMap: in the operator's resource, or in a Secret.
struct PlannedFile {
  std::string namespace_name;
  kube::PlannedObject object;
  tempo::Text text;
};

// In policy order. Built-in rules are left out, and so is what is off or has expired.
[[nodiscard]] std::vector<Reach> compute_reach(const Policy& policy,
                                               std::optional<std::chrono::sys_seconds> now,
                                               const std::vector<ScannedObject>& objects,
                                               const std::vector<PlannedFile>& files);

// Returns a sentence for each of the user's rules that does not select the Service.
[[nodiscard]] std::vector<std::string> explain_unmatched_user_rules(
    const Policy& policy, const kube::AdmissionRequest& service);

}  // namespace tempo_admission::policy
