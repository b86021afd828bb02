#include "tempo_admission/check/resolved_installation.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "tempo_admission/base/chart_paths.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::check {
namespace {

using policy::TextFormat;

bool has_fully_known_file(const ResolvedInstallation& resolved, TextFormat format) {
  return std::ranges::any_of(resolved.setup.texts, [format](const policy::Text& text) {
    return text.format == format && text.is_whole;
  });
}

// Returns true if `part` describes a Tempo installation. Returns false for a file of declared
// tenants, and for an unrelated chart.
bool describes_tempo_installation(const ResolvedInstallation& part) {
  if (!part.setup.texts.empty()) return !has_fully_known_file(part, TextFormat::declared_tenants);
  const discovery::Installation& installation = part.installation;
  if (installation.chart.name == helm::tenants_chart) return false;
  return !installation.readers.empty() || !part.setup.gaps.empty() ||
         installation.tool == discovery::Tool::tempo_operator;
}

bool are_in_different_namespaces(const discovery::Installation& first,
                                 const discovery::Installation& second) {
  return !first.place.namespace_name.empty() && !second.place.namespace_name.empty() &&
         first.place.namespace_name != second.place.namespace_name;
}

void append_unique(auto& target, const auto& additions) {
  for (const auto& element : additions)
    if (std::ranges::find(target, element) == target.end()) target.push_back(element);
}

// Merges two optional flags with a logical OR. For example, variables are expanded if any component
// expands them.
void merge_with_logical_or(std::optional<bool>& merged, std::optional<bool> other) {
  if (other) merged = merged.value_or(false) || *other;
}

void merge_into_installation(ResolvedInstallation part, ResolvedInstallation& whole) {
  policy::Setup& setup = whole.setup;
  append_unique(setup.gaps, part.setup.gaps);
  append_unique(setup.containers, part.setup.containers);
  merge_with_logical_or(setup.expand_env, part.setup.expand_env);
  merge_with_logical_or(setup.likely_expand_env, part.setup.likely_expand_env);
  if (!part.setup.bundled_store.empty()) setup.bundled_store = part.setup.bundled_store;
  setup.tenant_ids.merge(part.setup.tenant_ids);
  if (!part.setup.image_tag.empty()) setup.image_tag = part.setup.image_tag;
  for (std::size_t i = 0; i < part.sources.size(); ++i)
    if (std::ranges::find(setup.texts, part.setup.texts[i]) == setup.texts.end())
      whole.add(std::move(part.setup.texts[i]), std::move(part.sources[i]));
}

std::size_t index_of_file(const ResolvedInstallation& resolved, TextFormat format) {
  return resolved.setup.index_of_text(*resolved.setup.text(format));
}

void remove_overrides_files(ResolvedInstallation& resolved) {
  while (has_fully_known_file(resolved, TextFormat::overrides)) {
    const auto index = static_cast<std::ptrdiff_t>(index_of_file(resolved, TextFormat::overrides));
    resolved.setup.texts.erase(resolved.setup.texts.begin() + index);
    resolved.sources.erase(resolved.sources.begin() + index);
  }
}

void add_empty_overrides_file(ResolvedInstallation& resolved) {
  resolved.add({.format = TextFormat::overrides, .bytes = "overrides: {}", .origin = {}}, {});
}

// Calls overrides_file_path() for the tempo.yaml of the newest possible chart version.
std::optional<std::string> overrides_path_in_newest_chart(
    const ResolvedInstallation& resolved, bool expands_env,
    std::span<const TempoContainer> containers) {
  const auto& texts = resolved.setup.texts;
  const auto config = std::find_if(texts.rbegin(), texts.rend(), [](const policy::Text& text) {
    return text.format == TextFormat::config && text.is_whole;
  });
  return overrides_file_path(config->bytes, expands_env, containers);
}

bool has_overrides_file_at(const std::string& path, const ResolvedInstallation& resolved) {
  if (!has_fully_known_file(resolved, TextFormat::overrides)) return false;
  const std::string& key = resolved.sources[index_of_file(resolved, TextFormat::overrides)].key;
  return !key.empty() && ('/' + path).ends_with('/' + key.substr(key.rfind('/') + 1));
}

// Returns the containers that run compaction. Their overrides file determines the retention.
std::vector<TempoContainer> compacting_containers(const policy::Setup& setup) {
  std::vector<TempoContainer> containers = setup.containers;
  std::erase_if(containers, [](const TempoContainer& container) {
    return !is_one_of(container.value_of("target"),
                      {"", "all", "scalable-single-binary", "compactor", "backend-worker"});
  });
  return containers;
}

// Keeps the overrides file only if Tempo is configured to read it. A ConfigMap or a chart may
// contain an overrides file that tempo.yaml never refers to.
void drop_unreferenced_overrides(ResolvedInstallation& resolved, bool expands_env) {
  const auto path =
      overrides_path_in_newest_chart(resolved, expands_env, compacting_containers(resolved.setup));
  if (path != overrides_path_in_newest_chart(resolved, expands_env, resolved.setup.containers))
    resolved.setup.gaps.push_back(
        {.place = resolved.installation.place,
         .reason = "a flag gives one component another overrides file, which is not known",
         .kind = GapKind::file});
  if (!path) return remove_overrides_files(resolved);
  const bool is_chart_path =
      resolved.installation.release && is_one_of(*path, chart_overrides_paths);
  if (!is_chart_path && !has_overrides_file_at(*path, resolved)) remove_overrides_files(resolved);
  if (!has_fully_known_file(resolved, TextFormat::overrides) && (is_chart_path || path->empty()))
    add_empty_overrides_file(resolved);
}

bool may_mount_overrides_from(const ResolvedInstallation& tempo,
                              const ResolvedInstallation& limits) {
  return std::ranges::count(tempo.installation.mounted_limits, limits.installation.place,
                            &discovery::MountedTenantLimits::release) > 0;
}

// Supplies the missing overrides file of an installation that mounts it from a release of the
// tempo-tenants chart. `without_config` lists the candidates. Returns the release that was used, or
// null if none or several match.
const ResolvedInstallation* attach_overrides_from_tenants_chart(
    ResolvedInstallation& resolved,
    const std::vector<const ResolvedInstallation*>& without_config) {
  auto& gaps = resolved.setup.gaps;
  const auto gap = std::ranges::find_if(
      gaps, [](const Gap& candidate) { return candidate.source.ends_with("/overrides.yaml"); });
  if (gap == gaps.end()) return nullptr;
  std::vector<const ResolvedInstallation*> matches;
  std::ranges::copy_if(
      without_config, std::back_inserter(matches), [&](const ResolvedInstallation* other) {
        return gap->source == "ConfigMap/" + other->config_map() + "/overrides.yaml" &&
               may_mount_overrides_from(resolved, *other);
      });
  if (matches.size() != 1) return nullptr;
  gaps.erase(gap);
  resolved.add(matches.front()->setup.texts.front(), matches.front()->sources.front());
  append_unique(gaps, matches.front()->setup.gaps);
  return matches.front();
}

bool has_discovered_overrides(const ResolvedInstallation& resolved) {
  return std::ranges::count(resolved.installation.files, discovery::Content::overrides,
                            &discovery::TempoFile::kind) > 0;
}

// Returns true if the installation is fully known and has no overrides file.
bool reads_no_overrides_file(const ResolvedInstallation& resolved) {
  return resolved.setup.gaps.empty() && !has_fully_known_file(resolved, TextFormat::overrides) &&
         !has_discovered_overrides(resolved);
}

// Fills in the containers and the tempo.yaml from discovery if they are still missing. Discovery
// also reads a tempo.yaml that is in a Secret or in a file that was not resolved.
void fill_missing_config_from_discovery(ResolvedInstallation& resolved) {
  const discovery::Installation& installation = resolved.installation;
  if (resolved.setup.containers.empty())
    for (const discovery::WorkloadContainer& reader : installation.readers)
      resolved.setup.containers.push_back(reader.process);
  if (installation.config.empty() || resolved.setup.text(TextFormat::config) != nullptr) return;
  resolved.add({.bytes = installation.config, .is_secret = installation.is_config_secret}, {});
  if (resolved.setup.image_tag.empty()) resolved.setup.image_tag = installation.tempo_version;
}

// Finds the overrides file of each installation that has a tempo.yaml, and returns the
// installations. A tempo-tenants release that supplies such a file is merged into its Tempo, and is
// not returned separately.
std::vector<ResolvedInstallation> attach_overrides_files(
    const policy::Policy& policy, const policy::Terms& terms,
    std::map<std::string, ResolvedInstallation> by_place) {
  std::vector<const ResolvedInstallation*> without_config;
  for (auto& [place, resolved] : by_place) {
    fill_missing_config_from_discovery(resolved);
    if (!has_fully_known_file(resolved, TextFormat::config)) without_config.push_back(&resolved);
  }
  std::set<const ResolvedInstallation*> attached;
  for (auto& [place, resolved] : by_place) {
    if (!has_fully_known_file(resolved, TextFormat::config)) continue;
    const bool expands = policy::expands_env(policy, resolved.setup, terms).value_or(false);
    if (resolved.installation.readers.empty() && !has_discovered_overrides(resolved))
      drop_unreferenced_overrides(resolved, expands);
    else if (const ResolvedInstallation* limits =
                 attach_overrides_from_tenants_chart(resolved, without_config))
      attached.insert(limits);
    else if (reads_no_overrides_file(resolved))
      add_empty_overrides_file(resolved);
  }
  std::vector<ResolvedInstallation> installations;
  for (auto& [place, resolved] : by_place)
    if (!attached.contains(&resolved)) installations.push_back(std::move(resolved));
  return installations;
}

}  // namespace

