// What decides whether declared tokens and limits take effect in a Tempo. Borrows nothing from the
// files.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::discovery {

// An object as it is written, or as a chart makes it of its values.
struct AccessObject {
  // A declaration has tokens for the gateway, and a gateway takes their passwords. The rules are
  // those of gateway-values.yaml, whole. An open policy is a NetworkPolicy that admits everybody.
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
  std::string name = {};  // "Ingress 'tempo'", a key of the values, or the ConfigMap of limits
  kube::LabelSelector pods = {};        // that it concerns
  std::set<std::string> services = {};  // that an Ingress leads to; empty: `pods` decide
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
  std::string name = {};  // of the object at that place, or the label that Tempo's pods have
};

// Of one Tempo.
struct Provisioning {
  std::vector<Place> declarations = {};
  std::vector<ProvisioningFlaw> flaws = {};
  bool enforces_tokens = false;  // for certain: nobody can write without one

  [[nodiscard]] bool is_used() const { return !declarations.empty() || !flaws.empty(); }
};

}  // namespace tempo_admission::discovery
