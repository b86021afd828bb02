// What one review reads of one object, the new or the stored one. Each text is unpacked, read and
// judged once for each Tempo version and setting that changes the reading, however many rules ask.
#pragma once

#include <algorithm>
#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/tempo_version.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/tenants/change_control.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

// What a tempo.yaml sets, in a form that can be compared and limited as tenants are.
struct ReadConfig {
  bool runs_only_unexpanded = false;  // and Tempo is not known to expand it
  tempo::Tenant as_tenant;            // called like the key, with fields and placeholders
  tempo::ConfigContents contents;     // the rest

  void set_contents(tempo::ConfigContents parsed);

  // These borrow from it.
  [[nodiscard]] tempo::ConfigLayer layer() const {
    return {as_tenant.fields, contents.zeroed, as_tenant.placeholders};
  }
  [[nodiscard]] tempo::EffectiveConfig effective(
      std::span<const TempoContainer> containers = {}) const {
    return tempo::EffectiveConfig(
        {.version = contents.version, .layers = {layer()}, .containers = containers});
  }
};

// A process that reads as much of both files as any can: it expands variables and loads flat
// tenants.
[[nodiscard]] tempo::TempoProcess lenient_process(const ChosenVersion& version, const Model& model);

// A tempo.yaml that cannot be expanded, as with `${...}` in a comment, runs only without
// -config.expand-env. Its contents are then those of the literal text, and `settings` says so.
[[nodiscard]] tempo::ConfigContents runnable_contents(std::string_view text,
                                                      tempo::ConfigSettings& settings,
                                                      const std::vector<tempo::Version>& others);

// To Tempo, no overrides file is the same as an empty one.
[[nodiscard]] const tempo::OverridesJudgement& tenants_without_a_file();

// Whether Tempo loads the file; nullopt also for a build that is not known here.
[[nodiscard]] std::optional<bool> accepted_by_tempo(const tempo::FileResult& judgement);

// Tenants of a file that could not be read, or not to the end, are unknown. Those that the
// environment hides are gone.
[[nodiscard]] bool is_readable(const tempo::OverridesJudgement& judgement);

// False if the file was read to its end, and Tempo loads it and finds no tenant.
[[nodiscard]] bool may_hold_tenants(const tempo::OverridesJudgement& judgement);

// Whether Tempo replaces ${NAME} before it decodes a file: its flag -config.expand-env.
enum class Variables : bool { literal, expanded };

// References it returns are valid as long as it lives. Bytes and nodes of the policy's textLimits
// hold for all texts together. Borrows everything it is given.
class Readings {
 public:
  Readings(const Review& review, const kube::Object& object, Effort& effort,
           Variables variables = Variables::literal)
      : model_(review.model),
        setup_(review.setup),
        terms_(review.terms),
        is_lifted_(review.collector().lifts()),
        object_(object),
        left_(model_.text_limits),
        variables_(variables) {
    left_.effort = &effort;
  }
  Readings(const Readings&) = delete;
  Readings& operator=(const Readings&) = delete;

  [[nodiscard]] Effort& effort() const { return *left_.effort; }
  [[nodiscard]] Variables variables() const { return variables_; }
  [[nodiscard]] bool expands_variables() const { return variables_ == Variables::expanded; }
  // True once a text was read that expansion may change: it has a reference or an escape.
  [[nodiscard]] bool depends_on_variables() const { return depends_on_variables_; }
  // The values of `key` and of `key`.gz; see find_texts().
  [[nodiscard]] const std::vector<ConfigMapText>& texts(const std::string& key);
  // The value of `key` alone, for a tempo.yaml, which Tempo does not unpack; null if there is none.
  [[nodiscard]] const ConfigMapText* plain_text(const std::string& key);
  // The value of the rule's first key that has one, plain rather than gzipped; null if none has.
  [[nodiscard]] const ConfigMapText* first_text(const TextRule& rule);
  // The values under other keys than these; see find_other_texts().
  [[nodiscard]] const std::vector<ConfigMapText>& other_texts(const std::vector<std::string>& keys);
  // `text` is one that texts() or other_texts() returned. An unreadable one has no tenants and
  // is_complete false if one of our limits is the reason.
  [[nodiscard]] const tempo::OverridesJudgement& overrides(const ConfigMapText& text,
                                                           const TextRule& rule,
                                                           const ChosenVersion& version);
  // Keeps such a result alive beyond the review; null for any other.
  [[nodiscard]] tempo::SharedJudgement owner_of(const tempo::OverridesJudgement* judgement) const;
  // Where the object says that its declaration is provisioned; empty if it does not say.
  [[nodiscard]] std::string_view backend() const {
    return object_.annotations().find(tempo::backend_annotation).value_or("");
  }
  // All keys of the rule as one declaration.
  [[nodiscard]] const tempo::DeclaredTenantsJudgement& declared(
      const TextRule& rule, std::optional<std::chrono::sys_seconds> now);
  // What is declared under other keys than the rule's.
  [[nodiscard]] const tempo::DeclaredTenantsJudgement& declared_elsewhere(const TextRule& rule);
  // A tempo.yaml, as overrides().
  [[nodiscard]] const tempo::FileResult& config(const ConfigMapText& text,
                                                const ChosenVersion& version);
  // What a tempo.yaml sets.
  [[nodiscard]] const ReadConfig& config_contents(const ConfigMapText& text,
                                                  const ChosenVersion& version);
  // Credentials in the value of a data key, by line; a finding of its own if that is too costly.
  [[nodiscard]] const Diagnostics& secrets(std::string_view key, std::string_view value,
                                           bool is_base64);

