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
#include "discovery/installations/lone_values.hpp"
#include "discovery/installations/mounted_limits.hpp"
#include "discovery/installations/own_services.hpp"
#include "discovery/installations/provisioning.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/installations/stray_values.hpp"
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

// What kustomize makes a ConfigMap or Secret of, by file.
std::map<std::string, const Entry*> generated_files(const Repository& repository) {
  std::map<std::string, const Entry*> files;
  for (const FileFacts& facts : repository.facts)
    for (const ConfigObject& store : facts.declared.config_objects)
      for (const Entry& entry : store.entries) files[repository.source_of(entry)] = &entry;
  return files;
}

// Nothing says how Tempo reads it, so whoever writes variables is assumed to expand them.
Installation lone_installation(const FileFacts& facts, const Entry* generated) {
  const bool is_secret = generated != nullptr && generated->layer.holder != Layer::Holder::plain;
  Installation alone{.place = {facts.file}, .name = std::string(name_of(facts.file))};
  if (facts.content == Content::values) {
    alone.tool = Tool::values;
    alone.release.emplace().layers = {
        {.address = {facts.file},
         .holder = is_secret ? Layer::Holder::secret : Layer::Holder::plain}};
    return alone;
  }
  alone.tool = facts.content == Content::config ? Tool::config : Tool::overrides;
  alone.files = {{.kind = facts.content, .file = facts.file, .is_secret = is_secret}};
  alone.files.back().is_config_map = generated != nullptr && !is_secret;
  if (generated != nullptr && generated->written.is_labelled_tempo)
    alone.files.back().version_label = generated->written.version_label;
  alone.has_variables = facts.has_variables;
  return alone;
}

// Values in a chart that is not Tempo's mean what its templates make of them.
bool is_for_other_chart(const FileFacts& facts, const Repository& repository) {
  const bool may_be_values = facts.content == Content::values || facts.may_be_values;
  return may_be_values && facts.corrections.empty() &&
         find_chart_for_values(facts.file, repository).has_value();
}

Gap template_gap(const std::string& file) {
  return {.place = {file}, .reason = "is a template; render it first", .kind = GapKind::file};
}

// Those that show by themselves that they are Tempo's are among the lone files.
void add_templates_of_releases(const Repository& repository, std::vector<Gap>& unread) {
  for (const std::string& file : find_release_templates(repository))
    if (repository.facts_of(file).content != Content::unrendered)
      unread.push_back(template_gap(file));
}

// Deeper keys are often those of free maps, such as labels.
bool sets_only_keys_of(const yaml::Value& defaults, const yaml::Value& values, int depth = 2) {
  return depth == 0 || std::ranges::all_of(values.members, [&](const yaml::Member& member) {
           const yaml::Value* known = find_member(defaults, member.key);
           return known != nullptr &&
                  (known->members.empty() || sets_only_keys_of(*known, member.value, depth - 1));
         });
}

bool matches_local_chart(const Gap& unread, const std::string& file, Repository& repository) {
  if (!unread.is_of_unknown_chart) return false;
  const std::string of_chart =
      repository.find_first_file(directory_of(unread.place.file), {"values.yaml"});
  const yaml::Value* defaults =
      of_chart.empty() || of_chart == file ? nullptr : repository.documents.find({of_chart});
  const yaml::Value* values = repository.documents.find({file});
  return defaults != nullptr && values != nullptr && sets_only_keys_of(*defaults, *values);
}

// Values that nothing refers to may be for a chart of the repository's own, or a template may name
// them among others.
void doubt_lone_values(std::span<const Gap> unread, Repository& repository, Installation& lone) {
  const auto user = std::ranges::find_if(unread, [&](const Gap& gap) {
    return gap.is_of_unknown_chart ||
           has_any_word(repository.documents.text(gap.place.file).value_or(""), {lone.name});
  });
  if (user == unread.end()) return;
  lone.gaps.push_back(
      {.place = lone.place,
       .reason = "no Helm release refers to this file; it may be used with " + user->place.file,
       .kind = user->is_of_unknown_chart ? GapKind::patch : GapKind::values,
       .matches_local_chart = std::ranges::any_of(unread, [&](const Gap& gap) {
         return matches_local_chart(gap, lone.place.file, repository);
       })});
}

