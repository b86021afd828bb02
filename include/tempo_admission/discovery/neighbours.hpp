// What surrounds an installation: the addresses that files name, and the names under which a Tempo
// is reached. Borrows nothing from the files, and knows nothing of how they are judged.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::discovery {

// What an address is for. The first three are those of clients, and the next three Tempo's own. A
// ring has no cluster label, unless a ring_flag gives it one. The last three are what a
// remote_write may meet: a flag that may turn on the receiver of any Prometheus near it, a name
// that leads to pods or to a service of Compose, and the Prometheus there.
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

// Whether a Prometheus takes remote writes.
struct WriteReceiver {
  std::string how_to_enable = {};  // a hint; empty: it is on, or may be
  bool has_prefix = false;         // its paths may start with more than "/api"
};

struct AddressReference {
  AddressUse use = AddressUse::query;
  Place place;  // with the namespace in which the name is looked up
  std::uint32_t column = 1;
  std::string name = {};        // the first label of the host; empty if it cannot be a Service
  std::int64_t port = 0;        // 0: not known
  bool is_in_cluster = false;   // by the host or by the object that names it, and so not in Compose
  bool may_be_outside = false;  // "tempo.internal" has the form of "SERVICE.NAMESPACE"
  bool may_name_tenant = false;
  std::string path = {};              // of a URL
  std::optional<bool> uses_tls = {};  // of an exporter; nullopt: not known
  // A `service` leads to each `prometheus` that has all of its labels.
  std::set<std::string> labels = {};
  WriteReceiver receiver = {};
};

// A Service of Kubernetes or of Compose, in front of one container of Tempo or of Prometheus.
struct ServiceEndpoint {
  enum class Kind : std::uint8_t { cluster_ip, of_chart, headless, compose };
  Kind kind = Kind::cluster_ip;
  std::string name = {};
  std::string namespace_name = {};
  std::map<std::int64_t, std::int64_t> targets = {};  // by its ports; 0: not a port of Tempo's
  std::int64_t pods = 1;
  // Not empty for a name that only Tempo's other chart makes: the Service that this one has.
  std::string suggested_service = {};
  // The rest describes the installation.
  Place place = {};
  bool is_known = false;  // false: what is missing may change anything here
  std::map<std::int64_t, AddressUse> listeners = {};  // by port, as far as it is known
  bool needs_tenant = false;
  bool has_tokens = false;                  // that are declared for its gateway
  std::map<AddressUse, bool> has_tls = {};  // of Tempo's receivers, as far as it is known
  WriteReceiver receiver = {};              // of a Prometheus
};

// The Services of an installation, and the addresses in its own configuration.
struct ExposedServices {
  Place place = {};
  std::vector<ServiceEndpoint> endpoints = {};
  std::vector<AddressReference> addresses = {};  // its own, and its ring if that has no label
  bool is_known = false;   // nothing that is missing may change its tempo.yaml
  bool is_output = false;  // it is read from what a tool has rendered
};

// The addresses in files that belong to no installation, such as those of clients.
struct ExternalReferences {
  std::vector<AddressReference> mentions = {};
  // By file or directory: the directories of the Compose files that mount it.
  std::map<std::string, std::set<std::string>> mounted = {};
  std::set<std::string> service_names = {};  // of those that are written as manifests
  bool is_one_cluster = false;  // the files stand for stored objects, which have no lines
};

// An address with all that it may lead to, or a ring with the place of another one.
struct Link {
  AddressReference reference;
  std::vector<ServiceEndpoint> endpoints;  // never empty
};

}  // namespace tempo_admission::discovery
