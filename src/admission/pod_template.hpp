// Finds out from the pod template of a workload, such as a Deployment, how Tempo will run: with
// which image, arguments and mounted ConfigMaps. The webhook uses this to fetch those ConfigMaps,
// and to tell whether an update concerns Tempo at all.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "admission/rollout.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::admission {

// Findings about the pods point at this field of the workload.
inline constexpr std::string_view pod_template_field = policy::pod_template_key;

[[nodiscard]] inline kube::JsonValue pod_template_of(const kube::Object& workload) {
  return workload.json()["spec"]["template"];
}

[[nodiscard]] inline bool changes_pod_spec(const kube::AdmissionRequest& request) {
  return !are_equal(pod_template_of(request.old_object)["spec"],
                    pod_template_of(request.object)["spec"]);
}

// Returns whether an update keeps the pod's volumes, and each container's command line and mounts.
[[nodiscard]] bool leaves_arguments_and_mounts_unchanged(const kube::AdmissionRequest& request);

// Returns "a" for "ConfigMap/a" and for "ConfigMap/a/KEY", and "" for any other reference.
[[nodiscard]] std::string parse_config_map_name(std::string_view reference);

// Returns the container's image, command line and mounts.
[[nodiscard]] inline const discovery::WorkloadContainer& container_spec(
    const discovery::Container& container) {
  // The member is called `reader` because the container reads Tempo's files.
  return container.reader;
}

// Returns whether the container's image or name shows that it runs Tempo. If this is false, the
// container may still run Tempo, but only its mounted files could show that.
[[nodiscard]] inline bool certainly_runs_tempo(const discovery::Container& container) {
  return container.is_clearly_tempo;
}

// Describes how one Deployment, StatefulSet or DaemonSet runs Tempo.
struct Workload {
  // The containers, flags and mounts that were found in the workload's manifest.
  discovery::FileFacts facts = {};

  // Returns the containers that may run Tempo.
  [[nodiscard]] const std::vector<discovery::Container>& containers() const {
    return facts.declared.containers;
  }
  // Returns the names of the ConfigMaps that those containers mount.
  [[nodiscard]] std::vector<std::string> config_map_names() const;
  // Returns the version in the tag of Tempo's image. Returns "" for a tag such as "latest", or if
  // no container certainly runs Tempo.
  [[nodiscard]] std::string image_version() const;
  // Returns whether Tempo has the same image, arguments, variables and mounts in both workloads.
  [[nodiscard]] bool has_same_tempo_containers(const Workload& other) const;
};

// Reads `object`, which is the old or the new workload in the request. Returns nullopt if the
// object is too large. An absent object (the old one of a creation) gives an empty Workload.
[[nodiscard]] std::optional<Workload> read_workload(const Rollout& rollout,
                                                    const kube::Object& object);
// The same within a budget that several workloads share.
[[nodiscard]] std::optional<Workload> read_workload(const Rollout& rollout,
                                                    const kube::Object& object, Effort& effort);

}  // namespace tempo_admission::admission
