// Types for the network addresses that appear in files, and for the Services through which Tempo is
// reached. These types own their data, and contain no checks.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::discovery {

// The purpose of an `AddressReference`:
// - query, otlp_grpc, otlp_http: an address that a client of Tempo uses.
// - frontends, members, remote_write: an address in Tempo's own configuration.
// - ring: a memberlist ring without a cluster label.
// - ring_flag: a command-line flag that may give any ring a cluster label.
// - receiver_flag: a setting that may enable the remote-write receiver of any nearby Prometheus.
// - service: a name that resolves to pods or to a Compose service.
// - prometheus: a Prometheus server, to which a `service` may lead.
enum class AddressUse : std::uint8_t {
  query,
  otlp_grpc,
  otlp_http,
  frontends,
  members,
  remote_write,
  ring,
  ring_flag,
  receiver_flag,
  service,
  prometheus
};

// Describes whether a Prometheus server accepts remote writes.
struct RemoteWriteReceiver {
  std::string how_to_enable = {};  // a hint; empty if the receiver is or may be enabled
  bool has_prefix = false;         // the URL paths may have a prefix before "/api"
};

struct AddressReference {
  AddressUse use = AddressUse::query;
  Place place;  // its namespace is the one in which `name` is resolved
  std::uint32_t column = 1;
  std::string name = {};  // the host's first DNS label; empty if it cannot be a Service
  std::int64_t port = 0;  // 0 if unknown
  // The host name or the enclosing object shows that the address is used in Kubernetes, not in
  // Compose.
  bool is_in_cluster = false;
  // The host looks like "SERVICE.NAMESPACE" but may be external, such as "tempo.internal".
  bool may_be_outside = false;
  bool may_name_tenant = false;
  std::string path = {};              // the path of the URL
  std::optional<bool> uses_tls = {};  // for an exporter; nullopt if unknown
  // For `service`, the selector. For `prometheus`, the server's labels. A service leads to every
  // server that has all labels of the selector.
  std::set<std::string> labels = {};
  RemoteWriteReceiver receiver = {};
};

// A Kubernetes Service or Compose service that leads to one Tempo or Prometheus container.
struct ServiceEndpoint {
  enum class Kind : std::uint8_t { cluster_ip, of_chart, headless, compose };
  Kind kind = Kind::cluster_ip;
  std::string name = {};
  std::string namespace_name = {};
  // Maps each Service port to its target port, or to 0 if the target is not one of Tempo's ports.
  std::map<std::int64_t, std::int64_t> targets = {};
  std::int64_t pods = 1;
  // Set for a Service that does not exist, but that a client may use by mistake because the other
  // Tempo chart (single binary or distributed) would create it. Holds the correct Service names for
  // a hint.
  std::string suggested_service = {};
  // The remaining members describe the installation behind the Service.
  Place place = {};
  bool is_known = false;  // false if unknown values or patches could change the members below
  std::map<std::int64_t, AddressUse> listeners = {};  // the known listeners, by port
  bool needs_tenant = false;
  bool has_tokens = false;                  // tokens are declared for the gateway
  std::map<AddressUse, bool> has_tls = {};  // for each receiver whose TLS setting is known
  RemoteWriteReceiver receiver = {};        // for Prometheus only
};

// The Services of an installation, and the addresses in its own configuration.
struct ExposedServices {
  Place place = {};
  std::vector<ServiceEndpoint> endpoints = {};
  // Also includes the memberlist ring, if the ring has no cluster label.
  std::vector<AddressReference> addresses = {};
  // true if tempo.yaml was found, and no unknown values or patches affect it
  bool is_known = false;
  bool is_output = false;  // read from the rendered output of a tool
};

// The settings of a client that an overlay may change, so that the client's file does not show
// them.
struct ClientChanges {
  bool address = false;
  bool tenant = false;
  bool tls = false;

  ClientChanges& operator|=(const ClientChanges& other) {
    address |= other.address;
    tenant |= other.tenant;
    tls |= other.tls;
    return *this;
  }
};

// A kustomize build that deploys a client's file together with Tempo.
struct ClientBuild {
  std::vector<Place> installations;  // never empty
  ClientChanges changes = {};
};

// The addresses in files that belong to no installation, such as those of clients.
struct ExternalReferences {
  std::vector<AddressReference> mentions = {};
  std::map<std::string, std::vector<ClientBuild>> builds = {};  // by the file of a mention
  // Maps each file or directory that Compose mounts to the directories of the Compose files that
  // mount it.
  std::map<std::string, std::set<std::string>> mounted = {};
  std::set<std::string> service_names = {};  // the Services that are defined in manifests
  // True if the input is objects from a live cluster. A `Place` then has an object's name as its
  // file, and no meaningful line.
  bool is_one_cluster = false;
};

// An address with all the endpoints that it may resolve to. For a memberlist ring, the endpoint
// identifies another ring with which it may merge.
struct Link {
  AddressReference reference;
  std::vector<ServiceEndpoint> endpoints;  // never empty
};

}  // namespace tempo_admission::discovery
