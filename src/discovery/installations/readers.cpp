// Builds installations from the containers that run Tempo, by finding the files that each container
// reads and the Services that select it.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/environments.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/tempo/config_excerpt.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::discovery {
namespace {

// The result of resolving a path in a container: a file, a ConfigMap or Secret entry, or neither.
struct MountedFile {
  std::string source = {};  // the mount's source, even if it is not among the files
  std::string file = {};
  const ConfigObject* config_object = nullptr;
  const Entry* entry = nullptr;

  explicit operator bool() const { return !file.empty() || entry != nullptr; }
};

// Translates `path` in the container to the corresponding key or path in the mount's source.
// Returns nullopt if `path` is outside the mount.
std::optional<std::string> path_in_mount_source(const Mount& mount, std::string_view path) {
  std::string directory = normalize_path('/' + mount.path);
  if (path == directory) return mount.source;
  if (directory != "/") directory += '/';
  if (!path.starts_with(directory)) return std::nullopt;
  path.remove_prefix(directory.size());
  return mount.source.empty() ? std::string(path) : mount.source + '/' + std::string(path);
}

Gap make_missing_file_gap(const Place& place, const std::string& path, const MountedFile& mounted) {
  if (path.empty()) return {place, "its command is not understood", GapKind::file};
  return {.place = place,
          .reason = "Tempo reads " + in_quotes(path) + ", which is not among the checked files",
          .kind = GapKind::file,
          .path = path,
          .source = mounted.source};
}

// Resolves a Service's `targetPort` to a port number. Returns 0 if the port may belong to another
// container.
std::int64_t resolve_target_port(const std::string& target, const Container& container) {
  for (const auto& [name, number] : container.ports)
    if (target == name || target == std::to_string(number)) return number;
  return container.reader.process.is_alone
             ? static_cast<std::int64_t>(parse_index(target).value_or(0))
             : 0;
}

// An index of the Services that select each container, and of the ports that they target.
class ServicePorts {
 public:
  explicit ServicePorts(const DeploymentScopes& scopes) {
    scopes.for_each(&Declarations::services,
                    [this](const Service& service, const DeploymentScope& scope) {
                      if (service.selector.empty()) return;
                      services_[&scope].add(service.name, service.origin.place, service);
                      add_under_least_used_label(service, scope);
                    });
    scopes.for_each(&Declarations::containers, [this](const Container& container,
                                                      const DeploymentScope& scope) {
      if (!scope.root)
        unbuilt_containers_.add(container.reader.process.name, container.origin.place, container);
    });
  }

  // Returns an endpoint for each Service that selects the container. Appends the targeted container
  // ports to `ports`.
  [[nodiscard]] std::vector<ServiceEndpoint> find_endpoints(const Container& container,
                                                            const DeploymentScope& scope,
                                                            std::vector<ExposedPort>& ports) const {
    if (container.tool == Tool::compose) return {{ServiceEndpoint::Kind::compose, container.name}};
    std::vector<ServiceEndpoint> endpoints;
    for (const std::string& name : candidate_service_names(container, scope)) {
      const Service* service = services_.at(&scope).find(name, container.origin.place);
      if (service == nullptr || !std::ranges::includes(container.reader.labels, service->selector))
        continue;
      if (!scope.root && has_workload_copy_closer_to(container, service->origin.place)) continue;
      endpoints.push_back(build_endpoint(*service, name, container, ports));
    }
    return endpoints;
  }

  // Returns the names of the Services that are indexed under a label of the container.
  [[nodiscard]] std::set<std::string> candidate_service_names(const Container& container,
                                                              const DeploymentScope& scope) const {
    std::set<std::string> names;
    for (const std::string& label : container.reader.labels)
      if (const auto found = names_by_label_.find({&scope, label}); found != names_by_label_.end())
        names.insert(found->second.begin(), found->second.end());
    return names;
  }

