// Follows the references of releases to their charts and values.
#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/local_charts.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/helm/charts.hpp"

namespace tempo_admission::discovery {
namespace {

using By = LayerReference::By;

bool is_patch(const ReleaseReference& reference) {
  return reference.chart.name.empty() && reference.source.empty() && reference.directory.empty();
}

bool has_values_for(const FileFacts& facts, const std::string& subchart) {
  if (subchart.empty()) return facts.content == Content::values || facts.may_be_values;
  return std::ranges::count(facts.keys, subchart.substr(0, subchart.find('.'))) > 0;
}

// Whether the release's chart is a path with a variable that may lead to this directory, and it has
// values that are not in the chart.
bool may_add_values_to(std::string_view directory, const ReleaseReference& release) {
  const auto open = release.directory.find_first_of("${");
  if (open == std::string::npos || !release.chart.repository.empty()) return false;
  const auto is_outside = [](const LayerReference& layer) {
    return layer.by != By::chart_file || has_any_word(layer.name, {".."});
  };
  return directory.find(normalize_path(release.directory.substr(0, open))) != directory.npos &&
         std::ranges::any_of(release.layers, is_outside);
}

// A release with its chart, before its layers are looked for.
struct Declared {
  const ReleaseReference* own = nullptr;
  const Scope* scope = nullptr;
  const ReleaseReference* chart = nullptr;  // in the repository, whose values come first
  std::string chart_file = {};              // the Chart.yaml of any chart in the repository
};

class Resolver {
 public:
  Resolver(const Scopes& scopes, Repository& repository, std::set<std::string>& used)
      : scopes_(scopes),
        unbuilt_(scopes.all().back()),
        repository_(repository),
        charts_(find_local_charts(repository)),
        used_(used) {}

  std::vector<InstallationDraft> run() {
    if (std::ranges::any_of(repository_.facts, &FileFacts::has_post_build))
      undeployed_ = std::make_shared<const Variables>(Variables{.has_braces = true});
    note_named_entries();
    scopes_.for_each(&Declarations::releases,
                     [this](auto& one, auto& scope) { declare(one, scope); });
    for (const Declared& declared : declared_) add_release(declared);
    scopes_.for_each(&Declarations::releases, [this](auto& one, auto& scope) {
      if (is_patch(one)) add_patch(one, scope);
    });
    scopes_.for_each(&Declarations::config_objects,
                     [this](auto& one, auto& scope) { add_unused_values(one, scope); });
    for (const FileFacts& facts : repository_.facts) add_environment(facts);
    add_charts_alone();
    for (InstallationDraft& one : found_) note_possible_installers(one.installation);
    for (const FileFacts& facts : repository_.facts) add_sibling(facts);
    return std::move(found_);
  }

 private:
  void note_named_entries() {
    for (const FileFacts& facts : repository_.facts)
      for (const ReleaseReference& release : facts.declared.releases)
        for (const LayerReference& layer : release.layers) named_entries_.insert(layer.name);
  }

  // Patches find the release later by its name, and unused values by the objects that it names.
  void add_release(const Declared& declared) {
    const ReleaseReference& own = *declared.own;
    found_.push_back(resolve(declared, own.origin));
    by_name_.add(own.name, own.origin.place, declared);
    if (declared.scope != &unbuilt_) return;
    for (const LayerReference& layer : own.layers) {
      if (layer.by != By::entry) continue;
      const std::string object = layer.name.substr(0, layer.name.rfind('/'));
      by_store_.add(object, own.origin.place, declared);
    }
  }

  // An umbrella chart may have both of Tempo's charts.
  void declare(const ReleaseReference& reference, const Scope& scope) {
    if (is_patch(reference) && reference.tool == Tool::k3s)
      chart_configs_.add(reference.name, reference.origin.place, reference);
    if (reference.is_chart || is_patch(reference)) return;
    const auto chart_file = find_chart_file(reference, repository_.names);
    const auto charts = charts_.find(directory_of(chart_file));
    if (chart_file.empty() || charts == charts_.end())
      return declared_.push_back({&reference, &scope, nullptr, chart_file});
    for (const ReleaseReference& chart : charts->second) {
      installed_.insert(&chart);
      declared_.push_back({&reference, &scope, &chart, chart_file});
    }
  }

