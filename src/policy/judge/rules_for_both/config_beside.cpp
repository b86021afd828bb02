#include "policy/judge/rules_for_both/config_beside.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>

#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/legacy_setting.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/judge/rules_for_both/built_in_defaults.hpp"
#include "policy/tenants/change_control.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/finding_identity.hpp"

namespace tempo_admission::policy {
namespace {

using Texts = std::vector<const ConfigMapText*>;

// The first that Tempo may load.
const ReadConfig* loaded_config(const Texts& texts, Readings& readings,
                                const ChosenVersion& version) {
  for (const auto* text : texts)
    if (!text->fault && readings.config(*text, version).tempo_accepts != false)
      return &readings.config_contents(*text, version);
  return nullptr;
}

// What a tempo.yaml says about the file that Tempo reads its tenants from.
struct TenantsFile {
  enum class Is : std::uint8_t {
    unsaid,    // no tempo.yaml, or one that Tempo does not load
    unread,    // tempo.yaml is beyond the policy's limits
    variable,  // the environment decides
    named
  } is = Is::unsaid;
  // If it is named, the last part of the path, "" for none; else equal only for the same text.
  std::string name{};
  friend bool operator==(const TenantsFile&, const TenantsFile&) = default;
};

// A reference in the directory does not change which file of the ConfigMap it is.
TenantsFile file_at(const tempo::Setting& path) {
  auto name = path.text.substr(path.text.rfind('/') + 1);
  const bool is_literal =
      path.is_known() || (path.as_written() != nullptr && name.find_first_of("$}") == name.npos);
  if (!is_literal) return {.is = TenantsFile::Is::variable, .name = path.text};
  return {.is = TenantsFile::Is::named, .name = std::move(name)};
}

TenantsFile tenants_file(const ConfigMapText* file, Readings& readings,
                         const ChosenVersion& version) {
  if (file == nullptr) return {};
  if (file->fault) return {.is = TenantsFile::Is::unread, .name = std::string(file->written)};
  const auto accepts = accepted_by_tempo(readings.config(*file, version));
  if (accepts == false) return {};
  const ReadConfig& config = readings.config_contents(*file, version);
  const bool is_empty = config.as_tenant.fields.empty() && config.as_tenant.placeholders.empty();
  if (is_empty && (!accepts || readings.effort().is_spent()))
    return {.is = TenantsFile::Is::unread, .name = std::string(file->text())};
  return file_at(config.effective().value(tempo::overrides_path_field));
}

bool is_other_file(const TextRule& rule, const TenantsFile& file) {
  return file.is == TenantsFile::Is::named && !is_one_of(file.name, with_twins(rule.keys));
}

// What is not known of the stored tempo.yaml may have been the rule's file: else one update could
// break or remove tempo.yaml, and the next could name another file.
bool stops_reading(const TextRule& rule, const TenantsFile& before, const TenantsFile& now) {
  const bool is_read = now.is == TenantsFile::Is::unsaid ||
                       (now.is == TenantsFile::Is::named && !is_other_file(rule, now));
  return !is_read && now != before && !is_other_file(rule, before);
}

// Of the stored object; nullopt if they are not all known.
std::optional<std::vector<std::string>> stored_tenants(const ConfigMapUnderRule& config_map) {
  std::vector<std::string> names;
  for (const auto& key : config_map.rule.keys)
    for (const auto& text : config_map.stored_texts(key)) {
      const auto& judgement = config_map.read_stored(text);
      if (!is_readable(judgement) || judgement.hides_tenants) return std::nullopt;
      for (const auto& tenant : judgement.tenants) names.push_back(tenant.name);
    }
  return names;
}

// The key of the first file in the new object that may have tenants; "" if none does.
std::string key_with_tenants(const ConfigMapUnderRule& config_map) {
  for (const auto& key : config_map.rule.keys)
    for (const auto& text : config_map.readings.after.texts(key))
      if (may_hold_tenants(config_map.read_new(text))) return text.key;
  return {};
}

// `config` is the key of the tempo.yaml, `key` that of the file with the tenants.
WayOfLeaving by_config(const TextRule& rule, const std::string& config, const TenantsFile& now,
                       const std::string& key) {
  const auto tenants = " read the tenants that rule '" + rule.name + "' protects: ";
  const auto not_read = "Tempo would no longer" + tenants + config;
  const auto may_be_read = "Tempo may no longer" + tenants;
  const auto hint = "set overrides.per_tenant_override_config to a path that ends in /" + key;
  if (now.is == TenantsFile::Is::unread)
    return {.message = may_be_read + config + " could not be read within the policy's textLimits",
            .hint = "make it smaller"};
  if (now.is == TenantsFile::Is::variable)
    return {.message = may_be_read + "which file it reads depends on the environment",
            .hint = hint};
  if (now.name.empty()) return {.message = not_read + " names no file", .hint = hint};
  return {.message = not_read + " names another file",
          .hint = hint,
          .allowed_by = "add the key of that file to the rule's keys in the policy"};
}

// What the tempo.yaml at this key says now, if Tempo stops reading the rule's file because of it.
std::optional<TenantsFile> read_instead(const ConfigMapUnderRule& config_map,
                                        const std::string& config) {
  Readings& after = config_map.readings.after;
  Readings& before = config_map.readings.before;
  const auto* text = after.plain_text(config);
  const auto* old = before.plain_text(config);
  if (!text || (old && old->is_same(*text) && config_map.keeps_version())) return std::nullopt;
  auto now = tenants_file(text, after, config_map.new_version);
  const auto stored = tenants_file(old, before, config_map.stored_version);
  return stops_reading(config_map.rule, stored, now) ? std::optional(std::move(now)) : std::nullopt;
}

// Only a file that has the word is read, so that no other uses the budget before the tenants do.
bool enables_legacy(const ConfigMapUnderRule& config_map, Readings& readings,
                    const ChosenVersion& version) {
  return std::ranges::any_of(config_map.files.config_keys(config_map), [&](const std::string& key) {
    const auto* file = readings.plain_text(key);
    if (!file || file->text().find("enable_legacy_overrides") == std::string_view::npos)
      return false;
    if (is_other_file(config_map.rule, tenants_file(file, readings, version))) return false;
    const auto* config = loaded_config({file}, readings, version);
    return config != nullptr &&
           config->effective(config_map.review.setup.containers).allows_flat_tenants();
  });
}

bool neighbour_names_key(const ConfigMapUnderRule& config_map, const std::string& key) {
  const TempoFile config = config_map.files.in_neighbour(TextFormat::config);
  return config.is_present() && tenants_file(config.text, *config.readings, *config.version) ==
                                    TenantsFile{.is = TenantsFile::Is::named, .name = key};
}

Diagnostics check_in_one_object(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                                const std::string& key, const std::vector<tempo::Tenant>& tenants) {
  const BuiltInDefaults built_in(config_map, config);
  return check_both_files({.collector = config_map.findings.collector(),
                           .config = config,
                           .tenants = tenants,
                           .key = key,
                           .containers = config_map.review.setup.containers,
                           .defaults = &built_in},
                          config_map.readings.after.effort());
}

void mark_old(const Diagnostics& old, bool is_unchanged, std::vector<FindingBeside>& findings) {
  std::set<std::string> known;
  for (const auto& what : old) known.insert(identity_across_states(what));
  for (auto& finding : findings)
    finding.was_there = is_unchanged || known.contains(identity_across_states(finding.what));
}

}  // namespace

const ReadConfig* config_beside(const ConfigMapUnderRule& config_map) {
  Readings& after = config_map.readings.after;
  return loaded_config(config_map.files.configs(config_map, Side::written), after,
                       config_map.new_version);
}

std::vector<FindingBeside> check_beside_config(const ConfigMapUnderRule& config_map,
                                               const std::string& key,
                                               const std::vector<tempo::Tenant>& tenants) {
  Readings& after = config_map.readings.after;
  Readings& before = config_map.readings.before;
  std::vector<FindingBeside> findings;
  if (!config_map.is_selected) return findings;
  const auto& containers = config_map.review.setup.containers;
  const auto texts = config_map.files.configs(config_map, Side::written);
  const auto* config = loaded_config(texts, after, config_map.new_version);
  for (auto& what : config ? check_in_one_object(config_map, *config, key, tenants)
                           : check_against_setup(config_map, key, tenants))
    findings.push_back({std::move(what)});
  if (findings.empty() || !config_map.was_selected) return findings;

  const auto stored = config_map.files.configs(config_map, Side::stored);
  const auto& earlier = config_map.stored_texts(key);
  if (earlier.empty()) return findings;
  const auto is_same = [](const auto* a, const auto* b) { return a->is_same(*b); };
  const bool is_unchanged = config_map.keeps_version() &&
                            std::ranges::equal(texts, stored, is_same) &&
                            earlier.front().is_same(after.texts(key).front());
  Diagnostics old;
  if (const auto* read =
          is_unchanged ? nullptr : loaded_config(stored, before, config_map.stored_version))
    old = check_both_files({config_map.findings.collector(), *read,
                            config_map.read_stored(earlier.front()).tenants, key, containers},
                           before.effort());
  std::erase_if(old, [&](const Diagnostic& problem) {
    return config_map.findings.collector().suppresses(problem);
  });
  mark_old(old, is_unchanged, findings);
  return findings;
}

void check_still_read(ConfigMapUnderRule& config_map) {
  const auto& [rule, request] = std::tie(config_map.rule, config_map.request);
  const bool is_judged = protects_tenants(rule) && config_map.was_selected &&
                         request.operation == kube::Operation::update;
  if (!is_judged) return;
  for (const auto& config : config_map.files.config_keys(config_map)) {
    const auto now = read_instead(config_map, config);
    if (!now) continue;
    const auto tenants = stored_tenants(config_map);
    const auto key = key_with_tenants(config_map);
    if (key.empty() || (tenants && tenants->empty())) return;
    return config_map.check_way_of_leaving(by_config(rule, config, *now, key), tenants);
  }
}

void check_named_file_stays(ConfigMapUnderRule& config_map) {
  const kube::AdmissionRequest& request = config_map.request;
  if (!config_map.was_selected || request.operation != kube::Operation::update) return;
  for (const std::string& key : with_twins(config_map.rule.keys)) {
    const auto has_key = [&](const kube::Object& one) {
      return one.data().contains(key) || one.binary_data().contains(key);
    };
    if (!has_key(request.old_object) || has_key(request.object) ||
        !(names_key(config_map, key) || neighbour_names_key(config_map, key)))
      continue;
    config_map.findings.note(
        key, diagnostic(code::configmap_overrides_not_read, {},
                        "tempo.yaml names this file, and Tempo would not start without it",
                        "keep the key, unless another volume has the file"));
  }
}

void read_legacy_setting(ConfigMapUnderRule& config_map) {
  if (config_map.model.tempo.legacy_overrides.has_value()) return;
  const bool is_enabled_elsewhere = is_legacy_enabled_elsewhere(config_map);
  const auto read = [&](Readings& readings, ChosenVersion& version) {
    // The tenants have the first claim on the bytes of textLimits.
    for (const auto& key : config_map.rule.keys) (void)readings.texts(key);
    version.enables_legacy = is_enabled_elsewhere || enables_legacy(config_map, readings, version);
  };
  if (config_map.judges_new()) read(config_map.readings.after, config_map.new_version);
  if (config_map.was_selected) read(config_map.readings.before, config_map.stored_version);
}

bool names_key(const ConfigMapUnderRule& config_map, const std::string& key) {
  Readings& after = config_map.readings.after;
  return std::ranges::any_of(
      config_map.files.config_keys(config_map), [&](const std::string& config) {
        return tenants_file(after.plain_text(config), after, config_map.new_version) ==
               TenantsFile{.is = TenantsFile::Is::named, .name = key};
      });
}

}  // namespace tempo_admission::policy
