// Source: the help of `helm template` and `pull`. kustomize never gets --enable-helm: it would
// download into the repository, and it hands a `releaseName` such as "--post-renderer=x" to Helm.
#include "discovery/installations/tool_runs.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "discovery/tools/local_charts.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/yaml/value.hpp"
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

// The Chart.yaml of a dependency with a repository "file://PATH"; empty if it is not among the
// files.
std::string local_chart_file(const helm::ChartVersion& dependency, const std::string& directory,
                             const FileNames& names) {
  constexpr std::string_view scheme = "file://";
  if (!dependency.repository.starts_with(scheme)) return {};
  return names.from(directory, dependency.repository.substr(scheme.size()) + "/Chart.yaml");
}

// Adds the run that downloads a dependency of the chart in `directory`, in its locked version.
Result<void> pull_dependency(const helm::ChartVersion& dependency, const std::string& directory,
                             const std::string& staged, Repository& repository, Render& render) {
  const ReleaseReference reference{.tool = Tool::umbrella_chart,
                                   .origin = {.place = {directory + "Chart.yaml"}},
                                   .chart = dependency};
  std::vector<std::string> pull{"pull", "--destination=" + staged + "charts"};
  const auto source =
      add_download(resolve_locked_version(reference, repository, render.gaps), pull);
  if (!source) return failure("a dependency of " + source.error().message);
  pull.push_back(*source);
  render.runs.push_back({.renderer = Renderer::helm, .arguments = std::move(pull)});
  return {};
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
  const auto list = repository.find_first_file(directory, {"requirements.yaml", "Chart.yaml"});
  for (const Value& item : items_at(repository.documents.root_value_of(list), "dependencies")) {
    const helm::ChartVersion chart{text_at(item, "name"), text_at(item, "version"),
                                   text_at(item, "repository")};
    if (is_vendored(chart.name, directory, repository.names) ||
        !done.insert(chart.name + chart.version).second)
      continue;
    render.texts[staged + "charts/.keep"] = {};  // so that the directory is never a link
    const auto local = local_chart_file(chart, directory, repository.names);
    const auto below = staged + "charts/local-" + std::to_string(done.size()) + '/';
    auto added = local.empty()
                     ? pull_dependency(chart, directory, staged, repository, render)
                     : stage_chart(std::string(directory_of(local)), below, repository, render);
    if (!added) return added;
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

// No path leads off the stage.
std::string on_stage(std::string_view path) {
  std::string staged = "files";
  const auto shortest = normalize_path(path);
  for (const auto name : split(shortest, '/'))
    if (!name.empty()) (staged += '/') += name == ".." ? "__" : name;
  return staged;
}

void add_item(Value& kustomization, const std::string& key, std::string item) {
  if (find_member(kustomization, key) == nullptr) kustomization.members.push_back({key, {}, {}});
  Value& list = *find_member(kustomization, key);
  list.kind = NodeKind::sequence;
  list.items.emplace_back().scalar = std::move(item);
}

// The kustomization with which Flux or Argo CD changes what a directory has.
Value outer_kustomization(const BuildRecipe& build, Documents& documents) {
  Value outer{.kind = NodeKind::mapping, .members = {}};
  const Value* options = build.options ? documents.find(*build.options) : nullptr;
  if (options == nullptr) return outer;
  for (const Member& member : options->members) {
    if (is_listed(member.key,
                  "patches images namespace targetNamespace namePrefix nameSuffix replicas"))
      outer.members.push_back(
          {member.key == "targetNamespace" ? "namespace" : member.key, {}, member.value});
  }
  for (const Value& item : items_at(*options, "components"))
    add_item(outer, "components", on_stage(build.directory + text_at(item, "")));
  return outer;
}

// Helm renders each of the `helmCharts` first, and its kustomization has the output as a resource.
Result<void> inflate(std::span<const Installation> charts, Repository& repository, Render& render) {
  std::map<std::string, Value> kustomizations;
  for (const Installation& chart : charts) {
    const Place& place = chart.recipe->place;
    const auto name = "helm-" + std::to_string(render.runs.size()) + ".yaml";
    if (auto added = add_helm_runs(*chart.recipe, repository, render); !added) return added;
    render.texts[render.runs.back().output_file = on_stage(directory_of(place.file)) + '/' + name] =
        {};
    Value& tree = kustomizations.try_emplace(place.file, *repository.documents.find({place.file}))
                      .first->second;
    std::erase_if(tree.members,
                  [](auto& one) { return is_listed(one.key, "helmCharts helmGlobals"); });
    add_item(tree, "resources", name);
    render.texts[on_stage(place.file)] = yaml::write_as_go(tree).text;
  }
  render.command.clear();
  return {};
}

void add_compose_run(const BuildRecipe& build, Render& render) {
  ToolRun run{.renderer = Renderer::compose,
              .directory = std::string(directory_of(build.inputs[0]))};
  for (const std::string& file : build.inputs)
    run.arguments.push_back("--file=./" + std::string(name_of(file)));
  append(run.arguments, {"--profile=*", "config", "--no-path-resolution"});
  render.runs.push_back(std::move(run));
  render.sources = build.inputs;
}

// How a command that is shown names the chart; empty if that needs an address or a variable.
std::vector<std::string> chart_arguments(const ChartRecipe& recipe) {
  const std::string& file = recipe.chart_file;
  if (!file.empty()) return {path_argument(file.ends_with(".tgz") ? file : directory_of(file))};
  const helm::ChartVersion& chart = recipe.chart;
  if (!chart.repository.empty() || has_any_word(chart.name + chart.version, {"://", "$"}))
    return {};
  if (chart.version.empty()) return {path_argument(chart.name)};
  return {path_argument(chart.name), "--version", chart.version};
}

}  // namespace

std::string format_helm_command(const ChartRecipe& recipe) {
  const std::vector<std::string> chart = chart_arguments(recipe);
  if (chart.empty()) return {};
  ShellCommand command{"helm", "template", release_name_of(recipe)};
  for (const std::string& argument : chart) command.add({argument});
  if (is_dns_name(recipe.namespace_name)) command.add({"--namespace", recipe.namespace_name});
  for (const Layer& layer : recipe.release.layers) {
    // Helm reads the value of --values as a line of CSV.
    const bool has_plain_name = !has_any_word(layer.address.file, {",", "\""});
    if (!is_whole_file(layer) || layer.variables || !has_plain_name) return {};
    command.add({"--values", path_argument(layer.address.file)});
  }
  return command.text();
}

Result<void> add_helm_runs(const ChartRecipe& recipe, Repository& repository, Render& render) {
  MergedValues merged = merge_values(recipe.release, repository.documents);
  if (!merged.failures.empty()) return failure("its values cannot be read");
  append(merged.gaps, recipe.gaps);
  std::ranges::copy_if(merged.gaps, std::back_inserter(render.gaps), [&](const Gap& gap) {
    return gap.resolvable_by != Renderer::helm && gap.resolvable_by != render.renderer;
  });
  render.has_secrets |= merged.values.is_secret;
  render.command = format_helm_command(recipe);
  ToolRun run{.arguments = {"template", "--values=-"},
              .input = yaml::write_as_go(merged.values.merged).text};
  append(run.arguments, build_set_flags(recipe.release, repository.documents));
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

Result<void> add_build_runs(const BuildRecipe& build, std::span<const Installation> charts,
                            Repository& repository, Render& render) {
  if (build.renderer == Renderer::compose) {
    add_compose_run(build, render);
    return {};
  }
  render.gaps = build.gaps;
  render.variables = build.variables;
  render.covered = build.files;
  render.sources.assign(build.files.begin(), build.files.end());
  Value outer = outer_kustomization(build, repository.documents);
  if (outer.members.empty() && charts.empty() && build.inputs.size() == 1 &&
      is_kustomization(build.inputs[0])) {
    const std::string directory(directory_of(build.inputs[0]));
    render.runs.push_back({Renderer::kustomize, {"."}, directory});
    render.command = ShellCommand{"kubectl", "kustomize", path_argument(directory)}.text();
    return {};
  }
  const auto unit_of = [](const std::string& file) {
    return is_kustomization(file) ? std::string(directory_of(file)) : file;
  };
  for (const std::string& file : build.files)
    if (!file.empty()) render.copies[on_stage(unit_of(file))] = unit_of(file);
  for (const std::string& file : build.inputs)
    add_item(outer, "resources", on_stage(unit_of(file)));
  render.texts["kustomization.yaml"] = yaml::write_as_go(outer).text;
  return inflate(charts, repository, render).map([&] {
    render.runs.push_back({Renderer::kustomize, {"."}});
  });
}

bool substitute_flux_variables(const Variables& variables, std::string& output) {
  const std::string text = std::exchange(output, {});
  bool is_known = true;
  for (std::size_t start = 0, end = 0; start < text.size(); start = end) {
    end = std::min(text.find("\n---\n", start + 1), text.size());
    const auto object = text.substr(start, end - start);
    const bool is_spared =
        has_any_word(object, {"kustomize.toolkit.fluxcd.io/substitute: disabled"});
    const Expanded filled = is_spared ? Expanded{object} : expand(object, variables);
    is_known = is_known && filled.unknown.empty();
    output += filled.text;
  }
  return is_known;
}

}  // namespace tempo_admission::discovery
