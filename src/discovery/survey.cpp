#include "tempo_admission/discovery/survey.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "discovery/containers.hpp"
#include "discovery/file_names.hpp"
#include "discovery/helm_names.hpp"
#include "discovery/nearest.hpp"
#include "discovery/releases.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::string_view render_it = "is a template; render it first";
constexpr std::string_view other_chart =
    "its chart or its values cannot be read; render it first, with helm template";

// What a path in a container leads to: a file, or the text of an entry.
struct Mounted {
  std::string file = {};
  const Entry* entry = nullptr;

  explicit operator bool() const { return !file.empty() || entry != nullptr; }
};

// The rest of `path` below the mount, or the mount's own source; nullopt if it is elsewhere.
std::optional<std::string> source_of(const Mount& mount, std::string_view path) {
  std::string_view directory = mount.path;
  while (directory.ends_with('/')) directory.remove_suffix(1);
  if (path == directory) return mount.source;
  if (!path.starts_with(std::string(directory) + '/')) return std::nullopt;
  path.remove_prefix(directory.size() + 1);
  return mount.source.empty() ? std::string(path) : mount.source + '/' + std::string(path);
}

class Surveyor {
 public:
  Surveyor(std::span<const FileFacts> facts, std::span<const std::string_view> files);
  Survey run();

 private:
  void add_release(FoundRelease found);
  // Names of objects mean what they mean at `place`.
  void add_container(const Container& container, const Place& place);
  [[nodiscard]] Mounted find_mounted(const Container& container, std::string_view path,
                                     const Place& place);
  [[nodiscard]] std::string tag_of(const Container& container, const Place& place) const;
  // Returns whether no container with the same flags reads it.
  bool add_reading(const Mounted& mounted, Content kind, const Container& container,
                   const std::string& tag);
  void add_lone_file(const FileFacts& facts);
  [[nodiscard]] const FileFacts& facts_of(const std::string& file) const;

  std::span<const FileFacts> facts_;
  FileNames files_;
  std::map<std::string_view, const FileFacts*> by_file_;
  Nearest<Entry> entries_;
  Nearest<Container> readers_;  // by the name of the entry that is their tempo.yaml
  Nearest<FileFacts> images_;
  std::set<const Entry*> used_entries_;
  std::set<std::string> used_files_;
  std::set<std::string> compose_files_;
  std::set<std::pair<std::string_view, std::uint32_t>> used_objects_;
  // The task for each file or entry, image tag, expansion, and whether targets are known.
  std::map<std::tuple<std::string, std::string, bool, bool>, std::size_t> readings_;
  Survey survey_;
};

Surveyor::Surveyor(std::span<const FileFacts> facts, std::span<const std::string_view> files)
    : facts_(facts), files_({files.begin(), files.end()}) {
  for (const FileFacts& file : facts) {
    by_file_.emplace(file.file, &file);
    for (const Entry& entry : file.entries) entries_.add(entry.name(), entry.place, entry);
    // A declaration that kustomize makes a ConfigMap of is not the values of a chart.
    for (const Entry& entry : file.entries)
      if (entry.key == "tenants.yaml")
        used_files_.insert(files_.from(directory_of(file.file), entry.generated_from));
    for (const ImageTag& image : file.images) images_.add(image.image, {file.file}, file);
  }
}

const FileFacts& Surveyor::facts_of(const std::string& file) const {
  static const FileFacts none;
  const auto found = by_file_.find(file);
  return found == by_file_.end() ? none : *found->second;
}

