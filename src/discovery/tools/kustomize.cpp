// Sources: api/internal/target/kusttarget.go of kustomize, docs/spec/v1/kustomizations.md of
// kustomize-controller, and docs/user-guide/kustomize.md of Argo CD.
#include "discovery/tools/kustomize.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/deployments.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/kustomization.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

// `generators` can only add objects, and what needs one of those has a gap of its own.
constexpr std::string_view keys_of_kustomization =
    "apiVersion kind metadata resources bases components configMapGenerator secretGenerator "
    "generators generatorOptions helmCharts helmGlobals patches patchesStrategicMerge images "
    "patchesJson6902 namespace namePrefix nameSuffix labels commonLabels commonAnnotations "
    "replicas "
    "replacements configurations crds sortOptions buildMetadata";
constexpr std::string_view keys_of_deployment =
    "path patches images components namespace targetNamespace namePrefix nameSuffix postBuild "
    "replicas commonMetadata commonLabels commonAnnotations interval retryInterval timeout prune "
    "sourceRef dependsOn wait force healthChecks healthCheckExprs decryption serviceAccountName "
    "kubeConfig suspend deletionPolicy ignoreMissingComponents version forceCommonLabels "
    "forceCommonAnnotations labelWithoutSelector commonAnnotationsEnvsubst";
constexpr std::size_t max_depth = 100;
constexpr std::size_t max_inclusions = 100'000;  // in all builds together
// Parsed files are forgotten after this many builds. That bounds the memory, and a base that many
// overlays share is still parsed seldom.
constexpr std::size_t roots_per_cache = 64;

void add_gap(const Gap& gap, std::vector<Object>& objects) {
  for (Object& object : objects) object.origin.gaps.push_back(gap);
}

bool is_in_path(char c) {
  return is_letter_or_digit(c) || std::string_view("./_-").find(c) != std::string_view::npos;
}

bool is_relevant(const FileFacts& facts) {
  const Declarations& declared = facts.declared;
  const auto is_tempos = [](const auto& store) { return store.tempo_version.has_value(); };
  return !declared.releases.empty() || !declared.containers.empty() ||
         !declared.resources.empty() || std::ranges::any_of(declared.config_objects, is_tempos);
}

// Null unless all its keys are words, as a no-break space is not.
const Value* kustomization_at(const std::string& file, Documents& documents) {
  const Value* tree = documents.find({file});
  const auto is_word = [](const Member& member) {
    return std::ranges::all_of(member.key, is_in_path);
  };
  const Value* resources = tree ? find_member(*tree, "resources") : nullptr;
  const bool is_valid = tree && tree->kind == NodeKind::mapping &&
                        std::ranges::all_of(tree->members, is_word) &&
                        !(resources && !text_at(*resources, "").empty());
  return is_valid ? tree : nullptr;
}

// Of a file that is not a valid kustomization, every word may be a resource.
std::vector<std::string> paths_in(const std::string& file, Words lists, Documents& documents) {
  std::vector<std::string> paths;
  if (const Value* tree = kustomization_at(file, documents)) {
    for (const auto list : lists)
      for (const Value& item : items_at(*tree, list)) paths.push_back(text_at(item, ""));
    return paths;
  }
  std::string text(documents.text(file).value_or(""));
  std::ranges::replace_if(text, [](char c) { return !is_in_path(c); }, ' ');
  for (const auto word : split(text, ' '))
    if (!word.empty()) paths.emplace_back(word);
  return paths;
}

class Builder {
 public:
  explicit Builder(Repository& repository)
      : repository_(repository), documents_(repository.documents) {}

  Builds run() {
    if (std::ranges::any_of(repository_.facts, is_relevant)) find_relevant();
    // A cluster's directory often has the Flux Kustomization that deploys it.
    for (const std::string& file : deploying_itself_) build_root(file);
    for (const std::string& file : relevant_)
      if (!includers_.contains(file)) build_root(file);
    while (!cut_off_.empty()) build_cut_off(cut_off_.extract(cut_off_.begin()).value());
    for (const std::string& file : relevant_) build_root(file);  // what is left is a cycle
    return std::move(builds_);
  }

