// The runs of kustomize or Compose for one build. kustomize never gets --enable-helm: it would
// download into the repository, and it hands a `releaseName` such as "--post-renderer=x" to Helm.
#include <algorithm>

#include "discovery/renders.hpp"
#include "discovery/trees.hpp"
#include "discovery/variables.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::discovery {
namespace {

// No path leads off the stage.
std::string on_stage(std::string_view path) {
  std::string staged = "files";
  const auto shortest = shortest_path(path);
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

}  // namespace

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
    render.command = "kubectl kustomize " + shell_word(directory);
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

bool substitute(const Variables& variables, std::string& output) {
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
