// Builds installations from Helm releases, by resolving the references to their charts and values.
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

using By = ValuesLayerReference::By;

bool is_patch(const ReleaseReference& reference) {
  return reference.chart.name.empty() && reference.source.empty() && reference.directory.empty();
}

bool has_values_for(const FileFacts& facts, const std::string& subchart) {
  if (subchart.empty()) return facts.content == Content::values || facts.may_be_values;
  return std::ranges::count(facts.keys, subchart.substr(0, subchart.find('.'))) > 0;
}

// Returns whether the release may install the local chart in `directory` with extra values. That is
// the case if its chart path, such as "apps/{{name}}", could expand to `directory`, and it has
// values from outside the chart.
bool may_install_chart_with_extra_values(std::string_view directory,
                                         const ReleaseReference& release) {
  const auto variable_start = release.directory.find_first_of("${");
  if (variable_start == std::string::npos || !release.chart.repository.empty()) return false;
  const auto is_outside = [](const ValuesLayerReference& layer) {
    return layer.by != By::chart_file || has_any_word(layer.name, {".."});
  };
  return directory.find(normalize_path(release.directory.substr(0, variable_start))) !=
             directory.npos &&
         std::ranges::any_of(release.layers, is_outside);
}

// A release and its chart, before its layers of values are resolved.
struct DeclaredRelease {
  const ReleaseReference* reference = nullptr;
  const DeploymentScope* scope = nullptr;
  const ReleaseReference* chart = nullptr;  // the local chart's declaration of Tempo, if any
  std::string chart_file = {};              // the Chart.yaml, if the chart is local
};

class ReleaseResolver {
 public:
  ReleaseResolver(const DeploymentScopes& scopes, Repository& repository,
                  std::set<std::string>& used_files)
      : scopes_(scopes),
        unbuilt_scope_(scopes.all().back()),
        repository_(repository),
        charts_(find_local_charts(repository)),
        used_files_(used_files) {}

  std::vector<InstallationDraft> run() {
    if (std::ranges::any_of(repository_.facts, &FileFacts::has_post_build))
      unknown_flux_variables_ = std::make_shared<const Variables>(Variables{.has_braces = true});
    record_referenced_values_names();
    scopes_.for_each(&Declarations::releases, [this](auto& reference, auto& scope) {
      record_declared_release(reference, scope);
    });
    for (const DeclaredRelease& declared : declared_releases_) add_release(declared);
    scopes_.for_each(&Declarations::releases, [this](auto& reference, auto& scope) {
      if (is_patch(reference)) add_draft_for_unapplied_patch(reference, scope);
    });
    scopes_.for_each(&Declarations::config_objects, [this](auto& config_object, auto& scope) {
      add_drafts_for_unreferenced_values(config_object, scope);
    });
    for (const FileFacts& facts : repository_.facts) add_draft_for_environment_values_file(facts);
    add_charts_with_default_values();
    for (InstallationDraft& draft : drafts_)
      mark_partial_if_installed_with_extra_values(draft.installation);
    for (const FileFacts& facts : repository_.facts)
      add_draft_for_unreferenced_sibling_values(facts);
    return std::move(drafts_);
  }

 private:
  void record_referenced_values_names() {
    for (const FileFacts& facts : repository_.facts)
      for (const ReleaseReference& release : facts.declared.releases)
        for (const ValuesLayerReference& layer : release.layers)
          referenced_entries_.insert(layer.name);
  }

  // Builds the release's draft, and indexes the release twice. The index by name lets patches find
  // it. The index by its ConfigMaps and Secrets lets other clusters' versions of those objects find
  // it.
  void add_release(const DeclaredRelease& declared) {
    const ReleaseReference& reference = *declared.reference;
    drafts_.push_back(build_draft(declared, reference.origin));
    by_name_.add(reference.name, reference.origin.place, declared);
    if (declared.scope != &unbuilt_scope_) return;
    for (const ValuesLayerReference& layer : reference.layers) {
      if (layer.by != By::entry) continue;
      const std::string object = layer.name.substr(0, layer.name.rfind('/'));
      by_config_object_.add(object, reference.origin.place, declared);
    }
  }