 private:
  [[nodiscard]] std::string kustomization_in(std::string_view directory) const {
    for (const std::string_view name : kustomization_names)
      if (auto file = repository_.names.from(directory, name); !file.empty()) return file;
    return {};
  }

  [[nodiscard]] std::string resolve(std::string_view directory, const std::string& path) const {
    auto file = repository_.names.from(directory, path);
    return file.empty() && !path.starts_with('/')
               ? kustomization_in(std::string(directory) + path + '/')
               : file;
  }

  // The root of the repository is not known: it is the outermost directory from which the path
  // leads to files.
  [[nodiscard]] std::optional<std::string> deployed_directory(std::string_view from,
                                                              const std::string& path,
                                                              bool needs_no_kustomization) const {
    const auto here = directory_of(from);
    for (std::size_t end = 0;; end = here.find('/', end) + 1) {
      auto directory = normalize_path(std::string(here.substr(0, end)) +
                                      (path.starts_with('/') ? "." : "") + path);
      if (!directory.empty() && directory != "/") directory += '/';
      if (needs_no_kustomization ? !repository_.names.below(directory).empty()
                                 : !kustomization_in(directory).empty())
        return directory;
      if (end == here.size()) return std::nullopt;
    }
  }

  // Flux takes all files of a directory without a kustomization, and those of its subdirectories.
  [[nodiscard]] std::vector<std::string> files_deployed_from(const std::string& directory) const {
    if (auto own = kustomization_in(directory); !own.empty()) return {own};
    std::vector<std::string> files;
    for (const std::string_view file : repository_.names.below(directory)) {
      if (!is_kustomization(file) && repository_.facts_of(file).file.empty()) continue;
      std::string outermost;
      for (auto at = directory_of(file); at.size() > directory.size(); at = parent_of(at))
        if (auto found = kustomization_in(at); !found.empty()) outermost = std::move(found);
      if (outermost.empty() || outermost == file) files.emplace_back(file);
    }
    return files;
  }

  void add_edges_of(const FileFacts& facts) {
    for (const auto& [path, is_flux] : facts.deployed_directories) {
      const auto directory = deployed_directory(facts.file, path, is_flux);
      if (!directory) continue;
      for (const std::string& file : files_deployed_from(*directory))
        includers_[file].push_back(facts.file);
      if (facts.file.starts_with(*directory) && is_flux) deploying_itself_.insert(facts.file);
    }
  }

  // Few kustomizations lead to Tempo, so each is forgotten again here.
  void add_edges_of_kustomization(const std::string& file) {
    Documents once = documents_.with_empty_cache();
    for (const std::string& path : included_paths(file, once)) {
      const auto included = resolve(directory_of(file), path);
      const bool gives_objects =
          is_kustomization(included) || !repository_.facts_of(included).file.empty();
      if (gives_objects && included != file) includers_[included].push_back(file);
    }
  }

  void find_relevant() {
    for (const std::string_view name : repository_.names.below(""))
      if (is_kustomization(name)) add_edges_of_kustomization(std::string(name));
    std::vector<std::string> todo;
    for (const FileFacts& facts : repository_.facts) {
      add_edges_of(facts);
      if (is_relevant(facts)) todo.push_back(facts.file);
    }
    while (!todo.empty()) {
      const auto [file, is_new] = relevant_.insert(std::move(todo.back()));
      todo.pop_back();
      if (const auto above = includers_.find(*file); is_new && above != includers_.end())
        append(todo, above->second);
    }
  }

  void build_root(const std::string& file) {
    if (!relevant_.contains(file) || builds_.used.contains(file) || !roots_.insert(file).second)
      return;
    if (roots_.size() % roots_per_cache == 0) documents_.clear_cache();
    root_ = {file};
    std::vector<Object> objects;
    if (!is_kustomization(file)) {
      if (!repository_.facts_of(file).deployed_directories.empty())
        deploy_all(read_objects(file, documents_));
      return;
    }
    if (const Value* tree = kustomization_at(file, documents_);
        tree && text_at(*tree, "kind") == "Component")
      return;
    include(file, objects);
    finish(std::move(objects), {.inputs = {file}});
  }

