// Finds nginx gateways that accept the declared tokens but do not isolate tenants. Such a gateway
// lacks the nginx rules of the tempo-tenants chart, has a directive that bypasses them, or forwards
// to a Tempo without multitenancy. The webhook cannot detect this, because a ConfigMap shows
// neither which passwords its pods mount nor how Tempo is configured.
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

// If the workload mounts the Secret with the declared tokens' passwords, returns the names of the
// ConfigMaps that it mounts. Otherwise returns an empty list.
[[nodiscard]] std::vector<std::string> config_maps_of_workload_with_token_secret(
    const kube::Object& workload);
// Returns true if the ConfigMap's nginx.conf alone shows that it is for a gateway that accepts the
// declared tokens.
[[nodiscard]] bool is_token_gateway(const kube::Object& config_map);

struct GatewayFindings {
  std::vector<policy::Finding> findings = {};
  std::map<std::string, std::string> texts = {};  // the contents of each key with findings
};

// The constructor's arguments must outlive this object. Not thread-safe.
class GatewayIsolationChecker {
 public:
  GatewayIsolationChecker(const policy::Policy& policy, const CheckOptions& options,
                          const ResolvedInputs& resolved);

  // Checks `subject` if it configures a gateway that accepts the declared tokens. For a gateway in
  // Helm values, only Tempo's multitenancy is checked, because `subject` already has the findings
  // about its nginx.conf.
  [[nodiscard]] GatewayFindings check(const Subject& subject, const InputGroup& group);

 private:
  using Tempos = std::vector<const ResolvedInstallation*>;

  [[nodiscard]] GatewayFindings check_config_map(const Subject& subject);
  [[nodiscard]] Tempos find_upstream_tempos(const std::string& nginx_config);
  [[nodiscard]] Diagnostics check_multitenancy(const Tempos& upstreams) const;

  const policy::Policy& policy_;
  const CheckOptions& options_;
  const ResolvedInputs& resolved_;
  std::set<std::pair<std::string, std::string>> config_maps_with_tokens_;  // namespace and name
  std::optional<std::vector<ResolvedInstallation>> tempos_;                // computed on first use
};

}  // namespace tempo_admission::check