  // Records the release once for each Tempo chart that it installs. An umbrella chart may contain
  // both of Tempo's charts.
  void record_declared_release(const ReleaseReference& reference, const DeploymentScope& scope) {
    if (is_patch(reference) && reference.tool == Tool::k3s)
      chart_configs_.add(reference.name, reference.origin.place, reference);
    if (reference.is_chart || is_patch(reference)) return;
    const auto chart_file = find_chart_file(reference, repository_.names);
    const auto charts = charts_.find(directory_of(chart_file));
    if (chart_file.empty() || charts == charts_.end())
      return declared_releases_.push_back({&reference, &scope, nullptr, chart_file});
    for (const ReleaseReference& chart : charts->second) {
      installed_.insert(&chart);
      declared_releases_.push_back({&reference, &scope, &chart, chart_file});
    }
  }

  helm::ChartVersion resolve_chart(const ReleaseReference& reference, const DeploymentScope& scope,
                                   std::vector<Gap>& gaps) const {
    Origin origin = reference.origin;
    if (!reference.source_namespace.empty())
      origin.place.namespace_name = reference.source_namespace;
    if (const ChartSource* source = scopes_.find_chart_source(reference.source, origin, scope)) {
      append(gaps, source->origin.gaps);
      return source->chart;
    }
    helm::ChartVersion chart = resolve_locked_version(reference, repository_, gaps);
    if (const ChartSource* repository_source =
            scopes_.find_chart_source(reference.repository, origin, scope))
      chart.repository = repository_source->chart.repository;
    return chart;
  }

  [[nodiscard]] HelmTemplateRecipe build_helm_template_recipe(
      const DeclaredRelease& declared) const {
    const ReleaseReference& reference = *declared.reference;
    const auto directory = directory_of(reference.origin.place.file);
    if (reference.is_chart)
      return {reference.origin.place, {}, repository_.find_first_file(directory, {"Chart.yaml"})};
    std::vector<Gap> ignored_gaps;  // choose_chart() reports the same problems
    HelmTemplateRecipe recipe{
        reference.origin.place, resolve_chart(reference, *declared.scope, ignored_gaps),
        declared.chart_file,
        reference.release_name.empty() ? reference.name : reference.release_name,
        reference.target_namespace.empty() ? reference.origin.place.namespace_name
                                           : reference.target_namespace};
    if (reference.chart.name.ends_with(".tgz"))
      recipe.chart_file =
          find_file({By::any_file, reference.chart.name}, reference.origin.place.file);
    else if (reference.tool == Tool::kustomize && reference.chart.repository.empty())
      recipe.chart_file =
          repository_.names.resolve(directory, "charts/" + reference.chart.name + "/Chart.yaml");
    return recipe;
  }

  void choose_chart(const DeclaredRelease& declared, InstallationDraft& draft) const {
    const ReleaseReference& reference = declared.chart ? *declared.chart : *declared.reference;
    Release& release = *draft.installation.release;
    release.chart = resolve_chart(reference, *declared.scope, draft.installation.gaps);
    release.subchart = reference.subchart;
    release.conditions = {reference.condition};
    resolve_lgtm_subchart(release);
    const bool is_local_chart = !declared.chart_file.empty() && declared.chart == nullptr;
    const bool is_bitnami_chart = helm::base_name(release.chart.name) == "grafana-tempo";
    draft.installation.needs_rendering = is_local_chart || is_bitnami_chart;
    draft.is_tempo = is_bitnami_chart || installs_tempo(release.chart.name);
    if (release.chart.name.empty() || is_local_chart) guess_chart(reference, draft);
  }

