// The runs of Helm for one release. Source: `helm template --help` and `helm pull --help`.
#include <re2/re2.h>

#include <algorithm>

#include "discovery/local_charts.hpp"
#include "discovery/renders.hpp"
#include "discovery/trees.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::size_t max_local_charts = 100;

bool is_dns_name(const std::string& name) {
  static const RE2 label("[a-z0-9]([-.a-z0-9]{0,51}[a-z0-9])?");
  return RE2::FullMatch(name, label);
}

std::string release_name_of(const ChartRecipe& recipe) {
  return is_dns_name(recipe.name) ? recipe.name : "release-name";
}

bool is_whole_file(const Layer& layer) {
  return !layer.address.document && layer.address.steps.empty() && !layer.text &&
         layer.parameter.empty();
}

// With a slash at its end. Argo CD writes a registry without its scheme.
std::string prefix_of_charts(const std::string& address) {
  static const RE2 alias("(?:@|alias:)(.*)");
  if (std::string name; RE2::FullMatch(address, alias, &name)) return name + '/';
  return (has_any_word(address, {"://"}) ? "" : "oci://") + address +
         (address.ends_with('/') ? "" : "/");
}

// Adds the flags for a download and "--", and returns the chart as Helm names it. Other schemes are
// those of plugins, and Helm would read a path from the disk.
Result<std::string> add_download(helm::ChartVersion chart, std::vector<std::string>& arguments) {
  static const RE2 is_source(R"(oci://\S+|https?://\S+\.tgz(\?\S*)?|\w[\w.-]*/\w[\w.-]*)");
  static const RE2 is_in_index(R"(https?://\S+ \w[\w.-]*)");
  const std::string& address = chart.repository;
  if (!address.empty() && chart.name == address && chart.version.empty())
    return failure("its chart has no tag");
  if (!chart.version.empty()) arguments.push_back("--version=" + chart.version);
  const bool has_index = RE2::FullMatch(address + ' ' + chart.name, is_in_index);
  if (has_index)
    arguments.push_back("--repo=" + address);
  else if (!address.empty() && !has_any_word(chart.name, {"://"}))
    chart.name.insert(0, prefix_of_charts(address));
  arguments.emplace_back("--");
  if (has_index || RE2::FullMatch(chart.name, is_source)) return chart.name;
  return failure("its chart is not among the files, and has no HTTP or OCI address there");
}

bool is_vendored(const std::string& name, const std::string& directory, const FileNames& names) {
  const auto start = directory + "charts/" + name;
  const RE2 rest(R"(/Chart\.yaml|-v?\d[^/]*\.tgz)");
  return std::ranges::any_of(names.below(start), [&](std::string_view file) {
    return RE2::FullMatch(std::string(file.substr(start.size())), rest);
  });
}

// Puts the chart on the stage, with what it does not vendor. `helm dependency build` would refuse a
// repository that the user has not added, and `update` ignores the lock.
Result<void> stage_chart(const std::string& directory, const std::string& staged,
                         Repository& repository, Render& render) {
  if (render.copies.size() > max_local_charts) return failure("its charts depend on each other");
  render.copies[staged] = directory;
  for (const char* part :
       {"charts/", "templates/", "files/", "config/", "Chart.yaml", "values.yaml"})
    for (const std::string_view file : repository.names.below(directory + part))
      render.covered.insert(render.sources.emplace_back(file));
  std::set<std::string> done;  // one chart may have several aliases
  const auto list = repository.first_of(directory, {"requirements.yaml", "Chart.yaml"});
  for (const Value& item : items_at(repository.documents.top_of(list), "dependencies")) {
    const helm::ChartVersion chart{text_at(item, "name"), text_at(item, "version"),
                                   text_at(item, "repository")};
    if (is_vendored(chart.name, directory, repository.names) ||
        !done.insert(chart.name + chart.version).second)
      continue;
    render.texts[staged + "charts/.keep"] = {};  // so that the directory is never a link
    const auto local =
        chart.repository.starts_with("file://")
            ? repository.names.from(directory, chart.repository.substr(7) + "/Chart.yaml")
            : "";
    if (!local.empty()) {
      const auto below = staged + "charts/local-" + std::to_string(done.size()) + '/';
      if (auto added = stage_chart(std::string(directory_of(local)), below, repository, render);
          !added)
        return added;
      continue;
    }
    std::vector<std::string> pull{"pull", "--destination=" + staged + "charts"};
    const auto source = add_download(
        locked_chart(
            {.tool = Tool::umbrella_chart, .origin = {{directory + "Chart.yaml"}}, .chart = chart},
            repository, render.gaps),
        pull);
    if (!source) return failure("a dependency of " + source.error().message);
    pull.push_back(*source);
    render.runs.push_back({Renderer::helm, std::move(pull)});
  }
  return {};
}

