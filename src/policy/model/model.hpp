// Everything that a policy says, compiled. Immutable once loaded, so threads may share it.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::policy {

// Default limits for the YAML files of one object; a policy may change them.
// Tighter than the yaml room's own limits: anyone who can reach the port may send a review, and an
// invalid file takes about 300 bytes of memory per node. A ConfigMap holds 1 MiB; unpacked content
// may be larger. No field of Tempo is a tenth as deep as 100, and libyaml's work for a token grows
// with the depth.
inline constexpr yaml::Limits default_text_limits = {
    .max_bytes = 4U << 20, .max_nodes = 250'000, .max_depth = 100};

// Steps for all new files of a review, and again for all stored ones. An UPDATE can spend both and
// stays below 3.2e9 instructions, including work that is not counted (tests/budgets).
inline constexpr std::uint64_t default_text_steps = 12'000'000;

// The names of two ConfigMaps of one namespace that the same Tempo reads.
struct Neighbours {
  std::string config;     // has tempo.yaml
  std::string overrides;  // has the tenants
};

// What the operator says about Tempo, because objects do not show it.
struct TempoSettings {
  std::optional<tempo::ParsedVersion> from_flag;    // overrides everything
  std::optional<tempo::ParsedVersion> from_policy;  // tempo.version, unless it is auto
  std::optional<tempo::ParsedVersion>
      fallback;  // tempo.defaultVersion: for objects without a label
  // tempo.versions, ascending: what the operator runs; empty: not said.
  std::vector<tempo::Version> versions;
  std::vector<std::string> releases;  // the same as "3.0", also those that are not known here
  // This has an entry for each of `versions` that stands for a later release.
  std::map<tempo::Version, tempo::Fit> later_fits;
  int replication_factor = 1;
  std::optional<bool> expand_env = false;  // nullopt: `auto`, files are read both ways
  std::optional<bool> legacy_overrides;    // nullopt: a tempo.yaml beside the tenants decides
  std::vector<Neighbours> neighbours;      // they win over the names of the chart
  // The names of the Helm releases that are checked as a whole. "tempo*" would match Temporal.
  Globs helm_releases = {"tempo", "tempo-*", "*-tempo", "*-tempo-*"};
  std::vector<std::string> forwarders;
  std::vector<std::string> extensions;  // keys of those that this build registers
};

// For the objects of one API group that run Tempo.
struct RolloutRule : Rule {
  std::string_view group;  // a literal
};

// The entries of the owners' ConfigMap that confirm nothing.
struct IgnoredConfirmations {
  std::vector<Suppression> expired;
  std::map<std::string, std::size_t> by_fault;  // all others, by words such as "with quotes"
};

struct Model {
  // Of the file as it is written, without its layout. No value of `fromFile` goes into it.
  std::string digest;
  std::vector<std::string> removed_rules;  // inherited rules to which it gives `mode: off`
  TempoSettings tempo;
  Exemptions exempt;
  bool recognizes_unlabelled = false;  // ConfigMaps that are evidently Tempo's are checked
  yaml::Limits text_limits = default_text_limits;  // for all files of one object
  std::uint64_t text_steps =
      default_text_steps;  // for the new files of a review, and again for the stored ones
  std::map<std::string, Severity, std::less<>> severities;  // by finding code
  std::vector<Suppression> suppressions;
  Mode loss_mode = Mode::audit;  // of the findings about lost traces, under the ceiling
  bool owners_confirm = false;   // a ConfigMap in the namespace may confirm a loss there
  IgnoredConfirmations ignored_confirmations;
  std::vector<Limit> retention;
  std::vector<AnnotationRule> common_annotations;  // of every Service rule, after its own
  std::vector<ServiceRule> services;
  std::vector<TextRule> texts;  // of `tenants`, then of `configs`
  std::vector<RolloutRule> rollouts;
  std::vector<Policy::RuleName> rule_names;  // of `services`, `texts` and `rollouts`
  std::vector<NamespaceMode> namespace_modes;
  std::vector<Policy> by_ceiling;  // indexed by Mode; empty without such entries
};

// The preset `default`, which has all built-in rules.
[[nodiscard]] const Model& built_in_model();

// The built-in rule for Services that are written by hand. Users' own rules often select the same
// Services, and take precedence.
inline constexpr std::string_view fallback_service_rule = "http-port-metrics";

// Copies the model for each ceiling, so the rest of it must be complete.
void set_namespace_modes(std::vector<NamespaceMode> entries, Model& model);

// A copy of the policy with this change, in every namespace.
[[nodiscard]] Policy edited(const Policy& policy, const std::function<void(Model&)>& edit);

// Of a tenant that requests can have. A longer name matches no glob, which bounds the work.
inline constexpr std::size_t max_tenant_bytes = 150;

// "2026-12-31"
[[nodiscard]] std::string text_of_day(std::chrono::sys_days day);

// The first suppression that holds for a finding with this code; nullptr if none does.
[[nodiscard]] const Suppression* find_suppression(const std::vector<Suppression>& all,
                                                  std::string_view code, const Concern& concern,
                                                  std::optional<std::chrono::sys_seconds> now);

// Instructions that find_suppression() takes at most.
[[nodiscard]] std::uint64_t cost_of(const std::vector<Suppression>& all);

}  // namespace tempo_admission::policy
