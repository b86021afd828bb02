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

bool has(const ResolvedInstallation& one, TextFormat format) {
  return std::ranges::any_of(one.setup.texts, [format](const policy::Text& text) {
    return text.format == format && text.is_whole;
  });
}

// A chart of somebody else's, or a declaration, has neither texts nor containers.
bool is_of_tempo(const ResolvedInstallation& part) {
  if (!part.setup.texts.empty()) return !has(part, TextFormat::declared_tenants);
  const discovery::Installation& one = part.installation;
  if (one.chart.name == helm::tenants_chart) return false;
  return !one.readers.empty() || !part.setup.gaps.empty() ||
         one.tool == discovery::Tool::tempo_operator;
}

bool are_in_different_namespaces(const discovery::Installation& first,
                                 const discovery::Installation& second) {
  return !first.place.namespace_name.empty() && !second.place.namespace_name.empty() &&
         first.place.namespace_name != second.place.namespace_name;
}

void add_new(auto& all, const auto& more) {
  for (const auto& one : more)
    if (std::ranges::find(all, one) == all.end()) all.push_back(one);
}

// Variables are expanded if any component does it.
void merge_flag(std::optional<bool>& joint, std::optional<bool> more) {
  if (more) joint = joint.value_or(false) || *more;
}

void merge_part(ResolvedInstallation part, ResolvedInstallation& whole) {
  policy::Setup& setup = whole.setup;
  add_new(setup.gaps, part.setup.gaps);
  add_new(setup.containers, part.setup.containers);
  merge_flag(setup.expand_env, part.setup.expand_env);
  merge_flag(setup.likely_expand_env, part.setup.likely_expand_env);
  if (!part.setup.bundled_store.empty()) setup.bundled_store = part.setup.bundled_store;
  setup.tenant_ids.merge(part.setup.tenant_ids);
  if (!part.setup.image_tag.empty()) setup.image_tag = part.setup.image_tag;
  for (std::size_t i = 0; i < part.sources.size(); ++i)
    if (std::ranges::find(setup.texts, part.setup.texts[i]) == setup.texts.end())
      whole.add(std::move(part.setup.texts[i]), std::move(part.sources[i]));
}

std::size_t number_of(const ResolvedInstallation& one, TextFormat format) {
  return one.setup.index_of_text(*one.setup.text(format));
}

void remove_tenants(ResolvedInstallation& one) {
  while (has(one, TextFormat::overrides)) {
    const auto at = static_cast<std::ptrdiff_t>(number_of(one, TextFormat::overrides));
    one.setup.texts.erase(one.setup.texts.begin() + at);
    one.sources.erase(one.sources.begin() + at);
  }
}

void add_no_tenants(ResolvedInstallation& one) {
  one.add({.format = TextFormat::overrides, .bytes = "overrides: {}", .origin = {}}, {});
}

// As overrides_file_path(), for the newest tempo.yaml.
std::optional<std::string> newest_path_of_tenants(const ResolvedInstallation& one, bool expands_env,
                                                  std::span<const TempoContainer> containers) {
  const auto& texts = one.setup.texts;
  const auto config = std::find_if(texts.rbegin(), texts.rend(), [](const policy::Text& text) {
    return text.format == TextFormat::config && text.is_whole;
  });
  return overrides_file_path(config->bytes, expands_env, containers);
}

bool has_tenants_at(const std::string& path, const ResolvedInstallation& one) {
  if (!has(one, TextFormat::overrides)) return false;
  const std::string& key = one.sources[number_of(one, TextFormat::overrides)].key;
  return !key.empty() && ('/' + path).ends_with('/' + key.substr(key.rfind('/') + 1));
}

// Their overrides file decides how long traces stay.
std::vector<TempoContainer> compacting_containers(const policy::Setup& setup) {
  std::vector<TempoContainer> containers = setup.containers;
  std::erase_if(containers, [](const TempoContainer& container) {
    return !is_one_of(container.value_of("target"),
                      {"", "all", "scalable-single-binary", "compactor", "backend-worker"});
  });
  return containers;
}

// A ConfigMap or a chart may hold tenants that its tempo.yaml does not name.
void keep_named_tenants(ResolvedInstallation& one, bool expands_env) {
  const auto path = newest_path_of_tenants(one, expands_env, compacting_containers(one.setup));
  if (path != newest_path_of_tenants(one, expands_env, one.setup.containers))
    one.setup.gaps.push_back(
        {.place = one.installation.place,
         .reason = "a flag gives one component another overrides file, which is not known",
         .kind = GapKind::file});
  if (!path) return remove_tenants(one);
  const bool is_of_chart = one.installation.release && is_one_of(*path, chart_overrides_paths);
  if (!is_of_chart && !has_tenants_at(*path, one)) remove_tenants(one);
  if (!has(one, TextFormat::overrides) && (is_of_chart || path->empty())) add_no_tenants(one);
}

bool may_mount(const ResolvedInstallation& tempo, const ResolvedInstallation& limits) {
  return std::ranges::count(tempo.installation.mounted_limits, limits.installation.place,
                            &discovery::MountedLimits::release) > 0;
}