// Returns the chart as the run names it.
Result<std::string> add_chart_argument(const ChartRecipe& recipe, Repository& repository,
                                       Render& render, ToolRun& run) {
  if (recipe.chart_file.empty()) return add_download(recipe.chart, run.arguments);
  run.arguments.emplace_back("--");
  run.directory = directory_of(recipe.chart_file);
  if (recipe.chart_file.ends_with(".tgz")) return "./" + std::string(name_of(recipe.chart_file));
  const auto staged = "chart-" + std::to_string(render.runs.size()) + '/';
  if (auto added = stage_chart(*run.directory, staged, repository, render); !added)
    return tl::unexpected(added.error());
  if (!render.texts.contains(staged + "charts/.keep")) {
    render.copies.erase(staged);
    return ".";
  }
  run.directory.reset();
  render.command.clear();
  return "./" + staged;
}

}  // namespace

std::string helm_command(const ChartRecipe& recipe) {
  const helm::ChartVersion& chart = recipe.chart;
  const std::string& file = recipe.chart_file;
  auto command = "helm template " + release_name_of(recipe) + ' ';
  if (!file.empty())
    command += shell_word(file.ends_with(".tgz") ? file : directory_of(file));
  else if (chart.repository.empty() && !has_any_word(chart.name + chart.version, {"://", "$"}))
    command += shell_word(chart.name) +
               (chart.version.empty() ? "" : " --version " + shell_word(chart.version));
  else
    return {};
  if (is_dns_name(recipe.namespace_name)) command += " --namespace " + recipe.namespace_name;
  for (const Layer& layer : recipe.release.layers) {
    if (!is_whole_file(layer) || layer.variables || has_any_word(layer.address.file, {",", "\""}))
      return {};
    command += " --values " + shell_word(layer.address.file);
  }
  return command;
}

Result<void> add_helm_runs(const ChartRecipe& recipe, Repository& repository, Render& render) {
  MergedValues merged = merge_values(recipe.release, repository.documents);
  if (!merged.failures.empty()) return failure("its values cannot be read");
  append(merged.gaps, recipe.gaps);
  std::ranges::copy_if(merged.gaps, std::back_inserter(render.gaps), [&](const Gap& gap) {
    return gap.closed_by != Renderer::helm && gap.closed_by != render.renderer;
  });
  render.has_secrets |= merged.values.is_secret;
  render.command = helm_command(recipe);
  ToolRun run{.arguments = {"template", "--values=-"},
              .input = yaml::write_as_go(merged.values.merged).text};
  append(run.arguments, set_flags(recipe.release, repository.documents));
  if (is_dns_name(recipe.namespace_name))
    run.arguments.push_back("--namespace=" + recipe.namespace_name);
  const auto chart = add_chart_argument(recipe, repository, render, run);
  if (!chart) return tl::unexpected(chart.error());
  append(run.arguments, {release_name_of(recipe), *chart});
  render.runs.push_back(std::move(run));
  append(render.sources, files_of(recipe.release));
  for (const Layer& layer : recipe.release.layers)
    if (is_whole_file(layer)) render.covered.insert(layer.address.file);
  return {};
}

}  // namespace tempo_admission::discovery
