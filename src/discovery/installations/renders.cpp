// Chooses the installations that the real tools have to render.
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
#include "tempo_admission/helm/tenant_files.hpp"

namespace tempo_admission::discovery {
namespace {

// By Chart.yaml: the values files of its environments.
using OwnCharts = std::map<std::string, std::set<std::string>>;

// The chart that the file belongs to; of a subchart, the one that vendors it.
std::string chart_above(std::string_view file, const Repository& repository) {
  std::string found;
  for (auto at = directory_of(file);; at = parent_of(at)) {
    auto chart = repository.find_first_file(at, {"Chart.yaml"});
    if (!chart.empty() && (found.empty() || found.starts_with(std::string(at) + "charts/")))
      found = std::move(chart);
    if (at.empty()) return found;
  }
}

// Those with a template or values that look like Tempo's, and those with Tempo's image.
OwnCharts own_charts(std::span<const Gap> unread, Repository& repository) {
  OwnCharts charts;
  for (const Gap& gap : unread) {
    const auto chart = chart_above(gap.place.file, repository);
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
      charts[chart_above(facts.file, repository)];
  charts.erase("");
  return charts;
}

// As for an umbrella chart, values.yaml is deployed on its own if only tests override it.
void add_environments(const std::string& chart, std::set<std::string> files,
                      const Repository& repository, std::vector<InstallationDraft>& found) {
  const std::string directory(directory_of(chart));
  for (const std::string_view file : repository.names.below(directory + "values"))
    if (file.ends_with(".yaml") || file.ends_with(".yml")) files.emplace(file);
  files.erase(directory + "values.yaml");
  if (std::ranges::all_of(files, [&](auto& file) { return file.starts_with(directory + "ci/"); }))
    files.insert(chart);
  for (const std::string& file : files) {
    Release release;
    if (file != chart) release.layers = {{.address = {file}}};
    found.push_back({{.place = {file},
                      .tool = Tool::chart,
                      .release = std::move(release),
                      .needs_rendering = true,
                      .recipe = ChartRecipe{{chart}, {}, chart}}});
  }
}

// A subchart is rendered by its parent, and a chart on its own only if no release installs it.
void add_own_charts(OwnCharts& charts, const Repository& repository,
                    std::vector<InstallationDraft>& found) {
  for (InstallationDraft& one : found) {
    const auto& gaps = one.installation.gaps;
    const auto parent = std::ranges::find(gaps, std::optional(Renderer::helm), &Gap::resolvable_by);
    if (parent == gaps.end() || one.installation.tool > Tool::chart ||
        one.installation.tool < Tool::umbrella_chart)
      continue;
    charts[chart_above(parent->place.file, repository)];
    one.installation.recipe.reset();
  }
  OwnCharts alone = charts;
  for (InstallationDraft& one : found) {
    const auto& recipe = one.installation.recipe;
    if (!recipe || !charts.contains(recipe->chart_file)) continue;
    alone.erase(recipe->chart_file);
    one.is_tempos = true;
  }
  for (const auto& [chart, files] : alone) add_environments(chart, files, repository, found);
}

// finish() forgets the values and the gaps of a chart that is not known.
void complete_recipe(Installation& one) {
  ChartRecipe& recipe = *one.recipe;
  recipe.release = *one.release;
  recipe.gaps = one.gaps;
  auto& layers = recipe.release.layers;
  std::ranges::stable_partition(layers, [](auto& layer) { return layer.parameter.empty(); });
  if (recipe.chart_file.empty()) return;
  recipe.release.subchart.clear();  // its templates may read any value
  if (!layers.empty() &&
      layers[0].address.file == std::string(directory_of(recipe.chart_file)) + "values.yaml")
    layers.erase(layers.begin());  // Helm reads it as the defaults
}

bool is_partial(const Installation& one, const OwnCharts& charts, Documents& documents) {
  if (!one.gaps.empty() || !one.release || !one.recipe) return !one.gaps.empty();
  const MergedValues merged = merge_values(*one.release, documents);
  return !merged.gaps.empty() ||
         (merged.is_enabled &&
          (charts.contains(one.recipe->chart_file) || !installs_tempo(one.chart.name) ||
           one.chart.version.empty() || !helm::is_recorded(one.chart) ||
           !helm::tenant_files(merged.values, documents.texts(), {.is_search = true})
                .unread.empty()));
}

// A release needs kustomize only if it is not known what kustomize makes of its declaration.
bool needs_build(const Installation& one) {
  const auto& gaps = one.recipe ? one.recipe->gaps : one.gaps;
  return one.build && (!one.recipe || std::ranges::count(gaps, std::optional(Renderer::kustomize),
                                                         &Gap::resolvable_by) > 0);
}

Gap not_run(Place place, const std::string& tool, const std::string& command) {
  return {std::move(place),
          "--render does not run " + tool + "; run: " + command + " | tempo-admission check -",
          GapKind::file};
}

Gap not_run_by_helmfile(const Place& place) {
  return not_run(place, "helmfile",
                 ShellCommand{"helmfile", "--file", path_argument(place.file), "template"}.text());
}

// These tools run the repository's own commands. nullopt for the others.
std::optional<Gap> left_to_user(const Installation& one) {
  if (one.tool == Tool::helmfile) return not_run_by_helmfile(one.place);
  if (one.tool != Tool::terraform && one.tool != Tool::script) return std::nullopt;
  const auto command = one.recipe->gaps.empty() ? format_helm_command(*one.recipe) : "";
  return not_run(one.place, one.tool == Tool::script ? "scripts" : "Terraform",
                 command.empty()
                     ? ShellCommand{"helm", "get", "manifest", path_argument(one.name)}.text()
                     : command);
}

void add_files_left_to_user(Repository& repository, std::vector<Gap>& unread) {
  for (Gap& gap : unread)
    if (has_any_word(gap.place.file, {"helmfile.y", "helmfile.d/"}))
      gap = not_run_by_helmfile(gap.place);
  for (const std::string_view name : repository.names.below("")) {
    if (!name.ends_with(".jsonnet") || has_any_word(name, {"vendor/"})) continue;
    const std::string file(name);
    const bool is_tankas = !repository.find_first_file(directory_of(file), {"spec.json"}).empty();
    if (!says_tempo(repository.documents.text(file).value_or(""))) continue;
    const ShellCommand command = is_tankas
                                     ? ShellCommand{"tk", "show", "--dangerous-allow-redirect",
                                                    path_argument(directory_of(file))}
                                     : ShellCommand{"jsonnet", path_argument(file)};
    unread.push_back(not_run({file}, "jsonnet", command.text()));
  }
}

// What several installations are rendered by: a Compose project, one run of kustomize, or a release
// of an umbrella chart.
using RenderKey = std::pair<const BuildRecipe*, std::string>;

RenderKey key_of_build(const Installation& one) {
  if (!one.build || one.build->renderer != Renderer::compose) return {one.build.get(), {}};
  return {nullptr, joined(one.build->inputs, "\n")};
}

RenderKey key_of_release(const Installation& one) {
  const bool is_declared = one.recipe && !one.recipe->name.empty();
  return {one.build.get(),
          is_declared ? one.place.text() + '\n' + one.recipe->place.text() + one.recipe->name
                      : one.place.file + '\n'};
}

// Returns false if the user has to run the tool. Only Helm is needed for a chart among the files.
Result<bool> add_release_runs(Installation& one, const std::string& namespace_name,
                              Repository& repository, Render& render) {
  const auto advice = left_to_user(one);
  if (advice) one.gaps.push_back(*advice);
  if (advice && (one.recipe->chart_file.empty() || one.tool == Tool::helmfile)) return false;
  ChartRecipe recipe = *one.recipe;
  // kustomize does not pass the namespace of the command that applies its output to Helm.
  if (recipe.namespace_name.empty() && !is_kustomization(recipe.place.file))
    recipe.namespace_name = namespace_name;
  return add_helm_runs(recipe, repository, render).map([&] {
    if (advice && !render.gaps.empty()) render.gaps.push_back(*advice);
    return true;
  });
}

using InflatedCharts = std::map<const BuildRecipe*, std::vector<Installation>>;

// Builds come first, because their output has the releases in them, too.
std::map<RenderKey, Render> renders_for(std::span<Installation> all, const OwnCharts& charts,
                                        InflatedCharts& inflated, const std::string& namespace_name,
                                        Repository& repository) {
  std::map<RenderKey, Render> renders;
  const auto keep = [&](Installation& one, const RenderKey& key, const Result<bool>& added,
                        Render& render) {
    if (!added)
      one.gaps.push_back({one.place, "not rendered: " + added.error().message, GapKind::file});
    if (added.value_or(false)) renders.try_emplace(key, std::move(render));
  };
  for (Installation& one : all) {
    if (!needs_build(one) || one.gaps.empty()) continue;
    Render render{one.build->renderer, one.place};
    const auto added = add_build_runs(*one.build, inflated[one.build.get()], repository, render);
    keep(one, key_of_build(one), added.map([] { return true; }), render);
  }
  for (Installation& one : all) {
    if (!one.recipe || needs_build(one) || renders.contains(key_of_build(one)) ||
        !is_partial(one, charts, repository.documents))
      continue;
    Render render{Renderer::helm, one.place};
    keep(one, key_of_release(one), add_release_runs(one, namespace_name, repository, render),
         render);
  }
  return renders;
}

std::vector<Render> with_installations(std::map<RenderKey, Render> renders,
                                       std::span<const Installation> all) {
  for (std::size_t number = 0; number < all.size(); ++number) {
    auto own = renders.find(key_of_build(all[number]));
    if (own == renders.end() && all[number].recipe) own = renders.find(key_of_release(all[number]));
    if (own != renders.end()) own->second.installations.push_back(number);
  }
  std::vector<Render> list;
  for (auto& [key, render] : renders) list.push_back(std::move(render));
  std::ranges::sort(list, {}, &Render::installations);
  return list;
}

}  // namespace

void finish_survey_with_renders(std::vector<InstallationDraft> found, const Scopes& scopes,
                                const std::string& namespace_name, Repository& repository,
                                Survey& result) {
  OwnCharts charts = own_charts(result.unread, repository);
  add_own_charts(charts, repository, found);
  InflatedCharts inflated;
  for (InstallationDraft& one : found) {
    Installation& installation = one.installation;
    if (installation.recipe) complete_recipe(installation);
    if (installation.recipe && is_kustomization(installation.recipe->place.file))
      inflated[installation.build.get()].push_back(installation);
  }
  finish_survey(std::move(found), scopes, repository, result);
  add_files_left_to_user(repository, result.unread);
  auto& all = result.installations;
  result.renders =
      with_installations(renders_for(all, charts, inflated, namespace_name, repository), all);
}

}  // namespace tempo_admission::discovery
