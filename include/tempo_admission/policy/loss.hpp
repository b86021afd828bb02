// A valid change of Tempo's settings can still lose stored traces: a shorter retention deletes
// them, and a new bucket leaves them behind. These functions compare a whole installation before
// and after a change. They report a certain loss as change/loses-traces, and a possible loss as
// change/not-known. A user who intends a loss "confirms" it, by an entry in the policy's
// suppressions.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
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

// One Tempo installation before and after a change. Each borrowed `Setup` describes the files and
// flags that Tempo runs with, and must have its `version` set.
struct Change {
  const Setup& before;
  const Setup& after;
  std::string_view namespace_name = {};  // Empty if it is not known.
  // The tool that generates Tempo's files: the name of a Helm chart, or the kind of an operator
  // resource, such as TempoStack. May be empty.
  std::string_view writer = {};
  std::optional<std::chrono::sys_seconds> now = {};  // Used to find expired confirmations.
  // True if the change keeps the files and only upgrades Tempo. The user is assumed to remove any
  // setting that the new version rejects.
  bool is_upgrade = false;
  // Tempo moves to another namespace, and so leaves its PersistentVolumeClaims behind.
  bool changes_namespace = false;
  // Set this if the caller does not report errors in the new files. Such an error may conceal a
  // loss, so a newly broken file is then reported as a possible loss.
  bool hides_errors = false;
  // The change adds these tenants. They could not send spans before, so they should have no traces
  // to lose.
  std::set<std::string, std::less<>> onboarded = {};
  // The work budget for parsing both setups. If it runs out, the result is change/not-known.
  Effort* effort = nullptr;
  std::string_view release = {};  // The Helm release, or empty if it is not known.
  bool reaches_webhook = false;   // tempo.yaml will be written to a ConfigMap or a Secret.
  // If not empty, this says why a loss that the files show may not happen. Such a loss is reported
  // as change/not-known, and still needs a confirmation.
  std::string_view doubt = {};

  // Returns whether a file of either setup comes from a Secret.
  [[nodiscard]] bool has_secret() const {
    return std::ranges::any_of(before.texts, &Text::is_secret) ||
           std::ranges::any_of(after.texts, &Text::is_secret);
  }
};

// Says why the webhook lacks one of Tempo's files, so that a refusal can say how to go on.
enum class UnreadFile : std::uint8_t { none, in_secret, read_failed };

// The message about a loss lists at most this many tenants, and counts the others.
inline constexpr std::size_t max_tenants_in_loss = 3;

// The finding about one certain or possible loss, with the details that a caller needs to report
// it.
struct Loss {
  Finding finding;
  // The finding's line and column refer to a file of the new setup. These two members give the kind
  // of that file, and its contents if they are known.
  TextFormat file = TextFormat::config;
  const Text* text = nullptr;
  // The tenants whose retention the finding is about. "*" means all tenants that have no entry in
  // the overrides file.
  std::vector<std::string> tenants = {};
  // If the user has confirmed the loss, this points to the confirming entry inside the policy. Pass
  // it to FindingCollector::add(), which then suppresses the finding.
  Handling handling = {};
  // The loss concerns only tenants that the change adds, so it is probably harmless.
  bool is_of_new_tenant = false;
  bool is_doubted = false;  // The loss would be certain without Change::doubt.
};

// Compares the two setups, and returns every loss, including the confirmed ones. Returns nothing if
// the policy has turned the check for losses off.
[[nodiscard]] std::vector<Loss> decide(const Policy& policy, const Change& change);

// Returns a finding about a possible loss, with this message and hint. Call this if the two setups
// are not available for a comparison. Returns nullopt if the policy has turned off the check for
// losses.
[[nodiscard]] std::optional<Loss> make_possible_loss_finding(
    const Policy& policy, std::string_view namespace_name,
    std::optional<std::chrono::sys_seconds> now, std::string message, std::string hint);

// Returns whether the change may lose traces, even if the user has confirmed the loss. The command
// `check --fix` calls this to vet its own edits of the user's files.
[[nodiscard]] bool may_lose_traces(const Policy& policy, const Change& change);

[[nodiscard]] inline bool is_about_loss(const Diagnostic& problem) {
  return problem.code == code::change_loses_traces.code ||
         problem.code == code::change_not_known.code;
}

// Returns whether `check` counts the finding as a certain or possible loss.
[[nodiscard]] inline bool counts_as_loss(const Diagnostic& problem) {
  return is_about_loss(problem) && problem.detail != Detail::announces_refusal;
}

}  // namespace tempo_admission::policy
