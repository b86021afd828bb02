// Gives access to tempo.yaml and the overrides file as they are before or after an update. They
// come from the review's readings, which parse an object's files on demand and keep the results.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// Points to one of Tempo's two files, and to what is needed to parse it.
struct ObjectFile {
  const TextRule* rule = nullptr;  // It is null if no rule is for the file, which is then unknown.
  Readings* readings = nullptr;
  const ChosenVersion* version = nullptr;
  const ConfigMapText* text = nullptr;  // It is null if the object has no such file.
};

// Returns the file under the first of the rule's keys that the object has. `version` picks the
// member with Tempo's version for that object: `stored_version` or `new_version`.
inline ObjectFile file_under(const ConfigMapUnderRule* config_map, Readings& readings,
                             ChosenVersion ConfigMapUnderRule::* version) {
  if (config_map == nullptr) return ObjectFile();
  ObjectFile file{
      .rule = &config_map->rule, .readings = &readings, .version = &(config_map->*version)};
  for (const std::string& key : config_map->rule.keys) {
    const auto& forms = readings.texts(key);
    if (forms.empty()) continue;
    file.text = &forms.front();
    break;
  }
  return file;
}

// Pairs tempo.yaml with the overrides file, either before or after the update.
class ObjectFiles {
 public:
  ObjectFiles(ObjectFile config, ObjectFile tenants) : config_(config), tenants_(tenants) {}

  // Returns this pair with `other` in the place of the file of the same kind.
  [[nodiscard]] ObjectFiles beside(const ObjectFile& other) const {
    return other.rule->format == TextFormat::config ? ObjectFiles(other, tenants_)
                                                    : ObjectFiles(config_, other);
  }

  [[nodiscard]] ObjectFiles with_tenants_of(const ObjectFiles& other) const {
    return {config_, other.tenants_};
  }

  [[nodiscard]] bool has_tenants() const { return tenants_.text != nullptr; }
  [[nodiscard]] bool has_config() const { return config_.text != nullptr; }

  [[nodiscard]] bool is_same(const ObjectFiles& other) const {
    const auto are_same = [](const ConfigMapText* a, const ConfigMapText* b) {
      return a == nullptr || b == nullptr ? a == b : a->is_same(*b);
    };
    return are_same(config_.text, other.config_.text) &&
           are_same(tenants_.text, other.tenants_.text) &&
           chosen_version().is_same_release(other.chosen_version());
  }

  [[nodiscard]] bool is_unreadable() const {
    return (has_config() && config() == nullptr) || !is_readable(tenants());
  }

  // Returns whether Tempo is known to reject one of the files.
  [[nodiscard]] bool is_refused() const {
    return tenants().tempo_accepts == false || (has_config() && is_config_refused());
  }

  // Estimates the CPU instructions for working out and checking the tenants' retentions.
  [[nodiscard]] std::uint64_t instructions(const Model& model) const {
    return instructions_for_retentions(&tenants(), unknown_setup) +
           (tenants().tenants.size() * cost_of(model.suppressions));
  }

  // Returns whether `version` is among the other versions of Tempo that may be running, and would
  // load this tempo.yaml.
  [[nodiscard]] bool may_be_read_by(tempo::Version version) const {
    return has_config() && std::ranges::count(chosen_version().others, version) > 0 &&
           config_.readings->config(*config_.text, *config_.version).loaded_by.contains(version);
  }

  // Returns how long and where the version `reader` keeps traces with these files. The default is
  // the newest version that tempo.yaml fits.
  [[nodiscard]] RetentionAndStorage state(
      std::optional<tempo::Version> reader = std::nullopt) const {
    tempo::ConfigSources files{.version = chosen_version().version,
                               .why_no_layers = has_config()
                                                    ? "the stored tempo.yaml cannot be read"
                                                    : "tempo.yaml is in another object"};
    if (const ReadConfig* parsed = has_config() ? config() : nullptr) {
      files.layers = {parsed->layer()};
      files.version = reader.value_or(parsed->contents.version);
    }
    if (tenants_.rule != nullptr && is_readable(tenants())) {
      files.overrides = &tenants();
      files.overrides_name = key_of(TextFormat::overrides);
    }
    return retention_and_storage(std::move(files), unknown_setup);
  }

  [[nodiscard]] std::string_view key_of(TextFormat format) const {
    const ObjectFile& file = format == TextFormat::config ? config_ : tenants_;
    return file.text != nullptr ? file.text->key : file.rule->keys.front();
  }

  // Returns the parsed tempo.yaml, or null if nothing of it can be read. Requires has_config().
  [[nodiscard]] const ReadConfig* config() const {
    if (config_.text->fault) return nullptr;
    Readings& readings = *config_.readings;
    const ReadConfig& parsed = readings.config_contents(*config_.text, *config_.version);
    const bool is_empty = parsed.as_tenant.fields.empty() && parsed.as_tenant.placeholders.empty();
    return readings.effort().is_spent() || (is_empty && is_config_refused()) ? nullptr : &parsed;
  }

  // Returns the parsed overrides file. A missing file counts as a valid one without tenants.
  [[nodiscard]] const tempo::OverridesJudgement& tenants() const {
    static const auto no_tenants = [] {
      tempo::OverridesJudgement empty;
      empty.tempo_accepts = true;
      return empty;
    }();
    if (tenants_.text == nullptr) return no_tenants;
    return tenants_.readings->overrides(*tenants_.text, *tenants_.rule, *tenants_.version);
  }

 private:
  [[nodiscard]] const ChosenVersion& chosen_version() const {
    return *(config_.rule != nullptr ? config_ : tenants_).version;
  }

  [[nodiscard]] bool is_config_refused() const {
    return accepted_by_tempo(config_.readings->config(*config_.text, *config_.version)) == false;
  }

  ObjectFile config_;
  ObjectFile tenants_;
};

struct FilesOfWrite {
  ObjectFiles before;
  ObjectFiles after;
};

// Returns the files of the stored and of the new object. One of the two pointers may be null.
inline FilesOfWrite files_of_write(const ConfigMapUnderRule* under_config_rule,
                                   const ConfigMapUnderRule* under_tenant_rule,
                                   ReviewReadings& readings) {
  const auto files_in = [&](Readings& object_readings, auto version) {
    return ObjectFiles(file_under(under_config_rule, object_readings, version),
                       file_under(under_tenant_rule, object_readings, version));
  };
  return {.before = files_in(readings.before, &ConfigMapUnderRule::stored_version),
          .after = files_in(readings.after, &ConfigMapUnderRule::new_version)};
}

}  // namespace tempo_admission::policy
