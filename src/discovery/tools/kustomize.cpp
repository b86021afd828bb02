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
#include "discovery/tools/deployed_directories.hpp"
#include "discovery/tools/inclusion_graph.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/kustomization.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

// The keys of a kustomization that are emulated or harmless. `generators` counts as harmless
// because it can only add objects. If Tempo refers to such an object, that object is reported as
// missing.
constexpr std::string_view known_kustomization_keys =
    "apiVersion kind metadata resources bases components configMapGenerator secretGenerator "
    "generators generatorOptions helmCharts helmGlobals patches patchesStrategicMerge images "
    "patchesJson6902 namespace namePrefix nameSuffix labels commonLabels commonAnnotations "
    "replicas "
    "replacements configurations crds sortOptions buildMetadata";
constexpr std::string_view known_deployer_keys =
    "path patches images components namespace targetNamespace namePrefix nameSuffix postBuild "
    "replicas commonMetadata commonLabels commonAnnotations interval retryInterval timeout prune "
    "sourceRef dependsOn wait force healthChecks healthCheckExprs decryption serviceAccountName "
    "kubeConfig suspend deletionPolicy ignoreMissingComponents version forceCommonLabels "
    "forceCommonAnnotations labelWithoutSelector commonAnnotationsEnvsubst";
// A kustomization that is included twice yields its objects twice, so nested repeats can fill the
// memory long before `max_inclusions` is reached. After this many, the inclusions are counted
// ahead.
constexpr std::size_t repeats_before_counting = 100;
// The cache of parsed files is cleared after this many builds, to bound memory. Clearing it after
// every build would parse a shared base again for each overlay.
constexpr std::size_t roots_per_cache = 64;

void mark_all_objects_partial(const Gap& gap, std::vector<Object>& objects) {
  for (Object& object : objects) object.origin.gaps.push_back(gap);
}

bool is_path_character(char c) {
  return is_letter_or_digit(c) || std::string_view("./_-").find(c) != std::string_view::npos;
}

bool may_declare_tempo(const FileFacts& facts) {
  const Declarations& declared = facts.declared;
  const auto is_labelled_as_tempo = [](const auto& config_object) {
    return config_object.tempo_version.has_value();
  };
  return !declared.releases.empty() || !declared.containers.empty() ||
         !declared.resources.empty() ||
         std::ranges::any_of(declared.config_objects, is_labelled_as_tempo);
}

// Returns the parsed kustomization, or null if it is malformed. An example is a key that contains a
// non-breaking space.
const Value* find_valid_kustomization(const std::string& file, Documents& documents) {
  const Value* tree = documents.find({file});
  const auto is_word = [](const Member& member) {
    return std::ranges::all_of(member.key, is_path_character);
  };
  const Value* resources = tree ? find_member(*tree, "resources") : nullptr;
  const bool is_valid = tree && tree->kind == NodeKind::mapping &&
                        std::ranges::all_of(tree->members, is_word) &&
                        !(resources && !text_at(*resources, "").empty());
  return is_valid ? tree : nullptr;
}

// Returns the paths in the kustomization's `lists`. If the file is not a valid kustomization,
// returns every word in it, because any of them may be a resource.
std::vector<std::string> read_listed_paths(const std::string& file, Words lists,
                                           Documents& documents) {
  std::vector<std::string> paths;
  if (const Value* tree = find_valid_kustomization(file, documents)) {
    for (const auto list : lists)
      for (const Value& item : items_at(*tree, list)) paths.push_back(text_at(item, ""));
    return paths;
  }
  std::string text(documents.text(file).value_or(""));
  std::ranges::replace_if(text, [](char c) { return !is_path_character(c); }, ' ');
  for (const auto word : split(text, ' '))
    if (!word.empty()) paths.emplace_back(word);
  return paths;
}

class KustomizeBuilder {
 public:
  explicit KustomizeBuilder(Repository& repository)
      : repository_(repository), documents_(repository.documents) {}

