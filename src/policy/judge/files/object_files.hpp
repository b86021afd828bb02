// Tempo's two files as one side of an update has them, from the readings of its review.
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

// One of Tempo's two files, and how to read it.
struct ObjectFile {
  const TextRule* rule = nullptr;  // null: no rule is for it, so nothing is known of it
  Readings* readings = nullptr;
  const ChosenVersion* version = nullptr;
  const ConfigMapText* text = nullptr;  // null: the object has none
};

// The first file of the rule that the object has.
inline ObjectFile file_under(const ConfigMapUnderRule* judged, Readings& readings,
                             ChosenVersion ConfigMapUnderRule::* version) {
  if (judged == nullptr) return {};
  ObjectFile file{&judged->rule, &readings, &(judged->*version)};
  for (const std::string& key : judged->rule.keys) {
    const auto& forms = readings.texts(key);
    if (forms.empty()) continue;
    file.text = &forms.front();
    break;
  }
  return file;
}

// Tempo's files before or after the update.
class ObjectFiles {
 public:
  ObjectFiles(ObjectFile config, ObjectFile tenants) : config_(config), tenants_(tenants) {}

  // The same with a file of another object.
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
           are_same(tenants_.text, other.tenants_.text) && chosen().is_same_release(other.chosen());
  }

  [[nodiscard]] bool is_unreadable() const {
    return (has_config() && config() == nullptr) || !is_readable(tenants());
  }

  [[nodiscard]] bool is_refused() const {
    return tenants().tempo_accepts == false || (has_config() && is_config_refused());
  }

  [[nodiscard]] std::uint64_t instructions(const Model& model) const {
    return instructions_for_retentions(&tenants(), unknown_setup) +
           (tenants().tenants.size() * cost_of(model.suppressions));
  }

  // The version is not known, and this one loads tempo.yaml.
  [[nodiscard]] bool may_be_read_by(tempo::Version version) const {
    return has_config() && std::ranges::count(chosen().others, version) > 0 &&
           config_.readings->config(*config_.text, *config_.version).loaded_by.contains(version);
  }

  // Without a `reader`, for the newest version that tempo.yaml fits.
  [[nodiscard]] RetentionAndStorage state(std::optional<tempo::Version> reader = {}) const {
    tempo::ConfigSources files{.version = chosen().version,
                               .why_no_layers = has_config()
                                                    ? "the stored tempo.yaml cannot be read"
                                                    : "tempo.yaml is in another object"};
    if (const ReadConfig* read = has_config() ? config() : nullptr) {
      files.layers = {read->layer()};
      files.version = reader.value_or(read->contents.version);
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

  // Null if nothing of it can be read.
  [[nodiscard]] const ReadConfig* config() const {
    if (config_.text->fault) return nullptr;
    Readings& readings = *config_.readings;
    const ReadConfig& read = readings.config_contents(*config_.text, *config_.version);
    const bool is_empty = read.as_tenant.fields.empty() && read.as_tenant.placeholders.empty();
    return readings.effort().is_spent() || (is_empty && is_config_refused()) ? nullptr : &read;
  }

  // Without the file, there are none.
  [[nodiscard]] const tempo::OverridesJudgement& tenants() const {
    static const auto none = [] {
      tempo::OverridesJudgement empty;
      empty.tempo_accepts = true;
      return empty;
    }();
    if (tenants_.text == nullptr) return none;
    return tenants_.readings->overrides(*tenants_.text, *tenants_.rule, *tenants_.version);
  }

 private:
  [[nodiscard]] const ChosenVersion& chosen() const {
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

// One of the two rules may be null.
inline FilesOfWrite files_of_write(const ConfigMapUnderRule* of_config,
                                   const ConfigMapUnderRule* of_tenants, ReviewReadings& readings) {
  const auto side = [&](Readings& object, auto version) {
    return ObjectFiles(file_under(of_config, object, version),
                       file_under(of_tenants, object, version));
  };
  return {side(readings.before, &ConfigMapUnderRule::stored_version),
          side(readings.after, &ConfigMapUnderRule::new_version)};
}

}  // namespace tempo_admission::policy
