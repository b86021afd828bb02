// Has the webhook annotate stored Services. The patch is empty, so the webhook stays the only
// author.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "app/command.hpp"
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

// Explains why a scan with --annotate has annotated no Service.
[[nodiscard]] std::string explain_why_none_annotated(const check::StoredReport& scan,
                                                     const check::InstalledWebhook& webhook);

// Returns the command that annotates the Services which `given` scans: it has the same cluster,
// namespaces and installation. `context` is kubectl's context of that scan, or empty.
[[nodiscard]] std::string annotate_command(const ScanCommand& given, const std::string& context);

}  // namespace tempo_admission::app