  helm::ChartVersion chart_of(const ReleaseReference& reference, const Scope& scope,
                              std::vector<Gap>& gaps) const {
    Origin from = reference.origin;
    if (!reference.source_namespace.empty()) from.place.namespace_name = reference.source_namespace;
    if (const ChartSource* source = scopes_.source(reference.source, from, scope)) {
      append(gaps, source->origin.gaps);
      return source->chart;
    }
    helm::ChartVersion chart = resolve_locked_version(reference, repository_, gaps);
    if (const ChartSource* address = scopes_.source(reference.repository, from, scope))
      chart.repository = address->chart.repository;
    return chart;
  }

  [[nodiscard]] ChartRecipe recipe_of(const Declared& declared) const {
    const ReleaseReference& own = *declared.own;
    const auto here = directory_of(own.origin.place.file);
    if (own.is_chart)
      return {own.origin.place, {}, repository_.find_first_file(here, {"Chart.yaml"})};
    std::vector<Gap> known;  // choose_chart() adds them
    ChartRecipe recipe{
        own.origin.place, chart_of(own, *declared.scope, known), declared.chart_file,
        own.release_name.empty() ? own.name : own.release_name,
        own.target_namespace.empty() ? own.origin.place.namespace_name : own.target_namespace};
    if (own.chart.name.ends_with(".tgz"))
      recipe.chart_file = find_file({By::any_file, own.chart.name}, own.origin.place.file);
    else if (own.tool == Tool::kustomize && own.chart.repository.empty())
      recipe.chart_file = repository_.names.from(here, "charts/" + own.chart.name + "/Chart.yaml");
    return recipe;
  }

  void choose_chart(const Declared& declared, InstallationDraft& found) const {
    const ReleaseReference& reference = declared.chart ? *declared.chart : *declared.own;
    Release& release = *found.installation.release;
    release.chart = chart_of(reference, *declared.scope, found.installation.gaps);
    release.subchart = reference.subchart;
    release.conditions = {reference.condition};
    resolve_lgtm_subchart(release);
    const bool is_own_chart = !declared.chart_file.empty() && declared.chart == nullptr;
    const bool is_bitnamis = helm::base_name(release.chart.name) == "grafana-tempo";
    found.installation.needs_rendering = is_own_chart || is_bitnamis;
    found.is_tempos = is_bitnamis || installs_tempo(release.chart.name);
    if (release.chart.name.empty() || is_own_chart) guess_chart(reference, found);
  }

  // Anybody may choose the name of a directory or an object, so "tempo" does not say which of
  // Tempo's charts it is.
  static void guess_chart(const ReleaseReference& reference, InstallationDraft& found) {
    Release& release = *found.installation.release;
    const auto name = reference.source + reference.directory;
    release.is_chart_unknown = !says_tempo(name + ' ' + reference.name);
    release.chart = {};
    release.chart_directory = reference.directory;
    if (release.is_chart_unknown) release.chart.name = name.empty() ? reference.name : name;
    found.is_tempos =
        !reference.layers.empty() && (installs_tempo(reference.name) || installs_tempo(name));
  }

  // Flux puts a target namespace before the name. Whoever installs a Chart.yaml names its release.
  static std::string name_in_helm(const ReleaseReference& own) {
    if (own.is_chart) return {};
    if (!own.release_name.empty()) return own.release_name;
    const bool has_prefix = own.tool == Tool::flux && !own.target_namespace.empty();
    return has_prefix ? own.target_namespace + '-' + own.name : own.name;
  }

