// Source: the help texts of `helm template` and `helm pull`.
//
// kustomize is never run with --enable-helm, for two reasons. It would download charts into the
// user's repository, and it would let a `releaseName` such as "--post-renderer=x" inject a Helm
// flag.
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

std::string release_name_of(const HelmTemplateRecipe& recipe) {
  return is_dns_name(recipe.name) ? recipe.name : "release-name";
}

bool is_whole_values_file(const Layer& layer) {
  return !layer.address.document && layer.address.steps.empty() && !layer.text &&
         layer.parameter.empty();
}

// Returns the prefix, ending in a slash, that Helm needs before a chart from this repository. Argo
// CD specifies an OCI registry without the "oci://" scheme.
std::string chart_reference_prefix(const std::string& address) {
  static const RE2 alias("(?:@|alias:)(.*)");
  if (std::string name; RE2::FullMatch(address, alias, &name)) return name + '/';
  return (has_any_word(address, {"://"}) ? "" : "oci://") + address +
         (address.ends_with('/') ? "" : "/");
}

// Appends the flags for downloading the chart, followed by "--", and returns the chart argument for
// Helm. Accepts only HTTP and OCI addresses and repository aliases. Any other scheme would invoke a
// Helm plugin, and a path would make Helm read from disk.
Result<std::string> add_download_arguments(helm::ChartVersion chart,
                                           std::vector<std::string>& arguments) {
  static const RE2 remote_chart_pattern(
      R"(oci://\S+|https?://\S+\.tgz(\?\S*)?|\w[\w.-]*/\w[\w.-]*)");
  static const RE2 indexed_chart_pattern(R"(https?://\S+ \w[\w.-]*)");
  const std::string& address = chart.repository;
  if (!address.empty() && chart.name == address && chart.version.empty())
    return failure("its chart has no tag");
  if (!chart.version.empty()) arguments.push_back("--version=" + chart.version);
  const bool has_index = RE2::FullMatch(address + ' ' + chart.name, indexed_chart_pattern);
  if (has_index)
    arguments.push_back("--repo=" + address);
  else if (!address.empty() && !has_any_word(chart.name, {"://"}))
    chart.name.insert(0, chart_reference_prefix(address));
  arguments.emplace_back("--");
  if (has_index || RE2::FullMatch(chart.name, remote_chart_pattern)) return chart.name;
  return failure("its chart is not among the files, and has no HTTP or OCI address there");
}

bool is_vendored(const std::string& name, const std::string& directory, const FileNames& names) {
  const auto start = directory + "charts/" + name;
  const RE2 rest(R"(/Chart\.yaml|-v?\d[^/]*\.tgz)");
  return std::ranges::any_of(names.files_with_prefix(start), [&](std::string_view file) {
    return RE2::FullMatch(std::string(file.substr(start.size())), rest);
  });
}

// Returns the Chart.yaml of a dependency whose repository is "file://PATH". Returns an empty string
// for other dependencies, or if the file is missing.
std::string local_chart_file(const helm::ChartVersion& dependency, const std::string& directory,
                             const FileNames& names) {
  constexpr std::string_view scheme = "file://";
  if (!dependency.repository.starts_with(scheme)) return {};
  return names.resolve(directory, dependency.repository.substr(scheme.size()) + "/Chart.yaml");
}

// Adds the `helm pull` command for a dependency of the chart in `directory`. Uses the version from
// the chart's lock file, if there is one.
Result<void> pull_dependency(const helm::ChartVersion& dependency, const std::string& directory,
                             const std::string& staged, Repository& repository, Render& render) {
  const ReleaseReference reference{.tool = Tool::umbrella_chart,
                                   .origin = {.place = {directory + "Chart.yaml"}},
                                   .chart = dependency};
  std::vector<std::string> pull{"pull", "--destination=" + staged + "charts"};
  const auto source =
      add_download_arguments(resolve_locked_version(reference, repository, render.gaps), pull);
  if (!source) return failure("a dependency of " + source.error().message);
  pull.push_back(*source);
  render.runs.push_back({.renderer = Renderer::helm, .arguments = std::move(pull)});
  return {};
}

