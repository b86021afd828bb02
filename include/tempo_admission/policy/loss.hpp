// The judge for a whole installation before and after a change. The webhook runs the same rule on
// the stored and the new object of an update.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// Borrows both setups. The version of each must be settled.
struct Change {
  const Setup& before;
  const Setup& after;
  std::string_view namespace_name = {};  // empty: not known
  // What makes the files: a chart's name, or the kind of tempo-operator's resource; may be empty.
  std::string_view writer = {};
  std::optional<std::chrono::sys_seconds> now = {};
  // The files are those of today, read by a later Tempo: what it refuses will be taken out.
  bool is_upgrade = false;
  bool changes_namespace = false;  // claims stay behind in the old one
  // Nobody reports the errors of the new files, so one that Tempo refuses is change/not-known.
  bool hides_errors = false;
  std::set<std::string, std::less<>> onboarded = {};  // tenants that had no way to write
  // Pays for reading both setups. If it does not suffice, the result is change/not-known.
  Effort* effort = nullptr;
  std::string_view release = {};  // as a confirmation names it; empty: not known

  [[nodiscard]] bool has_secret() const {
    return std::ranges::any_of(before.texts, &Text::is_secret) ||
           std::ranges::any_of(after.texts, &Text::is_secret);
  }
};

// A finding of change/loses-traces or change/not-known, for a FindingCollector.
struct Loss {
  Finding finding;
  TextFormat file = TextFormat::config;  // in which the position is
  const Text* text = nullptr;            // of the setup after the change, the one with the position
  std::vector<std::string> tenants = {};  // whose retention it is about; "*" stands for all others
  Handling handling = {};                 // its confirmation lives as long as the policy
  bool is_of_onboarded = false;           // none of its tenants had a block, or a way to write
};

[[nodiscard]] std::vector<Loss> decide(const Policy& policy, const Change& change);

// The finding change/not-known for a change without two setups to
// compare. nullopt if the policy has turned the rule off.
[[nodiscard]] std::optional<Loss> unknown_change(const Policy& policy,
                                                 std::string_view namespace_name,
                                                 std::chrono::sys_seconds now, std::string message,
                                                 std::string hint);

// For an edit that a program makes: whether it may lose traces, whatever the policy confirms.
[[nodiscard]] bool may_lose_traces(const Policy& policy, const Change& change);

[[nodiscard]] inline bool is_about_loss(const Diagnostic& what) {
  return what.code == code::change_loses_traces.code || what.code == code::change_not_known.code;
}

}  // namespace tempo_admission::policy