void Surveyor::add_release(FoundRelease found) {
  Task task{.kind = Content::values, .files = {}};
  for (const Layer& layer : found.release.layers)
    if (std::ranges::count(task.files, layer.file) == 0) task.files.push_back(layer.file);
  const std::string chart(base_name(found.release.chart.name));
  used_files_.insert(task.files.begin(), task.files.end());
  const auto add_gap = [&](std::string reason) {
    survey_.gaps.push_back({found.place, "Release", found.name, std::move(reason)});
  };
  if (!found.is_tempos) return;
  if (found.needs_rendering) return add_gap(std::string(other_chart));
  for (const std::string& name : found.missing)
    add_gap("its values '" + name + "' are not among the files; the others are judged");
  task.installation = {found.place, found.tool};
  if (!found.release.is_chart_unknown)
    task.installation->chart = {chart, found.release.chart.version};
  if (const auto label = label_of({found.release.chart.name, found.release.chart.version});
      label && is_recorded(*label))
    task.installation->tempo_version = nearest_release(*label)->tempo;
  task.release = std::move(found.release);
  survey_.tasks.push_back(std::move(task));
}

Mounted Surveyor::find_mounted(const Container& container, std::string_view path,
                               const Place& place) {
  // The image has no working directory.
  const auto absolute = (path.starts_with('/') ? "" : "/") + std::string(path);
  // Where mounts overlap, the later one is usually the inner one.
  for (auto mount = container.mounts.rbegin(); mount != container.mounts.rend(); ++mount) {
    const auto source = source_of(*mount, absolute);
    if (!source) continue;
    if (mount->object.empty()) {
      if (auto file = files_.from(directory_of(place.file), *source); !file.empty()) return {file};
    } else if (const Entry* entry = entries_.find(mount->object + '/' + *source, place)) {
      used_entries_.insert(entry);
      if (entry->generated_from.empty()) return {{}, entry};
      auto file = files_.from(directory_of(entry->place.file), entry->generated_from);
      return file.empty() ? Mounted() : Mounted{std::move(file), entry};
    }
  }
  return {};
}

// A kustomization in the same directory or above may set the tag.
std::string Surveyor::tag_of(const Container& container, const Place& place) const {
  const std::string name(image_name(container.image));
  const FileFacts* kustomization = images_.find(name, place);
  if (kustomization == nullptr || !place.file.starts_with(directory_of(kustomization->file)))
    return image_version(container.image);
  return image_version(':' + std::ranges::find(kustomization->images, name, &ImageTag::image)->tag);
}

bool Surveyor::add_reading(const Mounted& mounted, Content kind, const Container& container,
                           const std::string& tag) {
  const Entry* written = mounted.file.empty() ? mounted.entry : nullptr;
  const auto name =
      written ? written->place.file + ':' + std::to_string(written->place.line) + written->key
              : mounted.file;
  const auto [reading, is_new] = readings_.try_emplace(
      {name, tag, container.expands_env, container.target.empty()}, survey_.tasks.size());
  if (written) {
    used_objects_.emplace(written->place.file, written->place.line);
    if (is_new) survey_.mounted.push_back({written->place.file, written->name(), kind, tag});
    return is_new;
  }
  if (facts_of(name).content == Content::unrendered) return is_new;
  used_files_.insert(name);
  if (is_new)
    survey_.tasks.push_back(
        {.kind = kind, .files = {name}, .image_tag = tag, .expands_env = container.expands_env});
  if (!container.target.empty()) survey_.tasks[reading->second].targets.push_back(container.target);
  if (!container.process.name.empty())
    survey_.tasks[reading->second].containers.push_back(container.process);
  return is_new;
}

void Surveyor::add_container(const Container& container, const Place& place) {
  const auto tag = tag_of(container, place);
  const TempoInstallation installation{place, container.tool, container.chart, tag};
  const Mounted config = find_mounted(container, container.config_path, place);
  if (!config) {
    survey_.installations.push_back(installation);
    survey_.gaps.push_back({place, "Container", std::string(name_of(image_name(container.image))),
                            "its '" + container.config_path + "' is not among the files"});
    return;
  }
  if (config.entry) readers_.add(config.entry->name(), container.place, container);
  // The workloads of one Tempo share their configuration, but each Compose file runs its own.
  const bool is_new = add_reading(config, Content::config, container, tag);
  if (container.tool == "Compose" ? compose_files_.insert(place.file).second : is_new)
    survey_.installations.push_back(installation);
  const auto& path =
      config.file.empty() ? config.entry->overrides_path : facts_of(config.file).overrides_path;
  if (path.empty()) return;
  if (const Mounted overrides = find_mounted(container, path, place))
    add_reading(overrides, Content::overrides, container, tag);
}

