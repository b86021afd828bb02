// Follows the containers that run Tempo to the files that they read, and to their Services.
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

// What a path in a container leads to: a file, the text of an entry, or neither.
struct MountedFile {
  std::string source = {};  // as the container names it, whether or not it is there
  std::string file = {};
  const ConfigObject* store = nullptr;
  const Entry* entry = nullptr;

  explicit operator bool() const { return !file.empty() || entry != nullptr; }
};

// The rest of `path` below the mount, or the mount's own source; nullopt if it is elsewhere.
std::optional<std::string> source_of(const Mount& mount, std::string_view path) {
  std::string directory = normalize_path('/' + mount.path);
  if (path == directory) return mount.source;
  if (directory != "/") directory += '/';
  if (!path.starts_with(directory)) return std::nullopt;
  path.remove_prefix(directory.size());
  return mount.source.empty() ? std::string(path) : mount.source + '/' + std::string(path);
}

Gap missing_file(const Place& place, const std::string& path, const MountedFile& mounted) {
  if (path.empty()) return {place, "its command is not understood", GapKind::file};
  return {.place = place,
          .reason = "Tempo reads " + in_quotes(path) + ", which is not among the checked files",
          .kind = GapKind::file,
          .path = path,
          .source = mounted.source};
}

// 0 if the target may be another container's.
std::int64_t number_of(const std::string& target, const Container& container) {
  for (const auto& [name, number] : container.ports)
    if (target == name || target == std::to_string(number)) return number;
  return container.reader.process.is_alone
             ? static_cast<std::int64_t>(parse_index(target).value_or(0))
             : 0;
}

// Which ports of a container the Services of its scope send clients to.
class ServicePorts {
 public:
  explicit ServicePorts(const Scopes& scopes) {
    scopes.for_each(&Declarations::services, [this](const Service& service, const Scope& scope) {
      if (service.selector.empty()) return;
      services_[&scope].add(service.name, service.origin.place, service);
      selecting_[{&scope, *service.selector.begin()}].insert(service.name);
    });
    scopes.for_each(&Declarations::containers, [this](const Container& one, const Scope& scope) {
      if (!scope.root) unbuilt_.add(one.reader.process.name, one.origin.place, one);
    });
  }

  // Adds the ports to which these Services lead to `ports`.
  [[nodiscard]] std::vector<ServiceEndpoint> of(const Container& container, const Scope& scope,
                                                std::vector<ExposedPort>& ports) const {
    if (container.tool == Tool::compose) return {{ServiceEndpoint::Kind::compose, container.name}};
    std::vector<ServiceEndpoint> endpoints;
    for (const std::string& name : names_that_may_select(container, scope)) {
      const Service* service = services_.at(&scope).find(name, container.origin.place);
      if (service == nullptr || !std::ranges::includes(container.reader.labels, service->selector))
        continue;
      if (!scope.root && has_nearer_twin(container, service->origin.place)) continue;
      endpoints.push_back(endpoint_of(*service, name, container, ports));
    }
    return endpoints;
  }

  // The Services that select by at least one of the container's labels.
  [[nodiscard]] std::set<std::string> names_that_may_select(const Container& container,
                                                            const Scope& scope) const {
    std::set<std::string> names;
    for (const std::string& label : container.reader.labels)
      if (const auto found = selecting_.find({&scope, label}); found != selecting_.end())
        names.insert(found->second.begin(), found->second.end());
    return names;
  }

  // Adds the container's ports to which the Service leads to `ports`.
  [[nodiscard]] static ServiceEndpoint endpoint_of(const Service& service, const std::string& name,
                                                   const Container& container,
                                                   std::vector<ExposedPort>& ports) {
    ServiceEndpoint endpoint{.kind = service.is_headless ? ServiceEndpoint::Kind::headless
                                                         : ServiceEndpoint::Kind::cluster_ip,
                             .name = service.origin.prefix + name + service.origin.suffix,
                             .namespace_name = service.origin.place.namespace_name,
                             .pods = container.reader.process.replicas.value_or(1)};
    std::set<std::int64_t> reached;
    for (const auto& [port, target] : service.targets) {
      const auto own_number = static_cast<std::int64_t>(parse_index(port).value_or(0));
      const auto target_number = number_of(target, container);
      endpoint.targets[own_number] = target_number;
      if (target_number != 0) reached.insert(target_number);
    }
    for (const auto number : reached)
      ports.push_back({.number = number,
                       .by = "Service " + in_quotes(name),
                       .cluster_ip_name = service.is_headless ? "" : endpoint.name});
    return endpoint;
  }