std::optional<std::string> overrides_file_path(std::string_view config, bool expands_env,
                                               std::span<const TempoContainer> containers) {
  tempo::ConfigSettings settings;
  settings.expand_env = expands_env;
  const tempo::ConfigContents contents = tempo::config_contents(config, settings);
  const tempo::Setting path =
      tempo::EffectiveConfig({.layers = {make_config_layer(contents)}, .containers = containers})
          .value(tempo::overrides_path_field);
  return path.is_known() ? std::optional(path.text) : std::nullopt;
}

tempo::DeclaredObjects declared_objects(const ResolvedInstallation* declaration) {
  if (declaration == nullptr) return {};
  return tempo::read_written_objects(
      {{declaration->sources.front().key, declaration->setup.texts.front().bytes}}, {});
}

std::map<std::string, tempo::DeclaredObjects::Tenant> declared_tenants(
    const ResolvedInstallation& resolved, const ResolvedInstallations& installations) {
  std::map<std::string, tempo::DeclaredObjects::Tenant> tenants;
  for (const Place& place : resolved.installation.provisioning.declarations)
    for (const ResolvedInstallation& declaration : installations.declarations)
      if (declaration.installation.place.text() == place.text())
        tenants.merge(declared_objects(&declaration).tenants);
  return tenants;
}

