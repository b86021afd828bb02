// Reads from a single object the containers that may run Tempo, with their flags, mounts and ports.
// Also reads Services.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/shell.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "tempo_admission/base/container_directory.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/tempo_flags.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

bool is_tempo_image(std::string_view image) {
  const auto program = name_of(image_name(image));
  return program == "tempo" || program.ends_with("-tempo") || program == "enterprise-traces";
}

bool has_config_flag(const std::vector<std::string>& words) {
  return std::ranges::count(words, "config.file", go_flag_name) > 0;
}

// For `sh -c SCRIPT`, returns the words of the script's last command that has -config.file.
// Otherwise returns `words` unchanged.
std::vector<std::string> unwrap_shell_command(std::vector<std::string> words) {
  const auto flag = std::ranges::find_if(
      words, [](auto& word) { return word.starts_with('-') && word.ends_with('c'); });
  if (words.empty() || !is_listed(name_of(words[0]), "sh bash ash dash busybox") ||
      words.end() - flag < 2)
    return words;
  for (ShellCommand& command : parse_shell_commands(std::string(flag[1])))
    if (has_config_flag(command.words)) words = std::move(command.words);
  return words;
}

// A variable in place of an argument may become any flag.
bool may_expand_to_unknown_flags(const std::string& word) {
  return word.starts_with('$') ||
         (go_flag_name(word) == "config.expand-env" && has_any_word(word, {"$"}));
}

// Returns a string that identifies the mount's persistent storage, such as "claim 'data'", or an
// empty string. A StatefulSet's volumeClaimTemplate overrides a volume of the same name.
std::string describe_mounted_storage(const Value& mount, const Value& pod, const Object& workload) {
  const auto name = text_at(mount, "name");
  const Origin& origin = workload.origin;
  for (const Value& claim : items_at(*workload.tree, "spec.volumeClaimTemplates"))
    if (text_at(claim, "metadata.name") == name)
      return helm::claim_of_template(name, origin.prefix + workload.name + origin.suffix);
  for (const Value& volume : items_at(pod, "spec.volumes"))
    if (text_at(volume, "name") == name) return helm::describe_persistent_volume(volume);
  return {};
}

std::optional<std::int64_t> number_at(const Value& value, std::string_view path) {
  const auto number = parse_index(text_at(value, path));
  return number ? std::optional(static_cast<std::int64_t>(*number)) : std::nullopt;
}

void set_claim_details(const Value& claim, const Value& stateful_set, FileSystem& mounted) {
  mounted.storage_class = text_at(claim, "spec.storageClassName");
  mounted.claims = number_at(stateful_set, "spec.replicas");
  mounted.deletes_claims_on_scale_down =
      text_at(stateful_set, "spec.persistentVolumeClaimRetentionPolicy.whenScaled") == "Delete";
}

// Adds a volumeMount to `reader`. The kubelet always mounts configMap, secret, projected and
// downwardAPI volumes read-only, regardless of `readOnly`.
void add_mount(const Value& mount, const Value& pod, const Object& workload,
               WorkloadContainer& reader) {
  using Access = FileSystem::Access;
  Access access = text_at(mount, "readOnly") == "true" ? Access::read_only : Access::writable;
  for (const Value& volume : items_at(pod, "spec.volumes")) {
    if (text_at(volume, "name") != text_at(mount, "name")) continue;
    add_volume_mounts(volume, mount, reader.mounts);
    if (text_at(volume, "persistentVolumeClaim.readOnly") == "true") access = Access::read_only;
    for (const Member& member : volume.members)
      if (is_listed(member.key, "configMap secret projected downwardAPI"))
        access = Access::projected_keys;
  }
  if (auto& paths = reader.process.mount_paths) paths->push_back(text_at(mount, "mountPath"));
  const auto storage = describe_mounted_storage(mount, pod, workload);
  // The path is normalized, so that two versions of a pod are equal if only its spelling differs.
  FileSystem& added = reader.process.file_systems.emplace_back(
      FileSystem{.path = normalize_directory(text_at(mount, "mountPath")),
                 .access = access,
                 .volume = storage,
                 .sub_path = storage.empty() ? "" : helm::sub_path_of(mount)});
  for (const Value& claim : items_at(*workload.tree, "spec.volumeClaimTemplates"))
    if (text_at(claim, "metadata.name") == text_at(mount, "name"))
      set_claim_details(claim, *workload.tree, added);
  if (storage.starts_with("claim "))
    added.owner = helm::owner_of_new_persistent_volume(text_at(mount, "name"),
                                                       text_at(pod, "spec.securityContext.fsGroup"),
                                                       items_at(pod, "spec.initContainers"));
}

