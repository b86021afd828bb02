// Serves only the health endpoints, for commands that do not handle admission requests.
#pragma once

#include <cstdint>
#include <memory>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/server/application.hpp"
#include "tempo_admission/server/options.hpp"

namespace tempo_admission::server {

// Serves /livez, /readyz and /metrics on a dedicated thread until the object is destroyed.
class HealthPort {
 public:
  virtual ~HealthPort() = default;
  [[nodiscard]] virtual std::uint16_t port() const = 0;  // the bound port
};

// `probes` must outlive the port. Returns a one-line error if the address cannot be bound.
[[nodiscard]] Result<std::unique_ptr<HealthPort>> open_health_port(const Address& address,
                                                                   Probes& probes);

}  // namespace tempo_admission::server
