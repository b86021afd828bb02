#include "tempo_admission/kube/workload_status.hpp"

#include <cstdint>
#include <string_view>

#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {
namespace {

std::int64_t read_status_count(const Object& workload, std::string_view name) {
  return workload.json()["status"][name].integer().value_or(0);
}

}  // namespace

bool has_ready_pods(const Object& workload) {
  return read_status_count(workload, "readyReplicas") > 0 ||
         read_status_count(workload, "numberReady") > 0;
}

bool has_unavailable_pods(const Object& workload) {
  const auto count = [&](std::string_view name) { return read_status_count(workload, name); };
  return count("numberUnavailable") > 0 || count("unavailableReplicas") > 0 ||
         count("readyReplicas") < count("replicas");
}

bool is_rollout_complete(const Object& workload) {
  const JsonValue status = workload.json()["status"];
  const auto observed = status["observedGeneration"].integer();
  const bool awaits_rollout =
      (observed && observed < workload.metadata()["generation"].integer()) ||
      status["currentRevision"].string_or_empty() != status["updateRevision"].string_or_empty();
  return has_ready_pods(workload) && !has_unavailable_pods(workload) && !awaits_rollout;
}

}  // namespace tempo_admission::kube