  Builds run() {
    if (std::ranges::any_of(repository_.facts, may_declare_tempo)) find_files_leading_to_tempo();
    for (const std::string& file : find_top_level_files()) build_as_top_level(file);
    while (!skipped_.empty())
      build_skipped_kustomization(skipped_.extract(skipped_.begin()).value());
    for (const std::string& file : relevant_) build_as_top_level(file);  // only cycles remain
    return std::move(builds_);
  }

 private:
  // Flux Kustomizations that deploy their own directory come first. They include themselves, so
  // they would not be recognized as files that nothing includes.
  [[nodiscard]] std::vector<std::string> find_top_level_files() const {
    std::vector<std::string> files;
    for (const std::string& file : self_deploying_files_)
      if (relevant_.contains(file)) files.push_back(file);
    for (const std::string& file : relevant_)
      if (!includers_.contains(file)) files.push_back(file);
    return files;
  }

  [[nodiscard]] std::string find_kustomization(std::string_view directory) const {
    for (const std::string_view name : kustomization_names)
      if (auto file = repository_.names.resolve(directory, name); !file.empty()) return file;
    return {};
  }

  [[nodiscard]] std::string resolve_resource(std::string_view directory,
                                             const std::string& path) const {
    auto file = repository_.names.resolve(directory, path);
    return file.empty() && !path.starts_with('/')
               ? find_kustomization(std::string(directory) + path + '/')
               : file;
  }

  // Resolves the `path` of a Flux or Argo CD object, or returns nullopt. The repository root is
  // unknown, so this uses the outermost parent directory from which the path leads to files.
  [[nodiscard]] std::optional<std::string> resolve_deployed_directory(
      std::string_view deployer_file, const std::string& path, bool needs_no_kustomization) const {
    const auto deployer_directory = directory_of(deployer_file);
    for (std::size_t end = 0;; end = deployer_directory.find('/', end) + 1) {
      auto directory = normalize_path(std::string(deployer_directory.substr(0, end)) +
                                      (path.starts_with('/') ? "." : "") + path);
      if (!directory.empty() && directory != "/") directory += '/';
      if (needs_no_kustomization ? !repository_.names.files_with_prefix(directory).empty()
                                 : !find_kustomization(directory).empty())
        return directory;
      if (end == deployer_directory.size()) return std::nullopt;
    }
  }

  // Returns the files that Flux deploys from a directory: its kustomization, or else all files in
  // it and its subdirectories. A subdirectory with a kustomization contributes only that file.
  [[nodiscard]] std::vector<std::string> files_deployed_from(const std::string& directory) const {
    if (auto kustomization = find_kustomization(directory); !kustomization.empty())
      return {kustomization};
    std::vector<std::string> files;
    for (const std::string_view file : repository_.names.files_with_prefix(directory)) {
      if (!is_kustomization(file) && repository_.facts_of(file).file.empty()) continue;
      std::string outermost;
      for (auto parent = directory_of(file); parent.size() > directory.size();
           parent = parent_of(parent))
        if (auto found = find_kustomization(parent); !found.empty()) outermost = std::move(found);
      if (outermost.empty() || outermost == file) files.emplace_back(file);
    }
    return files;
  }

  void record_files_deployed_by_gitops(const FileFacts& facts) {
    for (const auto& [path, is_flux] : facts.deployed_directories) {
      const auto directory = resolve_deployed_directory(facts.file, path, is_flux);
      if (!directory) continue;
      graph_.directories.insert(*directory);
      graph_.included[facts.file].push_back(*directory);
      const auto& files = graph_.included[*directory] = files_deployed_from(*directory);
      for (const std::string& file : files) includers_[file].push_back(facts.file);
      if (facts.file.starts_with(*directory) && is_flux) self_deploying_files_.insert(facts.file);
    }
  }

