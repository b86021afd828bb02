// Sources: values.yaml of both charts, statefulset.yaml and _helpers.tpl of tempo, and _pod.tpl of
// tempo-distributed.
#include "helm/chart_pods.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "helm/chart_data.hpp"
#include "helm/installation.hpp"
#include "helm/object_metadata.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {
namespace {

bool is_of_single_chart(const ChartContainer& container) {
  return container.name == "tempo";
}

// The items of the lists of this name in each block that applies to the container, its own last.
std::vector<Value> items_for(const ChartContainer& container, const Installation& installation,
                             std::string_view list) {
  std::vector<Value> items;
  const auto add = [&](const Value* block) {
    if (block == nullptr) return;
    const auto more = items_at(*block, list);
    items.insert(items.end(), more.begin(), more.end());
  };
  if (!is_of_single_chart(container)) {
    const Value* outer = installation.outer_global;
    const bool is_passed_down = outer != nullptr && find_member(*outer, list) != nullptr;
    add(is_passed_down ? outer : find_member(*installation.values, "global"));
    if (container.takes_defaults() || !installation.label)
      add(find_member(*installation.values, "defaults"));
  }
  add(find_member(*installation.values, container.values_key()));
  return items;
}

// The first block that has the key counts as a whole. Empty if there is none.
std::string path_in_force(std::string_view key, const ChartContainer& container,
                          const Value& values, const ChartRelease& release) {
  for (const std::string_view block :
       {container.values_key(), std::string_view("tempo"), std::string_view("defaults")})
    if (auto path = path_below(block, key); release.reads(path) && is_true(find_path(values, path)))
      return path;
  return {};
}

// A null at the path or above it removes the chart's own value.
std::string text_over(std::string_view of_chart, const Value& values, std::string_view path) {
  const Member* nearest = nearest_member(values, path);
  if (nearest != nullptr && is_null(nearest->value)) return {};
  return find_path(values, path) == nullptr ? std::string(of_chart) : text_at(values, path);
}

// What decides where a container can write.
struct ChartPod {
  std::string user = {};
  std::string fs_group = {};
  bool has_read_only_root = false;
  std::span<const Value> init_containers = {};
  std::vector<Value> volumes = {};  // that the values add
  std::string own_volume = {};      // its name
  std::string claim = {};           // of that volume; empty: it is not a claim
  std::string data_mount = {};      // where the chart mounts it; empty: nowhere
  bool has_tmp = false;             // an emptyDir at /tmp
  std::string storage_class = {};   // of the claim
  std::optional<std::int64_t> claims = {};
  bool deletes_claims_on_scale_down = false;
};

ChartPod single_pod(const Installation& installation) {
  const Value& values = *installation.values;
  const bool names_user = installation.label && is_in_range(*installation.label, "tempo >=1.10.3");
  const std::string_view id = names_user ? "10001" : "";
  const auto volumes = items_at(values, "extraVolumes");
  ChartPod pod{.user = text_at(values, "tempo.securityContext.runAsUser"),
               .fs_group = text_over(id, values, "securityContext.fsGroup"),
               .has_read_only_root =
                   is_true(find_path(values, "tempo.securityContext.readOnlyRootFilesystem")),
               .init_containers = items_at(values, "initContainers"),
               .volumes = {volumes.begin(), volumes.end()},
               .own_volume = "storage"};
  if (pod.user.empty()) pod.user = text_over(id, values, "securityContext.runAsUser");
  if (is_true(find_path(values, "persistence.enabled"))) {
    pod.claim = claim_of_template(pod.own_volume, full_name_of(installation));
    pod.data_mount = "/var/tempo";
    pod.storage_class = text_at(values, "persistence.storageClassName");
    pod.deletes_claims_on_scale_down =
        is_true(find_path(values, "persistence.enableStatefulSetAutoDeletePVC"));
  }
  pod.has_tmp = is_true(find_path(values, "tempo.metricsGenerator.enabled"));
  return pod;
}

ChartPod component_pod(const ChartContainer& container, const Installation& installation,
                       const ChartRelease& release) {
  const Value& values = *installation.values;
  const std::string_view block = container.values_key();
  const auto setting = [&](std::string_view context, std::string_view field,
                           std::string_view of_chart) {
    const auto own = path_below(block, context);
    if (release.reads(own) && is_true(find_path(values, own)))
      return text_at(values, path_below(own, field));
    const char* shared =
        context.starts_with("pod") ? "tempo.podSecurityContext" : "tempo.securityContext";
    const auto text = text_over(of_chart, values, path_below(shared, field));
    return text.empty() ? text_at(values, "defaults." + path_below(context, field)) : text;
  };
  ChartPod pod{.user = setting("containerSecurityContext", "runAsUser", "1000"),
               .fs_group = setting("podSecurityContext", "fsGroup", "1000"),
               .has_read_only_root =
                   setting("containerSecurityContext", "readOnlyRootFilesystem", "true") == "true",
               .init_containers = items_at(values, path_below(block, "initContainers")),
               .volumes = items_for(container, installation, "extraVolumes"),
               .own_volume = "data",
               .data_mount = "/var/tempo"};
  if (pod.user.empty()) pod.user = setting("podSecurityContext", "runAsUser", "");
  if (container.name == "ingester" && is_true(find_path(values, "ingester.persistence.enabled")) &&
      !is_true(find_path(values, "ingester.persistence.inMemory")))
    pod.claim = claim_of_template(pod.own_volume, full_name_of(installation) + "-ingester");
  pod.storage_class = text_at(values, "ingester.persistence.storageClass");
  pod.deletes_claims_on_scale_down =
      is_true(find_path(values, "ingester.persistentVolumeClaimRetentionPolicy.enabled")) &&
      text_at(values, "ingester.persistentVolumeClaimRetentionPolicy.whenScaled") == "Delete";
  return pod;
}

// Of those that may have a claim: the single binary and the ingester.
std::int64_t default_replicas_of(const ChartContainer& container) {
  return is_of_single_chart(container) ? 1 : 3;
}

FileSystem mount_of(const std::string& name, std::string path, const ChartPod& pod) {
  FileSystem mount{.path = std::move(path), .volume = name == pod.own_volume ? pod.claim : ""};
  if (!mount.volume.empty()) {
    mount.storage_class = pod.storage_class;
    mount.claims = pod.claims;
    mount.deletes_claims_on_scale_down = pod.deletes_claims_on_scale_down;
  }
  for (const Value& volume : pod.volumes)
    if (mount.volume.empty() && text_at(volume, "name") == name)
      mount.volume = describe_persistent_volume(volume);
  if (mount.volume.starts_with("claim "))
    mount.owner = initial_claim_owner(name, pod.fs_group, pod.init_containers);
  return mount;
}

// All of them count as writable.
void add_mounts(const ChartPod& pod, std::span<const Value> extra, std::vector<FileSystem>& all) {
  if (!pod.data_mount.empty()) all.push_back(mount_of(pod.own_volume, pod.data_mount, pod));
  if (pod.has_tmp) all.push_back({.path = "/tmp"});
  for (const Value& written : extra) {
    const std::string path(string_of(find_member(written, "mountPath")));
    FileSystem& mount = all.emplace_back(mount_of(text_at(written, "name"), path, pod));
    mount.volume = describe_mounted_part(mount.volume, written);
  }
}

bool is_memory_limit_known(const Installation& installation) {
  return installation.label &&
         (installation.is_complete || installation.release->is_only_values_file);
}

// The charts mount Tempo's two files themselves.
std::vector<std::string> all_mount_paths(const TempoContainer& tempo) {
  std::vector<std::string> paths{"/conf", "/runtime-config"};
  for (const FileSystem& one : tempo.file_systems)
    if (one.path != "/") paths.push_back(one.path);
  return paths;
}

}  // namespace