  // Handles a release whose chart is unknown. Users name directories and objects freely, so "tempo"
  // in a name suggests Tempo, but not which of its charts.
  static void guess_chart(const ReleaseReference& reference, InstallationDraft& draft) {
    Release& release = *draft.installation.release;
    const auto name = reference.source + reference.directory;
    release.is_chart_unknown = !says_tempo(name + ' ' + reference.name);
    release.chart = {};
    release.chart_directory = reference.directory;
    if (release.is_chart_unknown) release.chart.name = name.empty() ? reference.name : name;
    draft.is_tempo =
        !reference.layers.empty() && (installs_tempo(reference.name) || installs_tempo(name));
  }

  // Returns the release name that Helm uses. Flux prefixes it with the target namespace. Returns an
  // empty string for a Chart.yaml, because the name is chosen when the chart is installed.
  static std::string helm_release_name(const ReleaseReference& reference) {
    if (reference.is_chart) return {};
    if (!reference.release_name.empty()) return reference.release_name;
    const bool has_prefix = reference.tool == Tool::flux && !reference.target_namespace.empty();
    return has_prefix ? reference.target_namespace + '-' + reference.name : reference.name;
  }

  // Builds the draft for a release. ConfigMaps and Secrets are looked up relative to `origin`.
  InstallationDraft build_draft(const DeclaredRelease& declared, const Origin& origin) {
    const ReleaseReference& reference = *declared.reference;
    InstallationDraft draft{{.place = origin.changed_at.value_or(origin.place),
                             .tool = reference.tool,
                             .name = reference.name,
                             .release = Release(),
                             .recipe = build_helm_template_recipe(declared),
                             .build = reference.origin.build},
                            declared.scope};
    choose_chart(declared, draft);
    draft.installation.release->name = helm_release_name(reference);
    if (declared.chart) add_layers(*declared.chart, {}, origin, draft);
    add_layers(reference, declared.chart_file, origin, draft);
    const ReleaseReference* config =
        reference.tool == Tool::k3s ? chart_configs_.find(reference.name, origin.place) : nullptr;
    if (config != nullptr && config != &reference) {
      installed_.insert(config);
      add_layers(*config, {}, origin, draft);
    }
    const ReleaseReference& deciding =
        config != nullptr && !config->failure_policy.empty() ? *config : reference;
    if (deciding.failure_policy == "reinstall")
      draft.installation.reinstalled_by = deciding.origin.place;
    const Installation& installation = draft.installation;
    if (draft.is_tempo && !installation.needs_rendering)
      record_values_directories(installation, reference);
    return draft;
  }

  void record_values_directories(const Installation& installation,
                                 const ReleaseReference& reference) {
    for (const Layer& layer : installation.release->layers) {
      if (layer.address.document || layer.text) continue;
      const std::string directory(directory_of(layer.address.file));
      by_directory_.try_emplace(directory, *installation.release);
      if (reference.is_chart || !installation.gaps.empty())
        uncertain_directories_.insert(directory);
    }
  }

  [[nodiscard]] std::string find_file(const ValuesLayerReference& layer,
                                      std::string_view from_file) const {
    if (from_file.empty()) return {};
    const auto directory = directory_of(from_file);
    if (!layer.working_directory.empty())
      if (auto file = find_file({layer.by, layer.working_directory + layer.name}, from_file);
          !file.empty())
        return file;
    auto file =
        layer.by == By::repository_file ? "" : repository_.names.resolve(directory, layer.name);
    const bool may_be_from_root = layer.by == By::repository_file || layer.by == By::any_file;
    return file.empty() && may_be_from_root
               ? repository_.names.resolve_from_root(directory, layer.name)
               : file;
  }

