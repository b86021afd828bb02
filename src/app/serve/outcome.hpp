// The outcome of a decision in one word, the same in the log and in metrics.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {

enum class Outcome : std::uint8_t {
  unselected,  // no rule selects this object
  allowed,     // without a patch
  patched,     // allowed with a patch
  denied,
  would_patch,  // as above, held back by audit or warn
  would_deny,
};

inline constexpr std::array<std::string_view, 6> outcome_names{
    "unselected", "allowed", "patched", "denied", "would_patch", "would_deny"};

[[nodiscard]] constexpr std::string_view to_string(Outcome outcome) {
  return outcome_names[static_cast<std::size_t>(outcome)];
}

// Of the whole request: the most severe outcome that happened, else the most severe one that audit
// or warn held back.
[[nodiscard]] inline Outcome outcome_of(const policy::Decision& decision) {
  if (decision.rules.empty()) return Outcome::unselected;
  if (!decision.allowed) return Outcome::denied;
  if (!decision.patch.empty()) return Outcome::patched;
  const bool would_deny = std::ranges::any_of(
      decision.rules, [](const policy::RuleHit& hit) { return hit.would_deny; });
  if (would_deny) return Outcome::would_deny;
  return decision.would_patch.empty() ? Outcome::allowed : Outcome::would_patch;
}

// Of one rule alone, in this phase: only mutating requests can be patched.
[[nodiscard]] inline Outcome outcome_of(const policy::RuleHit& hit, kube::Phase phase) {
  const bool enforced = hit.mode == policy::Mode::enforce;
  if (hit.would_deny) return enforced ? Outcome::denied : Outcome::would_deny;
  if (!hit.would_patch || phase != kube::Phase::mutate) return Outcome::allowed;
  return enforced ? Outcome::patched : Outcome::would_patch;
}

}  // namespace tempo_admission::app