  // `origin` is where the names of objects are looked up from.
  InstallationDraft resolve(const Declared& declared, const Origin& origin) {
    const ReleaseReference& own = *declared.own;
    InstallationDraft found{{.place = origin.changed_at.value_or(origin.place),
                             .tool = own.tool,
                             .name = own.name,
                             .release = Release(),
                             .recipe = recipe_of(declared),
                             .build = own.origin.build},
                            declared.scope};
    choose_chart(declared, found);
    found.installation.release->name = name_in_helm(own);
    if (declared.chart) add_layers(*declared.chart, {}, origin, found);
    add_layers(own, declared.chart_file, origin, found);
    const ReleaseReference* config =
        own.tool == Tool::k3s ? chart_configs_.find(own.name, origin.place) : nullptr;
    if (config != nullptr && config != &own) {
      installed_.insert(config);
      add_layers(*config, {}, origin, found);
    }
    const Installation& installation = found.installation;
    if (found.is_tempos && !installation.needs_rendering) note_directories(installation, own);
    return found;
  }

  void note_directories(const Installation& installation, const ReleaseReference& own) {
    for (const Layer& layer : installation.release->layers) {
      if (layer.address.document || layer.text) continue;
      const std::string directory(directory_of(layer.address.file));
      by_directory_.try_emplace(directory, *installation.release);
      if (own.is_chart || !installation.gaps.empty()) with_unknown_readers_.insert(directory);
    }
  }

  [[nodiscard]] std::string find_file(const LayerReference& layer,
                                      std::string_view from_file) const {
    if (from_file.empty()) return {};
    const auto here = directory_of(from_file);
    if (!layer.within.empty())
      if (auto file = find_file({layer.by, layer.within + layer.name}, from_file); !file.empty())
        return file;
    auto file = layer.by == By::repository_file ? "" : repository_.names.from(here, layer.name);
    const bool may_be_from_root = layer.by == By::repository_file || layer.by == By::any_file;
    return file.empty() && may_be_from_root ? repository_.names.resolve_from_root(here, layer.name)
                                            : file;
  }

  void add_layers(const ReleaseReference& reference, std::string_view chart_file,
                  const Origin& origin, InstallationDraft& found) {
    if (reference.has_tempo_values) found.is_tempos = true;
    const std::string& subchart = found.installation.release->subchart;
    for (Gap gap : reference.origin.gaps) {
      gap.only_value = relative_to_subchart(gap.only_value, subchart);
      found.installation.gaps.push_back(std::move(gap));
    }
    for (const LayerReference& named : reference.layers) {
      Layer layer = named.layer;
      bool is_there = true;
      if (named.by == By::content) {
        if (reference.tool == Tool::flux) layer.variables = variables_of(reference.origin);
        found.installation.release->layers.push_back(std::move(layer));
      } else if (named.by == By::entry) {
        const auto slash = named.name.rfind('/');
        const ConfigObject* store =
            scopes_.store(named.name.substr(0, slash), origin, *found.scope);
        is_there = store &&
                   add_entry(*store, find_entry(store, named.name.substr(slash + 1)), layer, found);
      } else {
        is_there = add_file(
            find_file(named, named.by == By::chart_file ? chart_file : reference.origin.place.file),
            layer, found);
      }
      // Even an optional object that is not in the repository may be in the cluster.
      if (!is_there && !named.is_optional)
        found.installation.gaps.push_back(
            {.place = reference.origin.place,
             .reason = "its values " + in_quotes(named.name) +
                       " are not among the files; the others are judged",
             .only_value =
                 relative_to_subchart(value_path_of_parameter(named.layer.parameter), subchart)});
    }
  }

  bool add_file(const std::string& file, Layer layer, InstallationDraft& found) {
    if (file.empty()) return false;
    Release& release = *found.installation.release;
    layer.address = {file};
    release.layers.push_back(std::move(layer));
    used_.insert(file);
    const bool is_chart_known = !release.chart.name.empty() && !release.is_chart_unknown;
    if (!is_chart_known && repository_.facts_of(file).content == Content::values)
      found.is_tempos = true;
    return true;
  }

