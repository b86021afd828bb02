#include "admission/running_pods.hpp"

#include <cstdint>

#include "admission/pod_template.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/managed_fields.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::admission {

std::int64_t replicas_of(const kube::Object& workload) {
  return workload.json()["spec"]["replicas"].integer().value_or(1);
}

bool starts_pods(const kube::AdmissionRequest& request) {
  return !are_equal(pod_template_of(request.old_object), pod_template_of(request.object)) ||
         (replicas_of(request.old_object) == 0 && replicas_of(request.object) > 0);
}

bool config_map_predates_pods(const kube::Object& config_map, const kube::Object& workload) {
  const auto data_write_time = kube::last_write_time_of(config_map, {"data"});
  return data_write_time &&
         data_write_time < kube::last_write_time_of(workload, {"spec", "template"});
}

bool downgrades_tempo(const Workload& before, const Workload& after) {
  const auto old_release = tempo::parse_version(before.image_version());
  const auto new_release = tempo::parse_version(after.image_version());
  return old_release && new_release && new_release->version < old_release->version;
}

}  // namespace tempo_admission::admission
