// Whether an update shortens a tenant's retention depends on two files together: tempo.yaml (the
// config) and the overrides file (the tenants). This header pairs the two files as they are before
// the update, and as they are after it.
//
// An update has two objects: the stored ConfigMap and the new ConfigMap. Each object has its own
// Readings, which owns the object's files and parses them on demand within a budget of work.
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
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// Points to one of Tempo's two files, and to what is needed to parse it.
struct ObjectFile {
  // The policy's rule that checks the file. Without a rule, the file is unknown.
  const TextRule* rule = nullptr;
  Readings* readings = nullptr;
  const ChosenVersion* version = nullptr;  // The version of Tempo that reads the file.
  const ConfigMapText* text = nullptr;     // Null if the object has no such file.
};

// Finds the file that `config_map->rule` checks, among the files in `readings`. `config_map` is
// null if there is no such rule. An update may change Tempo's version, so `version` picks the
// member that goes with `readings`: stored_version or new_version.
inline ObjectFile file_under(const ConfigMapUnderRule* config_map, Readings& readings,
                             ChosenVersion ConfigMapUnderRule::* version) {
  if (config_map == nullptr) return ObjectFile();
  ObjectFile file{
      .rule = &config_map->rule, .readings = &readings, .version = &(config_map->*version)};
  for (const std::string& key : config_map->rule.keys) {
    // The file may be plain under KEY, or gzipped under KEY.gz. The plain form comes first, and is
    // used if the object has both.
    const auto& forms = readings.texts(key);
    if (forms.empty()) continue;
    file.text = &forms.front();
    break;
  }
  return file;
}

// These two return the rule's file in the new and in the stored ConfigMap.
inline ObjectFile file_after_write(const ConfigMapUnderRule& config_map) {
  return file_under(&config_map, config_map.readings.after, &ConfigMapUnderRule::new_version);
}

inline ObjectFile file_before_write(const ConfigMapUnderRule& config_map) {
  return file_under(&config_map, config_map.readings.before, &ConfigMapUnderRule::stored_version);
}

// Returns the file in the review's neighbour, which is the fetched ConfigMap with Tempo's other
// file. The review must have a neighbour. ${VARIABLES} are treated as in `reviewed_files`.
inline ObjectFile file_of_neighbour(const Review& review, const Readings& reviewed_files) {
  NeighbourFile& file = neighbour_file(review, reviewed_files);
  return {.rule = &review.neighbour->rule,
          .readings = &file.readings,
          .version = &file.version,
          .text = file.text};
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

  // Returns what tempo.yaml sets. Returns null if the file cannot be unpacked, if the budget of
  // work has run out, or if Tempo rejects the file and no field was decoded. Requires has_config().
  [[nodiscard]] const ReadConfig* config() const {
    if (config_.text->fault) return nullptr;
    Readings& readings = *config_.readings;
    const ReadConfig& parsed = readings.config_contents(*config_.text, *config_.version);
    if (readings.effort().is_spent()) return nullptr;
    // tempo.yaml is kept in the same type as a tenant's settings. A placeholder is a ${VARIABLE}.
    const auto& settings = parsed.as_tenant;
    const bool sets_nothing = settings.fields.empty() && settings.placeholders.empty();
    return sets_nothing && is_config_refused() ? nullptr : &parsed;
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

  // Returns whether both pairs have the same texts, and are for the same release of Tempo.
  [[nodiscard]] bool is_same(const ObjectFiles& other) const {
    const auto are_same = [](const ConfigMapText* a, const ConfigMapText* b) {
      return a == nullptr || b == nullptr ? a == b : a->is_same(*b);
    };
    return are_same(config_.text, other.config_.text) &&
           are_same(tenants_.text, other.tenants_.text) &&
           chosen_version().is_same_release(other.chosen_version());
  }

  // Returns whether a file is present whose contents could not be determined.
  [[nodiscard]] bool is_unreadable() const {
    return (has_config() && config() == nullptr) || !is_readable(tenants());
  }

  // Returns whether Tempo is known to reject one of the files.
  [[nodiscard]] bool is_refused() const {
    return tenants().tempo_accepts == false || (has_config() && is_config_refused());
  }

  // Estimates the CPU instructions for working out and checking the tenants' retentions, so that
  // the caller can charge its budget first. Each tenant may get a finding, which must be looked up
  // in the suppressions of the policy (`model`).
  [[nodiscard]] std::uint64_t instructions(const Model& model) const {
    // `unknown_setup` says that nothing outside the files is known, such as Tempo's flags.
    return instructions_for_retentions(&tenants(), unknown_setup) +
           (tenants().tenants.size() * cost_of(model.suppressions));
  }

  // If nothing names Tempo's version, the newest is assumed, but an older Tempo may really run.
  // Returns whether `version` is such an older Tempo, and would load this tempo.yaml.
  [[nodiscard]] bool may_be_read_by(tempo::Version version) const {
    if (!has_config()) return false;
    const auto& possible_older_versions = chosen_version().others;
    return std::ranges::count(possible_older_versions, version) > 0 &&
           config_verdict().loaded_by.contains(version);
  }

  // Returns how long and where Tempo keeps traces with these files. Pass `older_version` to learn
  // what an older Tempo would make of the same tempo.yaml.
  [[nodiscard]] RetentionAndStorage state(
      std::optional<tempo::Version> older_version = std::nullopt) const {
    tempo::ConfigSources sources{.version = chosen_version().version};
    // Settings can come from a stack of files, the layers. Here tempo.yaml is the only layer.
    if (!has_config()) {
      sources.why_no_layers = "tempo.yaml is in another object";
    } else if (const ReadConfig* parsed = config()) {
      sources.layers = {parsed->layer()};
      const tempo::Version best_fit_for_file = parsed->contents.version;
      sources.version = older_version.value_or(best_fit_for_file);
    } else {
      // The text says "stored" because callers stop earlier if the new file is unreadable.
      sources.why_no_layers = "the stored tempo.yaml cannot be read";
    }
    if (tenants_.rule != nullptr && is_readable(tenants())) {
      sources.overrides = &tenants();
      sources.overrides_name = key_of(TextFormat::overrides);
    }
    return retention_and_storage(std::move(sources), unknown_setup);
  }

  // Returns the file's key in its ConfigMap, or the rule's first key if the file is missing.
  [[nodiscard]] std::string_view key_of(TextFormat format) const {
    const ObjectFile& file = format == TextFormat::config ? config_ : tenants_;
    return file.text != nullptr ? file.text->key : file.rule->keys.front();
  }

 private:
  [[nodiscard]] const ChosenVersion& chosen_version() const {
    return *(config_.rule != nullptr ? config_ : tenants_).version;
  }

  // Returns the result of validating tempo.yaml, which says whether Tempo would load the file.
  [[nodiscard]] const tempo::FileResult& config_verdict() const {
    return config_.readings->config(*config_.text, *config_.version);
  }

  [[nodiscard]] bool is_config_refused() const {
    return accepted_by_tempo(config_verdict()) == false;
  }

  ObjectFile config_;
  ObjectFile tenants_;
};

// Holds the files of the stored object (`before`) and of the new object (`after`).
struct FilesOfWrite {
  ObjectFiles before;
  ObjectFiles after;
};

// The first two arguments pair the reviewed ConfigMap with a rule for tempo.yaml, and with a rule
// for overrides. One of the two may be null.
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
