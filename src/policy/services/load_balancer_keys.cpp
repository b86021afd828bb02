#include "policy/services/load_balancer_keys.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace tempo_admission::policy {
namespace {

// Whole prefixes are listed, so that a provider's future annotations count too. The manual has the
// same list, in docs/annotating-services.md.
constexpr auto load_balancer_prefixes = std::to_array<std::string_view>({
    // AWS, Azure, Alibaba Cloud, DigitalOcean and most other providers share this prefix.
    "service.beta.kubernetes.io/",
    "service.kubernetes.io/ibm-",
    "service.kubernetes.io/local-svc-",
    "service.kubernetes.io/qcloud-",
    "service.kubernetes.io/tke-",
    "service.cloud.tencent.com/",
    "cloud.google.com/",
    "networking.gke.io/",
    "oci.oraclecloud.com/",
    "oci-network-load-balancer.oraclecloud.com/",
    "loadbalancer.openstack.org/",
    "load-balancer.hetzner.cloud/",
    "metallb.io/",
    "metallb.universe.tf/",
    "lbipam.cilium.io/",
    "io.cilium/lb-ipam-",
    "service.cilium.io/",
    "kube-vip.io/",
});

}  // namespace

bool is_load_balancer_key(std::string_view key) {
  return std::ranges::any_of(load_balancer_prefixes,
                             [&](std::string_view prefix) { return key.starts_with(prefix); });
}

}  // namespace tempo_admission::policy