// Where containers mount the limits of a release, the search has left a gap for their file. Returns
// the one of `without_config` whose tenants it has taken, or null.
const ResolvedInstallation* take_mounted_limits(
    ResolvedInstallation& one, const std::vector<const ResolvedInstallation*>& without_config) {
  auto& gaps = one.setup.gaps;
  const auto gap = std::ranges::find_if(
      gaps, [](const Gap& each) { return each.source.ends_with("/overrides.yaml"); });
  if (gap == gaps.end()) return nullptr;
  std::vector<const ResolvedInstallation*> meant;
  std::ranges::copy_if(
      without_config, std::back_inserter(meant), [&](const ResolvedInstallation* other) {
        return gap->source == "ConfigMap/" + other->config_map() + "/overrides.yaml" &&
               may_mount(one, *other);
      });
  if (meant.size() != 1) return nullptr;
  gaps.erase(gap);
  one.add(meant.front()->setup.texts.front(), meant.front()->sources.front());
  add_new(gaps, meant.front()->setup.gaps);
  return meant.front();
}

bool has_paired_tenants(const ResolvedInstallation& one) {
  return std::ranges::count(one.installation.files, discovery::Content::overrides,
                            &discovery::TempoFile::kind) > 0;
}

// Its containers are all known, and none of them mounts such a file.
bool reads_no_tenants(const ResolvedInstallation& one) {
  return one.setup.gaps.empty() && !has(one, TextFormat::overrides) && !has_paired_tenants(one);
}

// The search knows the containers, and has read a tempo.yaml that is in a Secret or in a file that
// was not resolved.
void add_config_of_search(ResolvedInstallation& one) {
  const discovery::Installation& found = one.installation;
  if (one.setup.containers.empty())
    for (const discovery::WorkloadContainer& reader : found.readers)
      one.setup.containers.push_back(reader.process);
  if (found.config.empty() || one.setup.text(TextFormat::config) != nullptr) return;
  one.add({.bytes = found.config, .is_secret = found.is_config_secret}, {});
  if (one.setup.image_tag.empty()) one.setup.image_tag = found.tempo_version;
}

// An overrides file that a tempo.yaml has taken is no installation of its own.
std::vector<ResolvedInstallation> with_their_tenants(
    const policy::Policy& policy, const policy::Terms& terms,
    std::map<std::string, ResolvedInstallation> by_place) {
  std::vector<const ResolvedInstallation*> without_config;
  for (auto& [place, one] : by_place) {
    add_config_of_search(one);
    if (!has(one, TextFormat::config)) without_config.push_back(&one);
  }
  std::set<const ResolvedInstallation*> taken;
  for (auto& [place, one] : by_place) {
    if (!has(one, TextFormat::config)) continue;
    const bool expands = policy::expands_env(policy, one.setup, terms).value_or(false);
    if (one.installation.readers.empty() && !has_paired_tenants(one))
      keep_named_tenants(one, expands);
    else if (const ResolvedInstallation* limits = take_mounted_limits(one, without_config))
      taken.insert(limits);
    else if (reads_no_tenants(one))
      add_no_tenants(one);
  }
  std::vector<ResolvedInstallation> all;
  for (auto& [place, one] : by_place)
    if (!taken.contains(&one)) all.push_back(std::move(one));
  return all;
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
    const ResolvedInstallation& one, const ResolvedInstallations& all) {
  std::map<std::string, tempo::DeclaredObjects::Tenant> tenants;
  for (const Place& place : one.installation.provisioning.declarations)
    for (const ResolvedInstallation& declaration : all.declarations)
      if (declaration.installation.place.text() == place.text())
        tenants.merge(declared_objects(&declaration).tenants);
  return tenants;
}

Place TextSource::place_of(const policy::Text& text, Position position) const {
  const Position at = text.position_in_users_file(position);
  if (!at.known() || files.empty()) return {{}, 0};
  const auto& [lines_before, file] = *std::prev(files.lower_bound(at.line));
  return {file, at.line - lines_before};
}

void ResolvedInstallation::add(policy::Text text, TextSource source) {
  setup.texts.push_back(std::move(text));
  sources.push_back(std::move(source));
}

kube::PlannedObject ResolvedInstallation::holder_object(policy::TextFormat format) const {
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

policy::Setup setup_with_version(const policy::Policy& policy, const policy::Terms& terms,
                                 const ResolvedInstallation& one) {
  policy::Setup setup = one.setup;
  const kube::PlannedObject object = one.holder_object(TextFormat::config);
  setup.version =
      policy::choose_config_versions(policy, setup, terms, object, one.namespace_name()).front();
  return setup;
}

ResolvedInstallations join_parts(const policy::Policy& policy, const policy::Terms& terms,
                                 std::vector<ResolvedInstallation> parts) {
  ResolvedInstallations all;
  std::map<std::string, ResolvedInstallation> by_place;
  for (ResolvedInstallation& part : parts) {
    if (has(part, TextFormat::declared_tenants)) all.declarations.push_back(part);
    if (!is_of_tempo(part)) continue;
    const discovery::Installation& one = part.installation;
    std::string place = one.place.text() + (one.readers.empty() ? part.config_map() : one.name);
    auto whole = by_place.find(place);
    // Overlays may put one ConfigMap, which nothing mounts, into several namespaces.
    if (whole != by_place.end() && are_in_different_namespaces(whole->second.installation, one)) {
      place += ' ' + one.place.namespace_name;
      whole = by_place.find(place);
    }
    if (whole == by_place.end()) whole = by_place.emplace(place, ResolvedInstallation{one}).first;
    merge_part(std::move(part), whole->second);
  }
  // Declared tenants are worth a table even where their Tempo is elsewhere.
  if (by_place.empty() && !parts.empty())
    by_place.emplace("", ResolvedInstallation{parts[0].installation});
  all.tempos = with_their_tenants(policy, terms, std::move(by_place));
  return all;
}

}  // namespace tempo_admission::check
