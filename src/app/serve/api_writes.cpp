#include "app/serve/api_writes.hpp"

#include <cstddef>
#include <string>

#include "app/serve/metric_family.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {

WriteResult classify_write_response(const ApiResponse& response) {
  if (!response) return WriteResult::failed;
  if (response->is_success()) return WriteResult::written;
  if (response->status == 401 || response->status == 403) return WriteResult::forbidden;
  return response->status == 429 ? WriteResult::throttled : WriteResult::failed;
}

// Source: plugin/pkg/admission/namespace/lifecycle of Kubernetes.
bool is_namespace_terminating(const ApiResponse& response) {
  return response && response->status == 403 &&
         response->body.find("\"NamespaceTerminating\"") != std::string::npos;
}

std::string describe_api_failure(const ApiResponse& response) {
  return response ? client::describe_error_response(*response) : response.error().message;
}

void WriteCounters::add_to(MetricsPage& page) const {
  auto& writes =
      page.counter("tempo_admission_api_writes_total", "Writes to the API server, by result");
  for (std::size_t kind = 0; kind < write_target_names.size(); ++kind)
    for (std::size_t result = 0; result < write_result_names.size(); ++result)
      add(writes, {{"kind", write_target_names[kind]}, {"result", write_result_names[result]}},
          counts_[kind][result].load());
}

}  // namespace tempo_admission::app