  // Records in `includers_` the files that the kustomization includes. Uses a temporary cache,
  // because most kustomizations are unrelated to Tempo and are not needed again.
  void record_files_included_by_kustomization(const std::string& file) {
    Documents scratch_documents = documents_.with_empty_cache();
    for (const std::string& path : included_paths(file, scratch_documents)) {
      const auto included = resolve_resource(directory_of(file), path);
      const bool gives_objects =
          is_kustomization(included) || !repository_.facts_of(included).file.empty();
      if (!gives_objects || included == file) continue;
      includers_[included].push_back(file);
      graph_.included[file].push_back(included);
    }
  }

  void find_files_leading_to_tempo() {
    for (const std::string_view name : repository_.names.files_with_prefix(""))
      if (is_kustomization(name)) record_files_included_by_kustomization(std::string(name));
    std::vector<std::string> todo;
    for (const FileFacts& facts : repository_.facts) {
      record_files_deployed_by_gitops(facts);
      if (may_declare_tempo(facts)) todo.push_back(facts.file);
    }
    while (!todo.empty()) {
      const auto [file, is_new] = relevant_.insert(std::move(todo.back()));
      todo.pop_back();
      if (const auto found = includers_.find(*file); is_new && found != includers_.end())
        append(todo, found->second);
    }
  }

  void build_as_top_level(const std::string& file) {
    if (!relevant_.contains(file) || builds_.used_files.contains(file) ||
        !roots_.insert(file).second)
      return;
    if (roots_.size() % roots_per_cache == 0) documents_.clear_cache();
    root_ = {file};
    included_by_root_.clear();
    std::vector<Object> objects;
    if (!is_kustomization(file)) {
      if (!repository_.facts_of(file).deployed_directories.empty())
        build_all_deployed_directories(read_objects(file, documents_));
      return;
    }
    if (const Value* tree = find_valid_kustomization(file, documents_);
        tree && text_at(*tree, "kind") == "Component")
      return;
    include(file, objects);
    finish_build(std::move(objects), {.inputs = {file}});
  }

  void finish_build(std::vector<Object> objects, KustomizeOrComposeRecipe recipe) {
    recipe.files = std::exchange(files_, {});
    builds_.used_files.insert(recipe.files.begin(), recipe.files.end());
    const auto build = std::make_shared<KustomizeOrComposeRecipe>(std::move(recipe));
    for (Object& object : objects) {
      object.origin.build = build;
      for (Gap& gap : object.origin.gaps) gap.resolvable_by = Renderer::kustomize;
      for (const Entry& entry : object.generated)
        build->files.insert(repository_.source_file_of(entry));
    }
    build_all_deployed_directories(objects);
    store_build_declarations(std::move(objects));
  }

  // Stores only the objects' declarations, which stay valid after the document cache is cleared.
  void store_build_declarations(std::vector<Object> objects) {
    if (gap_above_root_) mark_all_objects_partial(*gap_above_root_, objects);
    Build& build = builds_.results.emplace_back(Build{.root = root_});
    for (const Object& object : objects) {
      add_declarations(object, documents_, build.declared);
      build.files.insert(object.origin.place.file);
      record_client_files(object, build);
    }
  }

  // Records the files with addresses that the object is made of: its definition, its merge patches
  // and the inputs of its generator.
  void record_client_files(const Object& object, Build& build) const {
    std::set<std::string> files{object.origin.place.file};
    for (const Object::Manifest& manifest : object.manifests) files.insert(manifest.address.file);
    for (const Entry& entry : object.generated) files.insert(repository_.source_file_of(entry));
    for (const std::string& file : files) {
      if (repository_.facts_of(file).references.empty()) continue;
      ClientChanges& changes = build.client_files[file];
      if (file == object.origin.place.file) changes |= object.client_changes;
    }
  }

  // Builds, on its own, a kustomization that was skipped because inclusions were too deep or too
  // many. Its objects are still checked, but are marked as only partly known, because the including
  // kustomizations may change them.
  void build_skipped_kustomization(const std::string& file) {
    gap_above_root_ = Gap{.place = {file},
                          .reason = "the kustomizations that include this one are not followed",
                          .kind = GapKind::patch};
    build_as_top_level(file);
    gap_above_root_.reset();
  }