  // Whether a file outside of kustomize that is closer to the place defines the same workload.
  [[nodiscard]] bool has_nearer_twin(const Container& container, const Place& place) const {
    const Place& own = container.origin.place;
    const Container* twin =
        unbuilt_.find(container.reader.process.name, {place.file, 1, own.namespace_name});
    return twin && path_closeness(twin->origin.place.file, place.file) >
                       path_closeness(own.file, place.file);
  }

 private:
  std::map<const Scope*, Nearest<const Service>> services_;
  // The names of the Services whose selector starts with a label.
  std::map<std::pair<const Scope*, std::string>, std::set<std::string>> selecting_;
  Nearest<const Container> unbuilt_;
};

// The containers that share a tempo.yaml.
struct Tempo {
  InstallationDraft found;
  std::vector<const Container*> containers = {};
};

class ReaderSurvey {
 public:
  ReaderSurvey(const Scopes& scopes, Repository& repository, std::set<std::string>& used)
      : scopes_(scopes), repository_(repository), ports_(scopes), used_(used) {}

  std::vector<InstallationDraft> run() {
    scopes_.for_each(&Declarations::claims, [this](auto& one, auto& scope) {
      claims_[&scope].add(one.volume, one.origin.place, one);
    });
    scopes_.for_each(&Declarations::containers,
                     [this](auto& one, auto& scope) { add_container(one, one.origin, scope); });
    scopes_.for_each(&Declarations::config_objects, [this](auto& one, auto& scope) {
      if (!scope.root) add_variant(one);
    });
    scopes_.for_each(&Declarations::config_objects,
                     [this](auto& one, auto& scope) { add_unread(one, scope); });
    std::vector<InstallationDraft> found;
    for (Tempo& tempo : tempos_) found.push_back(std::move(tempo.found));
    return found;
  }

 private:
  // `source` is a key of the mount's object, or without an object a path among the files.
  [[nodiscard]] MountedFile mounted_from(const Mount& mount, const std::string& source,
                                         const Origin& origin, const Scope& scope) const {
    MountedFile mounted{.source = mount.object + '/' + source};
    if (mount.object.empty()) mounted.file = repository_.names.from(source, "");
    mounted.store = scopes_.store(mount.object, origin, scope);
    mounted.entry = find_entry(mounted.store, source);
    if (mounted.entry != nullptr && !mounted.entry->generated_from.empty()) {
      mounted.file = repository_.source_of(*mounted.entry);
      if (mounted.file.empty()) mounted.entry = nullptr;
    }
    return mounted;
  }

  // The deepest mount counts. A projected volume has several at one path.
  [[nodiscard]] MountedFile find_mounted(const Container& container, std::string_view path,
                                         const Origin& origin, const Scope& scope) const {
    const auto absolute = normalize_path(
        '/' + (path.starts_with('/') ? "" : container.reader.process.directory + '/') +
        std::string(path));
    MountedFile best{.source = absolute};
    std::size_t depth = 0;
    for (const Mount& mount : container.reader.mounts) {
      const auto source = source_of(mount, absolute);
      const auto own_depth = normalize_path('/' + mount.path).size();
      if (!source || own_depth < depth || (own_depth == depth && best)) continue;
      depth = own_depth;
      best = mounted_from(mount, *source, origin, scope);
    }
    return best;
  }

  // Every mounted object gets the flags, whichever of its keys the policy selects.
  void add_store(const ConfigObject& store, Installation& installation) {
    used_stores_.insert(&store);
    for (const Entry& entry : store.entries) {
      TempoFile file = entry.written;
      file.is_replaced = entry.is_replaced;
      if (entry.is_replaced)
        used_.insert(repository_.source_of(entry));
      else
        file.key.clear();
      if (!file.file.empty() && std::ranges::count(installation.files, file) == 0)
        installation.files.push_back(std::move(file));
    }
  }

  void add_gaps_of_store(const MountedFile& mounted, const Place& place,
                         Installation& installation) {
    const Origin& origin = mounted.store->origin;
    append(installation.gaps, origin.gaps);
    const bool has_variables =
        mounted.entry->has_variables || has_any_word(text_of(mounted.file), {"${"});
    const bool is_filled_in = origin.variables && origin.variables->has_braces;
    if (has_variables && is_filled_in)
      installation.gaps.push_back(
          {.place = place,
           .reason = "Flux fills in its variables; check what flux build prints",
           .kind = GapKind::variable,
           .variable = "${"});
  }

