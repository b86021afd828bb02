// Finds the containers that may run Tempo in a workload's pod template, within fixed limits of size
// and work, and compares them between two workloads.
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

constexpr std::size_t max_pod_values = 4000;
constexpr std::size_t max_pod_bytes = 64U << 10;
constexpr std::uint64_t max_pod_steps = 400'000;
constexpr std::size_t max_containers = 4;

bool run_alike(const Container& a, const Container& b) {
  const auto process_fields = [](const Container& container) {
    const auto& tempo_process = container.reader.process;
    return std::tie(container.reader.image, tempo_process.arguments, tempo_process.directory,
                    tempo_process.file_systems, tempo_process.probed_ports);
  };
  const auto mount_fields = [](const discovery::Mount& mount) {
    return std::tie(mount.path, mount.object, mount.source);
  };
  const auto variable_fields = [](const helm::DeclaredVariable& variable) {
    return std::tie(variable.name, variable.fingerprint, variable.object, variable.key);
  };
  return process_fields(a) == process_fields(b) &&
         std::ranges::equal(a.reader.mounts, b.reader.mounts, {}, mount_fields, mount_fields) &&
         std::ranges::equal(a.variables, b.variables, {}, variable_fields, variable_fields);
}

}  // namespace

bool keeps_arguments_and_mounts(const kube::AdmissionRequest& request) {
  const kube::JsonValue before = pod_of(request.old_object)["spec"];
  const kube::JsonValue after = pod_of(request.object)["spec"];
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

std::string config_map_in(std::string_view source) {
  constexpr std::string_view config_map_prefix = "ConfigMap/";
  if (!source.starts_with(config_map_prefix)) return {};
  source.remove_prefix(config_map_prefix.size());
  return std::string(source.substr(0, source.find('/')));
}

std::vector<std::string> Workload::config_maps() const {
  std::vector<std::string> names;
  for (const discovery::Container& container : containers())
    for (const discovery::Mount& mount : container.reader.mounts)
      if (auto name = config_map_in(mount.object);
          !name.empty() && std::ranges::count(names, name) == 0)
        names.push_back(std::move(name));
  return names;
}

std::string Workload::tag() const {
  const auto tempo_container = std::ranges::find(containers(), true, &Container::is_evident);
  return tempo_container == containers().end() ? "" : tempo_container->reader.tag;
}

bool Workload::runs_like(const Workload& other) const {
  return std::ranges::equal(containers(), other.containers(), run_alike);
}

// The manifest gets the file name "Workload", which no ConfigMap can have.
std::optional<Workload> read_workload(const Rollout& rollout, const kube::Object& object) {
  if (!object.present()) return Workload();
  Effort effort(max_pod_steps);
  auto manifest = manifest_of(object.json(), rollout.form(max_pod_values, max_pod_bytes),
                              {"spec.template.spec", "spec.volumeClaimTemplates", "spec.replicas",
                               "spec.persistentVolumeClaimRetentionPolicy"},
                              effort);
  if (!manifest) return std::nullopt;
  auto facts = discovery::examine(
      {.file = "Workload", .path = {}, .text = *manifest, .chosen = discovery::Chosen::by_name});
  if (facts.declared.containers.size() > max_containers) return std::nullopt;
  return Workload{std::move(facts)};
}

}  // namespace tempo_admission::admission