// Parses the label helm.sh/chart, such as "tempo-distributed-1.61.3".
helm::ChartVersion parse_chart_label(const std::string& label) {
  const auto dash = label.rfind('-', label.find('.'));
  if (dash == label.npos) return {label, {}};
  return {label.substr(0, dash), label.substr(dash + 1)};
}

std::set<std::string> label_pairs_at(const Value& value, std::string_view path) {
  std::set<std::string> pairs;
  for (const Member& member : members_at(value, path))
    pairs.insert(member.key + '=' + text_at(member.value, ""));
  return pairs;
}

// Returns the container's command line: `command` followed by `args`. Expands Flux's variables, and
// then $(NAME) as Kubernetes does.
std::vector<std::string> read_command_line(const Value& container,
                                           const Variables& flux_variables) {
  Variables environment{.has_parentheses = true};
  for (const Value& variable : items_at(container, "env"))
    if (find_member(variable, "value") != nullptr)
      environment.defined[text_at(variable, "name")] = text_at(variable, "value");
  std::vector<std::string> words;
  for (const char* list : {"command", "args"})
    for (const Value& item : items_at(container, list))
      words.push_back(expand(expand(text_at(item, ""), flux_variables).text, environment).text);
  return words;
}

// Adds the container's probes and lifecycle hooks, with their locations. A hook is located at the
// `lifecycle` key.
void add_probes(const Value& container, const Documents& documents, WorkloadContainer& reader) {
  for (const std::string_view key : helm::probe_keys)
    helm::add_probe(container, std::string(key), reader.process.probes);
  for (const Probe& probe : reader.process.probes)
    for (const Member& member : container.members)
      if (member.key == probe.key.substr(0, probe.key.find('.')))
        reader.probe_places[probe.key] = documents.place(member);
}

// Returns whether something other than `container` may answer on the port. A container that
// declares ports is assumed to listen only on those. An init container counts only if it is a
// sidecar (`restartPolicy: Always`).
bool may_other_container_listen(std::int64_t port, const Value& pod, const Value& container) {
  const auto may_answer = [&](const Value& other) {
    const auto ports = items_at(other, "ports");
    return &other != &container &&
           (ports.empty() || std::ranges::any_of(ports, [&](const Value& declared_port) {
              return number_at(declared_port, "containerPort") == port;
            }));
  };
  const auto keeps_answering = [&](const Value& other) {
    return text_at(other, "restartPolicy") == "Always" && may_answer(other);
  };
  return text_at(pod, "spec.hostNetwork") == "true" ||
         std::ranges::any_of(items_at(pod, "spec.containers"), may_answer) ||
         std::ranges::any_of(items_at(pod, "spec.initContainers"), keeps_answering);
}

// Records the ports of the container's probes, if only Tempo can answer on them. A port that the
// container does not declare counts only if the pod has no other container.
void add_probed_ports(const Value& container_spec, const Value& pod, Container& container) {
  TempoContainer& process = container.reader.process;
  process.may_get_sidecar = helm::asks_for_injection(pod);
  for (const std::string_view key : helm::probe_keys) {
    const auto port = helm::find_probed_port(container_spec, key, container.ports);
    if (!port || may_other_container_listen(port->number, pod, container_spec)) continue;
    if (port->is_declared || process.is_alone) process.probed_ports.push_back(*port);
  }
}

