#include "discovery/releases.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "discovery/helm_names.hpp"
#include "discovery/nearest.hpp"

namespace tempo_admission::discovery {
namespace {

using By = LayerReference::By;

bool is_patch(const ReleaseReference& reference) {
  return reference.chart.name.empty() && reference.source.empty() && reference.directory.empty();
}

// A release with its chart, before its layers are looked for.
struct Declared {
  const ReleaseReference* own = nullptr;
  const ReleaseReference* chart = nullptr;  // in the repository, whose values come first
  std::string chart_file = {};              // the Chart.yaml of any chart in the repository
};

class Resolver {
 public:
  Resolver(std::span<const FileFacts> facts, const FileNames& files);
  std::vector<FoundRelease> run();

 private:
  void declare(const ReleaseReference& reference, std::vector<Declared>& all);
  [[nodiscard]] std::vector<Declared> declarations();
  // Names of objects mean what they mean at `place`.
  FoundRelease resolve(const Declared& declared, const Place& place);
  void choose_chart(const Declared& declared, FoundRelease& found) const;
  void add_layers(const ReleaseReference& reference, std::string_view chart_file,
                  const Place& place, FoundRelease& found);
  [[nodiscard]] std::string find_file(By by, const std::string& name,
                                      std::string_view from_file) const;
  void add_file(const std::string& file, Layer layer, FoundRelease& found);
  bool add_entry(const Entry& entry, const std::string& parameter, FoundRelease& found);
  void add_patch(const ReleaseReference& patch);
  void add_overlay(const Entry& entry);
  void add_overlay(const FileFacts& values);

