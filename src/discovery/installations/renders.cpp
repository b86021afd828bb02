// Selects the installations that need Helm, kustomize or Compose to be fully known, and plans the
// commands that render them.
#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/installations/tool_runs.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/discovery/survey_result.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/tenant_files.hpp"

namespace tempo_admission::discovery {
namespace {

// Maps each local chart's Chart.yaml to the values files of its environments.
using ValuesFilesByChart = std::map<std::string, std::set<std::string>>;

// Returns the Chart.yaml of the chart that contains the file, or an empty string. For a vendored
// subchart, returns that of the parent chart.
std::string find_enclosing_chart(std::string_view file, const Repository& repository) {
  std::string enclosing_chart;
  for (auto directory = directory_of(file);; directory = parent_of(directory)) {
    auto chart = repository.find_first_file(directory, {"Chart.yaml"});
    if (!chart.empty() && (enclosing_chart.empty() ||
                           enclosing_chart.starts_with(std::string(directory) + "charts/")))
      enclosing_chart = std::move(chart);
    if (directory.empty()) return enclosing_chart;
  }
}

// Returns the local charts whose templates or values look like Tempo's, or that use Tempo's image.
ValuesFilesByChart find_local_tempo_charts(std::span<const Gap> unread_files,
                                           Repository& repository) {
  ValuesFilesByChart charts;
  for (const Gap& gap : unread_files) {
    const auto chart = find_enclosing_chart(gap.place.file, repository);
    const auto path = gap.place.file.substr(directory_of(chart).size());
    if (gap.is_of_unknown_chart && !path.starts_with("charts/"))
      charts[chart].insert(gap.place.file);
    else if (has_any_word('/' + path, {"/templates/", "/files/", "/values.yaml"}))
      charts[chart];
  }
  for (const FileFacts& facts : repository.facts)
    if (name_of(facts.file) == "values.yaml" &&
        has_any_word(repository.documents.text(facts.file).value_or(""),
                     {"grafana/tempo\n", "grafana/tempo:", "grafana/tempo\"", "grafana/tempo'"}))
      charts[find_enclosing_chart(facts.file, repository)];
  charts.erase("");
  return charts;
}

// Adds a draft installation for each extra values file of a local chart, such as values-prod.yaml.
// If there are none outside ci/, also adds a draft that uses only the chart's values.yaml.
void add_draft_per_values_file(const std::string& chart, std::set<std::string> files,
                               const Repository& repository,
                               std::vector<InstallationDraft>& drafts) {
  const std::string directory(directory_of(chart));
  for (const std::string_view file : repository.names.files_with_prefix(directory + "values"))
    if (file.ends_with(".yaml") || file.ends_with(".yml")) files.emplace(file);
  files.erase(directory + "values.yaml");
  if (std::ranges::all_of(files, [&](auto& file) { return file.starts_with(directory + "ci/"); }))
    files.insert(chart);
  for (const std::string& file : files) {
    Release release;
    if (file != chart) release.layers = {{.address = {file}}};
    drafts.push_back({{.place = {file},
                       .tool = Tool::chart,
                       .release = std::move(release),
                       .needs_rendering = true,
                       .recipe = HelmTemplateRecipe{{chart}, {}, chart}}});
  }
}

// Adds drafts for the local charts that no release installs. A subchart is rendered through its
// parent chart.
void add_local_chart_drafts(ValuesFilesByChart& charts, const Repository& repository,
                            std::vector<InstallationDraft>& drafts) {
  for (InstallationDraft& draft : drafts) {
    const auto& gaps = draft.installation.gaps;
    const auto parent_gap =
        std::ranges::find(gaps, std::optional(Renderer::helm), &Gap::resolvable_by);
    if (parent_gap == gaps.end() || draft.installation.tool > Tool::chart ||
        draft.installation.tool < Tool::umbrella_chart)
      continue;
    charts[find_enclosing_chart(parent_gap->place.file, repository)];
    draft.installation.recipe.reset();
  }
  ValuesFilesByChart uninstalled_charts = charts;
  for (InstallationDraft& draft : drafts) {
    const auto& recipe = draft.installation.recipe;
    if (!recipe || !charts.contains(recipe->chart_file)) continue;
    uninstalled_charts.erase(recipe->chart_file);
    draft.is_tempo = true;
  }
  for (const auto& [chart, files] : uninstalled_charts)
    add_draft_per_values_file(chart, files, repository, drafts);
}

// Saves the release's values and `gaps` in the recipe for `helm template`. finalize_drafts() later
// removes both from the installation if the chart is unknown.
void copy_release_values_into_recipe(Installation& installation) {
  HelmTemplateRecipe& recipe = *installation.recipe;
  recipe.release = *installation.release;
  recipe.gaps = installation.gaps;
  auto& layers = recipe.release.layers;
  std::ranges::stable_partition(layers, [](auto& layer) { return layer.parameter.empty(); });
  if (recipe.chart_file.empty()) return;
  recipe.release.subchart.clear();  // the local chart's templates may read any value
  if (!layers.empty() &&
      layers[0].address.file == std::string(directory_of(recipe.chart_file)) + "values.yaml")
    layers.erase(layers.begin());  // Helm reads values.yaml as the defaults
}

bool is_partial(const Installation& installation, const ValuesFilesByChart& charts,
                Documents& documents) {
  if (!installation.gaps.empty() || !installation.release || !installation.recipe)
    return !installation.gaps.empty();
  const MergedValues merged = merge_values(*installation.release, documents);
  return !merged.gaps.empty() ||
         (merged.is_enabled &&
          (charts.contains(installation.recipe->chart_file) ||
           !installs_tempo(installation.chart.name) || installation.chart.version.empty() ||
           !helm::is_recorded(installation.chart) ||
           !helm::tenant_files(merged.values, documents.texts(), {.is_search = true})
                .unread.empty()));
}

// Returns whether kustomize or Compose must run to render the installation. A Helm release needs
// kustomize only if a kustomization changes the release in a way that could not be emulated.
bool needs_kustomize_or_compose_run(const Installation& installation) {
  const auto& gaps = installation.recipe ? installation.recipe->gaps : installation.gaps;
  return installation.build &&
         (!installation.recipe ||
          std::ranges::count(gaps, std::optional(Renderer::kustomize), &Gap::resolvable_by) > 0);
}

Gap make_render_manually_advice(Place place, const std::string& tool, const std::string& command) {
  return {std::move(place),
          "--render does not run " + tool + "; run: " + command + " | tempo-admission check -",
          GapKind::file};
}

Gap make_run_helmfile_advice(const Place& place) {
  return make_render_manually_advice(
      place, "helmfile",
      ShellCommand{"helmfile", "--file", path_argument(place.file), "template"}.text());
}

// Returns the advice to render a helmfile, Terraform or script release by hand, or nullopt for
// other tools. --render never runs these three, because they execute commands from the repository.
std::optional<Gap> find_render_manually_advice(const Installation& installation) {
  if (installation.tool == Tool::helmfile) return make_run_helmfile_advice(installation.place);
  if (installation.tool != Tool::terraform && installation.tool != Tool::script)
    return std::nullopt;
  const auto command =
      installation.recipe->gaps.empty() ? format_helm_command(*installation.recipe) : "";
  return make_render_manually_advice(
      installation.place, installation.tool == Tool::script ? "scripts" : "Terraform",
      command.empty()
          ? ShellCommand{"helm", "get", "manifest", path_argument(installation.name)}.text()
          : command);
}

void advise_running_helmfile_and_jsonnet(Repository& repository, std::vector<Gap>& unread_files) {
  for (Gap& gap : unread_files)
    if (has_any_word(gap.place.file, {"helmfile.y", "helmfile.d/"}))
      gap = make_run_helmfile_advice(gap.place);
  for (const std::string_view name : repository.names.files_with_prefix("")) {
    if (!name.ends_with(".jsonnet") || has_any_word(name, {"vendor/"})) continue;
    const std::string file(name);
    const bool is_tanka_environment =
        !repository.find_first_file(directory_of(file), {"spec.json"}).empty();
    if (!says_tempo(repository.documents.text(file).value_or(""))) continue;
    const ShellCommand command = is_tanka_environment
                                     ? ShellCommand{"tk", "show", "--dangerous-allow-redirect",
                                                    path_argument(directory_of(file))}
                                     : ShellCommand{"jsonnet", path_argument(file)};
    unread_files.push_back(make_render_manually_advice({file}, "jsonnet", command.text()));
  }
}

// A key that is equal for installations that one command renders together, such as those of one
// Compose project, kustomize build or umbrella chart release.
using RenderKey = std::pair<const KustomizeOrComposeRecipe*, std::string>;

RenderKey render_group_key_for_build(const Installation& installation) {
  if (!installation.build || installation.build->renderer != Renderer::compose)
    return {installation.build.get(), {}};
  return {nullptr, joined(installation.build->inputs, "\n")};
}

RenderKey render_group_key_for_release(const Installation& installation) {
  const bool is_declared = installation.recipe && !installation.recipe->name.empty();
  return {installation.build.get(), is_declared ? installation.place.text() + '\n' +
                                                      installation.recipe->place.text() +
                                                      installation.recipe->name
                                                : installation.place.file + '\n'};
}

// Replaces the alias of a repository in the chart's name by its address from the helmfile. Returns
// false if the chart still has no address, because Helm would use the aliases of this machine.
bool resolve_repository_alias(helm::ChartVersion& chart) {
  if (chart.address_of_alias.empty()) return has_any_word(chart.name, {"://"});
  chart.repository = chart.address_of_alias;
  chart.name.erase(0, chart.name.find('/') + 1);
  return true;
}

// Adds the Helm commands that render a release to `render`. Returns false if the user has to run
// helmfile, Terraform or a script instead. Helm alone can render a local chart of any of them, and
// a chart whose address is in the helmfile.
Result<bool> try_plan_helm_commands_for_release(Installation& installation,
                                                const std::string& namespace_name,
                                                Repository& repository, Render& render) {
  const auto advice = find_render_manually_advice(installation);
  HelmTemplateRecipe recipe = *installation.recipe;
  const bool is_helmfile = installation.tool == Tool::helmfile;
  const bool has_chart =
      !recipe.chart_file.empty() || (is_helmfile && resolve_repository_alias(recipe.chart));
  if (advice && !(is_helmfile && has_chart)) installation.gaps.push_back(*advice);
  if (advice && !has_chart) return false;
  // Applies the default namespace, except to a kustomization's `helmCharts`. kustomize runs Helm
  // before that namespace is known.
  if (recipe.namespace_name.empty() && !is_kustomization(recipe.place.file))
    recipe.namespace_name = namespace_name;
  return plan_helm_template_commands(recipe, repository, render).map([&] {
    const auto hides_settings = [](const Gap& gap) { return gap.kind != GapKind::assumed; };
    if (advice && std::ranges::any_of(render.gaps, hides_settings)) render.gaps.push_back(*advice);
    return true;
  });
}

using InflatedCharts = std::map<const KustomizeOrComposeRecipe*, std::vector<Installation>>;

// Plans the commands that render the partly known installations. kustomize and Compose builds come
// first, so that a Helm release that a build already includes is not rendered again.
std::map<RenderKey, Render> plan_render_commands(std::span<Installation> installations,
                                                 const ValuesFilesByChart& charts,
                                                 InflatedCharts& inflated,
                                                 const std::string& namespace_name,
                                                 Repository& repository) {
  std::map<RenderKey, Render> renders;
  const auto record_result = [&](Installation& installation, const RenderKey& key,
                                 const Result<bool>& added, Render& render) {
    if (!added)
      installation.gaps.push_back(
          {installation.place, "not rendered: " + added.error().message, GapKind::file});
    if (added.value_or(false)) renders.try_emplace(key, std::move(render));
  };
  for (Installation& installation : installations) {
    if (!needs_kustomize_or_compose_run(installation) ||
        (installation.gaps.empty() && installation.unknown_tool_keys.empty()))
      continue;
    Render render{installation.build->renderer, installation.place};
    const auto added = plan_kustomize_or_compose_commands(
        *installation.build, inflated[installation.build.get()], repository, render);
    record_result(installation, render_group_key_for_build(installation),
                  added.map([] { return true; }), render);
  }
  for (Installation& installation : installations) {
    if (!installation.recipe || needs_kustomize_or_compose_run(installation) ||
        renders.contains(render_group_key_for_build(installation)) ||
        !is_partial(installation, charts, repository.documents))
      continue;
    Render render{Renderer::helm, installation.place};
    record_result(
        installation, render_group_key_for_release(installation),
        try_plan_helm_commands_for_release(installation, namespace_name, repository, render),
        render);
  }
  return renders;
}

std::vector<Render> assign_installations_to_render_plans(
    std::map<RenderKey, Render> renders, std::span<const Installation> installations) {
  for (std::size_t number = 0; number < installations.size(); ++number) {
    auto found = renders.find(render_group_key_for_build(installations[number]));
    if (found == renders.end() && installations[number].recipe)
      found = renders.find(render_group_key_for_release(installations[number]));
    if (found != renders.end()) found->second.installations.push_back(number);
  }
  std::vector<Render> sorted_renders;
  for (auto& [key, render] : renders) sorted_renders.push_back(std::move(render));
  std::ranges::sort(sorted_renders, {}, &Render::installations);
  return sorted_renders;
}

}  // namespace

void finish_survey_and_plan_rendering(std::vector<InstallationDraft> drafts,
                                      const DeploymentScopes& scopes,
                                      const std::string& namespace_name, Repository& repository,
                                      Survey& result) {
  ValuesFilesByChart charts = find_local_tempo_charts(result.unread, repository);
  add_local_chart_drafts(charts, repository, drafts);
  InflatedCharts inflated;
  for (InstallationDraft& draft : drafts) {
    Installation& installation = draft.installation;
    if (installation.recipe) copy_release_values_into_recipe(installation);
    if (installation.recipe && is_kustomization(installation.recipe->place.file))
      inflated[installation.build.get()].push_back(installation);
  }
  finish_survey(std::move(drafts), scopes, repository, result);
  advise_running_helmfile_and_jsonnet(repository, result.unread);
  auto& installations = result.installations;
  result.renders = assign_installations_to_render_plans(
      plan_render_commands(installations, charts, inflated, namespace_name, repository),
      installations);
}

}  // namespace tempo_admission::discovery
