// Types that describe whether declared tokens and limits take effect in a Tempo installation. They
// own their data.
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
struct AccessObject {
  // A `declaration` defines tokens for the gateway. A `gateway` uses the tokens' passwords, and
  // `gateway_rules` is a gateway that also has all the rules of gateway-values.yaml. An
  // `open_policy` is a NetworkPolicy that allows traffic from everywhere.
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
  std::string name = {};  // "Ingress 'tempo'", a key in the values, or the limits ConfigMap's name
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
  std::string name = {};  // the name of the object at `place`, or the name label of Tempo's pods
};

// The tenant declarations that apply to one installation, and the flaws that undermine them.
struct Provisioning {
  std::vector<Place> declarations = {};
  std::vector<ProvisioningFlaw> flaws = {};
  bool enforces_tokens = false;  // true only if it is certain that every write needs a token

  [[nodiscard]] bool is_used() const { return !declarations.empty() || !flaws.empty(); }
};

}  // namespace tempo_admission::discovery
