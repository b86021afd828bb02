// The containers that may run Tempo, with their flags, mounts and ports, and the Services in front
// of them. Reads one object and knows nothing of other files.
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

bool is_tempos_image(std::string_view image) {
  const auto program = name_of(image_name(image));
  return program == "tempo" || program.ends_with("-tempo") || program == "enterprise-traces";
}

bool has_config_flag(const std::vector<std::string>& words) {
  return std::ranges::count(words, "config.file", go_flag_name) > 0;
}

// The words of the last command with -config.file in `sh -c SCRIPT`; otherwise the words.
std::vector<std::string> without_shell(std::vector<std::string> words) {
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
bool hides_flags(const std::string& word) {
  return word.starts_with('$') ||
         (go_flag_name(word) == "config.expand-env" && has_any_word(word, {"$"}));
}

// As FileSystem::volume has it. A StatefulSet's template wins over a volume of the same name.
std::string storage_of(const Value& mount, const Value& owner, const Object& workload) {
  const auto name = text_at(mount, "name");
  const Origin& origin = workload.origin;
  for (const Value& claim : items_at(*workload.tree, "spec.volumeClaimTemplates"))
    if (text_at(claim, "metadata.name") == name)
      return helm::claim_of_template(name, origin.prefix + workload.name + origin.suffix);
  for (const Value& volume : items_at(owner, "spec.volumes"))
    if (text_at(volume, "name") == name) return helm::describe_persistent_volume(volume);
  return {};
}

std::optional<std::int64_t> number_at(const Value& value, std::string_view path) {
  const auto number = parse_index(text_at(value, path));
  return number ? std::optional(static_cast<std::int64_t>(*number)) : std::nullopt;
}

void describe_claims(const Value& claim, const Value& stateful_set, FileSystem& mounted) {
  mounted.storage_class = text_at(claim, "spec.storageClassName");
  mounted.claims = number_at(stateful_set, "spec.replicas");
  mounted.deletes_claims_on_scale_down =
      text_at(stateful_set, "spec.persistentVolumeClaimRetentionPolicy.whenScaled") == "Delete";
}

// The kubelet mounts the volumes that it fills with keys read-only, whatever the mount says.
void add_mount(const Value& mount, const Value& owner, const Object& workload,
               WorkloadContainer& reader) {
  using Access = FileSystem::Access;
  Access access = text_at(mount, "readOnly") == "true" ? Access::read_only : Access::writable;
  for (const Value& volume : items_at(owner, "spec.volumes")) {
    if (text_at(volume, "name") != text_at(mount, "name")) continue;
    add_volume_mounts(volume, mount, reader.mounts);
    if (text_at(volume, "persistentVolumeClaim.readOnly") == "true") access = Access::read_only;
    for (const Member& member : volume.members)
      if (is_listed(member.key, "configMap secret projected downwardAPI"))
        access = Access::projected_keys;
  }
  if (auto& paths = reader.process.mount_paths) paths->push_back(text_at(mount, "mountPath"));
  const auto storage = storage_of(mount, owner, workload);
  FileSystem& added = reader.process.file_systems.emplace_back(
      FileSystem{.path = text_at(mount, "mountPath"),
                 .access = access,
                 .volume = helm::describe_mounted_part(storage, mount)});
  for (const Value& claim : items_at(*workload.tree, "spec.volumeClaimTemplates"))
    if (text_at(claim, "metadata.name") == text_at(mount, "name"))
      describe_claims(claim, *workload.tree, added);
  if (storage.starts_with("claim "))
    added.owner = helm::initial_claim_owner(text_at(mount, "name"),
                                            text_at(owner, "spec.securityContext.fsGroup"),
                                            items_at(owner, "spec.initContainers"));
}

// "tempo-distributed-1.61.3", as the label helm.sh/chart has it.
helm::ChartVersion chart_in_label(const std::string& label) {
  const auto dash = label.rfind('-', label.find('.'));
  if (dash == label.npos) return {label, {}};
  return {label.substr(0, dash), label.substr(dash + 1)};
}

std::set<std::string> pairs_at(const Value& value, std::string_view path) {
  std::set<std::string> pairs;
  for (const Member& member : members_at(value, path))
    pairs.insert(member.key + '=' + text_at(member.value, ""));
  return pairs;
}

// Kubernetes runs `command`, then `args`, and replaces $(NAME) in both.
std::vector<std::string> command_of(const Value& container, const Variables& of_flux) {
  Variables environment{.has_parentheses = true};
  for (const Value& one : items_at(container, "env"))
    if (find_member(one, "value") != nullptr)
      environment.defined[text_at(one, "name")] = text_at(one, "value");
  std::vector<std::string> words;
  for (const char* list : {"command", "args"})
    for (const Value& item : items_at(container, list))
      words.push_back(expand(expand(text_at(item, ""), of_flux).text, environment).text);
  return words;
}

// A hook gets the place of `lifecycle`.
void add_probes(const Value& container, const Documents& documents, WorkloadContainer& reader) {
  for (const std::string_view key : helm::probe_keys)
    helm::add_probe(container, std::string(key), reader.process.probes);
  for (const Probe& probe : reader.process.probes)
    for (const Member& member : container.members)
      if (member.key == probe.key.substr(0, probe.key.find('.')))
        reader.probe_places[probe.key] = documents.place(member);
}

// A container that declares ports is taken to listen only on those. An init container runs beside
// Tempo if it has a restart policy.
bool may_another_answer(std::int64_t port, const Value& owner, const Value& own) {
  const auto may_answer = [&](const Value& other) {
    const auto ports = items_at(other, "ports");
    return &other != &own && (ports.empty() || std::ranges::any_of(ports, [&](const Value& one) {
                                return number_at(one, "containerPort") == port;
                              }));
  };
  const auto keeps_answering = [&](const Value& other) {
    return text_at(other, "restartPolicy") == "Always" && may_answer(other);
  };
  return text_at(owner, "spec.hostNetwork") == "true" ||
         std::ranges::any_of(items_at(owner, "spec.containers"), may_answer) ||
         std::ranges::any_of(items_at(owner, "spec.initContainers"), keeps_answering);
}

// A port that the container does not declare may be that of any other container.
void add_probed_ports(const Value& written, const Value& owner, Container& container) {
  TempoContainer& process = container.reader.process;
  process.may_get_sidecar = helm::asks_for_injection(owner);
  for (const std::string_view key : helm::probe_keys) {
    const auto port = helm::find_probed_port(written, key, container.ports);
    if (!port || may_another_answer(port->number, owner, written)) continue;
    if (port->is_declared || process.is_alone) process.probed_ports.push_back(*port);
  }
}

// `owner` is the pod, or the template for it.
std::optional<Container> pod_container(const Object& workload, const Value& owner,
                                       const Value& written, const Documents& documents) {
  const Variables none;
  const Variables& of_flux = workload.origin.variables ? *workload.origin.variables : none;
  Container container{
      .origin = workload.origin, .name = workload.name, .reader = {workload.origin.place}};
  if (!set_image_and_command(container, text_at(written, "name"),
                             expand(text_at(written, "image"), of_flux).text,
                             command_of(written, of_flux)))
    return std::nullopt;
  const auto command = items_at(written, "command");
  container.reader.process.has_flag_as_command =
      !command.empty() && text_at(command.front(), "").starts_with('-');
  container.release = release_label_of(*workload.tree);
  container.chart = chart_in_label(label_at(*workload.tree, "helm.sh/chart"));
  container.reader.process.directory = text_at(written, "workingDir");
  container.reader.process.memory_limit_bytes =
      helm::memory_limit_in_bytes(text_at(written, "resources.limits.memory"));
  container.reader.labels = pairs_at(owner, "metadata.labels");
  container.reader.process.is_alone = items_at(owner, "spec.containers").size() <= 1;
  container.reader.process.name = workload.kind + ' ' + in_quotes(workload.name);
  container.reader.process.replicas = number_at(*workload.tree, "spec.replicas");
  for (const Value& port : items_at(written, "ports"))
    if (const auto number = number_at(port, "containerPort"))
      container.ports.emplace(text_at(port, "name"), *number);
  if (text_at(written, "securityContext.readOnlyRootFilesystem") == "true")
    container.reader.process.file_systems = {{"/", FileSystem::Access::read_only}};
  if (!helm::asks_for_injection(owner)) container.reader.process.mount_paths.emplace();
  for (const Value& mount : items_at(written, "volumeMounts"))
    add_mount(mount, owner, workload, container.reader);
  container.reader.process.user = text_at_or(written, "securityContext.runAsUser",
                                             text_at(owner, "spec.securityContext.runAsUser"));
  add_probes(written, documents, container.reader);
  add_probed_ports(written, owner, container);
  container.variables = helm::declared_variables(
      items_at(written, "envFrom"), items_at(written, "env"),
      [&of_flux](const std::string& text) { return expand(text, of_flux).text; });
  return container;
}

// A container may use Tempo's image only to prepare a volume, also from `sh -c SCRIPT`.
bool only_prepares(const std::vector<std::string>& words) {
  const auto is_utility = [](const ShellCommand& command) {
    return is_listed(name_of(command.words[0]), "chgrp chmod chown cp echo ls mkdir rm touch true");
  };
  const bool is_script = words.size() == 3 && words[0].ends_with("sh") && words[1].ends_with('c');
  return std::ranges::all_of(parse_shell_commands(words[is_script ? 2 : 0]), is_utility);
}

// Such as a script that starts Tempo in its turn.
bool starts_other_program(const std::vector<std::string>& words) {
  return !words.empty() && !words[0].starts_with('-') && name_of(words[0]) != "tempo" &&
         !only_prepares(words);
}

// "2.9.0" of "grafana/tempo:2.9.0@sha256:..."; empty without a tag.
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
  const Value* from = find_member(source, is_secret ? "secret" : "configMap");
  if (from == nullptr) return mounts.push_back({path, "Volume/" + text_at(source, "name"), {}});
  const auto object = (is_secret ? "Secret/" : "ConfigMap/") + text_at(*from, "name") +
                      text_at(*from, "secretName");
  const auto part = text_at(mount, "subPath");
  const auto& items = items_at(*from, "items");
  if (items.empty()) mounts.push_back({path, object, part, !part.empty()});
  for (const Value& item : items) {
    const auto file = text_at(item, "path");
    if (part.empty() || part == file)
      mounts.push_back(
          {part.empty() ? path + '/' + file : path, object, text_at(item, "key"), !part.empty()});
  }
}