  void add_layers(const ReleaseReference& reference, std::string_view chart_file,
                  const Origin& origin, InstallationDraft& draft) {
    if (reference.has_tempo_values) draft.is_tempo = true;
    const std::string& subchart = draft.installation.release->subchart;
    for (Gap gap : reference.origin.gaps) {
      gap.only_value = relative_to_subchart(gap.only_value, subchart);
      draft.installation.gaps.push_back(std::move(gap));
    }
    for (const ValuesLayerReference& layer_reference : reference.layers) {
      Layer layer = layer_reference.layer;
      bool is_found = true;
      if (layer_reference.by == By::content) {
        if (reference.tool == Tool::flux) layer.variables = variables_of(reference.origin);
        draft.installation.release->layers.push_back(std::move(layer));
      } else if (layer_reference.by == By::entry) {
        const auto slash = layer_reference.name.rfind('/');
        const ConfigObject* config_object =
            scopes_.find_config_object(layer_reference.name.substr(0, slash), origin, *draft.scope);
        is_found = config_object &&
                   add_entry(*config_object,
                             find_entry(config_object, layer_reference.name.substr(slash + 1)),
                             layer, draft);
      } else {
        is_found = add_file(find_file(layer_reference, layer_reference.by == By::chart_file
                                                           ? chart_file
                                                           : reference.origin.place.file),
                            layer, draft);
      }
      // Missing values make the release partly unknown. That includes an `optional` item of Flux's
      // `valuesFrom`, because its object may exist in the cluster.
      if (!is_found && !layer_reference.is_optional)
        draft.installation.gaps.push_back(
            {.place = reference.origin.place,
             .reason = "its values " + in_quotes(layer_reference.name) +
                       " are not among the files; the others are judged",
             .only_value = relative_to_subchart(
                 value_path_of_parameter(layer_reference.layer.parameter), subchart)});
    }
  }

  bool add_file(const std::string& file, Layer layer, InstallationDraft& draft) {
    if (file.empty()) return false;
    Release& release = *draft.installation.release;
    layer.address = {file};
    release.layers.push_back(std::move(layer));
    used_files_.insert(file);
    const bool is_chart_known = !release.chart.name.empty() && !release.is_chart_unknown;
    if (!is_chart_known && repository_.facts_of(file).content == Content::values)
      draft.is_tempo = true;
    return true;
  }

  bool add_entry(const ConfigObject& config_object, const Entry* entry, Layer layer,
                 InstallationDraft& draft) {
    if (entry == nullptr) return false;
    Installation& installation = draft.installation;
    used_entries_.insert(entry);
    referenced_entries_.insert(config_object.name + '/' + entry->key);
    if (entry->has_tempo_values) draft.is_tempo = true;
    append(installation.gaps, config_object.origin.gaps);
    if (config_object.origin.changed_at && draft.scope->root)
      installation.place = *config_object.origin.changed_at;
    Layer entry_layer = entry->layer;
    entry_layer.parameter = std::move(layer.parameter);
    entry_layer.typing = layer.typing;
    entry_layer.variables = variables_of(config_object.origin);
    if (!entry->generated_from.empty())
      return add_file(repository_.source_file_of(*entry), std::move(entry_layer), draft);
    installation.release->layers.push_back(std::move(entry_layer));
    return true;
  }

  // Builds a draft for a release patch that no kustomization applies. The draft is marked as only
  // partly known, because the patch may target any release with that name, and may be combined with
  // other patches.
  void add_draft_for_unapplied_patch(const ReleaseReference& patch, const DeploymentScope& scope) {
    if (installed_.contains(&patch) || (patch.layers.empty() && patch.chart.version.empty()))
      return;
    const DeclaredRelease* base =
        patch.name.empty() ? nullptr : by_name_.find(patch.name, patch.origin.place);
    InstallationDraft& draft = drafts_.emplace_back(
        build_draft(base ? *base : DeclaredRelease{&patch, &scope}, patch.origin));
    draft.installation.gaps.push_back(
        {patch.origin.place, base
                                 ? "no kustomization applies this patch; it is judged as if one did"
                                 : "the release that this patch changes is not among the files"});
    if (base == nullptr) return;
    if (!patch.chart.version.empty())
      draft.installation.recipe->chart.version = draft.installation.release->chart.version =
          patch.chart.version;
    add_layers(patch, {}, patch.origin, draft);
  }

