// The results of a provisioning run. None of their strings contains a token's secret value or a
// response body.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::provision {

// Identifies an object that a run changes or reports on.
struct Resource {
  std::string kind;  // "tenant", "access policy", "token", "Secret", "ConfigMap", "admin API"
  std::string name;

  [[nodiscard]] std::string text() const { return name.empty() ? kind : kind + ' ' + name; }
};

struct Action {
  std::string verb;  // "create", "update", "deactivate", "issue", "rotate", "activate", "revoke"
  Resource subject;
  std::string detail = {};
};

// How long provisioning retries after a problem. `briefly` allows a few attempts, for a response
// that may merely be out of date.
enum class Retry : std::uint8_t { never, briefly, until_deadline };

struct Problem {
  Resource subject;
  std::string message;
  std::string hint = {};
  Retry retry = Retry::never;
  // True if the problem only delays new access. False if somebody may keep access that should have
  // been revoked.
  bool is_tolerable = false;
  // True for a tolerable problem that does not even fail a strict run.
  bool is_warning = false;
};

// A token that has expired or will expire soon. It is reported separately from the Problems, so
// that it does not fail the run.
struct ExpiringToken {
  std::string name;
  std::set<std::string> tenants;
  std::string expiration;  // RFC 3339
};

// The result of a provisioning run. A run repeats rounds of reading, planning and writing, and most
// members describe the last round.
struct Outcome {
  std::string hash;                            // SHA-256 of the declaration, or "" if never read.
  std::vector<policy::Finding> findings = {};  // From validating the declared tenants.
  std::vector<Action> actions = {};            // The actions that remain to be done.
  // Objects that are active in the admin API but not declared. They are left alone.
  std::vector<Resource> undeclared = {};
  std::vector<Problem> problems = {};  // Empty after apply() if everything reads back as declared.
  std::vector<ExpiringToken> expiring = {};
  std::vector<ExpiringToken> expired = {};
  // The tokens that got a new password, because the password in their Secret was missing from the
  // password file.
  std::vector<std::string> replaced_passwords = {};
  // True if `undeclared` includes a token that an earlier run issued for this same ConfigMap.
  bool has_undeclared_own_token = false;
  // False if the last round could not read the current state. The last problem then gives the
  // reason.
  bool could_read = false;

  [[nodiscard]] bool has_only_warnings() const {
    return std::ranges::all_of(problems, &Problem::is_warning);
  }
};

}  // namespace tempo_admission::provision