std::string_view image_name(std::string_view image) {
  image = image.substr(0, image.find('@'));
  return image.substr(0, image.find(':', image.rfind('/') + 1));
}

// Loki, Mimir and Tempo's own tools have -config.file, too.
bool set_image_and_command(Container& container, std::string_view name, std::string image,
                           std::vector<std::string> words) {
  const auto program = name_of(image_name(image));
  if (is_listed(program, "tempo-query tempo-cli tempo-vulture tempo-operator")) return false;
  container.is_clearly_tempo = is_tempos_image(image) || name == "tempo";
  WorkloadContainer& reader = container.reader;
  reader.process.arguments = words = without_shell(std::move(words));
  reader.process.has_own_image = program != "tempo";
  const bool is_wrapped_tempo = is_tempos_image(image) && starts_other_program(words);
  if (!has_config_flag(words) && !is_wrapped_tempo) return false;
  std::vector<Gap>& gaps = container.origin.gaps;
  if (std::ranges::any_of(words, hides_flags))
    gaps.push_back({reader.place,
                    "the container's command has a variable, which may expand to any flag",
                    GapKind::variable, "${"});
  if (const auto at = image.find('$', image.rfind('/') + 1); at != image.npos)
    gaps.push_back(variable_gap(reader.place, image.substr(at)));
  auto tag = tag_of_image(image);
  const bool only_digest_decides = image.find('@') != image.npos && !tempo::parse_version(tag);
  reader.process.has_released_image =
      !only_digest_decides && helm::is_released_image(image_name(image), tag);
  if (tempo::parse_version(tag)) reader.tag = std::move(tag);
  reader.image = std::move(image);
  return true;
}

