#include "admission/running_pods.hpp"

#include <cstdint>
#include <string_view>

#include "admission/pod_template.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::admission {
namespace {

std::int64_t count_in_status(const kube::Object& workload, std::string_view name) {
  return workload.json()["status"][name].integer().value_or(0);
}

}  // namespace

std::int64_t replicas_of(const kube::Object& workload) {
  return workload.json()["spec"]["replicas"].integer().value_or(1);
}

bool starts_pods(const kube::AdmissionRequest& request) {
  return !are_equal(pod_of(request.old_object), pod_of(request.object)) ||
         (replicas_of(request.old_object) == 0 && replicas_of(request.object) > 0);
}

bool has_ready_pods(const kube::Object& workload) {
  return count_in_status(workload, "readyReplicas") > 0 ||
         count_in_status(workload, "numberReady") > 0;
}

bool has_unavailable_pods(const kube::Object& workload) {
  const auto count = [&](std::string_view name) { return count_in_status(workload, name); };
  return count("numberUnavailable") > 0 || count("unavailableReplicas") > 0 ||
         count("readyReplicas") < count("replicas");
}

bool downgrades_tempo(const Workload& before, const Workload& after) {
  const auto old_release = tempo::parse_version(before.tag());
  const auto new_release = tempo::parse_version(after.tag());
  return old_release && new_release && new_release->version < old_release->version;
}

}  // namespace tempo_admission::admission
