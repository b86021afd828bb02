// Has the webhook annotate stored Services. The patch is empty, so the webhook stays the only
// author.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "app/scan/cluster_writer.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// Remembers its attempts only while the process runs.
class ServiceAnnotator {
 public:
  // Returns how many got their annotations. A Service that lacks them again in the next list waits
  // 30 seconds, and twice as long after each further attempt, up to six hours.
  std::size_t annotate(const std::vector<check::UnannotatedService>& services,
                       ClusterWriter& writer);

 private:
  struct Backoff {
    std::chrono::seconds pause{0};
    client::Deadline until;
  };
  std::map<std::string, Backoff> attempts_;  // by uid
};

}  // namespace tempo_admission::app
