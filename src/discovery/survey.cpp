#include "tempo_admission/discovery/survey.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/environments.hpp"
#include "discovery/installations/leftovers.hpp"
#include "discovery/installations/mounted_limits.hpp"
#include "discovery/installations/provisioning.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/installations/standalone_values.hpp"
#include "discovery/installations/stray_values.hpp"
#include "discovery/installations/undeployed_files.hpp"
#include "discovery/installations/user_written_services.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/local_charts.hpp"
#include "discovery/tools/templated_releases.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/discovery/survey_result.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

// Maps each file from which kustomize generates a ConfigMap or Secret to the generated entry.
std::map<std::string, const Entry*> generator_entries_by_file(const Repository& repository) {
  std::map<std::string, const Entry*> files;
  for (const FileFacts& facts : repository.facts)
    for (const ConfigObject& config_object : facts.declared.config_objects)
      for (const Entry& entry : config_object.entries)
        files[repository.source_file_of(entry)] = &entry;
  return files;
}

// Builds an installation for a file that nothing refers to. Tempo's flags are unknown, so variables
// in the file are assumed to be expanded.
Installation build_standalone_installation(const FileFacts& facts, const Entry* generated) {
  const bool is_secret = generated != nullptr && generated->layer.holder != Layer::Holder::plain;
  Installation installation{.place = {facts.file}, .name = std::string(name_of(facts.file))};
  if (facts.content == Content::values) {
    installation.tool = Tool::values;
    installation.release.emplace().layers = {
        {.address = {facts.file},
         .holder = is_secret ? Layer::Holder::secret : Layer::Holder::plain}};
    return installation;
  }
  installation.tool = facts.content == Content::config ? Tool::config : Tool::overrides;
  installation.files = {{.kind = facts.content, .file = facts.file, .is_secret = is_secret}};
  installation.files.back().is_config_map = generated != nullptr && !is_secret;
  if (generated != nullptr && generated->tempo_file.is_labelled_tempo)
    installation.files.back().version_label = generated->tempo_file.version_label;
  installation.has_variables = facts.has_variables;
  return installation;
}

// Returns whether the file holds values for a local chart that is not one of Tempo's. The meaning
// of such values depends on that chart's templates.
bool is_for_other_chart(const FileFacts& facts, const Repository& repository) {
  const bool may_be_values = facts.content == Content::values || facts.may_be_values;
  return may_be_values && facts.corrections.empty() &&
         find_chart_for_values(facts.file, repository).has_value();
}

Gap make_unrendered_template_gap(const std::string& file) {
  return {.place = {file}, .reason = "is a template; render it first", .kind = GapKind::file};
}

// Reports each chart template that renders a Tempo release as an unread file. Skips templates that
// are already classified as `unrendered`, because add_standalone_files() reports those.
void report_unrendered_release_templates(const Repository& repository,
                                         std::vector<Gap>& unread_files) {
  for (const std::string& file : find_release_templates(repository))
    if (repository.facts_of(file).content != Content::unrendered)
      unread_files.push_back(make_unrendered_template_gap(file));
}

// Returns whether every key in `values` also exists in `defaults`. Compares only `depth` levels,
// because deeper keys often belong to free-form maps such as labels.
bool sets_only_known_keys(const yaml::Value& defaults, const yaml::Value& values, int depth = 2) {
  return depth == 0 || std::ranges::all_of(values.members, [&](const yaml::Member& member) {
           const yaml::Value* default_value = find_member(defaults, member.key);
           return default_value != nullptr &&
                  (default_value->members.empty() ||
                   sets_only_known_keys(*default_value, member.value, depth - 1));
         });
}

bool matches_local_chart(const Gap& gap, const std::string& file, Repository& repository) {
  if (!gap.is_of_unknown_chart) return false;
  const std::string defaults_file =
      repository.find_first_file(directory_of(gap.place.file), {"values.yaml"});
  const yaml::Value* defaults = defaults_file.empty() || defaults_file == file
                                    ? nullptr
                                    : repository.documents.find({defaults_file});
  const yaml::Value* values = repository.documents.find({file});
  return defaults != nullptr && values != nullptr && sets_only_known_keys(*defaults, *values);
}