  void add_file(const MountedFile& mounted, Content kind, Installation& installation) {
    TempoFile file = mounted.entry != nullptr ? mounted.entry->written : TempoFile();
    if (!mounted.file.empty()) file.file = mounted.file;
    file.kind = kind;
    const std::string generated = mounted.file.empty() ? "" : mounted.source;
    file.is_secret = generated.starts_with("Secret/");
    file.is_config_map = generated.starts_with("ConfigMap/");
    if (std::ranges::count(installation.files, file) > 0) return;
    const Place place = mounted.file.empty() ? mounted.entry->place : Place{mounted.file};
    if (mounted.store != nullptr) add_gaps_of_store(mounted, place, installation);
    used_.insert(mounted.file);
    const auto add_unread_text = [&](const char* reason) {
      installation.gaps.push_back(
          {.place = place, .reason = reason, .kind = GapKind::file, .has_unread_settings = true});
    };
    if (repository_.facts_of(mounted.file).content == Content::unrendered)
      add_unread_text("is a template; render it first");
    else if (file.file.empty())
      add_unread_text("its text is in a kustomization; check what kustomize build prints");
    else
      installation.files.push_back(std::move(file));
  }

  void add_other_files(Tempo& tempo, const MountedFile& config, const Origin& origin) {
    Installation& installation = tempo.found.installation;
    const Container& container = *tempo.containers.back();
    for (const Mount& mount : container.reader.mounts) {
      if (const ConfigObject* store = scopes_.store(mount.object, origin, *tempo.found.scope))
        add_store(*store, installation);
      if (!tempo.found.scope->root) by_store_.add(mount.object, container.origin.place, tempo);
    }
    if (config) installation.config = text_of(config);
    installation.is_config_secret = config.source.starts_with("Secret/");
    tempo::ConfigExcerpt excerpt;
    excerpt.add(tempo::overrides_path_field, find_overrides_path(installation.config));
    const tempo::Setting path =
        excerpt.effective_config({&container.reader.process, 1}).value(tempo::overrides_path_field);
    if (!path.text.empty()) add_overrides(tempo, *path.as_written(), origin);
  }

  // Not every component mounts the tenants, so the first one that does says whether they are there.
  void add_overrides(Tempo& tempo, const std::string& path, const Origin& origin) {
    Installation& installation = tempo.found.installation;
    const Container& container = *tempo.containers.back();
    const MountedFile overrides = find_mounted(container, path, origin, *tempo.found.scope);
    const auto is_unmounted = [&](const Gap& gap) { return gap.source == path; };
    const bool is_first =
        tempo.containers.size() == 1 ||
        (overrides.source != path && std::erase_if(installation.gaps, is_unmounted) > 0);
    if (overrides && !overrides.source.starts_with("Secret/"))
      installation.overrides = text_of(overrides);
    if (overrides)
      add_file(overrides, Content::overrides, installation);
    else if (is_first)
      installation.gaps.push_back(missing_file(container.origin.place, path, overrides));
  }

  // Without kustomize, a workload that several files define is that of several clusters.
  [[nodiscard]] MountedFile find_config(const Container& container, const Origin& origin,
                                        const Scope& scope) const {
    const auto path = container.reader.process.value_of("config.file");
    if (path.empty()) return {};
    MountedFile config = find_mounted(container, path, origin, scope);
    const bool is_others = !scope.root && &origin == &container.origin && config.store != nullptr &&
                           ports_.has_nearer_twin(container, config.store->origin.place);
    return is_others ? MountedFile{.source = config.source} : config;
  }

  // Each Compose file and each variant runs its own Tempo. Workloads that lack their file are taken
  // for one if they are in one directory.
  Tempo& tempo_of(const Container& container, const MountedFile& config, const Origin& origin,
                  const Scope& scope) {
    std::string where(config ? "" : directory_of(origin.place.file));
    if (&origin != &container.origin || container.tool == Tool::compose) where = origin.place.file;
    const auto [number, is_new] = numbers_.try_emplace(
        {&scope, where, config.entry, config.entry ? "" : config.source, container.reader.tag},
        tempos_.size());
    if (!is_new) return tempos_[number->second];
    Place place = origin.changed_at.value_or(origin.place);
    if (config.store != nullptr) place = config.store->origin.changed_at.value_or(place);
    return tempos_.emplace_back(Tempo{{{.place = std::move(place),
                                        .tool = container.tool,
                                        .name = container.name,
                                        .chart = container.chart,
                                        .tempo_version = container.reader.tag,
                                        .build = container.origin.build},
                                       &scope}});
  }