  void finish(std::vector<Object> objects, BuildRecipe recipe) {
    recipe.files = std::exchange(files_, {});
    builds_.used.insert(recipe.files.begin(), recipe.files.end());
    const auto build = std::make_shared<BuildRecipe>(std::move(recipe));
    for (Object& object : objects) {
      object.origin.build = build;
      for (Gap& gap : object.origin.gaps) gap.resolvable_by = Renderer::kustomize;
      for (const Entry& entry : object.generated) build->files.insert(repository_.source_of(entry));
    }
    deploy_all(objects);
    add_build(std::move(objects));
  }

  // Only the declarations are kept, because they borrow nothing from the documents.
  void add_build(std::vector<Object> objects) {
    if (gap_above_root_) add_gap(*gap_above_root_, objects);
    Build& build = builds_.all.emplace_back(Build{.root = root_});
    for (const Object& object : objects) {
      add_declarations(object, documents_, build.declared);
      build.files.insert(object.origin.place.file);
    }
  }

  // What lies beyond a limit is still judged, but what the kustomizations above do is not known.
  void build_cut_off(const std::string& file) {
    gap_above_root_ = Gap{.place = {file},
                          .reason = "the kustomizations that include this one are not followed",
                          .kind = GapKind::patch};
    build_root(file);
    gap_above_root_.reset();
  }

  // Counts one more inclusion. Returns false if that is beyond a limit.
  bool is_within_limits() { return ++inclusions_ <= max_inclusions && active_.size() < max_depth; }

  // The objects that are missing cannot carry a gap, so the root of the build gets one.
  void note_unfollowed(const std::string& reason) {
    if (stopped_roots_.insert(root_.text()).second)
      builds_.unfollowed.push_back({.place = root_, .reason = reason, .kind = GapKind::file});
  }

  void note_limit() {
    note_unfollowed("is not followed to its end: the limits are " + std::to_string(max_depth) +
                    " levels, and " + std::to_string(max_inclusions) +
                    " kustomizations in all; check what kustomize build prints");
  }

  // Makes the kustomization active. If it cannot be, `objects` or the root get a gap.
  bool enter(const std::string& file, std::vector<Object>& objects) {
    const bool is_allowed = is_within_limits();
    if (is_allowed && active_.insert(file).second) return true;
    add_gap({{file}, "is part of a cycle, or of too many kustomizations", GapKind::patch}, objects);
    if (!relevant_.contains(file)) return false;
    if (!is_allowed) {
      note_limit();
      cut_off_.insert(file);
    } else if (objects.empty()) {
      note_unfollowed("includes a cycle of kustomizations, which kustomize refuses");
    }
    return false;
  }

  void include(const std::string& file, std::vector<Object>& objects) {
    if (is_kustomization(file)) return include_kustomization(file, objects);
    if (repository_.facts_of(file).file.empty()) return;
    files_.insert(file);
    append(objects, read_objects(file, documents_));
  }

  // A component works on the objects that are there. Any other kustomization only adds its own.
  void include_kustomization(const std::string& file, std::vector<Object>& objects) {
    if (!enter(file, objects)) return;
    files_.insert(file);
    const Value* tree = kustomization_at(file, documents_);
    const bool is_component = tree != nullptr && text_at(*tree, "kind") == "Component";
    std::vector<Object> own = is_component ? std::exchange(objects, {}) : std::vector<Object>();
    for (const std::string& path : paths_in(file, {"resources", "bases"}, documents_)) {
      const auto included = resolve(directory_of(file), path);
      if (!included.empty() && included != file) include(included, own);
    }
    if (tree != nullptr)
      customize(*tree, file, own);
    else
      add_gap({{file}, "is not a valid kustomization", GapKind::patch}, own);
    append(objects, own);
    active_.erase(file);
  }