// Marks a standalone values file as only partly known if one of `unread_files` may use it. That
// file may belong to a local chart with unknown templates, or may mention the values file's name.
void mark_partial_if_used_by_unread_file(std::span<const Gap> unread_files, Repository& repository,
                                         Installation& installation) {
  const auto possible_user = std::ranges::find_if(unread_files, [&](const Gap& gap) {
    return gap.is_of_unknown_chart ||
           has_any_word(repository.documents.text(gap.place.file).value_or(""),
                        {installation.name});
  });
  if (possible_user == unread_files.end()) return;
  installation.gaps.push_back(
      {.place = installation.place,
       .reason =
           "no Helm release refers to this file; it may be used with " + possible_user->place.file,
       .kind = possible_user->is_of_unknown_chart ? GapKind::patch : GapKind::values,
       .matches_local_chart = std::ranges::any_of(unread_files, [&](const Gap& gap) {
         return matches_local_chart(gap, installation.place.file, repository);
       })});
}

// Returns whether the file holds declared tenants from which kustomize generates a ConfigMap. Such
// a file looks like Helm values, but is not.
bool is_tenant_declaration(const FileFacts& facts, const Entry* generated) {
  return generated != nullptr && generated->key == "tenants.yaml" &&
         facts.content == Content::values;
}

void add_standalone_files(const Repository& repository, const std::set<std::string>& used_files,
                          std::vector<InstallationDraft>& drafts, std::vector<Gap>& unread_files) {
  const auto generated = generator_entries_by_file(repository);
  for (const FileFacts& facts : repository.facts) {
    const Content kind = facts.content;
    if (kind <= Content::manifests || used_files.contains(facts.file)) continue;
    const auto found = generated.find(facts.file);
    const Entry* entry = found == generated.end() ? nullptr : found->second;
    if (is_tenant_declaration(facts, entry) || is_in_vendored_chart(facts.file, repository))
      continue;
    if (kind == Content::unrendered)
      unread_files.push_back(make_unrendered_template_gap(facts.file));
    else if (kind == Content::unreadable)
      unread_files.push_back(
          {.place = {facts.file},
           .reason = facts.exceeds_limits ? "is too large to be read" : "is not valid YAML",
           .kind = GapKind::file});
    else if (is_for_other_chart(facts, repository))
      unread_files.push_back(make_unknown_chart_gap({facts.file}));
    else
      drafts.push_back({.installation = build_standalone_installation(facts, entry)});
  }
}

// Returns the files that need not be reported as unrecognized uses of Tempo: the files of Tempo's
// releases, tenant declarations, and files with a "# tempo-admission/" comment.
std::set<std::string> collect_recognized_files(const std::vector<InstallationDraft>& drafts,
                                               const Repository& repository) {
  std::set<std::string> files;
  for (const InstallationDraft& draft : drafts) {
    if (!draft.is_tempo || !draft.installation.release) continue;
    files.insert(draft.installation.place.file);
    if (draft.installation.recipe) files.insert(draft.installation.recipe->place.file);
    for (std::string& file : files_of(*draft.installation.release)) files.insert(std::move(file));
  }
  for (const auto& [file, entry] : generator_entries_by_file(repository))
    if (is_tenant_declaration(repository.facts_of(file), entry)) files.insert(file);
  for (const FileFacts& facts : repository.facts)
    if (!facts.corrections.empty()) files.insert(facts.file);
  return files;
}

// Collects the names that link the release to other files, such as the names of the ConfigMaps that
// hold its values. `names` must already contain the chart sources (such as OCIRepositories) that
// provide Tempo's charts.
void collect_names_linked_to_release(const ReleaseReference& release,
                                     std::set<std::string_view>& names) {
  const auto directory = directory_of(release.origin.place.file);
  if (release.is_chart)
    names.insert({name_of(directory.substr(0, directory.size() - 1)), release.subchart});
  if (!installs_tempo(release.chart.name) && !says_tempo(release.name + release.source) &&
      (release.source.empty() || !names.contains(name_of(release.source))))
    return;
  if (release.tool == Tool::flux || release.tool == Tool::k3s) names.insert(release.name);
  for (const ValuesLayerReference& layer : release.layers)
    if (const auto object = directory_of(layer.name); layer.by == ValuesLayerReference::By::entry)
      names.insert(name_of(object.substr(0, object.size() - 1)));
}