  [[nodiscard]] helm::ObjectDataLookup data_seen_from(const Origin& origin,
                                                      const Scope& scope) const {
    return [this, &origin, &scope](const std::string& object) {
      return fingerprint_config_object(scopes_.store(object, origin, scope), repository_);
    };
  }

  // `origin` is where the names of objects are looked up from.
  void add_container(const Container& container, const Origin& origin, const Scope& scope) {
    const MountedFile config = find_config(container, origin, scope);
    const bool reads_config = config.file.empty()
                                  ? config.entry && config.entry->is_config
                                  : repository_.facts_of(config.file).content == Content::config;
    if (!container.is_clearly_tempo && !reads_config) return;
    Tempo& tempo = tempo_of(container, config, origin, scope);
    Installation& installation = tempo.found.installation;
    tempo.containers.push_back(&container);
    WorkloadContainer& reader = installation.readers.emplace_back(container.reader);
    helm::add_variables(container.variables, data_seen_from(origin, scope), reader.process);
    for (auto& mounted : reader.process.file_systems)
      if (const VolumeClaim* claim = claims_[&scope].find(mounted.volume, origin.place))
        mounted.storage_class = claim->storage_class;
    append(tempo.found.endpoints, ports_.of(container, scope, reader.process.ports));
    if (config)
      tempo.found.config =
          config.file.empty() ? config.entry->layer.address.below("0") : Address{config.file};
    append(installation.gaps, container.origin.gaps);
    if (!container.release.empty()) by_release_[&scope].add(container.release, origin.place, tempo);
    if (config)
      add_file(config, Content::config, installation);
    else if (tempo.containers.size() == 1)
      installation.gaps.push_back(missing_file(
          origin.place, std::string(container.reader.process.value_of("config.file")), config));
    add_other_files(tempo, config, origin);
  }

  // Without kustomize, each cluster's directory may have its own ConfigMap for the same workloads.
  void add_variant(const ConfigObject& store) {
    const Tempo* base =
        used_stores_.contains(&store) ? nullptr : by_store_.find(store.name, store.origin.place);
    if (base == nullptr) return;
    for (const Container* container : std::vector(base->containers))
      add_container(*container, store.origin, scopes_.all().back());
  }

  void add_unread(const ConfigObject& store, const Scope& scope) {
    if (used_stores_.contains(&store)) return;
    const Place& place = store.origin.place;
    Tempo* tempo = by_release_[&scope].find(store.release, place);
    if (tempo != nullptr &&
        (scope.root || are_in_nested_directories(tempo->found.installation.place.file, place.file)))
      return add_store(store, tempo->found.installation);
    // Under another name label, only the pairing of its files shows that a release is Tempo's.
    if (!store.tempo_version && store.release.empty()) return;
    tempos_.push_back({{.installation = {.place = place,
                                         .name = std::string(name_of(store.name)),
                                         .tempo_version = store.tempo_version.value_or(""),
                                         .gaps = store.origin.gaps},
                        .scope = &scope,
                        .is_tempos = store.tempo_version.has_value(),
                        .unmounted_config_map = &store}});
    // The object is checked in the namespace that kustomize gives it.
    if (scope.root && store.tempo_version) add_store(store, tempos_.back().found.installation);
  }

  [[nodiscard]] std::string_view text_of(const std::string& file) const {
    return repository_.documents.text(file).value_or("");
  }

  [[nodiscard]] std::string_view text_of(const MountedFile& mounted) const {
    return mounted.file.empty() ? std::string_view(mounted.entry->text) : text_of(mounted.file);
  }

  const Scopes& scopes_;
  Repository& repository_;
  ServicePorts ports_;
  std::set<std::string>& used_;
  std::set<const ConfigObject*> used_stores_;
  std::deque<Tempo> tempos_;
  // By scope, the place of the lookup or the Compose file, the source of tempo.yaml and the tag.
  std::map<std::tuple<const Scope*, std::string, const void*, std::string, std::string>,
           std::size_t>
      numbers_;
  Nearest<Tempo> by_store_;  // that its containers mount
  std::map<const Scope*, Nearest<Tempo>> by_release_;
  std::map<const Scope*, Nearest<const VolumeClaim>> claims_;
};

}  // namespace

std::vector<InstallationDraft> find_container_installations(const Scopes& scopes,
                                                            Repository& repository,
                                                            std::set<std::string>& used) {
  return ReaderSurvey(scopes, repository, used).run();
}

}  // namespace tempo_admission::discovery