  // Counts one more included kustomization or deployed directory. Returns false if there are or
  // will be too many, or if they are nested too deeply.
  bool try_count_inclusion(const std::string& path) {
    const bool is_repeat = !included_by_root_.insert(path).second;
    if (is_repeat && ++repeats_ == repeats_before_counting && will_exceed_max_inclusions())
      inclusions_ = max_inclusions;
    return ++inclusions_ <= max_inclusions && active_.size() < max_inclusion_depth;
  }

  [[nodiscard]] bool will_exceed_max_inclusions() const {
    std::vector<std::string> roots = find_top_level_files();
    roots.insert(roots.end(), relevant_.begin(), relevant_.end());
    return graph_.has_too_many_inclusions(roots);
  }

  // Reports that the current build stopped early, once for each build. The report points at the
  // outermost kustomization, because the affected objects were never read.
  void report_incomplete_build(const std::string& reason) {
    if (stopped_roots_.insert(root_.text()).second)
      builds_.incomplete_kustomize_builds.push_back(
          {.place = root_, .reason = reason, .kind = GapKind::file});
  }

  void report_inclusion_limit_reached() {
    report_incomplete_build("is not followed to its end: the limits are " +
                            std::to_string(max_inclusion_depth) + " levels, and " +
                            std::to_string(max_inclusions) +
                            " kustomizations in all; check what kustomize build prints");
  }

  // Marks the kustomization as being built. Returns false, and records the problem, if it is part
  // of a cycle or if inclusions are too deep or too many.
  bool try_enter_kustomization(const std::string& file, std::vector<Object>& objects) {
    const bool is_allowed = try_count_inclusion(file);
    if (is_allowed && active_.insert(file).second) return true;
    mark_all_objects_partial(
        {{file}, "is part of a cycle, or of too many kustomizations", GapKind::patch}, objects);
    if (!relevant_.contains(file)) return false;
    if (!is_allowed) {
      report_inclusion_limit_reached();
      skipped_.insert(file);
    } else if (objects.empty()) {
      report_incomplete_build("includes a cycle of kustomizations, which kustomize refuses");
    }
    return false;
  }

  void include(const std::string& file, std::vector<Object>& objects) {
    if (is_kustomization(file)) return include_kustomization(file, objects);
    if (repository_.facts_of(file).file.empty()) return;
    files_.insert(file);
    append(objects, read_objects(file, documents_));
  }

  // A Component transforms the objects collected so far. Any other kustomization transforms only
  // the objects that it includes.
  void include_kustomization(const std::string& file, std::vector<Object>& objects) {
    if (!try_enter_kustomization(file, objects)) return;
    files_.insert(file);
    const Value* tree = find_valid_kustomization(file, documents_);
    const bool is_component = tree != nullptr && text_at(*tree, "kind") == "Component";
    std::vector<Object> included_objects =
        is_component ? std::exchange(objects, {}) : std::vector<Object>();
    for (const std::string& path : read_listed_paths(file, {"resources", "bases"}, documents_)) {
      const auto included = resolve_resource(directory_of(file), path);
      if (!included.empty() && included != file) include(included, included_objects);
    }
    if (tree != nullptr)
      apply_kustomization(*tree, file, included_objects);
    else
      mark_all_objects_partial({{file}, "is not a valid kustomization", GapKind::patch},
                               included_objects);
    append(objects, included_objects);
    active_.erase(file);
  }

  void apply_kustomization(const Value& tree, const std::string& file,
                           std::vector<Object>& objects) {
    if (!items_at(tree, helm_charts_kind).empty())
      objects.push_back({.tree = &tree,
                         .address = {file},
                         .origin = {{file}},
                         .kind = std::string(helm_charts_kind)});
    apply_generators(tree, documents_, objects);
    apply_components_and_transformers({file}, directory_of(file), known_kustomization_keys,
                                      objects);
  }