// Reads one container, and returns nullopt if it cannot be running Tempo. `pod` is a Pod or a pod
// template.
std::optional<Container> read_pod_container(const Object& workload, const Value& pod,
                                            const Value& container_spec,
                                            const Documents& documents) {
  const Variables none;
  const Variables& flux_variables = workload.origin.variables ? *workload.origin.variables : none;
  Container container{
      .origin = workload.origin, .name = workload.name, .reader = {workload.origin.place}};
  if (!set_image_and_command(container, text_at(container_spec, "name"),
                             expand(text_at(container_spec, "image"), flux_variables).text,
                             read_command_line(container_spec, flux_variables)))
    return std::nullopt;
  const auto command = items_at(container_spec, "command");
  container.reader.process.has_flag_as_command =
      !command.empty() && text_at(command.front(), "").starts_with('-');
  container.release = release_label_of(*workload.tree);
  container.chart = parse_chart_label(label_at(*workload.tree, "helm.sh/chart"));
  container.reader.process.directory = text_at(container_spec, "workingDir");
  container.reader.process.memory_limit_bytes =
      helm::memory_limit_in_bytes(text_at(container_spec, "resources.limits.memory"));
  container.reader.labels = label_pairs_at(pod, "metadata.labels");
  container.reader.process.is_alone = items_at(pod, "spec.containers").size() <= 1;
  container.reader.process.name = workload.kind + ' ' + in_quotes(workload.name);
  container.reader.process.replicas = number_at(*workload.tree, "spec.replicas");
  for (const Value& port : items_at(container_spec, "ports"))
    if (const auto number = number_at(port, "containerPort"))
      container.ports.emplace(text_at(port, "name"), *number);
  if (text_at(container_spec, "securityContext.readOnlyRootFilesystem") == "true")
    container.reader.process.file_systems = {{"/", FileSystem::Access::read_only}};
  if (!helm::asks_for_injection(pod)) container.reader.process.mount_paths.emplace();
  for (const Value& mount : items_at(container_spec, "volumeMounts"))
    add_mount(mount, pod, workload, container.reader);
  container.reader.process.user = text_at_or(container_spec, "securityContext.runAsUser",
                                             text_at(pod, "spec.securityContext.runAsUser"));
  add_probes(container_spec, documents, container.reader);
  add_probed_ports(container_spec, pod, container);
  container.variables = helm::declared_variables(
      items_at(container_spec, "envFrom"), items_at(container_spec, "env"),
      [&flux_variables](const std::string& text) { return expand(text, flux_variables).text; });
  return container;
}

// Returns whether the command runs only file utilities, directly or through `sh -c SCRIPT`. Such a
// container uses Tempo's image only to prepare a volume.
bool only_prepares_volume(const std::vector<std::string>& words) {
  const auto is_utility = [](const ShellCommand& command) {
    return is_listed(name_of(command.words[0]), "chgrp chmod chown cp echo ls mkdir rm touch true");
  };
  const bool is_script = words.size() == 3 && words[0].ends_with("sh") && words[1].ends_with('c');
  return std::ranges::all_of(parse_shell_commands(words[is_script ? 2 : 0]), is_utility);
}

// Returns whether the command starts a program other than Tempo, such as a wrapper script.
bool starts_other_program(const std::vector<std::string>& words) {
  return !words.empty() && !words[0].starts_with('-') && name_of(words[0]) != "tempo" &&
         !only_prepares_volume(words);
}

// Returns "2.9.0" for "grafana/tempo:2.9.0@sha256:...", or an empty string if there is no tag.
std::string tag_of_image(const std::string& image) {
  const std::string tagged = image.substr(0, image.find('@'));
  const std::size_t start = image_name(image).size() + 1;
  return start < tagged.size() ? tagged.substr(start) : std::string();
}

}  // namespace