  // Builds the Service's endpoint, and appends the targeted container ports to `ports`.
  [[nodiscard]] static ServiceEndpoint build_endpoint(const Service& service,
                                                      const std::string& name,
                                                      const Container& container,
                                                      std::vector<ExposedPort>& ports) {
    ServiceEndpoint endpoint{.kind = service.is_headless ? ServiceEndpoint::Kind::headless
                                                         : ServiceEndpoint::Kind::cluster_ip,
                             .name = service.origin.prefix + name + service.origin.suffix,
                             .namespace_name = service.origin.place.namespace_name,
                             .pods = container.reader.process.replicas.value_or(1)};
    std::set<std::int64_t> target_ports;
    for (const auto& [port, target] : service.targets) {
      const auto service_port = static_cast<std::int64_t>(parse_index(port).value_or(0));
      const auto target_number = resolve_target_port(target, container);
      endpoint.targets[service_port] = target_number;
      if (target_number != 0) target_ports.insert(target_number);
    }
    for (const auto number : target_ports)
      ports.push_back({.number = number,
                       .by = "Service " + in_quotes(name),
                       .cluster_ip_name = service.is_headless ? "" : endpoint.name});
    return endpoint;
  }

  // Returns whether a second definition of the same workload is closer to `place` in the directory
  // tree. An object at `place` then probably belongs to that definition's cluster. Considers only
  // files outside kustomize builds.
  [[nodiscard]] bool has_workload_copy_closer_to(const Container& container,
                                                 const Place& place) const {
    const Place& container_place = container.origin.place;
    const Container* duplicate = unbuilt_containers_.find(
        container.reader.process.name, {place.file, 1, container_place.namespace_name});
    return duplicate && path_closeness(duplicate->origin.place.file, place.file) >
                            path_closeness(container_place.file, place.file);
  }

 private:
  // A label that all selectors share would make every Service a candidate for every container.
  void add_under_least_used_label(const Service& service, const DeploymentScope& scope) {
    const auto uses = [&](const std::string& label) {
      return names_by_label_[{&scope, label}].size();
    };
    names_by_label_[{&scope, *std::ranges::min_element(service.selector, {}, uses)}].insert(
        service.name);
  }

  std::map<const DeploymentScope*, ClosestFileIndex<const Service>> services_;
  // Service names, by scope and by one label of the selector.
  std::map<std::pair<const DeploymentScope*, std::string>, std::set<std::string>> names_by_label_;
  ClosestFileIndex<const Container> unbuilt_containers_;
};

// A group of containers that share a tempo.yaml, and so form one installation.
struct ContainerGroup {
  InstallationDraft draft;
  std::vector<const Container*> containers = {};
};

class ContainerInstallationFinder {
 public:
  ContainerInstallationFinder(const DeploymentScopes& scopes, Repository& repository,
                              std::set<std::string>& used_files)
      : scopes_(scopes), repository_(repository), ports_(scopes), used_files_(used_files) {}

  std::vector<InstallationDraft> run() {
    scopes_.for_each(&Declarations::claims, [this](auto& claim, auto& scope) {
      claims_[&scope].add(claim.volume, claim.origin.place, claim);
    });
    scopes_.for_each(&Declarations::containers, [this](auto& container, auto& scope) {
      add_container(container, container.origin, scope);
    });
    scopes_.for_each(&Declarations::config_objects, [this](auto& config_object, auto& scope) {
      if (!scope.root) add_draft_for_per_cluster_config_map(config_object);
    });
    scopes_.for_each(&Declarations::config_objects, [this](auto& config_object, auto& scope) {
      add_unmounted_config_map_or_secret(config_object, scope);
    });
    std::vector<InstallationDraft> drafts;
    for (ContainerGroup& group : groups_) drafts.push_back(std::move(group.draft));
    return drafts;
  }

 private:
  // Looks up the file or entry behind a mount. `source` is a key of the mounted object, or a
  // repository path if the mount has no object.
  [[nodiscard]] MountedFile resolve_mount_source(const Mount& mount, const std::string& source,
                                                 const Origin& origin,
                                                 const DeploymentScope& scope) const {
    MountedFile mounted{.source = mount.object + '/' + source};
    if (mount.object.empty()) mounted.file = repository_.names.resolve(source, "");
    mounted.config_object = scopes_.find_config_object(mount.object, origin, scope);
    mounted.entry = find_entry(mounted.config_object, source);
    if (mounted.entry != nullptr && !mounted.entry->generated_from.empty()) {
      mounted.file = repository_.source_file_of(*mounted.entry);
      if (mounted.file.empty()) mounted.entry = nullptr;
    }
    return mounted;
  }