// A declaration that kustomize makes a ConfigMap of is not the values of a chart.
bool is_declaration(const FileFacts& facts, const Entry* generated) {
  return generated != nullptr && generated->key == "tenants.yaml" &&
         facts.content == Content::values;
}

void add_lone_files(const Repository& repository, const std::set<std::string>& used,
                    std::vector<InstallationDraft>& found, std::vector<Gap>& unread) {
  const auto generated = generated_files(repository);
  for (const FileFacts& facts : repository.facts) {
    const Content kind = facts.content;
    if (kind <= Content::manifests || used.contains(facts.file)) continue;
    const auto made = generated.find(facts.file);
    const Entry* entry = made == generated.end() ? nullptr : made->second;
    if (is_declaration(facts, entry) || is_in_vendored_chart(facts.file, repository)) continue;
    if (kind == Content::unrendered)
      unread.push_back(template_gap(facts.file));
    else if (kind == Content::unreadable)
      unread.push_back(
          {.place = {facts.file}, .reason = "is not valid YAML", .kind = GapKind::file});
    else if (is_for_other_chart(facts, repository))
      unread.push_back(unknown_chart_gap({facts.file}));
    else
      found.push_back({.installation = lone_installation(facts, entry)});
  }
}

// The files that Tempo's releases are made of, and the declarations of tenants.
std::set<std::string> files_taken_by(const std::vector<InstallationDraft>& found,
                                     const Repository& repository) {
  std::set<std::string> files;
  for (const InstallationDraft& one : found) {
    if (!one.is_tempos || !one.installation.release) continue;
    files.insert(one.installation.place.file);
    if (one.installation.recipe) files.insert(one.installation.recipe->place.file);
    for (std::string& file : files_of(*one.installation.release)) files.insert(std::move(file));
  }
  for (const auto& [file, entry] : generated_files(repository))
    if (is_declaration(repository.facts_of(file), entry)) files.insert(file);
  for (const FileFacts& facts : repository.facts)
    if (!facts.corrections.empty()) files.insert(facts.file);
  return files;
}

// `names` has those of the sources of Tempo's charts.
void add_linking_names(const ReleaseReference& release, std::set<std::string_view>& names) {
  const auto directory = directory_of(release.origin.place.file);
  if (release.is_chart)
    names.insert({name_of(directory.substr(0, directory.size() - 1)), release.subchart});
  if (!installs_tempo(release.chart.name) && !says_tempo(release.name + release.source) &&
      (release.source.empty() || !names.contains(name_of(release.source))))
    return;
  if (release.tool == Tool::flux || release.tool == Tool::k3s) names.insert(release.name);
  for (const LayerReference& layer : release.layers)
    if (const auto object = directory_of(layer.name); layer.by == LayerReference::By::entry)
      names.insert(name_of(object.substr(0, object.size() - 1)));
}