  void customize(const Value& tree, const std::string& file, std::vector<Object>& objects) {
    if (!items_at(tree, helm_charts_kind).empty())
      objects.push_back({.tree = &tree,
                         .address = {file},
                         .origin = {{file}},
                         .kind = std::string(helm_charts_kind)});
    apply_generators(tree, documents_, objects);
    apply({file}, directory_of(file), keys_of_kustomization, objects);
  }

  // Returns the gaps of the keys that are not `known`.
  std::vector<Gap> apply(const Address& address, std::string_view directory, std::string_view known,
                         std::vector<Object>& objects) {
    const Value* options = documents_.find(address);
    if (options == nullptr) return {};
    for (const Value& item : items_at(*options, "components")) {
      const auto component = resolve(directory, text_at(item, ""));
      if (component.empty())
        add_gap({documents_.place(item), "this component is not among the files", GapKind::patch},
                objects);
      else
        include(component, objects);
    }
    apply_transformers(address, repository_, objects, files_);
    std::vector<Gap> gaps;
    add_gaps_for_unknown_keys(*options, known, documents_, gaps);
    for (const Gap& gap : gaps) add_gap(gap, objects);
    return gaps;
  }

  void deploy_all(const std::vector<Object>& objects) {
    for (const Object& object : objects)
      for (const DeployedDirectory& deployment : find_deployed_directories(object))
        deploy(deployment, object, objects);
  }

  void deploy(const DeployedDirectory& deployment, const Object& deployer,
              const std::vector<Object>& beside) {
    const auto directory =
        deployed_directory(deployer.origin.place.file, deployment.path, deployment.is_flux);
    if (!directory) return;
    const auto files = files_deployed_from(*directory);
    const bool leads_to_tempo =
        std::ranges::any_of(files, [&](auto& one) { return relevant_.contains(one); });
    if (!leads_to_tempo || active_.contains(*directory)) return;
    if (!is_within_limits()) return note_limit();
    active_.insert(*directory);
    std::vector<Object> objects;
    for (const std::string& file : files) include(file, objects);
    auto gaps = apply(deployment.options, *directory, keys_of_deployment, objects);
    append(gaps, deployer.origin.gaps);
    for (const Gap& gap : deployer.origin.gaps) add_gap(gap, objects);
    const auto variables = read_post_build_variables(deployer, beside, root_, repository_);
    for (Object& object : objects)
      object.origin.variables =
          allows_substitution(object) ? variables : std::make_shared<const Variables>();
    if (active_.size() == 1 && !is_kustomization(root_.file)) root_ = deployer.origin.place;
    finish(std::move(objects), {.inputs = files,
                                .options = deployment.options,
                                .directory = *directory,
                                .variables = variables,
                                .gaps = gaps});
    active_.erase(*directory);
  }

  Repository& repository_;
  Documents& documents_;
  std::map<std::string, std::vector<std::string>> includers_;
  std::set<std::string> relevant_;  // the files that lead to a Tempo or its ConfigMaps
  std::set<std::string> deploying_itself_;
  std::set<std::string> roots_;
  std::set<std::string> stopped_roots_;  // the places of those that have a gap in `unfollowed`
  std::set<std::string> cut_off_;        // kustomizations beyond a limit that are still to be built
  std::set<std::string> active_;         // kustomizations and directories
  std::set<std::string> files_;          // of the current build
  std::size_t inclusions_ = 0;
  Place root_;
  std::optional<Gap> gap_above_root_;  // while a kustomization of `cut_off_` is built
  Builds builds_;
};

}  // namespace

std::vector<std::string> included_paths(const std::string& kustomization, Documents& documents) {
  return paths_in(kustomization, {"resources", "bases", "components"}, documents);
}

Builds run_kustomize(Repository& repository) {
  return Builder(repository).run();
}

}  // namespace tempo_admission::discovery
