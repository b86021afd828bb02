// Gateways in a render that use the declared tokens without the rules that enforce them. The
// webhook cannot see this, because a ConfigMap does not say which passwords its pods mount.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "check/input/subject.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::check {

// The ConfigMaps that a workload mounts beside the passwords of declared tokens; none without
// those.
[[nodiscard]] std::vector<std::string> config_maps_beside_tokens(const kube::Object& workload);
// Whether a ConfigMap shows by itself that it is the configuration of such a gateway.
[[nodiscard]] bool is_open_gateway(const kube::Object& config_map);

class OpenGateways {
 public:
  // Notes a workload for the ConfigMaps that are judged afterwards. Ignores other objects.
  void add(const Subject& subject);
  // nullopt unless the subject is the ConfigMap of such a gateway.
  [[nodiscard]] std::optional<policy::Finding> check(const Subject& subject) const;

 private:
  std::set<std::pair<std::string, std::string>> beside_tokens_;  // namespaces and names
};

}  // namespace tempo_admission::check
