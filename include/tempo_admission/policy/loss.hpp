// These functions compare a whole installation before and after a change, to find lost traces. The
// webhook runs the same rule on the stored and the new object of an update.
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

// A Change borrows two setups, which describe the files and flags that Tempo runs with. The
// `version` of each must be set.
struct Change {
  const Setup& before;
  const Setup& after;
  std::string_view namespace_name = {};  // This is empty if it is not known.
  // This names what generates the files: a chart, or the kind of tempo-operator's resource. It may
  // be empty.
  std::string_view writer = {};
  std::optional<std::chrono::sys_seconds> now = {};
  // The change gives today's files to a later Tempo. The user is assumed to remove whatever that
  // version refuses in them.
  bool is_upgrade = false;
  bool changes_namespace = false;  // PersistentVolumeClaims stay behind in the old namespace.
  // The caller does not report errors in the new files. A file that Tempo newly refuses is then
  // reported here, as change/not-known.
  bool hides_errors = false;
  std::set<std::string, std::less<>> onboarded = {};  // These tenants could not write before.
  // This budget of work pays for reading both setups. If it does not suffice, the result is
  // change/not-known.
  Effort* effort = nullptr;
  std::string_view release = {};  // This is the Helm release, or empty if it is not known.

  [[nodiscard]] bool has_secret() const {
    return std::ranges::any_of(before.texts, &Text::is_secret) ||
           std::ranges::any_of(after.texts, &Text::is_secret);
  }
};

// A Loss is a finding of change/loses-traces or change/not-known, for a FindingCollector.
struct Loss {
  Finding finding;
  TextFormat file = TextFormat::config;  // The finding's position is in this file.
  const Text* text = nullptr;            // This text of the new setup has that position.
  // The finding is about the retention of these tenants. "*" stands for all others.
  std::vector<std::string> tenants = {};
  Handling handling = {};        // Its confirmation lives as long as the policy.
  bool is_of_onboarded = false;  // None of its tenants had overrides, or a way to write.
};

[[nodiscard]] std::vector<Loss> decide(const Policy& policy, const Change& change);

// Returns the finding change/not-known for a change without two setups to compare, or nullopt if
// the policy has turned the rule off.
[[nodiscard]] std::optional<Loss> unknown_change(const Policy& policy,
                                                 std::string_view namespace_name,
                                                 std::chrono::sys_seconds now, std::string message,
                                                 std::string hint);

// Returns whether an automatic edit may lose traces, whatever the policy confirms.
[[nodiscard]] bool may_lose_traces(const Policy& policy, const Change& change);

[[nodiscard]] inline bool is_about_loss(const Diagnostic& problem) {
  return problem.code == code::change_loses_traces.code ||
         problem.code == code::change_not_known.code;
}

}  // namespace tempo_admission::policy