// Plans a copy of the chart in the staging directory, with all dependencies that are missing from
// its charts/. Helm's own commands are unsuitable: `helm dependency build` fails for a repository
// that the user has not added, and `helm dependency update` ignores the lock file.
Result<void> stage_chart(const std::string& directory, const std::string& staged,
                         Repository& repository, Render& render) {
  if (render.copies.size() > max_local_charts) return failure("its charts depend on each other");
  render.copies[staged] = directory;
  for (const char* part :
       {"charts/", "templates/", "files/", "config/", "Chart.yaml", "values.yaml"})
    for (const std::string_view file : repository.names.files_with_prefix(directory + part))
      render.covered.insert(render.sources.emplace_back(file));
  std::set<std::string> seen;  // one chart may have several aliases
  const auto dependencies_file =
      repository.find_first_file(directory, {"requirements.yaml", "Chart.yaml"});
  for (const Value& item :
       items_at(repository.documents.root_value_of(dependencies_file), "dependencies")) {
    const helm::ChartVersion chart{text_at(item, "name"), text_at(item, "version"),
                                   text_at(item, "repository")};
    if (is_vendored(chart.name, directory, repository.names) ||
        !seen.insert(chart.name + chart.version).second)
      continue;
    render.texts[staged + "charts/.keep"] = {};  // ensures that charts/ is not a symlink
    const auto local = local_chart_file(chart, directory, repository.names);
    const auto subchart_directory = staged + "charts/local-" + std::to_string(seen.size()) + '/';
    auto added = local.empty() ? pull_dependency(chart, directory, staged, repository, render)
                               : stage_chart(std::string(directory_of(local)), subchart_directory,
                                             repository, render);
    if (!added) return added;
  }
  return {};
}

// Makes the chart available to `run`, and returns the chart argument to pass to Helm.
Result<std::string> add_chart_argument(const HelmTemplateRecipe& recipe, Repository& repository,
                                       Render& render, RenderCommand& run) {
  if (recipe.chart_file.empty()) return add_download_arguments(recipe.chart, run.arguments);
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

// Maps a repository path into the staging directory. ".." is replaced, so that the result cannot
// escape from that directory.
std::string staged_path(std::string_view path) {
  std::string staged = "files";
  const auto normalized = normalize_path(path);
  for (const auto name : split(normalized, '/'))
    if (!name.empty()) (staged += '/') += name == ".." ? "__" : name;
  return staged;
}

void append_to_list(Value& kustomization, const std::string& key, std::string item) {
  if (find_member(kustomization, key) == nullptr) kustomization.members.push_back({key, {}, {}});
  Value& list = *find_member(kustomization, key);
  list.kind = NodeKind::sequence;
  list.items.emplace_back().scalar = std::move(item);
}

// Builds the kustomization that Flux or Argo CD applies on top of the directory that it deploys.
Value build_outer_kustomization(const KustomizeOrComposeRecipe& build, Documents& documents) {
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
    append_to_list(outer, "components", staged_path(build.directory + text_at(item, "")));
  return outer;
}

// Renders each item of a kustomization's `helmCharts` with a separate Helm command. In the staged
// copy of the kustomization, `helmCharts` is removed and Helm's output files are added to
// `resources`.
Result<void> inflate_helm_charts(std::span<const Installation> charts, Repository& repository,
                                 Render& render) {
  std::map<std::string, Value> kustomizations;
  for (const Installation& chart : charts) {
    const Place& place = chart.recipe->place;
    const auto name = "helm-" + std::to_string(render.runs.size()) + ".yaml";
    if (auto added = plan_helm_template_commands(*chart.recipe, repository, render); !added)
      return added;
    render.texts[render.runs.back().output_file =
                     staged_path(directory_of(place.file)) + '/' + name] = {};
    Value& tree = kustomizations.try_emplace(place.file, *repository.documents.find({place.file}))
                      .first->second;
    std::erase_if(tree.members,
                  [](auto& member) { return is_listed(member.key, "helmCharts helmGlobals"); });
    append_to_list(tree, "resources", name);
    render.texts[staged_path(place.file)] = yaml::write_as_go(tree).text;
  }
  render.command.clear();
  return {};
}

void plan_compose_config_command(const KustomizeOrComposeRecipe& build, Render& render) {
  RenderCommand run{.renderer = Renderer::compose,
                    .directory = std::string(directory_of(build.inputs[0]))};
  for (const std::string& file : build.inputs)
    run.arguments.push_back("--file=./" + std::string(name_of(file)));
  append(run.arguments, {"--profile=*", "config", "--no-path-resolution"});
  render.runs.push_back(std::move(run));
  render.sources = build.inputs;
}

// Returns the chart's arguments for a command that is shown to the user. Returns an empty list if
// they would contain a URL or a variable.
std::vector<std::string> chart_arguments(const HelmTemplateRecipe& recipe) {
  const std::string& file = recipe.chart_file;
  if (!file.empty()) return {path_argument(file.ends_with(".tgz") ? file : directory_of(file))};
  const helm::ChartVersion& chart = recipe.chart;
  if (!chart.repository.empty() || has_any_word(chart.name + chart.version, {"://", "$"}))
    return {};
  if (chart.version.empty()) return {path_argument(chart.name)};
  return {path_argument(chart.name), "--version", chart.version};
}

}  // namespace