  // Handles a ConfigMap that has the name of a release's values, but that no release has resolved
  // to. Without kustomize, it is probably another cluster's version, so the release is added again
  // with this ConfigMap.
  void add_draft_for_per_cluster_config_map(const ConfigObject& config_object) {
    const auto is_used = [this](const Entry& entry) { return used_entries_.contains(&entry); };
    const DeclaredRelease* base =
        by_config_object_.find(config_object.name, config_object.origin.place);
    if (base != nullptr && std::ranges::none_of(config_object.entries, is_used)) {
      InstallationDraft draft = build_draft(*base, config_object.origin);
      if (std::ranges::any_of(config_object.entries, is_used)) drafts_.push_back(std::move(draft));
    }
  }

  void add_drafts_for_unreferenced_values(const ConfigObject& config_object,
                                          const DeploymentScope& scope) {
    if (!scope.root) add_draft_for_per_cluster_config_map(config_object);
    for (const Entry& entry : config_object.entries) {
      // An overlay has replaced these values, or removed them from the release.
      const bool is_dropped =
          scope.root && referenced_entries_.contains(config_object.name + '/' + entry.key);
      if (is_dropped) used_files_.insert(repository_.source_file_of(entry));
      const bool are_values = entry.key == "values.yaml" || entry.has_tempo_values;
      if (used_entries_.contains(&entry) || is_dropped || !are_values ||
          !entry.generated_from.empty())
        continue;
      InstallationDraft draft{{.place = config_object.origin.place,
                               .tool = Tool::values,
                               .name = std::string(name_of(config_object.name)),
                               .release = Release()},
                              &scope,
                              false};
      add_entry(config_object, &entry, {}, draft);
      drafts_.push_back(std::move(draft));
    }
  }

  // Adds a draft for an extra values file in a local chart's directory, such as values-prod.yaml,
  // if it has values for the chart's Tempo. The file is assumed to be deployed on top of the
  // chart's values.yaml.
  void add_draft_for_environment_values_file(const FileFacts& values) {
    auto directory = directory_of(values.file);
    while (!directory.empty() && repository_.find_first_file(directory, {"Chart.yaml"}).empty())
      directory = parent_of(directory);
    const auto charts = charts_.find(directory);
    if (charts == charts_.end() || used_files_.contains(values.file) || values.is_compose ||
        values.file.substr(directory.size()) == "values.yaml")
      return;
    for (const ReleaseReference& chart : charts->second) {
      if (!has_values_for(values, chart.subchart)) continue;
      if (!has_any_word(values.file.substr(directory.size()), {"ci/", "test/", "tests/"}))
        overridden_.insert(&chart);
      add_file(values.file, {},
               drafts_.emplace_back(build_draft({&chart, &unbuilt_scope_}, {{values.file}})));
    }
  }

  // Adds a draft for each local chart that seems to be deployed with only its values.yaml.
  // Considers the charts that no release installs. Such a chart qualifies if no values file outside
  // tests overrides Tempo's values, or if one of its extra values files leaves Tempo unchanged.
  void add_charts_with_default_values() {
    for (const auto& [directory, charts] : charts_) {
      const auto has_unused_values_file = std::ranges::any_of(
          repository_.names.files_with_prefix(directory + "values"), [&](auto file) {
            return !is_listed(name_of(file), "values.yaml values.schema.json") &&
                   !used_files_.contains(std::string(file));
          });
      for (const ReleaseReference& chart : charts)
        if (!installed_.contains(&chart) &&
            (has_unused_values_file || !overridden_.contains(&chart)))
          drafts_.push_back(build_draft({&chart, &unbuilt_scope_}, chart.origin));
    }
  }

