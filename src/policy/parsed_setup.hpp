// ParsedSetup parses the files of a Setup, which describes what one Tempo runs with, so that
// retention and storage can be compared before and after a change.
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

// This class holds the files as their Tempo reads them. Variables count as expanded, because
// somebody will replace them. It borrows the setup.
class ParsedSetup {
 public:
  // If a `running` setup has a tempo.yaml that its version refuses, pods of an older version may
  // still run with it, so older versions are tried too. A `planned` setup gets no such second try.
  enum class Is : bool { running, planned };

  ParsedSetup(const Model& model, const Setup& setup, Is stage, SharedWork work = {})
      : setup_(setup) {
    const ChosenVersion& chosen = setup.version.value();
    process_ = work.given_to(lenient_process(chosen, model));
    version_ = chosen.version;
    other_versions_ = chosen.others;
    for (const Text* text : config_texts()) read_config(*text, stage);
    const auto& texts = setup.texts;
    const auto tenants = std::ranges::find(texts, TextFormat::overrides, &Text::format);
    if (tenants != texts.end())
      tenants_ = tempo::read_tenants_of(tenants->bytes, process_, other_versions_);
    if (work.effort != nullptr) pay_for_comparing(model, *work.effort);
  }

  // Returns whether the budget of work ran out or a file is beyond the limits. If so, state() says
  // nothing.
  [[nodiscard]] bool is_too_large() const { return is_too_large_; }
  // Returns whether a file is so broken that its settings cannot be extracted.
  [[nodiscard]] bool is_unreadable() const {
    return has_unreadable_config_ || (tenants_ && !is_readable(*tenants_));
  }

  // Returns whether Tempo certainly refuses to load one of the files.
  [[nodiscard]] bool is_refused() const {
    const auto is_refused_text = [this](const Text* text) {
      return refuses(*text, other_versions_);
    };
    return has_refused_config_ || (tenants_ && tenants_->tempo_accepts == false) ||
           std::ranges::any_of(decoded_, is_refused_text);
  }

  [[nodiscard]] bool is_broken() const { return is_unreadable() || is_refused(); }

  [[nodiscard]] bool deletes_traces() const {
    return runs(tempo::module::compactor | tempo::module::backend_worker);
  }

  [[nodiscard]] bool runs(tempo::Modules modules) const {
    return effective_config({.version = version_, .layers = layers_}, setup_).runs(modules);
  }

  // Returns null without an overrides file.
  [[nodiscard]] const tempo::OverridesJudgement* tenants() const { return tenants_.get(); }

  [[nodiscard]] RetentionAndStorage state() const { return state_in(setup_); }

  // Returns the state that the same files give with other containers. It borrows from `setup` too.
  [[nodiscard]] RetentionAndStorage state_in(const Setup& setup) const {
    tempo::ConfigSources files{.version = version_, .layers = layers_};
    if (tenants_ && is_readable(*tenants_)) files.overrides = &*tenants_;
    if (has_unreadable_config_) files.why_no_layers = "the earlier tempo.yaml cannot be read";
    return retention_and_storage(std::move(files), setup);
  }

 private:
  // A tempo.yaml comes either in parts, which Tempo merges, or as whole alternatives.
  [[nodiscard]] std::vector<const Text*> config_texts() {
    std::vector<const Text*> whole;
    std::vector<const Text*> parts;
    for (const Text& text : setup_.texts)
      if (text.format == TextFormat::config) (text.is_whole ? whole : parts).push_back(&text);
    if (whole.empty()) return parts;
    return {whole.size() == 1 ? whole.front() : newest_that_loads(whole)};
  }

  // Returns the newest alternative that this Tempo loads, or the newest of all if it loads none.
  // `whole` has the oldest first.
  [[nodiscard]] const Text* newest_that_loads(const std::vector<const Text*>& whole) {
    const auto loaded = std::find_if(whole.rbegin(), whole.rend(), [&](const Text* text) {
      // Tempo 2 skips a text made for Tempo 3. Tempo 2.8 to 2.10 would load it, but it lacks the
      // settings of their compactor.
      if (version_ < tempo::Version::v3_0 && text->made_for >= tempo::Version::v3_0) return false;
      return contents_of(*text).is_decoded || !refuses(*text, other_versions_);
    });
    return loaded == whole.rend() ? whole.back() : *loaded;
  }

  // Returns whether Tempo refuses this tempo.yaml. It asks for no messages, because wording them is
  // most of the work.
  [[nodiscard]] bool refuses(const Text& text,
                             const std::vector<tempo::Version>& other_versions) const {
    tempo::ConfigSettings settings{process_};
    settings.max_diagnostics = 0;
    return tempo::judge_config_of_any(text.bytes, settings, other_versions).tempo_accepts == false;
  }

  // Charges the budget of work (`effort`) in advance for comparing the retentions, and for matching
  // each tenant with the suppressions. Sets is_too_large_.
  void pay_for_comparing(const Model& model, Effort& effort) {
    const auto for_confirming =
        tenants_ ? tenants_->tenants.size() * cost_of(model.suppressions) : 0;
    const auto steps =
        steps_of(instructions_for_retentions(tenants_.get(), setup_) + for_confirming);
    const bool is_within_budget = effort.spend(steps, "looking for lost traces");
    const auto is_beyond_limits = [](const auto& entry) { return entry.second.is_beyond_limits; };
    is_too_large_ = !is_within_budget || (tenants_ && !tenants_->is_complete) ||
                    std::ranges::any_of(contents_, is_beyond_limits);
  }

  tempo::ConfigContents& contents_of(const Text& text) {
    const auto [entry, is_new] = contents_.try_emplace(&text);
    if (is_new) entry->second = tempo::config_contents(text.bytes, {process_}, other_versions_);
    return entry->second;
  }

  // Adds the text's settings to `layers_`. The full check by refuses() costs several times as much
  // as decoding, so for a text that decodes it is put off until is_refused() is called.
  void read_config(const Text& text, Is stage) {
    tempo::ConfigContents& contents = contents_of(text);
    if (contents.is_decoded) decoded_.push_back(&text);
    bool is_refused = !contents.is_decoded && refuses(text, other_versions_);
    if (is_refused && stage == Is::running) {
      std::vector<tempo::Version> older(tempo::known_versions.begin(), tempo::known_versions.end());
      std::erase_if(older,
                    [&](tempo::Version version) { return version >= minor_of(process_.version); });
      is_refused = refuses(text, older);
      contents = tempo::config_contents(text.bytes, {process_}, older);
    }
    has_refused_config_ |= is_refused;
    if (is_refused && contents.fields.empty() && contents.placeholders.empty()) {
      has_unreadable_config_ = true;
      return;
    }
    version_ = contents.version;
    layers_.push_back(layer_of(contents, &text));
  }

  const Setup& setup_;
  tempo::TempoProcess process_;
  std::vector<tempo::Version> other_versions_;  // These versions may run as well.
  tempo::Version version_;                      // This version fits tempo.yaml best.
  std::map<const Text*, tempo::ConfigContents> contents_;
  std::vector<const Text*> decoded_;  // These texts decode, but Tempo may still refuse them.
  std::vector<tempo::ConfigLayer> layers_;
  tempo::SharedJudgement tenants_;
  bool is_too_large_ = false;
  bool has_refused_config_ = false;
  bool has_unreadable_config_ = false;
};

}  // namespace tempo_admission::policy