// Nothing says how Tempo reads it, so whoever writes variables is assumed to expand them.
void Surveyor::add_lone_file(const FileFacts& facts) {
  const auto add_gap = [&](std::string_view reason) {
    survey_.gaps.push_back(
        {{facts.file}, "File", std::string(name_of(facts.file)), std::string(reason)});
  };
  const Content kind = facts.content;
  if (kind == Content::other || kind == Content::manifests || used_files_.contains(facts.file))
    return;
  if (kind == Content::unrendered) return add_gap(render_it);
  if (kind == Content::unreadable) return add_gap("is not valid YAML");
  if (kind == Content::values && !files_.from(directory_of(facts.file), "Chart.yaml").empty())
    return add_gap(other_chart);
  Task& task = survey_.tasks.emplace_back(Task{.kind = kind, .files = {facts.file}});
  task.has_variables = kind != Content::values && facts.has_variables;
  task.installation = {{facts.file},
                       kind == Content::values   ? "values"
                       : kind == Content::config ? "tempo.yaml"
                                                 : "overrides"};
}

Survey Surveyor::run() {
  for (FoundRelease& release : releases_in(facts_, files_)) add_release(std::move(release));
  for (const FileFacts& file : facts_)
    for (const Container& container : file.containers) add_container(container, container.place);
  // An overlay replaces the tempo.yaml of a container in its base.
  for (const FileFacts& file : facts_)
    for (const Entry& entry : file.entries)
      if (const Container* reader = readers_.find(entry.name(), entry.place);
          reader != nullptr && !used_entries_.contains(&entry))
        add_container(*reader, entry.place);
  for (const FileFacts& file : facts_) {
    add_lone_file(file);
    for (const TempoInstallation& resource : file.resources)
      if (!used_objects_.contains({file.file, resource.place.line}))
        survey_.installations.push_back(resource);
  }
  return std::move(survey_);
}

// `names` has those of the sources of Tempo's charts.
void add_linking_names(const ReleaseReference& release, std::set<std::string_view>& names) {
  const auto directory = directory_of(release.place.file);
  if (release.is_chart) names.insert(name_of(directory.substr(0, directory.size() - 1)));
  if (!is_in_table(base_name(release.chart.name)) && !says_tempo(release.name + release.source) &&
      (release.source.empty() || !names.contains(release.source)))
    return;
  if (release.tool == "Flux") names.insert(release.name);
  for (const LayerReference& layer : release.layers)
    if (const auto object = directory_of(layer.name); layer.by == LayerReference::By::entry)
      names.insert(name_of(object.substr(0, object.size() - 1)));
}

}  // namespace

Survey survey(std::span<const FileFacts> facts, std::span<const std::string_view> files) {
  return Surveyor(facts, files).run();
}

std::vector<std::string> linking_names(std::span<const FileFacts> facts) {
  std::set<std::string_view> names;
  for (const FileFacts& file : facts)
    for (const ChartSource& source : file.sources)
      if (is_in_table(base_name(source.chart.name))) names.insert(source.name);
  for (const FileFacts& file : facts) {
    for (const ReleaseReference& release : file.releases) add_linking_names(release, names);
    for (const Container& container : file.containers)
      for (const Mount& mount : container.mounts)
        if (source_of(mount, container.config_path)) names.insert(name_of(mount.object));
  }
  std::erase_if(names, [](std::string_view name) { return name.empty() || says_tempo(name); });
  return {names.begin(), names.end()};
}

}  // namespace tempo_admission::discovery
