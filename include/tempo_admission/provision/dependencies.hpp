// The inputs of a provisioning run: its settings, and callbacks for all I/O and for the clock.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

enum class Backend : std::uint8_t { gateway, admin_api };

struct Settings {
  Backend backend = Backend::gateway;
  std::string namespace_name;  // The namespace of the ConfigMap and of the password file's Secret.
  std::string config_map;
  std::string password_secret = "tempo-gateway-htpasswd";
  // Only revoke tokens and never issue any, as if the ConfigMap of declared tenants had an error.
  bool is_revoke_only = false;
  // Set during a rollback. Changes that the policy blocks are then reported as a tolerable problem.
  bool is_rollback = false;
};

// A ConfigMap of declared tenants that is not stored in the cluster yet. No webhook has checked it,
// so it can be previewed with plan(), but not applied.
struct Proposal {
  std::map<std::string, std::string> labels, annotations, data;
};

// Sends one request with the caller's credentials.
using Send = std::function<Result<client::Response, client::Failure>(client::Request)>;

// Callbacks through which a provisioning run does all its I/O and reads the clock.
struct Dependencies {
  Send kubernetes;
  Send admin_api;  // Used only with Backend::admin_api.
  std::function<std::chrono::sys_seconds()> now;
  // Sleeps for about the given time. Returns false at once if the deadline would pass.
  std::function<bool(std::chrono::milliseconds)> pause;
  // Logs an action after its request was sent. `hash` is the SHA-256 of the declared tenants, and
  // `problem` is null on success.
  std::function<void(const Action&, const std::string& hash, const Problem* problem)> audit;
  // Called with the reason when the current state cannot be read, before the run tries again.
  std::function<void(const Problem&)> on_read_retry;
  // Called before the request of each action that revokes access, so that the action is logged even
  // if the run is killed.
  std::function<void(const Action&, const std::string& hash)> announce_revocation = [](auto&&...) {
  };
};

}  // namespace tempo_admission::provision