 private:
  struct Overrides {
    ChosenVersion version;
    const std::vector<std::string>* forwarders;
    tempo::SharedJudgement judgement;
  };
  struct Declared {
    const TextRule* rule;
    std::size_t max_nodes;  // that were left for it
    tempo::DeclaredTenantsJudgement judgement;
  };

  struct Config {
    ChosenVersion version;
    tempo::FileResult judgement;
    std::optional<ReadConfig> contents;  // once asked for
  };

  // Charges the bytes of texts that are read for the first time.
  void take(const std::vector<ConfigMapText>& texts);
  void take_nodes(std::size_t nodes) { left_.max_nodes -= std::min(nodes, left_.max_nodes); }
  [[nodiscard]] tempo::TempoProcess process_of(const ConfigMapText& text,
                                               const ChosenVersion& version) const;
  [[nodiscard]] Config& config_entry(const ConfigMapText& text, const ChosenVersion& version);
  [[nodiscard]] tempo::ConfigSettings config_settings(const ConfigMapText& text,
                                                      const ChosenVersion& version) const;
  [[nodiscard]] tempo::DeclaredTenantsJudgement judge(const TextRule& rule,
                                                      std::optional<std::chrono::sys_seconds> now,
                                                      std::size_t max_nodes);

  const Model& model_;
  const Setup& setup_;
  const Terms& terms_;
  tempo::IsLifted is_lifted_;
  const kube::Object& object_;
  yaml::Limits left_;  // the bytes and nodes that remain for the files of the object
  Variables variables_;
  bool depends_on_variables_ = false;
  std::map<std::string, std::vector<ConfigMapText>> texts_;
  std::map<std::vector<std::string>, std::vector<ConfigMapText>> other_texts_;
  std::map<const ConfigMapText*, yaml::Limits> limits_;  // what was left for each text
  std::map<const ConfigMapText*, std::deque<Overrides>> overrides_;
  std::map<const ConfigMapText*, std::deque<Config>> configs_;
  std::deque<Declared> declared_;
  std::map<std::vector<std::string>, tempo::DeclaredTenantsJudgement> declared_elsewhere_;
  std::map<std::string, Diagnostics, std::less<>> secrets_;
};

// The work budget of one review. New and stored files have separate budgets of the same size: what
// was accepted can be read again as the stored file, and a costly stored file never prevents
// judging a new one.
struct TextEffort {
  explicit TextEffort(const Review& review)
      : own(steps_for(review)),
        for_new(review.terms.budget_and_cache.effort != nullptr
                    ? *review.terms.budget_and_cache.effort
                    : own),
        for_stored(steps_for(review)) {}
  explicit TextEffort(std::uint64_t steps) : own(steps), for_new(own), for_stored(steps) {}

  // Describing thousands of findings takes more than the budget of a review.
  static std::uint64_t steps_for(const Review& review) {
    const Model& model = review.model;
    if (review.terms.max_findings == 0) return model.text_steps;
    return std::max(model.text_steps, yaml::ample_steps(model.text_limits.max_bytes));
  }

  Effort own;  // unless the caller brings one
  Effort& for_new;
  Effort for_stored;
  std::uint64_t spent_on_neighbours = 0;  // They have budgets of their own.
};

// What one review reads in one way, new and stored. `effort` must outlive it.
struct ReviewReadings {
  ReviewReadings(const Review& review, TextEffort& effort, Variables variables)
      : after(review, review.request.object, effort.for_new, variables),
        before(review, review.request.old_object, effort.for_stored, variables),
        announced_after(review.request.object, effort.for_new),
        announced_before(review.request.old_object, effort.for_stored) {}

  Readings after;
  Readings before;
  AnnouncedRemovals announced_after;
  AnnouncedRemovals announced_before;
  // The pairs of judgements whose changes are recorded: several rules may compare the same.
  std::set<std::pair<const void*, const void*>> recorded;
};

}  // namespace tempo_admission::policy
