// Types that describe whether the access tokens and limits that a user declares for tenants take
// effect in a Tempo installation. The types own their data.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::discovery {

// An object that affects access to Tempo or its limits. It comes from a manifest, or is derived
// from a chart's values.
struct TenantAccessObject {
  // - `declaration`: declares tenants and their access tokens, for the nginx gateway to check.
  // - `limits`: a ConfigMap with the tenants' overrides.
  // - `gateway`: an nginx gateway that uses the tokens' passwords.
  // - `gateway_rules`: such a gateway that also has all the rules in gateway-values.yaml.
  // - `open_policy`: a NetworkPolicy that allows traffic from everywhere.
  enum class Kind : std::uint8_t {
    declaration,
    limits,
    gateway,
    gateway_rules,
    network_policy,
    open_policy,
    ingress,
    external_service
  };
  Kind kind = Kind::declaration;
  Place place;
  // For messages: "Ingress 'tempo'", a key in the Helm values, or the name of the `limits`
  // ConfigMap.
  std::string name = {};
  kube::LabelSelector pods = {};        // the pods to which the object applies
  std::set<std::string> services = {};  // an Ingress's backends; if empty, `pods` is used
};

struct ProvisioningFlaw {
  enum class Kind : std::uint8_t {
    no_gateway,
    no_network_policy,
    unselected_pods,
    open_policy,
    exposed,
    unread_limits,
    frozen_limits
  };
  Kind kind = Kind::no_gateway;
  Place place;
  // The name of the object at `place`. For `unselected_pods`, the pods' app.kubernetes.io/name
  // label.
  std::string name = {};
};

// The locations where tenants and tokens are declared for one installation, and the problems that
// keep those tokens or the tenants' limits from taking effect.
struct Provisioning {
  std::vector<Place> declarations = {};
  std::vector<ProvisioningFlaw> flaws = {};
  bool enforces_tokens = false;  // true only if it is certain that every write needs a token

  [[nodiscard]] bool is_used() const { return !declarations.empty() || !flaws.empty(); }
};

}  // namespace tempo_admission::discovery