void add_config_object_names(const Container& container, std::set<std::string_view>& names) {
  for (const Mount& mount : container.reader.mounts)
    if (!mount.object.starts_with("Volume/")) names.insert(name_of(mount.object));
  for (const helm::DeclaredVariable& variable : container.variables)
    names.insert(name_of(variable.object));
}

bool has_kind(const std::vector<Value>& documents, Words kinds) {
  return std::ranges::any_of(documents, [&](const Value& document) {
    return std::ranges::any_of(helm::objects_in(document), [&](const Value* object) {
      return is_one_of(text_at(*object, "kind"), kinds);
    });
  });
}

// Returns why the file cannot be used as Helm values, as text to append to the file's name. Returns
// an empty string if the file is acceptable. A manifest that may accompany a release, such as its
// Namespace, is acceptable too, unless `is_last_chance` says that no other file has values.
std::string explain_why_not_values(const std::vector<Value>& documents, bool is_last_chance) {
  const Value& last = documents.back();
  if (is_object(last))
    return is_last_chance || has_kind(documents, {"ConfigMap", "Service"})
               ? ": is a Kubernetes manifest; leave out --values"
               : "";
  if (helm::is_tempo_config(last))
    return ": is a tempo.yaml, not Helm values; use --config instead of --values";
  return last.kind == NodeKind::mapping || is_null(last) ? ""
                                                         : ":1:1: Helm values must be a mapping";
}

// Returns a layer for each file that is not in `used_files`. Adds a message to `failures` for each
// file that cannot be used as values.
std::vector<Layer> build_layers_from_plain_values_files(std::span<const std::string> files,
                                                        const std::set<std::string>& used_files,
                                                        Documents& documents,
                                                        std::vector<std::string>& failures) {
  std::vector<Layer> layers;
  bool has_values = !used_files.empty();
  for (const std::string& file : files) {
    const Documents::Parsed& parsed = documents.parsed(file);
    if (used_files.contains(file)) continue;
    if (is_template_file(file, documents)) {
      layers.push_back({.address = {file}});
    } else if (!parsed) {
      failures.push_back(describe(file, parsed.error()));
    } else if (has_kind(*parsed, {"Application", "ApplicationSet", "HelmRelease", "HelmChart",
                                  "HelmChartConfig", "TempoStack", "TempoMonolithic"})) {
      has_values = true;
    } else if (const auto reason = explain_why_not_values(
                   *parsed, !has_values && layers.empty() && &file == &files.back());
               !reason.empty()) {
      failures.push_back(file + reason);
    } else if (!is_object(parsed->back())) {
      layers.push_back({.address = {file}});
    }
  }
  return layers;
}

}  // namespace