  bool add_entry(const ConfigObject& store, const Entry* entry, Layer layer,
                 InstallationDraft& found) {
    if (entry == nullptr) return false;
    Installation& installation = found.installation;
    used_entries_.insert(entry);
    named_entries_.insert(store.name + '/' + entry->key);
    if (entry->has_tempo_values) found.is_tempos = true;
    append(installation.gaps, store.origin.gaps);
    if (store.origin.changed_at && found.scope->root) installation.place = *store.origin.changed_at;
    Layer own = entry->layer;
    own.parameter = std::move(layer.parameter);
    own.typing = layer.typing;
    own.variables = variables_of(store.origin);
    if (!entry->generated_from.empty())
      return add_file(repository_.source_of(*entry), std::move(own), found);
    installation.release->layers.push_back(std::move(own));
    return true;
  }

  // It may be for any release of its name, and other patches may come with it.
  void add_patch(const ReleaseReference& patch, const Scope& scope) {
    if (installed_.contains(&patch) || (patch.layers.empty() && patch.chart.version.empty()))
      return;
    const Declared* base =
        patch.name.empty() ? nullptr : by_name_.find(patch.name, patch.origin.place);
    InstallationDraft& found =
        found_.emplace_back(resolve(base ? *base : Declared{&patch, &scope}, patch.origin));
    found.installation.gaps.push_back(
        {patch.origin.place, base
                                 ? "no kustomization applies this patch; it is judged as if one did"
                                 : "the release that this patch changes is not among the files"});
    if (base == nullptr) return;
    if (!patch.chart.version.empty())
      found.installation.recipe->chart.version = found.installation.release->chart.version =
          patch.chart.version;
    add_layers(patch, {}, patch.origin, found);
  }

  // Without kustomize, each cluster's directory may have its own ConfigMap for one release.
  void add_variant(const ConfigObject& store) {
    const auto is_used = [this](const Entry& entry) { return used_entries_.contains(&entry); };
    const Declared* base = by_store_.find(store.name, store.origin.place);
    if (base != nullptr && std::ranges::none_of(store.entries, is_used)) {
      InstallationDraft found = resolve(*base, store.origin);
      if (std::ranges::any_of(store.entries, is_used)) found_.push_back(std::move(found));
    }
  }

  void add_unused_values(const ConfigObject& store, const Scope& scope) {
    if (!scope.root) add_variant(store);
    for (const Entry& entry : store.entries) {
      // An overlay has replaced these values, or has taken them from its release.
      const bool is_dropped = scope.root && named_entries_.contains(store.name + '/' + entry.key);
      if (is_dropped) used_.insert(repository_.source_of(entry));
      const bool are_values = entry.key == "values.yaml" || entry.has_tempo_values;
      if (used_entries_.contains(&entry) || is_dropped || !are_values ||
          !entry.generated_from.empty())
        continue;
      InstallationDraft found{{.place = store.origin.place,
                               .tool = Tool::values,
                               .name = std::string(name_of(store.name)),
                               .release = Release()},
                              &scope,
                              false};
      add_entry(store, &entry, {}, found);
      found_.push_back(std::move(found));
    }
  }

  // A file below a chart that has values for its Tempo is deployed with the chart's values.yaml.
  void add_environment(const FileFacts& values) {
    auto directory = directory_of(values.file);
    while (!directory.empty() && repository_.find_first_file(directory, {"Chart.yaml"}).empty())
      directory = parent_of(directory);
    const auto charts = charts_.find(directory);
    if (charts == charts_.end() || used_.contains(values.file) || values.is_compose ||
        values.file.substr(directory.size()) == "values.yaml")
      return;
    for (const ReleaseReference& chart : charts->second) {
      if (!has_values_for(values, chart.subchart)) continue;
      if (!has_any_word(values.file.substr(directory.size()), {"ci/", "test/", "tests/"}))
        overridden_.insert(&chart);
      add_file(values.file, {}, found_.emplace_back(resolve({&chart, &unbuilt_}, {{values.file}})));
    }
  }

