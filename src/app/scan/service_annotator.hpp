// Gets stored Services annotated by sending them through the webhook with an empty patch, so that
// only the webhook ever writes the annotations.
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

// The backoff state is kept only in memory.
class ServiceAnnotator {
 public:
  // Returns the number of Services that got their annotations. If a Service still lacks them in a
  // later scan, it is retried with exponential backoff, from 30 seconds up to six hours.
  std::size_t annotate(const std::vector<check::UnannotatedService>& services,
                       ClusterWriter& writer);

 private:
  struct Backoff {
    std::chrono::seconds pause{0};
    client::Deadline until;
  };
  std::map<std::string, Backoff> backoffs_;  // by uid
};

// Explains why a scan with --annotate has annotated no Service.
[[nodiscard]] std::string explain_why_none_annotated(const check::ScanResults& scan,
                                                     const check::InstalledWebhook& webhook);

// Returns the `scan --annotate` command line for the same cluster, namespaces and webhook as
// `scan_command`. `context` is the kubectl context of that scan, or empty.
[[nodiscard]] std::string build_annotate_command(const ScanCommand& scan_command,
                                                 const std::string& context);

}  // namespace tempo_admission::app
