// Reads the pod template of a workload, as far as it says how Tempo runs.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "admission/rollout.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

inline constexpr std::string_view pod_field = "spec.template";

[[nodiscard]] inline kube::JsonValue pod_of(const kube::Object& workload) {
  return workload.json()["spec"]["template"];
}

[[nodiscard]] inline bool changes_pod_spec(const kube::AdmissionRequest& request) {
  return !are_equal(pod_of(request.old_object)["spec"], pod_of(request.object)["spec"]);
}

// Returns whether each container keeps its command line and its mounts, as with a new image.
[[nodiscard]] bool keeps_arguments_and_mounts(const kube::AdmissionRequest& request);

// Returns "a" for "ConfigMap/a" and for "ConfigMap/a/KEY", and "" for any other reference.
[[nodiscard]] std::string config_map_in(std::string_view reference);

struct Workload {
  discovery::FileFacts facts = {};

  // Returns the containers that may run Tempo.
  [[nodiscard]] const std::vector<discovery::Container>& containers() const {
    return facts.declared.containers;
  }
  // Returns the names of the ConfigMaps that those containers mount.
  [[nodiscard]] std::vector<std::string> config_maps() const;
  // Returns the tag of Tempo's image. It is empty unless an image is evidently Tempo's, and its tag
  // is a version.
  [[nodiscard]] std::string tag() const;
  // Returns whether Tempo has the same image, arguments, variables and mounts in both.
  [[nodiscard]] bool runs_like(const Workload& other) const;
};

// Returns nullopt if the object is too large. An object that is not present has no containers.
[[nodiscard]] std::optional<Workload> read_workload(const Rollout& rollout,
                                                    const kube::Object& object);

}  // namespace tempo_admission::admission