std::string format_helm_command(const HelmTemplateRecipe& recipe) {
  const std::vector<std::string> chart = chart_arguments(recipe);
  if (chart.empty()) return {};
  ShellCommand command{"helm", "template", release_name_of(recipe)};
  for (const std::string& argument : chart) command.add({argument});
  if (is_dns_name(recipe.namespace_name)) command.add({"--namespace", recipe.namespace_name});
  for (const Layer& layer : recipe.release.layers) {
    // Helm reads the value of --values as a line of CSV.
    const bool has_plain_name = !has_any_word(layer.address.file, {",", "\""});
    if (!is_whole_values_file(layer) || layer.variables || !has_plain_name) return {};
    command.add({"--values", path_argument(layer.address.file)});
  }
  return command.text();
}

Result<void> plan_helm_template_commands(const HelmTemplateRecipe& recipe, Repository& repository,
                                         Render& render) {
  MergedValues merged = merge_values(recipe.release, repository.documents);
  if (!merged.failures.empty()) return failure("its values cannot be read");
  append(merged.gaps, recipe.gaps);
  std::ranges::copy_if(merged.gaps, std::back_inserter(render.gaps), [&](const Gap& gap) {
    return gap.resolvable_by != Renderer::helm && gap.resolvable_by != render.renderer;
  });
  render.has_secrets |= merged.values.is_secret;
  render.command = format_helm_command(recipe);
  RenderCommand run{.arguments = {"template", "--values=-"},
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
    if (is_whole_values_file(layer)) render.covered.insert(layer.address.file);
  return {};
}

Result<void> plan_kustomize_or_compose_commands(const KustomizeOrComposeRecipe& build,
                                                std::span<const Installation> charts,
                                                Repository& repository, Render& render) {
  if (build.renderer == Renderer::compose) {
    plan_compose_config_command(build, render);
    return {};
  }
  render.gaps = build.gaps;
  render.variables = build.variables;
  render.covered = build.files;
  render.sources.assign(build.files.begin(), build.files.end());
  Value outer = build_outer_kustomization(build, repository.documents);
  if (outer.members.empty() && charts.empty() && build.inputs.size() == 1 &&
      is_kustomization(build.inputs[0])) {
    const std::string directory(directory_of(build.inputs[0]));
    render.runs.push_back({Renderer::kustomize, {"."}, directory});
    render.command = ShellCommand{"kubectl", "kustomize", path_argument(directory)}.text();
    return {};
  }
  const auto path_to_stage = [](const std::string& file) {
    return is_kustomization(file) ? std::string(directory_of(file)) : file;
  };
  for (const std::string& file : build.files)
    if (!file.empty()) render.copies[staged_path(path_to_stage(file))] = path_to_stage(file);
  for (const std::string& file : build.inputs)
    append_to_list(outer, "resources", staged_path(path_to_stage(file)));
  render.texts["kustomization.yaml"] = yaml::write_as_go(outer).text;
  return inflate_helm_charts(charts, repository, render).map([&] {
    render.runs.push_back({Renderer::kustomize, {"."}});
  });
}

bool substitute_flux_variables(const Variables& variables, std::string& output) {
  const std::string text = std::exchange(output, {});
  bool is_known = true;
  for (std::size_t start = 0, end = 0; start < text.size(); start = end) {
    end = std::min(text.find("\n---\n", start + 1), text.size());
    const auto object = text.substr(start, end - start);
    const bool is_exempt =
        has_any_word(object, {"kustomize.toolkit.fluxcd.io/substitute: disabled"});
    const ExpandedText expanded = is_exempt ? ExpandedText{object} : expand(object, variables);
    is_known = is_known && expanded.unknown.empty();
    output += expanded.text;
  }
  return is_known;
}

}  // namespace tempo_admission::discovery