void add_names_of_stores(const Container& container, std::set<std::string_view>& names) {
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

// Empty if the file can be values, or can come with a release, as its Namespace does.
std::string why_not_values(const std::vector<Value>& documents, bool is_last_chance) {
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

// The files that no release has `used` are the layers of one more.
std::vector<Layer> other_layers(std::span<const std::string> files,
                                const std::set<std::string>& used, Documents& documents,
                                std::vector<std::string>& failures) {
  std::vector<Layer> layers;
  bool has_values = !used.empty();
  for (const std::string& file : files) {
    const Documents::Parsed& parsed = documents.parsed(file);
    if (used.contains(file)) continue;
    if (is_template_file(file, documents)) {
      layers.push_back({.address = {file}});
    } else if (!parsed) {
      failures.push_back(describe(file, parsed.error()));
    } else if (has_kind(*parsed, {"Application", "ApplicationSet", "HelmRelease", "HelmChart",
                                  "HelmChartConfig", "TempoStack", "TempoMonolithic"})) {
      has_values = true;
    } else if (const auto why =
                   why_not_values(*parsed, !has_values && layers.empty() && &file == &files.back());
               !why.empty()) {
      failures.push_back(file + why);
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
  const Scopes scopes(repository);
  std::set<std::string> used;
  std::vector<InstallationDraft> found = find_release_installations(scopes, repository, used);
  for (InstallationDraft& one : found) {
    add_config_object_fingerprints(one, scopes, repository);
    if (one.is_tempos) record_stray_values(one.installation, repository);
  }

  add_user_written_services(found, scopes);
  append(found, find_container_installations(scopes, repository, used));
  scopes.for_each(&Declarations::resources, [&](auto& one, auto& scope) {
    add_config_object_fingerprints(found.emplace_back(InstallationDraft{one, &scope}), scopes,
                                   repository);
  });
  Survey result;
  add_lone_files(repository, used, found, result.unread);
  pair_unmounted_files(found, documents);
  add_templates_of_releases(repository, result.unread);
  for (InstallationDraft& one : found)
    if (one.scope == nullptr && one.installation.release &&
        repository.facts_of(one.installation.place.file).corrections.empty())
      doubt_lone_values(result.unread, repository, one.installation);
  mark_standalone_values_files(found, repository);
  append(result.unread, scopes.unfollowed());
  auto taken = files_taken_by(found, repository);
  if (rendering == Rendering::on)
    finish_survey_with_renders(std::move(found), scopes, namespace_name, repository, result);
  else
    finish_survey(std::move(found), scopes, repository, result);
  add_mounted_limits(result.installations, documents);
  add_provisioning(result.installations, scopes, documents);
  add_gaps_for_leftover_files(result.installations, std::move(taken), repository, result.unread);
  result.wanted = repository.names.missing_hidden_paths();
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
      add_linking_names(release, names);
    for (const Installation& resource : file.declared.resources)
      names.insert(name_of(resource.storage_secret));
    for (const Container& container : file.declared.containers)
      if (container.is_clearly_tempo) add_names_of_stores(container, names);
  }
  std::erase_if(names, [](std::string_view name) { return name.empty() || says_tempo(name); });
  return {names.begin(), names.end()};
}

ValuesSurvey survey_values(std::span<const std::string> files, Documents& documents) {
  std::vector<FileFacts> facts;
  for (const std::string& file : std::set(files.begin(), files.end()))
    facts.push_back(extract_references(file, documents));
  Repository repository(facts, {files.begin(), files.end()}, documents);
  const Scopes scopes(repository);
  std::set<std::string> used;
  std::vector<InstallationDraft> found = find_release_installations(scopes, repository, used);
  // Values may have anything, also what looks like a release of another chart.
  std::erase_if(found, [&](const InstallationDraft& one) {
    const Value* last = documents.find({one.installation.place.file});
    return !one.is_tempos && last != nullptr && !is_object(*last);
  });
  used = scopes.built_files();
  for (InstallationDraft& one : found) {
    one.installation.needs_rendering = false;
    if (!std::exchange(one.is_tempos, true)) one.installation.gaps.clear();
    used.insert(one.installation.place.file);
    for (const Layer& layer : one.installation.release->layers)
      if (documents.parsed(layer.address.file)) used.insert(layer.address.file);
  }
  ValuesSurvey named;
  if (auto layers = other_layers(files, used, documents, named.failures); !layers.empty()) {
    InstallationDraft others{
        {.place = {layers.front().address.file}, .tool = Tool::values, .release = Release()}};
    others.installation.release->layers = std::move(layers);
    found.insert(found.begin(), std::move(others));
  }
  std::vector<Gap> unread;
  finalize_drafts(found, repository, unread);
  for (InstallationDraft& one : found) named.installations.push_back(std::move(one.installation));
  add_mounted_limits(named.installations, documents);
  return named;
}

}  // namespace tempo_admission::discovery