  // values.yaml is deployed as it is if only tests override it, or if the file of an environment
  // leaves Tempo alone.
  void add_charts_alone() {
    for (const auto& [directory, charts] : charts_) {
      const auto has_other =
          std::ranges::any_of(repository_.names.below(directory + "values"), [&](auto file) {
            return !is_listed(name_of(file), "values.yaml values.schema.json") &&
                   !used_.contains(std::string(file));
          });
      for (const ReleaseReference& chart : charts)
        if (!installed_.contains(&chart) && (has_other || !overridden_.contains(&chart)))
          found_.push_back(resolve({&chart, &unbuilt_}, chart.origin));
    }
  }

  // An ApplicationSet or a loop may install a chart that nothing names, with more values.
  void note_possible_installers(Installation& one) const {
    if (one.tool != Tool::umbrella_chart && one.tool != Tool::chart) return;
    for (const Declared& declared : declared_)
      if (one.recipe && may_add_values_to(directory_of(one.recipe->chart_file), *declared.own))
        one.gaps.push_back({declared.own->origin.place,
                            "may install this chart with more values, which are not followed"});
  }

  void add_sibling(const FileFacts& values) {
    const auto beside = by_directory_.find(directory_of(values.file));
    if (beside == by_directory_.end() || used_.contains(values.file)) return;
    Release release = beside->second;
    // Only tempo-tenants has this key, so the file is not for a Tempo beside it.
    if (is_one_of("tenantsByName", values.keys) &&
        helm::base_name(release.chart.name) != helm::tenants_chart)
      return;
    if (values.is_compose || !(has_values_for(values, release.subchart) ||
                               (release.subchart.empty() && has_values_for(values, "tempo"))))
      return;
    const Value* written = repository_.documents.find({values.file});
    if (written != nullptr && release.subchart.empty() &&
        helm::fits_other_chart(*written, helm::base_name(release.chart.name)))
      return;
    release.layers.clear();
    InstallationDraft found{
        {.place = {values.file},
         .tool = Tool::values,
         .name = std::string(name_of(values.file)),
         .release = std::move(release),
         .gaps = {{{values.file},
                   "no Helm release refers to this file; it is judged with the chart of "
                   "the other values in its directory"}}},
        &unbuilt_};
    found.installation.gaps.front().is_unused_values_file =
        !with_unknown_readers_.contains(beside->first);
    add_file(values.file, {}, found_.emplace_back(std::move(found)));
  }

  [[nodiscard]] std::shared_ptr<const Variables> variables_of(const Origin& origin) const {
    return origin.variables ? origin.variables : undeployed_;
  }

  const Scopes& scopes_;
  const Scope& unbuilt_;
  Repository& repository_;
  LocalCharts charts_;
  std::set<std::string>& used_;
  std::shared_ptr<const Variables> undeployed_;  // for what Flux deploys in a way that is not seen
  std::deque<Declared> declared_;
  Nearest<const Declared> by_name_;
  Nearest<const Declared> by_store_;               // that has values for it
  Nearest<const ReleaseReference> chart_configs_;  // of k3s
  std::set<const ReleaseReference*> installed_;    // charts, and the HelmChartConfigs of releases
  std::set<const ReleaseReference*> overridden_;   // charts, by the file of an environment
  std::set<const Entry*> used_entries_;
  std::set<std::string> named_entries_;  // by any release or patch, as it is written
  std::map<std::string, Release, std::less<>> by_directory_;  // of their values files
  // Of those directories, the ones whose releases may read more files than the known ones.
  std::set<std::string> with_unknown_readers_;
  std::vector<InstallationDraft> found_;
};

}  // namespace

std::vector<InstallationDraft> find_release_installations(const Scopes& scopes,
                                                          Repository& repository,
                                                          std::set<std::string>& used) {
  return Resolver(scopes, repository, used).run();
}

}  // namespace tempo_admission::discovery