void add_volume_mounts(const Value& source, const Value& mount, std::vector<Mount>& mounts) {
  for (const Value& part : items_at(source, "projected.sources"))
    add_volume_mounts(part, mount, mounts);
  const auto path = text_at(mount, "mountPath");
  const bool is_secret = find_member(source, "secret") != nullptr;
  const Value* object_source = find_member(source, is_secret ? "secret" : "configMap");
  if (object_source == nullptr)
    return mounts.push_back({path, "Volume/" + text_at(source, "name"), {}});
  const auto object = (is_secret ? "Secret/" : "ConfigMap/") + text_at(*object_source, "name") +
                      text_at(*object_source, "secretName");
  const auto sub_path = text_at(mount, "subPath");
  const auto& items = items_at(*object_source, "items");
  if (items.empty()) mounts.push_back({path, object, sub_path, !sub_path.empty()});
  for (const Value& item : items) {
    const auto file = text_at(item, "path");
    if (sub_path.empty() || sub_path == file)
      mounts.push_back({sub_path.empty() ? path + '/' + file : path, object, text_at(item, "key"),
                        !sub_path.empty()});
  }
}

std::string_view image_name(std::string_view image) {
  image = image.substr(0, image.find('@'));
  return image.substr(0, image.find(':', image.rfind('/') + 1));
}

// Tempo is recognized by the image or the container's name. The flag -config.file is not enough,
// because Loki, Mimir and Tempo's own tools have it too.
bool set_image_and_command(Container& container, std::string_view name, std::string image,
                           std::vector<std::string> words) {
  const auto program = name_of(image_name(image));
  if (is_listed(program, "tempo-query tempo-cli tempo-vulture tempo-operator")) return false;
  container.is_clearly_tempo = is_tempo_image(image) || name == "tempo";
  WorkloadContainer& reader = container.reader;
  reader.process.arguments = words = unwrap_shell_command(std::move(words));
  reader.process.has_own_image = program != "tempo";
  const bool is_wrapped_tempo = is_tempo_image(image) && starts_other_program(words);
  if (!has_config_flag(words) && !is_wrapped_tempo) return false;
  std::vector<Gap>& gaps = container.origin.gaps;
  if (std::ranges::any_of(words, may_expand_to_unknown_flags))
    gaps.push_back({reader.place,
                    "the container's command has a variable, which may expand to any flag",
                    GapKind::variable, "${"});
  if (const auto at = image.find('$', image.rfind('/') + 1); at != image.npos)
    gaps.push_back(make_unknown_variable_gap(reader.place, image.substr(at)));
  auto tag = tag_of_image(image);
  const bool only_digest_decides = image.find('@') != image.npos && !tempo::parse_version(tag);
  reader.process.has_released_image =
      !only_digest_decides && helm::is_released_image(image_name(image), tag);
  if (tempo::parse_version(tag)) reader.tag = std::move(tag);
  reader.image = std::move(image);
  return true;
}

std::vector<Container> find_tempo_containers(const Object& object, const Documents& documents) {
  std::vector<Container> containers;
  if (!is_object(*object.tree)) return containers;
  const Value* pod = find_path(*object.tree, "spec.jobTemplate.spec.template");
  if (pod == nullptr) pod = find_path(*object.tree, "spec.template");
  if (pod == nullptr) pod = object.tree;
  for (const char* list : {"spec.containers", "spec.initContainers"})
    for (const Value& container_spec : items_at(*pod, list))
      if (auto container = read_pod_container(object, *pod, container_spec, documents))
        containers.push_back(*std::move(container));
  if (std::ranges::any_of(containers, &Container::is_clearly_tempo))
    std::erase_if(containers, [](const Container& sidecar) { return !sidecar.is_clearly_tempo; });
  return containers;
}

Service read_service_object(const Object& object) {
  Service service{object.origin, object.name, label_pairs_at(*object.tree, "spec.selector")};
  for (const Value& port : items_at(*object.tree, "spec.ports")) {
    const auto target = text_at(port, "targetPort");
    const auto service_port = text_at(port, "port");
    service.targets.emplace(service_port, target.empty() || target == "0" ? service_port : target);
  }
  service.is_headless = text_at(*object.tree, "spec.clusterIP") == "None";
  return service;
}

}  // namespace tempo_admission::discovery
