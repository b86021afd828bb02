// Gateways that take the declared tokens and do not keep tenants apart: they lack our rules, have a
// line that goes around them, or lead to a Tempo without multitenancy. The webhook cannot see this,
// because a ConfigMap says neither which passwords its pods mount nor how Tempo runs.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "check/input/subject.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// The ConfigMaps that a workload mounts beside the passwords of declared tokens; none without
// those.
[[nodiscard]] std::vector<std::string> config_maps_mounted_with_tokens(
    const kube::Object& workload);
// Whether a ConfigMap shows by itself that it is the configuration of a gateway of ours.
[[nodiscard]] bool is_token_gateway(const kube::Object& config_map);

struct GatewayFindings {
  std::vector<policy::Finding> findings = {};
  std::map<std::string, std::string> texts = {};  // by the key that the findings name
};

// Borrows all that it is given. Not thread-safe.
class OpenGateways {
 public:
  OpenGateways(const policy::Policy& policy, const CheckOptions& options,
               const ResolvedInputs& resolved);

  // None unless the subject is a gateway of ours. Of one in Helm values, the findings about its own
  // lines are left out, because the subject has them.
  [[nodiscard]] GatewayFindings check(const Subject& subject, const InputGroup& group);

 private:
  using Tempos = std::vector<const ResolvedInstallation*>;

  [[nodiscard]] GatewayFindings check_config_map(const Subject& subject);
  [[nodiscard]] Tempos find_upstream_tempos(const std::string& nginx_config);
  [[nodiscard]] Diagnostics check_multitenancy(const Tempos& behind) const;

  const policy::Policy& policy_;
  const CheckOptions& options_;
  const ResolvedInputs& resolved_;
  std::set<std::pair<std::string, std::string>> config_maps_with_tokens_;  // namespaces and names
  std::optional<std::vector<ResolvedInstallation>> tempos_;  // assembled for the first gateway
};

}  // namespace tempo_admission::check