Place TextSource::place_of(const policy::Text& text, Position position) const {
  const Position user_position = text.position_in_users_file(position);
  if (!user_position.known() || files.empty()) return {{}, 0};
  const auto& [lines_before, file] = *std::prev(files.lower_bound(user_position.line));
  return {file, user_position.line - lines_before};
}

void ResolvedInstallation::add(policy::Text text, TextSource source) {
  setup.texts.push_back(std::move(text));
  sources.push_back(std::move(source));
}

kube::PlannedObject ResolvedInstallation::object_holding_file(policy::TextFormat format) const {
  const policy::Text* text = setup.text(format);
  return text != nullptr ? sources[setup.index_of_text(*text)].holder.planned
                         : kube::PlannedObject();
}

std::string ResolvedInstallation::namespace_name() const {
  return installation.recipe ? installation.recipe->namespace_name
                             : installation.place.namespace_name;
}

std::string_view ResolvedInstallation::writer() const {
  if (!installation.resource_kind.empty()) return installation.resource_kind;
  return helm::base_name(installation.chart.name);
}

policy::Setup setup_with_chosen_tempo_version(const policy::Policy& policy,
                                              const policy::Terms& terms,
                                              const ResolvedInstallation& resolved) {
  policy::Setup setup = resolved.setup;
  const kube::PlannedObject object = resolved.object_holding_file(TextFormat::config);
  setup.version =
      policy::choose_config_versions(policy, setup, terms, object, resolved.namespace_name())
          .front();
  return setup;
}

ResolvedInstallations merge_partial_installations(const policy::Policy& policy,
                                                  const policy::Terms& terms,
                                                  std::vector<ResolvedInstallation> parts) {
  ResolvedInstallations installations;
  std::map<std::string, ResolvedInstallation> by_place;
  for (ResolvedInstallation& part : parts) {
    if (has_fully_known_file(part, TextFormat::declared_tenants))
      installations.declarations.push_back(part);
    if (!describes_tempo_installation(part)) continue;
    const discovery::Installation& installation = part.installation;
    std::string place = installation.place.text() +
                        (installation.readers.empty() ? part.config_map() : installation.name);
    auto whole = by_place.find(place);
    // Overlays may put the same unmounted ConfigMap into several namespaces. Each copy is a
    // separate installation.
    if (whole != by_place.end() &&
        are_in_different_namespaces(whole->second.installation, installation)) {
      place += ' ' + installation.place.namespace_name;
      whole = by_place.find(place);
    }
    if (whole == by_place.end())
      whole = by_place.emplace(place, ResolvedInstallation{installation}).first;
    merge_into_installation(std::move(part), whole->second);
  }
  // Declared tenants should appear in the table of tenants even if their Tempo is not in the input.
  if (by_place.empty() && !parts.empty())
    by_place.emplace("", ResolvedInstallation{parts[0].installation});
  installations.tempos = attach_overrides_files(policy, terms, std::move(by_place));
  return installations;
}

}  // namespace tempo_admission::check
