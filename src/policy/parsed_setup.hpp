// To tell whether a change loses traces, Tempo's retention and storage are compared before and
// after the change. A Setup describes one side: Tempo's version, its containers, and the texts of
// two files. These files are tempo.yaml and the overrides file, which has the settings of each
// tenant. ParsedSetup parses the texts, and extracts what it can even from a faulty file.
//
// Tempo loads a file in two steps. It first decodes the fields, and then validates their values.
// Either step can refuse the file.
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// The setup must outlive this object.
class ParsedSetup {
 public:
  // If a `running` setup has a tempo.yaml that its version refuses, pods of an older version may
  // still run with it, so older versions are tried too. A `planned` setup gets no such second try.
  enum class Is : bool { running, planned };

  // `work` may have a cache of parsed files, and a budget (`effort`) that bounds the CPU time of
  // one admission request.
  ParsedSetup(const Model& model, const Setup& setup, Is stage, SharedWork work = {})
      : setup_(setup), stage_(stage) {
    const ChosenVersion& chosen = setup.version.value();
    // To extract as much as possible, the files are parsed as by a Tempo with lenient flags: it
    // accepts the legacy format of overrides, and takes ${NAME} for an environment variable.
    // given_to() adds the cache and the budget to those options.
    parse_options_ = work.given_to(lenient_process(chosen, model));
    assumed_version_ = chosen.version;
    other_versions_ = chosen.other_versions;
    // read_config() changes this version if another version fits tempo.yaml better.
    parsed_as_version_ = assumed_version_;
    for (const Text* text : config_texts()) read_config(*text);
    const auto& texts = setup.texts;
    const auto overrides_text = std::ranges::find(texts, TextFormat::overrides, &Text::format);
    if (overrides_text != texts.end())
      overrides_ = tempo::read_tenants_of(overrides_text->bytes, parse_options_, other_versions_);
    if (work.effort != nullptr) pay_for_comparing(model, *work.effort);
  }

  // Returns whether the budget ran out or a file was too large to parse. If so, the extracted
  // settings are incomplete and must not be compared.
  [[nodiscard]] bool is_too_large() const { return is_too_large_; }

  // Returns whether a file is so broken that its settings cannot be extracted.
  [[nodiscard]] bool is_unreadable() const {
    return has_unreadable_config_ || has_unreadable_overrides();
  }

  // The same for a file that could be read in `before`.
  [[nodiscard]] bool is_less_readable_than(const ParsedSetup& before) const {
    return (has_unreadable_config_ && !before.has_unreadable_config_) ||
           (has_unreadable_overrides() && !before.has_unreadable_overrides());
  }

  // Returns whether Tempo certainly refuses one of the files. Validating a tempo.yaml costs several
  // times as much as decoding it, so the constructor has left the validation to this function.
  [[nodiscard]] bool is_refused() const {
    const auto is_refused_text = [this](const Text* text) {
      return refuses(*text, other_versions_);
    };
    return has_refused_config_ || (overrides_ && overrides_->tempo_accepts == false) ||
           std::ranges::any_of(configs_to_validate_, is_refused_text);
  }

  [[nodiscard]] bool is_broken() const { return is_unreadable() || is_refused(); }

  // Returns whether this Tempo runs a component that deletes traces after their retention.
  [[nodiscard]] bool deletes_traces() const {
    return runs(tempo::module::compactor | tempo::module::backend_worker);
  }

  // Returns whether this Tempo runs any of these components.
  [[nodiscard]] bool runs(tempo::Modules modules) const {
    return effective_config({.version = parsed_as_version_, .layers = config_layers_}, setup_)
        .runs(modules);
  }

  // Returns the parsed overrides file, or null if the setup has none.
  [[nodiscard]] const tempo::OverridesJudgement* tenants() const { return overrides_.get(); }

  [[nodiscard]] RetentionAndStorage state() const { return state_with_containers_of(setup_); }

  // Returns the retention and storage that these files give with the containers of `setup`, whose
  // flags and variables may differ. The result borrows from this object and from `setup`.
  [[nodiscard]] RetentionAndStorage state_with_containers_of(const Setup& setup) const {
    tempo::ConfigSources files{.version = parsed_as_version_, .layers = config_layers_};
    if (overrides_ && is_readable(*overrides_)) files.overrides = &*overrides_;
    // This text tells the user why a setting is unknown.
    if (has_unreadable_config_)
      files.missing_config_reason = stage_ == Is::running ? "the earlier tempo.yaml cannot be read"
                                                          : "tempo.yaml cannot be read";
    return collect_retention_and_storage(std::move(files), setup);
  }

 private:
  [[nodiscard]] bool has_unreadable_overrides() const {
    return overrides_ && !is_readable(*overrides_);
  }

  // Returns the settings in a text of tempo.yaml, which is parsed on the first call.
  tempo::ConfigContents& contents_of(const Text& text) {
    const auto [entry, is_new] = contents_.try_emplace(&text);
    if (is_new)
      entry->second =
          runnable_contents(text.bytes, settings_[&text] = {parse_options_}, other_versions_);
    return entry->second;
  }