Survey survey(std::span<const FileFacts> facts, std::vector<std::string_view> files, ReadFile read,
              Rendering rendering, const std::string& namespace_name) {
  Documents documents(std::move(read));
  Repository repository(facts, std::move(files), documents);
  const DeploymentScopes scopes(repository);
  std::set<std::string> used_files;
  std::vector<InstallationDraft> drafts =
      find_release_installations(scopes, repository, used_files);
  for (InstallationDraft& draft : drafts) {
    add_config_object_fingerprints(draft, scopes, repository);
    if (draft.is_tempo) record_values_outside_tempo_subchart(draft.installation, repository);
  }

  add_user_written_services(drafts, scopes);
  append(drafts, find_container_installations(scopes, repository, used_files));
  scopes.for_each(&Declarations::resources, [&](auto& resource, auto& scope) {
    add_config_object_fingerprints(drafts.emplace_back(InstallationDraft{resource, &scope}), scopes,
                                   repository);
  });
  Survey result;
  add_standalone_files(repository, used_files, drafts, result.unread);
  pair_unmounted_configs_with_overrides(drafts, documents);
  report_unrendered_release_templates(repository, result.unread);
  for (InstallationDraft& draft : drafts)
    if (draft.scope == nullptr && draft.installation.release &&
        repository.facts_of(draft.installation.place.file).corrections.empty())
      mark_partial_if_used_by_unread_file(result.unread, repository, draft.installation);
  mark_standalone_values_files(drafts, repository);
  append(result.unread, scopes.incomplete_kustomize_builds());
  auto accounted_files = collect_recognized_files(drafts, repository);
  if (rendering == Rendering::on)
    finish_survey_and_plan_rendering(std::move(drafts), scopes, namespace_name, repository, result);
  else
    finish_survey(std::move(drafts), scopes, repository, result);
  link_tenant_limits_to_installations(result.installations, documents);
  analyze_tenant_provisioning(result.installations, scopes, documents);
  report_unrecognized_tempo_deployments(result.installations, std::move(accounted_files),
                                        repository, result.unread);
  result.wanted = repository.names.missing_hidden_paths();
  result.undeployed_files = find_undeployed_files(result.installations, scopes, repository);
  return result;
}

std::vector<std::string> linking_names(std::span<const FileFacts> facts) {
  std::set<std::string_view> names;
  for (const FileFacts& file : facts)
    for (const ChartSource& source : file.declared.sources)
      if (installs_tempo(source.chart.name)) names.insert(name_of(source.name));
  for (const FileFacts& file : facts) {
    names.insert(file.linking_words.begin(), file.linking_words.end());
    for (const ReleaseReference& release : file.declared.releases)
      collect_names_linked_to_release(release, names);
    for (const Installation& resource : file.declared.resources)
      names.insert(name_of(resource.storage_secret));
    for (const Container& container : file.declared.containers)
      if (container.is_clearly_tempo) add_config_object_names(container, names);
  }
  std::erase_if(names, [](std::string_view name) { return name.empty() || says_tempo(name); });
  return {names.begin(), names.end()};
}

ReleasesInValuesFiles survey_values(std::span<const std::string> files, Documents& documents) {
  std::vector<FileFacts> facts;
  for (const std::string& file : std::set(files.begin(), files.end()))
    facts.push_back(extract_declarations_and_references(file, documents));
  Repository repository(facts, {files.begin(), files.end()}, documents);
  const DeploymentScopes scopes(repository);
  std::set<std::string> used_files;
  std::vector<InstallationDraft> drafts =
      find_release_installations(scopes, repository, used_files);
  // Drops false matches: a block in a plain values file can look like a release of an unrelated
  // chart.
  std::erase_if(drafts, [&](const InstallationDraft& draft) {
    const Value* last = documents.find({draft.installation.place.file});
    return !draft.is_tempo && last != nullptr && !is_object(*last);
  });
  used_files = scopes.built_files();
  for (InstallationDraft& draft : drafts) {
    draft.installation.needs_rendering = false;
    if (!std::exchange(draft.is_tempo, true)) draft.installation.gaps.clear();
    used_files.insert(draft.installation.place.file);
    for (const Layer& layer : draft.installation.release->layers)
      if (documents.parsed(layer.address.file)) used_files.insert(layer.address.file);
  }
  ReleasesInValuesFiles result;
  if (auto layers =
          build_layers_from_plain_values_files(files, used_files, documents, result.failures);
      !layers.empty()) {
    InstallationDraft plain_values{
        {.place = {layers.front().address.file}, .tool = Tool::values, .release = Release()}};
    plain_values.installation.release->layers = std::move(layers);
    drafts.insert(drafts.begin(), std::move(plain_values));
  }
  std::vector<Gap> unread_files;
  finalize_drafts(drafts, repository, unread_files);
  for (InstallationDraft& draft : drafts)
    result.installations.push_back(std::move(draft.installation));
  link_tenant_limits_to_installations(result.installations, documents);
  return result;
}

}  // namespace tempo_admission::discovery