  std::span<const FileFacts> facts_;
  const FileNames& files_;
  std::set<std::string_view> tempo_values_;                          // files
  std::multimap<std::string_view, const ReleaseReference*> charts_;  // by directory
  Nearest<ChartSource> sources_;
  Nearest<Entry> entries_;
  Nearest<Declared> by_name_;
  Nearest<Declared> by_object_;  // that has values for it
  std::set<const ReleaseReference*> installed_charts_;
  std::set<const Entry*> used_entries_;
  std::set<std::string> used_files_;
  std::vector<FoundRelease> found_;
};

Resolver::Resolver(std::span<const FileFacts> facts, const FileNames& files)
    : facts_(facts), files_(files) {
  for (const FileFacts& file : facts) {
    if (file.content == Content::values) tempo_values_.insert(file.file);
    for (const ChartSource& source : file.sources)
      if (!source.name.empty()) sources_.add(source.name, source.place, source);
    for (const Entry& entry : file.entries) entries_.add(entry.name(), entry.place, entry);
    for (const ReleaseReference& release : file.releases)
      if (release.is_chart) charts_.emplace(directory_of(file.file), &release);
  }
}

// An umbrella chart may have both of Tempo's charts.
void Resolver::declare(const ReleaseReference& reference, std::vector<Declared>& all) {
  std::string chart_file;
  if (!reference.directory.empty()) {
    const auto here = directory_of(reference.place.file);
    const auto path = reference.directory + "/Chart.yaml";
    if (reference.directory.starts_with('.')) chart_file = files_.from(here, path);
    if (chart_file.empty()) chart_file = files_.from_root(here, path);
  }
  const auto [first, end] = charts_.equal_range(directory_of(chart_file));
  if (chart_file.empty() || first == end) return all.push_back({&reference, nullptr, chart_file});
  for (auto chart = first; chart != end; ++chart) {
    installed_charts_.insert(chart->second);
    all.push_back({&reference, chart->second, chart_file});
  }
}

std::vector<Declared> Resolver::declarations() {
  std::vector<Declared> all;
  for (const FileFacts& file : facts_)
    for (const ReleaseReference& reference : file.releases)
      if (!reference.is_chart && !is_patch(reference)) declare(reference, all);
  for (const auto& [directory, chart] : charts_)
    if (!installed_charts_.contains(chart)) all.push_back({chart});
  return all;
}

// Anybody may choose the name of a directory or an object, so "tempo" does not say which of Tempo's
// charts it is.
void Resolver::choose_chart(const Declared& declared, FoundRelease& found) const {
  const ReleaseReference& reference = declared.chart ? *declared.chart : *declared.own;
  Release& release = found.release;
  const ChartSource* source = sources_.find(reference.source, reference.place);
  release.chart = source != nullptr ? source->chart : reference.chart;
  release.subchart = reference.subchart;
  const bool is_own_chart = !declared.chart_file.empty() && declared.chart == nullptr;
  const bool is_bitnamis = base_name(release.chart.name) == "grafana-tempo";
  found.needs_rendering = is_own_chart || is_bitnamis;
  if (!release.chart.name.empty() && !is_own_chart) {
    found.is_tempos = is_bitnamis || is_in_table(base_name(release.chart.name));
    return;
  }
  const auto name = reference.source + reference.directory;
  release.is_chart_unknown = !says_tempo(name + ' ' + reference.name);
  release.chart = {release.is_chart_unknown ? (name.empty() ? reference.name : name) : "", {}};
  found.is_tempos =
      !reference.layers.empty() && (is_in_table(reference.name) || is_in_table(base_name(name)));
}

FoundRelease Resolver::resolve(const Declared& declared, const Place& place) {
  FoundRelease found{.tool = declared.own->tool, .place = place, .name = declared.own->name};
  choose_chart(declared, found);
  if (declared.chart) add_layers(*declared.chart, {}, place, found);
  add_layers(*declared.own, declared.chart_file, place, found);
  if (!declared.own->is_complete || !found.missing.empty()) found.release.is_complete = false;
  if (!declared.own->is_complete && declared.own->layers.empty()) found.needs_rendering = true;
  return found;
}

std::string Resolver::find_file(By by, const std::string& name, std::string_view from_file) const {
  if (by == By::entry || from_file.empty()) return {};
  const auto here = directory_of(from_file);
  auto file = by == By::repository_file ? "" : files_.from(here, name);
  const bool may_be_from_root = by == By::repository_file || by == By::any_file;
  return file.empty() && may_be_from_root ? files_.from_root(here, name) : file;
}

void Resolver::add_layers(const ReleaseReference& reference, std::string_view chart_file,
                          const Place& place, FoundRelease& found) {
  if (reference.has_tempo_values) found.is_tempos = true;
  for (const auto& [by, name, layer, is_optional] : reference.layers) {
    const auto known_layers = found.release.layers.size();
    if (by == By::content) {
      found.release.layers.push_back(layer);
      continue;
    }
    const auto file = find_file(by, name, by == By::chart_file ? chart_file : reference.place.file);
    const Entry* entry = by == By::entry ? entries_.find(name, place) : nullptr;
    if (!file.empty())
      add_file(file, layer, found);
    else if (!(entry && add_entry(*entry, layer.parameter, found)) && !is_optional)
      found.missing.push_back(name);
    // An object that is not in the repository may still be in the cluster, and set values there.
    if (by == By::entry && found.release.layers.size() == known_layers)
      found.release.is_complete = false;
  }
}

void Resolver::add_file(const std::string& file, Layer layer, FoundRelease& found) {
  layer.file = file;
  layer.may_be_template = has_template_ending(file);
  found.release.layers.push_back(std::move(layer));
  used_files_.insert(file);
  const bool is_chart_known = !found.release.chart.name.empty() && !found.release.is_chart_unknown;
  if (!is_chart_known && tempo_values_.contains(file)) found.is_tempos = true;
}

// Returns false if its file is missing.
bool Resolver::add_entry(const Entry& entry, const std::string& parameter, FoundRelease& found) {
  used_entries_.insert(&entry);
  if (entry.has_tempo_values) found.is_tempos = true;
  if (entry.generated_from.empty()) {
    found.release.layers.emplace_back(entry.layer).parameter = parameter;
    return true;
  }
  const auto file = files_.from(directory_of(entry.place.file), entry.generated_from);
  if (!file.empty() && parameter.empty()) add_file(file, {}, found);
  return !file.empty();
}

void Resolver::add_patch(const ReleaseReference& patch) {
  const Declared* base = by_name_.find(patch.name, patch.place);
  if (base == nullptr) return found_.push_back(resolve({&patch}, patch.place));
  if (patch.layers.empty() && patch.chart.version.empty()) return;
  FoundRelease& found = found_.emplace_back(resolve(*base, patch.place));
  if (!patch.chart.version.empty()) found.release.chart.version = patch.chart.version;
  add_layers(patch, {}, patch.place, found);
}

// A key of another name is one that a patch adds to the release.
void Resolver::add_overlay(const Entry& entry) {
  if (used_entries_.contains(&entry)) return;
  const Declared* base = by_object_.find(entry.object, entry.place);
  const bool is_called_values = entry.key.find("values") != std::string::npos;
  if (base != nullptr) {
    FoundRelease found = resolve(*base, entry.place);
    if (used_entries_.contains(&entry) || (is_called_values && add_entry(entry, {}, found)))
      found_.push_back(std::move(found));
  } else if (entry.key == "values.yaml" && entry.generated_from.empty()) {
    const std::string name(name_of(entry.object));
    add_entry(entry, {}, found_.emplace_back(FoundRelease{"values", entry.place, name}));
  }
}

// The file is beside the Chart.yaml or in a directory beside it, and has values for the subchart.
void Resolver::add_overlay(const FileFacts& values) {
  if (used_files_.contains(values.file)) return;
  auto directory = directory_of(values.file);
  if (!charts_.contains(directory))
    directory = directory_of(directory.substr(0, directory.size() - 1));
  const auto [first, end] = charts_.equal_range(directory);
  for (auto at = first; at != end; ++at) {
    const ReleaseReference& chart = *at->second;
    const bool is_for_chart = chart.subchart.empty()
                                  ? values.content == Content::values
                                  : std::ranges::count(values.keys, chart.subchart) > 0;
    if (is_for_chart && values.containers.empty())
      add_file(values.file, {}, found_.emplace_back(resolve({&chart}, {values.file})));
  }
}

std::vector<FoundRelease> Resolver::run() {
  const std::vector<Declared> all = declarations();
  for (const Declared& declared : all) {
    const ReleaseReference& own = *declared.own;
    found_.push_back(resolve(declared, own.place));
    if (own.tool == "Flux") by_name_.add(own.name, own.place, declared);
    for (const LayerReference& layer : own.layers)
      if (layer.by == By::entry)
        by_object_.add(layer.name.substr(0, layer.name.rfind('/')), own.place, declared);
  }
  for (const FileFacts& file : facts_)
    for (const ReleaseReference& reference : file.releases)
      if (is_patch(reference)) add_patch(reference);
  for (const FileFacts& file : facts_) {
    for (const Entry& entry : file.entries) add_overlay(entry);
    add_overlay(file);
  }
  return std::move(found_);
}

}  // namespace

std::vector<FoundRelease> releases_in(std::span<const FileFacts> facts, const FileNames& files) {
  return Resolver(facts, files).run();
}

}  // namespace tempo_admission::discovery
