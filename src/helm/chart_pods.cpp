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
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {
namespace {

bool is_single_binary(const ChartContainer& container) {
  return container.name == "tempo";
}

// Concatenates the lists named `list`, such as `extraEnv`, from `global`, `defaults` and the
// container's own block of values, in that order. The chart `tempo` uses only the last.
std::vector<Value> merge_value_lists_for_container(const ChartContainer& container,
                                                   const Installation& installation,
                                                   std::string_view list) {
  std::vector<Value> items;
  const auto add = [&](const Value* block) {
    if (block == nullptr) return;
    const auto block_items = items_at(*block, list);
    items.insert(items.end(), block_items.begin(), block_items.end());
  };
  if (!is_single_binary(container)) {
    const Value* outer = installation.outer_global;
    const bool is_passed_down = outer != nullptr && find_member(*outer, list) != nullptr;
    add(is_passed_down ? outer : find_member(*installation.values, "global"));
    if (container.takes_defaults() || !installation.label)
      add(find_member(*installation.values, "defaults"));
  }
  add(find_member(*installation.values, container.top_level_values_key()));
  return items;
}

// Returns the path of the `key` that applies to the container, or "" if it is not set. The
// container's own block wins over `tempo`, which wins over `defaults`; they are not merged.
std::string find_values_path_for_container(std::string_view key, const ChartContainer& container,
                                           const Value& values, const ChartRelease& release) {
  for (const std::string_view block :
       {container.top_level_values_key(), std::string_view("tempo"), std::string_view("defaults")})
    if (auto path = path_below(block, key); release.reads(path) && is_true(find_path(values, path)))
      return path;
  return {};
}

// Returns the scalar at `path`, or `chart_default` if it is not set. A null at or above the path
// removes the default.
std::string text_or_chart_default(std::string_view chart_default, const Value& values,
                                  std::string_view path) {
  const Member* nearest = nearest_member(values, path);
  if (nearest != nullptr && is_null(nearest->value)) return {};
  return find_path(values, path) == nullptr ? std::string(chart_default) : text_at(values, path);
}

// The pod settings that decide where a container can write.
struct ChartPod {
  std::string user = {};
  std::string fs_group = {};
  bool has_read_only_root = false;
  std::span<const Value> init_containers = {};
  std::vector<Value> volumes = {};  // from `extraVolumes`
  std::string data_volume = {};     // the name of the chart's data volume
  std::string claim = {};           // empty if the data volume is not a claim
  std::string data_mount = {};      // the data volume's mount path; empty if not mounted
  bool has_tmp = false;             // an emptyDir is mounted at /tmp
  std::string storage_class = {};   // of the claim
  std::optional<std::int64_t> claims = {};
  bool deletes_claims_on_scale_down = false;
};

ChartPod build_single_binary_pod(const Installation& installation) {
  const Value& values = *installation.values;
  const bool sets_default_user =
      installation.label && is_in_range(*installation.label, "tempo >=1.10.3");
  const std::string_view default_id = sets_default_user ? "10001" : "";
  const auto volumes = items_at(values, "extraVolumes");
  ChartPod pod{.user = text_at(values, "tempo.securityContext.runAsUser"),
               .fs_group = text_or_chart_default(default_id, values, "securityContext.fsGroup"),
               .has_read_only_root =
                   is_true(find_path(values, "tempo.securityContext.readOnlyRootFilesystem")),
               .init_containers = items_at(values, "initContainers"),
               .volumes = {volumes.begin(), volumes.end()},
               .data_volume = "storage"};
  if (pod.user.empty())
    pod.user = text_or_chart_default(default_id, values, "securityContext.runAsUser");
  if (is_true(find_path(values, "persistence.enabled"))) {
    pod.claim = claim_of_template(pod.data_volume, full_name_of(installation));
    pod.data_mount = "/var/tempo";
    pod.storage_class = text_at(values, "persistence.storageClassName");
    pod.deletes_claims_on_scale_down =
        is_true(find_path(values, "persistence.enableStatefulSetAutoDeletePVC"));
  }
  pod.has_tmp = is_true(find_path(values, "tempo.metricsGenerator.enabled"));
  return pod;
}

ChartPod build_component_pod(const ChartContainer& container, const Installation& installation,
                             const ChartRelease& release) {
  const Value& values = *installation.values;
  const std::string_view block = container.top_level_values_key();
  const auto security_setting = [&](std::string_view context, std::string_view field,
                                    std::string_view chart_default) {
    const auto component_path = path_below(block, context);
    if (release.reads(component_path) && is_true(find_path(values, component_path)))
      return text_at(values, path_below(component_path, field));
    const char* shared =
        context.starts_with("pod") ? "tempo.podSecurityContext" : "tempo.securityContext";
    const auto text = text_or_chart_default(chart_default, values, path_below(shared, field));
    return text.empty() ? text_at(values, "defaults." + path_below(context, field)) : text;
  };
  ChartPod pod{.user = security_setting("containerSecurityContext", "runAsUser", "1000"),
               .fs_group = security_setting("podSecurityContext", "fsGroup", "1000"),
               .has_read_only_root = security_setting("containerSecurityContext",
                                                      "readOnlyRootFilesystem", "true") == "true",
               .init_containers = items_at(values, path_below(block, "initContainers")),
               .volumes = merge_value_lists_for_container(container, installation, "extraVolumes"),
               .data_volume = "data",
               .data_mount = "/var/tempo"};
  if (pod.user.empty()) pod.user = security_setting("podSecurityContext", "runAsUser", "");
  if (container.name == "ingester" && is_true(find_path(values, "ingester.persistence.enabled")) &&
      !is_true(find_path(values, "ingester.persistence.inMemory")))
    pod.claim = claim_of_template(pod.data_volume, full_name_of(installation) + "-ingester");
  pod.storage_class = text_at(values, "ingester.persistence.storageClass");
  pod.deletes_claims_on_scale_down =
      is_true(find_path(values, "ingester.persistentVolumeClaimRetentionPolicy.enabled")) &&
      text_at(values, "ingester.persistentVolumeClaimRetentionPolicy.whenScaled") == "Delete";
  return pod;
}

// Returns the chart's default replica count. It is only correct for the containers that can have a
// PersistentVolumeClaim: the single binary and the ingester.
std::int64_t default_replicas_of(const ChartContainer& container) {
  return is_single_binary(container) ? 1 : 3;
}

FileSystem build_mount(const std::string& name, std::string path, const ChartPod& pod) {
  FileSystem mount{.path = std::move(path), .volume = name == pod.data_volume ? pod.claim : ""};
  if (!mount.volume.empty()) {
    mount.storage_class = pod.storage_class;
    mount.claims = pod.claims;
    mount.deletes_claims_on_scale_down = pod.deletes_claims_on_scale_down;
  }
  for (const Value& volume : pod.volumes)
    if (mount.volume.empty() && text_at(volume, "name") == name)
      mount.volume = describe_persistent_volume(volume);
  if (mount.volume.starts_with("claim "))
    mount.owner = owner_of_new_persistent_volume(name, pod.fs_group, pod.init_containers);
  return mount;
}

// Adds the chart's mounts and the `extra_mounts`. All are assumed to be writable.
void add_mounts(const ChartPod& pod, std::span<const Value> extra_mounts,
                std::vector<FileSystem>& file_systems) {
  if (!pod.data_mount.empty())
    file_systems.push_back(build_mount(pod.data_volume, pod.data_mount, pod));
  if (pod.has_tmp) file_systems.push_back({.path = "/tmp"});
  for (const Value& extra_mount : extra_mounts) {
    const std::string path(string_of(find_member(extra_mount, "mountPath")));
    FileSystem& mount =
        file_systems.emplace_back(build_mount(text_at(extra_mount, "name"), path, pod));
    if (!mount.volume.empty()) mount.sub_path = sub_path_of(extra_mount);
  }
}

bool is_memory_limit_known(const Installation& installation) {
  return installation.label &&
         (installation.is_complete || installation.release->is_only_values_file);
}

// /conf and /runtime-config are where the charts mount tempo.yaml and the overrides file.
std::vector<std::string> all_mount_paths(const TempoContainer& tempo) {
  std::vector<std::string> paths{"/conf", "/runtime-config"};
  for (const FileSystem& file_system : tempo.file_systems)
    if (file_system.path != "/") paths.push_back(file_system.path);
  return paths;
}

// Returns the port of the probe `key` in a chart that merges the probes of `defaults`, `tempo` and
// the component. A later handler replaces one of another type. Source: tempo.resolveProbe in
// _helpers.tpl.
std::optional<ProbedPort> find_port_of_merged_probe(std::string_view key,
                                                    const ChartContainer& container,
                                                    const Value& values,
                                                    std::int64_t default_port) {
  const Words handlers = {"exec", "grpc", "httpGet", "tcpSocket"};
  Value pod;
  Value& probe = make_member(pod, key).value;
  make_member(probe, "httpGet.path").value.scalar = std::string("/ready");
  make_member(probe, "httpGet.port").value.scalar = default_port;
  for (const std::string_view block : {std::string_view("defaults"), std::string_view("tempo"),
                                       container.top_level_values_key()}) {
    const Value* layer = find_path(values, path_below(block, key));
    if (layer == nullptr || (block != "defaults" && !is_true(layer))) continue;
    if (has_any_path(*layer, handlers))
      std::erase_if(probe.members, [&](const Member& member) {
        return is_one_of(member.key, handlers) && find_member(*layer, member.key) == nullptr;
      });
    overlay(probe, *layer, Nulls::remove);
  }
  if (text_at(probe, "enabled") == "false") return std::nullopt;
  return find_probed_port(pod, key, {{"http-metrics", default_port}});
}

}  // namespace

void add_variables_of_chart(const ChartContainer& container, const Installation& installation,
                            TempoContainer& tempo) {
  const auto declared =
      declared_variables(merge_value_lists_for_container(container, installation, "extraEnvFrom"),
                         merge_value_lists_for_container(container, installation, "extraEnv"));
  const auto lookup_data = [&](const std::string& object) {
    const auto& objects = installation.release->objects;
    return objects.contains(object) ? objects.at(object) : unknown_data();
  };
  add_variables(declared, lookup_data, tempo);
}

void describe_pod(const ChartContainer& container, const Installation& installation,
                  const ChartRelease& release, TempoContainer& tempo) {
  const Value& values = *installation.values;
  ChartPod pod = is_single_binary(container)
                     ? build_single_binary_pod(installation)
                     : build_component_pod(container, installation, release);
  pod.claims = tempo.replicas.value_or(default_replicas_of(container));
  const bool is_known = installation.label && installation.is_complete;
  if (is_known) tempo.user = pod.user;
  if (is_memory_limit_known(installation))
    tempo.memory_limit_bytes = memory_limit_in_bytes(
        text_at(values, path_below(container.top_level_values_key(), "resources.limits.memory")));
  if (is_known && pod.has_read_only_root)
    tempo.file_systems.push_back({.path = "/", .access = FileSystem::Access::read_only});
  add_mounts(pod, merge_value_lists_for_container(container, installation, "extraVolumeMounts"),
             tempo.file_systems);
  if (is_known && !asks_for_injection(values)) tempo.mount_paths = all_mount_paths(tempo);
  for (const std::string_view key : probe_keys) {
    const auto path =
        find_values_path_for_container(key.substr(0, key.find('.')), container, values, release);
    if (!path.empty())
      add_probe(values, path + std::string(key.substr(std::min(key.find('.'), key.size()))),
                tempo.probes);
  }
}

bool may_have_sidecar(const ChartContainer& container, const Installation& installation) {
  const Value& values = *installation.values;
  return !installation.is_complete || !items_at(values, "extraContainers").empty() ||
         !merge_value_lists_for_container(container, installation, "extraContainers").empty();
}

std::vector<ProbedPort> probed_ports_of(const ChartContainer& container,
                                        const Installation& installation,
                                        const ChartRelease& release, std::int64_t default_port) {
  const Value& values = *installation.values;
  std::vector<ProbedPort> ports;
  for (const std::string_view key : {"readinessProbe", "livenessProbe"}) {
    if (is_in_range(release.label(), "tempo-distributed >=3.12.0")) {
      if (auto port = find_port_of_merged_probe(key, container, values, default_port))
        ports.push_back(*std::move(port));
      continue;
    }
    const std::string shared = path_below("tempo", key);
    std::string path = find_values_path_for_container(key, container, values, release);
    if (path.empty()) path = shared;
    if (!release.reads(path) || has_any_path(values, {path + ".httpGet.host"})) continue;
    const std::string chart_default = std::to_string(default_port);
    const bool keeps_default =
        path == shared &&
        text_or_chart_default(chart_default, values, path + ".httpGet.port") == chart_default;
    if (keeps_default)
      ports.push_back({.number = default_port,
                       .probe = std::string(key),
                       .scheme = http_scheme_at(values, path + ".httpGet"),
                       .path = text_or_chart_default("/ready", values, path + ".httpGet.path"),
                       .is_declared = true});
    else if (auto port = find_probed_port(values, path, {{"http-metrics", default_port}}))
      ports.push_back(*std::move(port));
  }
  return ports;
}

}  // namespace tempo_admission::helm
