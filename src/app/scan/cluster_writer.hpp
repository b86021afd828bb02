// Sends the write requests of one scan, one at a time, and collects their errors.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/serve/api_writes.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// `api` and `counters` must outlive this object.
class ClusterWriter {
 public:
  ClusterWriter(client::ApiServer& api, WriteCounters& counters, client::Deadline deadline)
      : api_(api), counters_(counters), deadline_(deadline) {}

  [[nodiscard]] client::ApiServer& api() const { return api_; }
  [[nodiscard]] client::Deadline deadline() const { return deadline_; }

  // Returns the JSON of the stored object, or nullopt if the write failed. `action` completes the
  // error message "cannot ...". Once the API server throttles or does not respond, all later writes
  // are dropped.
  std::optional<std::string> write(WriteTarget kind, const std::string& action,
                                   client::Request request);
  void record_failure(WriteTarget kind, WriteResult result, std::string message);

  // Returns the first ten error messages, and a line that counts the rest.
  [[nodiscard]] std::vector<std::string> failures() const;

 private:
  client::ApiServer& api_;
  WriteCounters& counters_;
  client::Deadline deadline_;
  bool has_given_up_ = false;
  std::vector<std::string> failures_;
  std::size_t unlisted_failures_ = 0;
};

}  // namespace tempo_admission::app