  // Finds the file at `path` in the container. The mount with the longest matching path wins. A
  // projected volume can have several mounts at the same path.
  [[nodiscard]] MountedFile find_mounted_file(const Container& container, std::string_view path,
                                              const Origin& origin,
                                              const DeploymentScope& scope) const {
    const auto absolute = normalize_path(
        '/' + (path.starts_with('/') ? "" : container.reader.process.directory + '/') +
        std::string(path));
    MountedFile best{.source = absolute};
    std::size_t depth = 0;
    for (const Mount& mount : container.reader.mounts) {
      const auto source = path_in_mount_source(mount, absolute);
      const auto mount_depth = normalize_path('/' + mount.path).size();
      if (!source || mount_depth < depth || (mount_depth == depth && best)) continue;
      depth = mount_depth;
      best = resolve_mount_source(mount, *source, origin, scope);
    }
    return best;
  }

  // Adds the whole ConfigMap or Secret to the installation's files. The user's policy may select
  // any of its keys, and that key must then be checked with this installation's flags.
  void add_config_object(const ConfigObject& config_object, Installation& installation) {
    used_config_objects_.insert(&config_object);
    for (const Entry& entry : config_object.entries) {
      TempoFile file = entry.tempo_file;
      file.is_replaced = entry.is_replaced;
      if (entry.is_replaced)
        used_files_.insert(repository_.source_file_of(entry));
      else
        file.key.clear();
      if (!file.file.empty() && std::ranges::count(installation.files, file) == 0)
        installation.files.push_back(std::move(file));
    }
  }

  void record_config_object_unknowns(const MountedFile& mounted, const Place& place,
                                     Installation& installation) {
    const Origin& origin = mounted.config_object->origin;
    append(installation.gaps, origin.gaps);
    const bool has_variables =
        mounted.entry->has_variables || has_any_word(text_of(mounted.file), {"${"});
    const bool is_substituted_by_flux = origin.variables && origin.variables->has_braces;
    if (has_variables && is_substituted_by_flux)
      installation.gaps.push_back(
          {.place = place,
           .reason = "Flux fills in its variables; check what flux build prints",
           .kind = GapKind::variable,
           .variable = "${"});
  }

  void add_file(const MountedFile& mounted, Content kind, Installation& installation) {
    TempoFile file = mounted.entry != nullptr ? mounted.entry->tempo_file : TempoFile();
    if (!mounted.file.empty()) file.file = mounted.file;
    file.kind = kind;
    const std::string generated = mounted.file.empty() ? "" : mounted.source;
    file.is_secret = generated.starts_with("Secret/");
    file.is_config_map = generated.starts_with("ConfigMap/");
    if (std::ranges::count(installation.files, file) > 0) return;
    const Place place = mounted.file.empty() ? mounted.entry->place : Place{mounted.file};
    if (mounted.config_object != nullptr)
      record_config_object_unknowns(mounted, place, installation);
    used_files_.insert(mounted.file);
    const auto add_unread_file_gap = [&](const char* reason) {
      installation.gaps.push_back(
          {.place = place, .reason = reason, .kind = GapKind::file, .has_unread_settings = true});
    };
    if (repository_.facts_of(mounted.file).content == Content::unrendered)
      add_unread_file_gap("is a template; render it first");
    else if (file.file.empty())
      add_unread_file_gap("its text is in a kustomization; check what kustomize build prints");
    else
      installation.files.push_back(std::move(file));
  }

  void add_mounted_objects_and_overrides(ContainerGroup& group, const MountedFile& config,
                                         const Origin& origin) {
    Installation& installation = group.draft.installation;
    const Container& container = *group.containers.back();
    for (const Mount& mount : container.reader.mounts) {
      if (const ConfigObject* config_object =
              scopes_.find_config_object(mount.object, origin, *group.draft.scope))
        add_config_object(*config_object, installation);
      if (!group.draft.scope->root)
        by_config_object_.add(mount.object, container.origin.place, group);
    }
    if (config) installation.config = text_of(config);
    installation.is_config_secret = config.source.starts_with("Secret/");
    tempo::ConfigExcerpt excerpt;
    excerpt.add(tempo::overrides_path_field, find_overrides_path(installation.config));
    const tempo::Setting path =
        excerpt.effective_config({&container.reader.process, 1}).value(tempo::overrides_path_field);
    if (!path.text.empty()) add_overrides(group, *path.as_written(), origin);
  }

