// To find out whether a change loses traces, Tempo's retention and storage are compared before and
// after the change. A Setup describes one side: Tempo's version, its containers, and the contents
// of tempo.yaml and of the overrides file, which has the settings of each tenant. ParsedSetup
// parses both files, and extracts as much as it can even from an invalid file.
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
  // `running` describes pods that may already run, and `planned` describes future pods. If Tempo's
  // version rejects the tempo.yaml of a `running` setup, older versions are tried too, because pods
  // of an older version may still run with that file.
  enum class Stage : bool { running, planned };

  // `work` may have a cache of parsed files, and a budget (`effort`) that bounds the CPU time of
  // one admission request.
  ParsedSetup(const Model& model, const Setup& setup, Stage stage, SharedWork work = {})
      : setup_(setup), stage_(stage) {
    const ChosenVersion& chosen_version = setup.version.value();
    // To extract as much as possible, the files are parsed with lenient options: the legacy format
    // of overrides is accepted, and ${NAME} is treated as an environment variable. given_to() adds
    // the cache and the budget to those options.
    parse_options_ = work.given_to(lenient_process(chosen_version, model));
    assumed_version_ = chosen_version.version;
    other_versions_ = chosen_version.other_versions;
    // read_config() changes this version if another version fits tempo.yaml better.
    parsed_as_version_ = assumed_version_;
    for (const Text* text : select_config_files()) read_config(*text);
    const auto& texts = setup.texts;
    const auto overrides_text = std::ranges::find(texts, TextFormat::overrides, &Text::format);
    if (overrides_text != texts.end())
      overrides_ = tempo::read_tenants_of(overrides_text->bytes, parse_options_, other_versions_);
    if (work.effort != nullptr) charge_for_comparison(model, *work.effort);
  }

  // Returns whether the budget ran out or a file was too large to parse. If so, the extracted
  // settings are incomplete and must not be compared.
  [[nodiscard]] bool is_too_large() const { return is_too_large_; }

  // Returns whether a file is so broken that its settings cannot be extracted.
  [[nodiscard]] bool is_unreadable() const {
    return has_unreadable_config_ || has_unreadable_overrides();
  }

  // Returns whether a file that was readable in `before` is unreadable now.
  [[nodiscard]] bool has_file_become_unreadable_since(const ParsedSetup& before) const {
    return (has_unreadable_config_ && !before.has_unreadable_config_) ||
           (has_unreadable_overrides() && !before.has_unreadable_overrides());
  }

  // Returns whether Tempo certainly refuses one of the files. Validating a tempo.yaml costs several
  // times as much as decoding it, so the constructor has left the validation to this function.
  [[nodiscard]] bool is_refused() const {
    const auto is_refused_text = [this](const Text* text) {
      return all_tempo_versions_reject(*text, other_versions_);
    };
    return has_refused_config_ || (overrides_ && overrides_->tempo_accepts == false) ||
           std::ranges::any_of(configs_to_validate_, is_refused_text);
  }

  [[nodiscard]] bool is_broken() const { return is_unreadable() || is_refused(); }

  // Returns whether the setup runs a component that deletes traces after their retention.
  [[nodiscard]] bool deletes_traces() const {
    return runs_any_module_of(tempo::module::compactor | tempo::module::backend_worker);
  }

  // Returns whether the setup runs any of these components.
  [[nodiscard]] bool runs_any_module_of(tempo::Modules modules) const {
    return effective_config({.version = parsed_as_version_, .layers = config_layers_}, setup_)
        .runs(modules);
  }

  // Returns the parsed overrides file, or null if the setup has none.
  [[nodiscard]] const tempo::OverridesJudgement* overrides() const { return overrides_.get(); }

  [[nodiscard]] RetentionAndStorage retention_and_storage() const {
    return retention_and_storage_for_containers(setup_);
  }

  // Returns the retention and storage that result from these files and the containers of `setup`,
  // whose flags and variables may differ. The result borrows from this object and from `setup`.
  [[nodiscard]] RetentionAndStorage retention_and_storage_for_containers(const Setup& setup) const {
    tempo::ConfigSources files{.version = parsed_as_version_, .layers = config_layers_};
    if (overrides_ && is_readable(*overrides_)) files.overrides = &*overrides_;
    // The user sees this reason when a setting is unknown.
    if (has_unreadable_config_)
      files.missing_config_reason = stage_ == Stage::running
                                        ? "the earlier tempo.yaml cannot be read"
                                        : "tempo.yaml cannot be read";
    RetentionAndStorage state = collect_retention_and_storage(std::move(files), setup);
    state.is_of_unknown_major = parse_options_.fit == tempo::Fit::later_major;
    return state;
  }

 private:
  [[nodiscard]] bool has_unreadable_overrides() const {
    return overrides_ && !is_readable(*overrides_);
  }

  // Returns the settings in a tempo.yaml. The file is parsed on the first call, and then cached.
  tempo::ConfigContents& parsed_contents(const Text& text) {
    const auto [entry, is_new] = contents_.try_emplace(&text);
    if (is_new)
      entry->second =
          runnable_contents(text.bytes, settings_[&text] = {parse_options_}, other_versions_);
    return entry->second;
  }

  // Decodes and validates a tempo.yaml. Returns whether the assumed version and all
  // `other_versions` refuse it. No diagnostics are requested, because formatting them is most of
  // the work.
  [[nodiscard]] bool all_tempo_versions_reject(
      const Text& text, const std::vector<tempo::Version>& other_versions) const {
    tempo::ConfigSettings settings = settings_.at(&text);
    settings.max_diagnostics = 0;
    return tempo::judge_config_of_any(text.bytes, settings, other_versions).tempo_accepts == false;
  }

  // Returns whether Tempo certainly fails to decode a tempo.yaml. A false `is_decoded` does not
  // prove that: it is also false for an empty file, and for a file whose structure depends on an
  // unknown ${NAME}.
  [[nodiscard]] bool fails_to_decode(const Text& text) {
    return !parsed_contents(text).is_decoded && all_tempo_versions_reject(text, other_versions_);
  }

  // Returns the files to read as tempo.yaml. That is usually one whole file. If only fragments of
  // the file are known, as from Helm values, all are returned, to be layered over each other.
  [[nodiscard]] std::vector<const Text*> select_config_files() {
    std::vector<const Text*> whole_files;
    std::vector<const Text*> parts;
    for (const Text& text : setup_.texts)
      if (text.format == TextFormat::config) (text.is_whole ? whole_files : parts).push_back(&text);
    if (whole_files.empty()) return parts;
    // Helm values for an unknown version of the chart give several whole files: one for each
    // possible version, with the oldest first.
    return {whole_files.size() == 1 ? whole_files.front()
                                    : find_newest_config_for_tempo_version(whole_files)};
  }

  // Returns the newest file whose fields suit this version of Tempo, or else the newest of all.
  [[nodiscard]] const Text* find_newest_config_for_tempo_version(
      const std::vector<const Text*>& whole_files) {
    const auto suitable =
        std::find_if(whole_files.rbegin(), whole_files.rend(), [&](const Text* text) {
          // A chart for Tempo 3 renders no settings for Tempo 2's compactor. Its file therefore
          // does not suit Tempo 2, even though 2.8 to 2.10 would load the file.
          if (assumed_version_ < tempo::Version::v3_0 &&
              text->chart_tempo_version >= tempo::Version::v3_0)
            return false;
          return !fails_to_decode(*text);
        });
    return suitable == whole_files.rend() ? whole_files.back() : *suitable;
  }

  // Charges `effort` in advance for comparing the retentions, and for looking up each tenant in the
  // policy's suppressions. The costs are estimated in CPU instructions, and converted to the
  // budget's unit, steps. Sets `is_too_large_` if the budget runs out or a file was too large to
  // parse.
  void charge_for_comparison(const Model& model, Effort& effort) {
    const auto instructions_for_suppressions =
        overrides_ ? overrides_->tenants.size() * cost_of(model.suppressions) : 0;
    const auto instructions =
        estimate_retention_cpu_cost(overrides_.get(), setup_) + instructions_for_suppressions;
    const bool is_within_budget = effort.spend(steps_of(instructions), "looking for lost traces");
    const auto is_beyond_limits = [](const auto& entry) { return entry.second.is_beyond_limits; };
    is_too_large_ = !is_within_budget || (overrides_ && !overrides_->is_complete) ||
                    std::ranges::any_of(contents_, is_beyond_limits);
  }

  [[nodiscard]] std::vector<tempo::Version> minor_versions_before_assumed_one() const {
    std::vector<tempo::Version> older(tempo::known_versions.begin(), tempo::known_versions.end());
    std::erase_if(older,
                  [&](tempo::Version version) { return version >= minor_of(assumed_version_); });
    return older;
  }

  // Parses tempo.yaml again as older versions of Tempo do, and replaces the cached contents with
  // the result. Returns false if the older versions reject the file too.
  [[nodiscard]] bool reparse_with_earlier_tempo_versions(const Text& text) {
    const std::vector<tempo::Version> older = minor_versions_before_assumed_one();
    const bool all_refuse = all_tempo_versions_reject(text, older);
    contents_.at(&text) = tempo::config_contents(text.bytes, settings_.at(&text), older);
    return !all_refuse;
  }

  void add_config_layer(const Text& text) {
    const tempo::ConfigContents& contents = parsed_contents(text);
    parsed_as_version_ = contents.version;
    config_layers_.push_back(make_config_layer(contents, &text));
  }

  void read_config(const Text& text) {
    if (parsed_contents(text).is_decoded) configs_to_validate_.push_back(&text);
    if (!fails_to_decode(text)) return add_config_layer(text);
    if (stage_ == Stage::running && reparse_with_earlier_tempo_versions(text))
      return add_config_layer(text);
    has_refused_config_ = true;
    // Use whatever settings could be extracted, although Tempo rejects the file. `placeholders` are
    // the variables such as ${NAME} that stand for a whole mapping.
    const tempo::ConfigContents& contents = parsed_contents(text);
    const bool has_settings = !contents.fields.empty() || !contents.placeholders.empty();
    if (has_settings) return add_config_layer(text);
    has_unreadable_config_ = true;
  }

  const Setup& setup_;
  Stage stage_;
  tempo::TempoProcess parse_options_;
  tempo::Version assumed_version_;
  std::vector<tempo::Version> other_versions_;
  tempo::Version parsed_as_version_;
  std::map<const Text*, tempo::ConfigContents> contents_;
  // The options with which each file was parsed.
  std::map<const Text*, tempo::ConfigSettings> settings_;
  std::vector<const Text*> configs_to_validate_;
  std::vector<tempo::ConfigLayer> config_layers_;
  tempo::SharedJudgement overrides_;
  bool is_too_large_ = false;
  bool has_refused_config_ = false;
  bool has_unreadable_config_ = false;
};

}  // namespace tempo_admission::policy