std::vector<Container> find_tempo_containers(const Object& object, const Documents& documents) {
  std::vector<Container> found;
  if (!is_object(*object.tree)) return found;
  const Value* owner = find_path(*object.tree, "spec.jobTemplate.spec.template");
  if (owner == nullptr) owner = find_path(*object.tree, "spec.template");
  if (owner == nullptr) owner = object.tree;
  for (const char* list : {"spec.containers", "spec.initContainers"})
    for (const Value& written : items_at(*owner, list))
      if (auto container = pod_container(object, *owner, written, documents))
        found.push_back(*std::move(container));
  if (std::ranges::any_of(found, &Container::is_clearly_tempo))
    std::erase_if(found, [](const Container& sidecar) { return !sidecar.is_clearly_tempo; });
  return found;
}

Service read_service_object(const Object& object) {
  Service service{object.origin, object.name, pairs_at(*object.tree, "spec.selector")};
  for (const Value& port : items_at(*object.tree, "spec.ports")) {
    const auto target = text_at(port, "targetPort");
    const auto own = text_at(port, "port");
    service.targets.emplace(own, target.empty() || target == "0" ? own : target);
  }
  service.is_headless = text_at(*object.tree, "spec.clusterIP") == "None";
  return service;
}

}  // namespace tempo_admission::discovery
