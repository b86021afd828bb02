// Finds out from a workload's pod template how Tempo will run: with which image, arguments,
// variables and mounted ConfigMaps. The webhook uses this to fetch those ConfigMaps, and to decide
// whether an update affects Tempo or only something else, such as a sidecar.
#include "admission/pod_template.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "admission/manifest.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/container_directory.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {
namespace {

using discovery::Container;

// A request is untrusted, so these constants limit the pod's JSON values and bytes, the work spent
// on parsing it, and the number of containers that may run Tempo.
constexpr std::size_t max_pod_values = 4000;
constexpr std::size_t max_pod_bytes = 64U << 10;
constexpr std::uint64_t max_pod_steps = 400'000;
constexpr std::size_t max_containers = 4;

// Returns whether the pod's labels or annotations request an injected sidecar. This reads the
// workload itself, because the annotations may be large and are not copied into the manifest.
bool requests_sidecar_injection(const kube::Object& workload) {
  for (const char* section : {"labels", "annotations"})
    for (const auto& [key, value] : workload.json()["spec"]["template"]["metadata"][section])
      if (helm::asks_for_injection(key, value.string_or_empty())) return true;
  return false;
}

// Returns whether Tempo would start in the same way in both containers.
bool have_same_tempo_settings(const Container& a, const Container& b) {
  const auto process_fields = [](const discovery::WorkloadContainer& spec) {
    return std::tie(spec.image, spec.process.arguments, spec.process.file_systems,
                    spec.process.probed_ports, spec.process.may_get_sidecar,
                    spec.process.has_flag_as_command);
  };
  // A mount puts an `object` such as "ConfigMap/tempo" at a `path`. If only one key of the object
  // is mounted, `source` is that key.
  const auto is_same_mount = [](const discovery::Mount& x, const discovery::Mount& y) {
    return is_same_directory(x.path, y.path) && x.object == y.object && x.source == y.source;
  };
  const auto variable_fields = [](const helm::DeclaredVariable& variable) {
    return std::tie(variable.name, variable.fingerprint, variable.object, variable.key);
  };
  const discovery::WorkloadContainer& spec_a = container_spec(a);
  const discovery::WorkloadContainer& spec_b = container_spec(b);
  return process_fields(spec_a) == process_fields(spec_b) &&
         is_same_directory(spec_a.process.directory, spec_b.process.directory) &&
         std::ranges::equal(spec_a.mounts, spec_b.mounts, is_same_mount) &&
         std::ranges::equal(a.variables, b.variables, {}, variable_fields, variable_fields);
}

// Finds the containers that may run Tempo in a workload's manifest. This reuses the code with which
// the command `check` examines a repository, so the manifest is passed in as a file.
discovery::FileFacts find_tempo_containers_in_manifest(std::string_view manifest) {
  // This name is capitalized so that it cannot clash with the other input files. Those are the
  // mounted ConfigMaps, whose names are always lower case.
  constexpr std::string_view file_name = "Workload";
  // Treat the manifest as if the user had named it on the command line. Weaker signs of Tempo are
  // then enough to recognize it.
  constexpr auto as_if_named_by_user = discovery::Chosen::by_name;
  return discovery::examine_file(
      {.file = file_name, .path = {}, .text = manifest, .chosen = as_if_named_by_user});
}

}  // namespace

bool leaves_arguments_and_mounts_unchanged(const kube::AdmissionRequest& request) {
  const kube::JsonValue before = pod_template_of(request.old_object)["spec"];
  const kube::JsonValue after = pod_template_of(request.object)["spec"];
  const kube::JsonValue old_containers = before["containers"];
  auto old_container = old_containers.begin();
  for (const auto& [index, container] : after["containers"]) {
    if (old_container == old_containers.end()) return false;
    for (const std::string_view key : {"command", "args", "volumeMounts"})
      if (!are_equal((*old_container).value[key], container[key])) return false;
    ++old_container;
  }
  return old_container == old_containers.end() && are_equal(before["volumes"], after["volumes"]);
}

std::string parse_config_map_name(std::string_view reference) {
  constexpr std::string_view config_map_prefix = "ConfigMap/";
  if (!reference.starts_with(config_map_prefix)) return {};
  reference.remove_prefix(config_map_prefix.size());
  return std::string(reference.substr(0, reference.find('/')));
}

std::vector<std::string> Workload::config_map_names() const {
  std::vector<std::string> names;
  for (const discovery::Container& container : containers())
    for (const discovery::Mount& mount : container_spec(container).mounts)
      if (auto name = parse_config_map_name(mount.object);
          !name.empty() && std::ranges::count(names, name) == 0)
        names.push_back(std::move(name));
  return names;
}

std::string Workload::image_version() const {
  const auto tempo_container = std::ranges::find_if(containers(), certainly_runs_tempo);
  return tempo_container == containers().end() ? "" : container_spec(*tempo_container).tag;
}

bool Workload::has_same_tempo_containers(const Workload& other) const {
  return std::ranges::equal(containers(), other.containers(), have_same_tempo_settings);
}

std::optional<Workload> read_workload(const Rollout& rollout, const kube::Object& object) {
  Effort effort(max_pod_steps);
  return read_workload(rollout, object, effort);
}

std::optional<Workload> read_workload(const Rollout& rollout, const kube::Object& object,
                                      Effort& effort) {
  if (!object.present()) return Workload();
  const ManifestOptions name_and_limits = rollout.manifest_options(max_pod_values, max_pod_bytes);
  auto manifest = build_manifest(object.json(), name_and_limits,
                                 {"spec.template.spec", "spec.volumeClaimTemplates",
                                  "spec.replicas", "spec.persistentVolumeClaimRetentionPolicy"},
                                 effort);
  if (!manifest) return std::nullopt;
  auto facts = find_tempo_containers_in_manifest(*manifest);
  if (facts.declared.containers.size() > max_containers) return std::nullopt;
  const bool may_get_sidecar = requests_sidecar_injection(object);
  for (Container& container : facts.declared.containers)
    container.reader.process.may_get_sidecar = may_get_sidecar;
  return Workload{std::move(facts)};
}

}  // namespace tempo_admission::admission