  // Decodes and validates a tempo.yaml. Returns whether the assumed version and all
  // `other_versions` refuse it. No diagnostics are requested, because wording them is most of the
  // work.
  [[nodiscard]] bool refuses(const Text& text,
                             const std::vector<tempo::Version>& other_versions) const {
    tempo::ConfigSettings settings = settings_.at(&text);
    settings.max_diagnostics = 0;
    return tempo::judge_config_of_any(text.bytes, settings, other_versions).tempo_accepts == false;
  }

  // Returns whether Tempo certainly fails to decode a tempo.yaml. `is_decoded` alone does not tell:
  // it is also false for an empty file, and for a file whose shape depends on an unknown ${NAME}.
  [[nodiscard]] bool fails_to_decode(const Text& text) {
    return !contents_of(text).is_decoded && refuses(text, other_versions_);
  }

  // Returns the texts to read as tempo.yaml. That is usually one whole file. Helm values may show
  // only parts of the file, which are then layered over each other.
  [[nodiscard]] std::vector<const Text*> config_texts() {
    std::vector<const Text*> whole;
    std::vector<const Text*> parts;
    for (const Text& text : setup_.texts)
      if (text.format == TextFormat::config) (text.is_whole ? whole : parts).push_back(&text);
    if (whole.empty()) return parts;
    // Helm values for an unknown version of the chart give several whole files: one for each
    // possible version, with the oldest first.
    return {whole.size() == 1 ? whole.front() : newest_suitable(whole)};
  }

  // Returns the newest file whose fields suit this version of Tempo, or else the newest of all.
  [[nodiscard]] const Text* newest_suitable(const std::vector<const Text*>& whole) {
    const auto suitable = std::find_if(whole.rbegin(), whole.rend(), [&](const Text* text) {
      // A chart for Tempo 3 renders no settings for Tempo 2's compactor. Its file therefore does
      // not suit Tempo 2, even though 2.8 to 2.10 would load the file.
      if (assumed_version_ < tempo::Version::v3_0 &&
          text->chart_tempo_version >= tempo::Version::v3_0)
        return false;
      return !fails_to_decode(*text);
    });
    return suitable == whole.rend() ? whole.back() : *suitable;
  }

  // Charges the budget in advance for comparing the retentions, and for looking up each tenant in
  // the policy's suppressions, which can permit a loss. Both costs are estimated in CPU
  // instructions, and converted to the budget's coarser unit, steps. Sets is_too_large_.
  void pay_for_comparing(const Model& model, Effort& effort) {
    const auto instructions_for_suppressions =
        overrides_ ? overrides_->tenants.size() * cost_of(model.suppressions) : 0;
    const auto instructions =
        estimate_retention_instructions(overrides_.get(), setup_) + instructions_for_suppressions;
    const bool is_within_budget = effort.spend(steps_of(instructions), "looking for lost traces");
    const auto is_beyond_limits = [](const auto& entry) { return entry.second.is_beyond_limits; };
    is_too_large_ = !is_within_budget || (overrides_ && !overrides_->is_complete) ||
                    std::ranges::any_of(contents_, is_beyond_limits);
  }

  [[nodiscard]] std::vector<tempo::Version> older_minor_versions() const {
    std::vector<tempo::Version> older(tempo::known_versions.begin(), tempo::known_versions.end());
    std::erase_if(older,
                  [&](tempo::Version version) { return version >= minor_of(assumed_version_); });
    return older;
  }

  // Parses the text again as older versions do, and keeps that result in place of the first.
  // Returns false if the older versions refuse the text too.
  [[nodiscard]] bool retry_with_older_versions(const Text& text) {
    const std::vector<tempo::Version> older = older_minor_versions();
    const bool all_refuse = refuses(text, older);
    contents_.at(&text) = tempo::config_contents(text.bytes, settings_.at(&text), older);
    return !all_refuse;
  }

  void add_config_layer(const Text& text) {
    const tempo::ConfigContents& contents = contents_of(text);
    parsed_as_version_ = contents.version;
    config_layers_.push_back(make_config_layer(contents, &text));
  }

  void read_config(const Text& text) {
    if (contents_of(text).is_decoded) configs_to_validate_.push_back(&text);
    if (!fails_to_decode(text)) return add_config_layer(text);
    if (stage_ == Is::running && retry_with_older_versions(text)) return add_config_layer(text);
    has_refused_config_ = true;
    // A refused text may still show settings. A placeholder is a ${NAME} for a block of fields.
    const tempo::ConfigContents& contents = contents_of(text);
    const bool has_settings = !contents.fields.empty() || !contents.placeholders.empty();
    if (has_settings) return add_config_layer(text);
    has_unreadable_config_ = true;
  }

  const Setup& setup_;
  Is stage_;
  tempo::TempoProcess parse_options_;
  tempo::Version assumed_version_;
  std::vector<tempo::Version> other_versions_;
  tempo::Version parsed_as_version_;
  std::map<const Text*, tempo::ConfigContents> contents_;
  std::map<const Text*, tempo::ConfigSettings> settings_;  // The contents were parsed with these.
  std::vector<const Text*> configs_to_validate_;
  std::vector<tempo::ConfigLayer> config_layers_;
  tempo::SharedJudgement overrides_;
  bool is_too_large_ = false;
  bool has_refused_config_ = false;
  bool has_unreadable_config_ = false;
};

}  // namespace tempo_admission::policy
