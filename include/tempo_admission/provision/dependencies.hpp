// What a run is given: its settings, and functions for all that is not pure.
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
  std::string namespace_name;  // of the ConfigMap and of the password file
  std::string config_map;
  std::string password_secret = "tempo-gateway-htpasswd";
  bool is_revoke_only = false;  // treat the declaration like one with an error
  bool is_rollback = false;     // what the policy holds back is a tolerable problem
};

// A ConfigMap that is not stored. No webhook has judged it, so only plan() takes one.
struct Proposal {
  std::map<std::string, std::string> labels, annotations, data;
};

// Sends one request with the caller's credentials.
using Send = std::function<Result<client::Response, client::Failure>(client::Request)>;

// Everything that a run takes from outside.
struct Dependencies {
  Send kubernetes;
  Send admin_api;  // only for that back end
  std::function<std::chrono::sys_seconds()> now;
  // Waits for about that long. Returns false at once if the deadline would pass.
  std::function<bool(std::chrono::milliseconds)> pause;
  // Gets each action after its request, with the declaration's hash; `problem` is null on success.
  std::function<void(const Action&, const std::string& hash, const Problem* problem)> audit;
  // Learns why nothing can be read before the run tries again.
  std::function<void(const Problem&)> on_read_retry;
  // Gets each action that takes access away before its request, in case the run is killed.
  std::function<void(const Action&, const std::string& hash)> announce_revocation = [](auto&&...) {
  };
};

}  // namespace tempo_admission::provision