  // Adds the overrides file to the installation, or records that it is missing. Not every Tempo
  // component mounts the file, so the first container with a mount at `path` replaces an earlier
  // container's "not mounted" result.
  void add_overrides(ContainerGroup& group, const std::string& path, const Origin& origin) {
    Installation& installation = group.draft.installation;
    const Container& container = *group.containers.back();
    const MountedFile overrides = find_mounted_file(container, path, origin, *group.draft.scope);
    const auto is_unmounted = [&](const Gap& gap) { return gap.source == path; };
    const bool is_first =
        group.containers.size() == 1 ||
        (overrides.source != path && std::erase_if(installation.gaps, is_unmounted) > 0);
    if (overrides && !overrides.source.starts_with("Secret/"))
      installation.overrides = text_of(overrides);
    if (overrides) add_file(overrides, Content::overrides, installation);
    if (overrides || !is_first) return;
    Gap& gap = installation.gaps.emplace_back(
        make_missing_file_gap(container.origin.place, path, overrides));
    if (installation.is_config_secret)
      gap.reason = "Tempo reads an overrides file that is not among the checked files";
  }

  // Finds the container's tempo.yaml. Outside kustomize builds, several definitions of one workload
  // are assumed to be for different clusters. So a ConfigMap is ignored if its file is closer to
  // another definition.
  [[nodiscard]] MountedFile find_config(const Container& container, const Origin& origin,
                                        const DeploymentScope& scope) const {
    const auto path = container.reader.process.value_of("config.file");
    if (path.empty()) return {};
    MountedFile config = find_mounted_file(container, path, origin, scope);
    const bool belongs_to_duplicate =
        !scope.root && &origin == &container.origin && config.config_object != nullptr &&
        ports_.has_workload_copy_closer_to(container, config.config_object->origin.place);
    return belongs_to_duplicate ? MountedFile{.source = config.source} : config;
  }

  // Returns the group to which the container belongs. Each Compose file, and each cluster's variant
  // of a ConfigMap, gets a separate group. Workloads whose tempo.yaml is missing share a group if
  // they are in the same directory.
  ContainerGroup& find_or_create_group(const Container& container, const MountedFile& config,
                                       const Origin& origin, const DeploymentScope& scope) {
    std::string location(config ? "" : directory_of(origin.place.file));
    if (&origin != &container.origin || container.tool == Tool::compose)
      location = origin.place.file;
    const auto [group_index, is_new] = group_indices_.try_emplace(
        {&scope, location, config.entry, config.entry ? "" : config.source, container.reader.tag},
        groups_.size());
    if (!is_new) return groups_[group_index->second];
    Place place = origin.changed_at.value_or(origin.place);
    if (config.config_object != nullptr)
      place = config.config_object->origin.changed_at.value_or(place);
    return groups_.emplace_back(ContainerGroup{{{.place = std::move(place),
                                                 .tool = container.tool,
                                                 .name = container.name,
                                                 .chart = container.chart,
                                                 .tempo_version = container.reader.tag,
                                                 .build = container.origin.build},
                                                &scope}});
  }

  [[nodiscard]] helm::ObjectDataLookup make_object_data_lookup(const Origin& origin,
                                                               const DeploymentScope& scope) const {
    return [this, &origin, &scope](const std::string& object) {
      return fingerprint_config_object(scopes_.find_config_object(object, origin, scope),
                                       repository_);
    };
  }

  bool has_claim_of_bundled_minio(const Container& container, const Origin& origin,
                                  const DeploymentScope& scope) {
    const std::string instance = container.release.substr(container.release.find('/') + 1);
    return container.chart.name == "tempo-distributed" &&
           claims_[&scope].find("claim '" + instance + "-minio'", origin.place) != nullptr;
  }