  // Marks a local chart as only partly known if some release may install it with extra values. An
  // example is an ApplicationSet or a loop whose chart path contains a variable.
  void mark_partial_if_installed_with_extra_values(Installation& installation) const {
    if (installation.tool != Tool::umbrella_chart && installation.tool != Tool::chart) return;
    for (const DeclaredRelease& declared : declared_releases_)
      if (installation.recipe &&
          may_install_chart_with_extra_values(directory_of(installation.recipe->chart_file),
                                              *declared.reference))
        installation.gaps.push_back(
            {declared.reference->origin.place,
             "may install this chart with more values, which are not followed"});
  }

  void add_draft_for_unreferenced_sibling_values(const FileFacts& values) {
    const auto found = by_directory_.find(directory_of(values.file));
    if (found == by_directory_.end() || used_files_.contains(values.file)) return;
    Release release = found->second;
    // Only the tempo-tenants chart has `tenantsByName`, so such a file cannot be values for a
    // release of another chart.
    if (is_one_of("tenantsByName", values.keys) &&
        helm::base_name(release.chart.name) != helm::tenants_chart)
      return;
    if (values.is_compose || !(has_values_for(values, release.subchart) ||
                               (release.subchart.empty() && has_values_for(values, "tempo"))))
      return;
    const Value* sibling_values = repository_.documents.find({values.file});
    if (sibling_values != nullptr && release.subchart.empty() &&
        helm::fits_other_chart(*sibling_values, helm::base_name(release.chart.name)))
      return;
    release.layers.clear();
    InstallationDraft draft{
        {.place = {values.file},
         .tool = Tool::values,
         .name = std::string(name_of(values.file)),
         .release = std::move(release),
         .gaps = {{{values.file},
                   "no Helm release refers to this file; it is judged with the chart of "
                   "the other values in its directory"}}},
        &unbuilt_scope_};
    draft.installation.gaps.front().is_unused_values_file =
        !uncertain_directories_.contains(found->first);
    add_file(values.file, {}, drafts_.emplace_back(std::move(draft)));
  }

  [[nodiscard]] std::shared_ptr<const Variables> variables_of(const Origin& origin) const {
    return origin.variables ? origin.variables : unknown_flux_variables_;
  }

  const DeploymentScopes& scopes_;
  const DeploymentScope& unbuilt_scope_;
  Repository& repository_;
  LocalCharts charts_;
  std::set<std::string>& used_files_;
  // Used when the repository has Flux substitutions, but the deploying object is unknown.
  std::shared_ptr<const Variables> unknown_flux_variables_;
  std::deque<DeclaredRelease> declared_releases_;
  ClosestFileIndex<const DeclaredRelease> by_name_;
  ClosestFileIndex<const DeclaredRelease>
      by_config_object_;                                    // by the objects that hold their values
  ClosestFileIndex<const ReleaseReference> chart_configs_;  // k3s HelmChartConfigs
  // The charts and HelmChartConfigs that some release uses.
  std::set<const ReleaseReference*> installed_;
  std::set<const ReleaseReference*> overridden_;  // charts that have an environment's values file
  std::set<const Entry*> used_entries_;
  std::set<std::string> referenced_entries_;  // the layer names in all releases and patches
  std::map<std::string, Release, std::less<>> by_directory_;  // by the values files' directory
  // The directories in `by_directory_` whose releases may use more values files than were found.
  std::set<std::string> uncertain_directories_;
  std::vector<InstallationDraft> drafts_;
};

}  // namespace

std::vector<InstallationDraft> find_release_installations(const DeploymentScopes& scopes,
                                                          Repository& repository,
                                                          std::set<std::string>& used_files) {
  return ReleaseResolver(scopes, repository, used_files).run();
}

}  // namespace tempo_admission::discovery
