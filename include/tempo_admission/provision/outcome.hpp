// What a run does and finds. No string in it contains a token or a response body.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::provision {

// What a run changes or finds.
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

// For how long a run tries again. `briefly` is for an answer that may be out of date.
enum class Retry : std::uint8_t { never, briefly, until_deadline };

struct Problem {
  Resource subject;
  std::string message;
  std::string hint = {};
  Retry retry = Retry::never;
  // It keeps somebody from getting access, and leaves nobody with access that should have ended.
  bool is_tolerable = false;
};

// A token that needs a later expiration. That is not a problem of the run, which would fail it.
struct ExpiringToken {
  std::string name;
  std::set<std::string> tenants;
  std::string expiration;  // RFC 3339
};

// What the last reading showed, and which passwords the run has replaced.
struct Outcome {
  std::string hash;                            // SHA-256 of the declaration; empty if never read
  std::vector<policy::Finding> findings = {};  // of the check
  std::vector<Action> actions = {};            // that are still to do
  std::vector<Resource> undeclared = {};       // active in the admin API, and left alone
  std::vector<Problem> problems = {};          // none after apply(): all reads back as declared
  std::vector<ExpiringToken> expiring = {};
  std::vector<ExpiringToken> expired = {};
  // The tokens that got a new password because the password file had lost the one in their Secret.
  std::vector<std::string> replaced_passwords = {};
  bool has_undeclared_own_token = false;  // one in `undeclared` was issued for this declaration
  bool could_read = false;  // if not, the last problem says which server or object was missing
};

}  // namespace tempo_admission::provision