  // Adds the container to its group. ConfigMaps and Secrets are looked up relative to `origin`.
  void add_container(const Container& container, const Origin& origin,
                     const DeploymentScope& scope) {
    const MountedFile config = find_config(container, origin, scope);
    const bool reads_config = config.file.empty()
                                  ? config.entry && config.entry->is_config
                                  : repository_.facts_of(config.file).content == Content::config;
    if (!container.is_clearly_tempo && !reads_config) return;
    ContainerGroup& group = find_or_create_group(container, config, origin, scope);
    Installation& installation = group.draft.installation;
    group.containers.push_back(&container);
    WorkloadContainer& reader = installation.readers.emplace_back(container.reader);
    helm::add_variables(container.variables, make_object_data_lookup(origin, scope),
                        reader.process);
    for (auto& mounted : reader.process.file_systems)
      if (const VolumeClaim* claim = claims_[&scope].find(mounted.volume, origin.place))
        mounted.storage_class = claim->storage_class;
    installation.has_bundled_minio |= has_claim_of_bundled_minio(container, origin, scope);
    append(group.draft.endpoints, ports_.find_endpoints(container, scope, reader.process.ports));
    if (config)
      group.draft.config =
          config.file.empty() ? config.entry->layer.address.child("0") : Address{config.file};
    append(installation.gaps, container.origin.gaps);
    if (!container.release.empty()) by_release_[&scope].add(container.release, origin.place, group);
    if (config)
      add_file(config, Content::config, installation);
    else if (group.containers.size() == 1)
      installation.gaps.push_back(make_missing_file_gap(
          origin.place, std::string(container.reader.process.value_of("config.file")), config));
    add_mounted_objects_and_overrides(group, config, origin);
  }

  // Handles a ConfigMap that has the name of a mounted one, but that no container has resolved to.
  // Without kustomize, it is probably another cluster's version, so the same workloads are added
  // again with this ConfigMap.
  void add_draft_for_per_cluster_config_map(const ConfigObject& config_object) {
    const ContainerGroup* base =
        used_config_objects_.contains(&config_object)
            ? nullptr
            : by_config_object_.find(config_object.name, config_object.origin.place);
    if (base == nullptr) return;
    for (const Container* container : std::vector(base->containers))
      add_container(*container, config_object.origin, scopes_.all().back());
  }

  void add_unmounted_config_map_or_secret(const ConfigObject& config_object,
                                          const DeploymentScope& scope) {
    if (used_config_objects_.contains(&config_object)) return;
    const Place& place = config_object.origin.place;
    ContainerGroup* group = by_release_[&scope].find(config_object.release, place);
    if (group != nullptr &&
        (scope.root || are_in_nested_directories(group->draft.installation.place.file, place.file)))
      return add_config_object(config_object, group->draft.installation);
    // A ConfigMap with release labels but without Tempo's name label gets a tentative draft. That
    // draft is dropped unless pair_unmounted_configs_with_overrides() pairs its tempo.yaml with an
    // overrides file.
    if (!config_object.tempo_version && config_object.release.empty()) return;
    groups_.push_back({{.installation = {.place = place,
                                         .name = std::string(name_of(config_object.name)),
                                         .tempo_version = config_object.tempo_version.value_or(""),
                                         .gaps = config_object.origin.gaps},
                        .scope = &scope,
                        .is_tempo = config_object.tempo_version.has_value(),
                        .unmounted_config_map = &config_object}});
    // Lists the object among the draft's files, so that it is checked in the namespace that
    // kustomize gives it.
    if (scope.root && config_object.tempo_version)
      add_config_object(config_object, groups_.back().draft.installation);
  }

  [[nodiscard]] std::string_view text_of(const std::string& file) const {
    return repository_.documents.text(file).value_or("");
  }

  [[nodiscard]] std::string_view text_of(const MountedFile& mounted) const {
    return mounted.file.empty() ? std::string_view(mounted.entry->text) : text_of(mounted.file);
  }

  const DeploymentScopes& scopes_;
  Repository& repository_;
  ServicePorts ports_;
  std::set<std::string>& used_files_;
  std::set<const ConfigObject*> used_config_objects_;
  std::deque<ContainerGroup> groups_;
  // Indices into `groups_`. The key consists of the scope, the file or directory that separates
  // groups, tempo.yaml's ConfigMap entry, tempo.yaml's mount source, and the image tag.
  std::map<std::tuple<const DeploymentScope*, std::string, const void*, std::string, std::string>,
           std::size_t>
      group_indices_;
  ClosestFileIndex<ContainerGroup> by_config_object_;  // by the objects that the containers mount
  std::map<const DeploymentScope*, ClosestFileIndex<ContainerGroup>> by_release_;
  std::map<const DeploymentScope*, ClosestFileIndex<const VolumeClaim>> claims_;
};

}  // namespace

std::vector<InstallationDraft> find_container_installations(const DeploymentScopes& scopes,
                                                            Repository& repository,
                                                            std::set<std::string>& used_files) {
  return ContainerInstallationFinder(scopes, repository, used_files).run();
}

}  // namespace tempo_admission::discovery