  // Applies the components and transformers at `address`. A key that is not in `known_keys` has an
  // unknown effect, so it is recorded as a `Gap` on every object. Also returns those gaps.
  std::vector<Gap> apply_components_and_transformers(const Address& address,
                                                     std::string_view directory,
                                                     std::string_view known_keys,
                                                     std::vector<Object>& objects) {
    const Value* options = documents_.find(address);
    if (options == nullptr) return {};
    for (const Value& item : items_at(*options, "components")) {
      const auto component = resolve_resource(directory, text_at(item, ""));
      if (component.empty())
        mark_all_objects_partial(
            {documents_.place(item), "this component is not among the files", GapKind::patch},
            objects);
      else
        include(component, objects);
    }
    apply_transformers(address, repository_, objects, files_);
    std::vector<Gap> gaps;
    report_unsupported_keys(*options, known_keys, documents_, gaps);
    for (const Gap& gap : gaps) mark_all_objects_partial(gap, objects);
    return gaps;
  }

  void build_all_deployed_directories(const std::vector<Object>& objects) {
    for (const Object& object : objects)
      for (const DeployedDirectory& deployment : find_deployed_directories(object))
        build_deployed_directory(deployment, object, objects);
  }

  void build_deployed_directory(const DeployedDirectory& deployment, const Object& deployer,
                                const std::vector<Object>& siblings) {
    const auto directory =
        resolve_deployed_directory(deployer.origin.place.file, deployment.path, deployment.is_flux);
    if (!directory) return;
    const auto files = files_deployed_from(*directory);
    const bool leads_to_tempo =
        std::ranges::any_of(files, [&](auto& file) { return relevant_.contains(file); });
    if (!leads_to_tempo || active_.contains(*directory)) return;
    if (!try_count_inclusion(*directory)) return report_inclusion_limit_reached();
    active_.insert(*directory);
    std::vector<Object> objects;
    for (const std::string& file : files) include(file, objects);
    auto gaps = apply_components_and_transformers(deployment.options, *directory,
                                                  known_deployer_keys, objects);
    append(gaps, deployer.origin.gaps);
    for (const Gap& gap : deployer.origin.gaps) mark_all_objects_partial(gap, objects);
    const auto variables = read_post_build_variables(deployer, siblings, root_, repository_);
    for (Object& object : objects)
      object.origin.variables =
          allows_substitution(object) ? variables : std::make_shared<const Variables>();
    if (active_.size() == 1 && !is_kustomization(root_.file)) root_ = deployer.origin.place;
    finish_build(std::move(objects), {.inputs = files,
                                      .options = deployment.options,
                                      .directory = *directory,
                                      .variables = variables,
                                      .gaps = gaps});
    active_.erase(*directory);
  }

  Repository& repository_;
  Documents& documents_;
  std::map<std::string, std::vector<std::string>> includers_;
  std::set<std::string> relevant_;  // the files that lead to Tempo or its ConfigMaps
  std::set<std::string> self_deploying_files_;
  std::set<std::string> roots_;
  std::set<std::string> stopped_roots_;  // roots already reported as incomplete
  std::set<std::string> skipped_;        // not entered because of the depth or the count
  std::set<std::string> active_;         // the kustomizations and directories being built
  std::set<std::string> files_;          // the files of the current build
  std::set<std::string> included_by_root_;
  InclusionGraph graph_;
  std::size_t inclusions_ = 0;
  std::size_t repeats_ = 0;  // inclusions of something that the same root has already included
  Place root_;
  std::optional<Gap> gap_above_root_;  // set while a skipped kustomization is built
  Builds builds_;
};

}  // namespace

std::vector<std::string> included_paths(const std::string& kustomization, Documents& documents) {
  return read_listed_paths(kustomization, {"resources", "bases", "components"}, documents);
}

Builds run_kustomize(Repository& repository) {
  return KustomizeBuilder(repository).run();
}

}  // namespace tempo_admission::discovery
