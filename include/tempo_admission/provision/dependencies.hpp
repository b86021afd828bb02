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
  // Revoke but never issue tokens, as if the declaration had an error.
  bool is_revoke_only = false;
  bool is_rollback = false;  // If set, changes that the policy blocks are a tolerable problem.
};

// A ConfigMap that is not stored in the cluster. No webhook has checked it, so only plan() accepts
// a Proposal.
struct Proposal {
  std::map<std::string, std::string> labels, annotations, data;
};

// Sends one request with the caller's credentials.
using Send = std::function<Result<client::Response, client::Failure>(client::Request)>;

// The external effects of a run, which the caller supplies.
struct Dependencies {
  Send kubernetes;
  Send admin_api;  // Used only with Backend::admin_api.
  std::function<std::chrono::sys_seconds()> now;
  // Sleeps for about the given time. Returns false at once if the deadline would pass.
  std::function<bool(std::chrono::milliseconds)> pause;
  // Called for each action after its request, with the declaration's hash. `problem` is null on
  // success.
  std::function<void(const Action&, const std::string& hash, const Problem* problem)> audit;
  // Called with the reason when the current state cannot be read, before the run tries again.
  std::function<void(const Problem&)> on_read_retry;
  // Called before the request of each action that revokes access, so that the action is logged even
  // if the run is killed.
  std::function<void(const Action&, const std::string& hash)> announce_revocation = [](auto&&...) {
  };
};

}  // namespace tempo_admission::provision