void add_variables_of_chart(const ChartContainer& container, const Installation& installation,
                            TempoContainer& tempo) {
  const auto declared = declared_variables(items_for(container, installation, "extraEnvFrom"),
                                           items_for(container, installation, "extraEnv"));
  const auto data_of = [&](const std::string& object) {
    const auto& known = installation.release->objects;
    return known.contains(object) ? known.at(object) : unknown_data();
  };
  add_variables(declared, data_of, tempo);
}

void describe_pod(const ChartContainer& container, const Installation& installation,
                  const ChartRelease& release, TempoContainer& tempo) {
  const Value& values = *installation.values;
  ChartPod pod = is_of_single_chart(container) ? single_pod(installation)
                                               : component_pod(container, installation, release);
  pod.claims = tempo.replicas.value_or(default_replicas_of(container));
  const bool is_known = installation.label && installation.is_complete;
  if (is_known) tempo.user = pod.user;
  if (is_memory_limit_known(installation))
    tempo.memory_limit_bytes = memory_limit_in_bytes(
        text_at(values, path_below(container.values_key(), "resources.limits.memory")));
  if (is_known && pod.has_read_only_root)
    tempo.file_systems.push_back({.path = "/", .access = FileSystem::Access::read_only});
  add_mounts(pod, items_for(container, installation, "extraVolumeMounts"), tempo.file_systems);
  if (is_known && !is_after_records(*installation.label) && !asks_for_injection(values))
    tempo.mount_paths = all_mount_paths(tempo);
  for (const std::string_view key : probe_keys) {
    const auto path = path_in_force(key.substr(0, key.find('.')), container, values, release);
    if (!path.empty())
      add_probe(values, path + std::string(key.substr(std::min(key.find('.'), key.size()))),
                tempo.probes);
  }
}

bool may_have_sidecar(const ChartContainer& container, const Installation& installation) {
  const Value& values = *installation.values;
  return !installation.is_complete || !items_at(values, "extraContainers").empty() ||
         !items_for(container, installation, "extraContainers").empty();
}

std::vector<ProbedPort> probed_ports_of(const ChartContainer& container,
                                        const Installation& installation,
                                        const ChartRelease& release, std::int64_t default_port) {
  const Value& values = *installation.values;
  std::vector<ProbedPort> ports;
  for (const std::string_view key : {"readinessProbe", "livenessProbe"}) {
    const std::string shared = path_below("tempo", key);
    std::string path = path_in_force(key, container, values, release);
    if (path.empty()) path = shared;
    if (!release.reads(path) || has_any_path(values, {path + ".httpGet.host"})) continue;
    const std::string of_chart = std::to_string(default_port);
    const bool keeps_default =
        path == shared && text_over(of_chart, values, path + ".httpGet.port") == of_chart;
    if (keeps_default)
      ports.push_back({.number = default_port,
                       .probe = std::string(key),
                       .scheme = http_scheme_at(values, path + ".httpGet"),
                       .path = text_over("/ready", values, path + ".httpGet.path"),
                       .is_declared = true});
    else if (auto port = find_probed_port(values, path, {{"http-metrics", default_port}}))
      ports.push_back(*std::move(port));
  }
  return ports;
}

}  // namespace tempo_admission::helm
