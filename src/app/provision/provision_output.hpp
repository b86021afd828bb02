// What `provision` prints: the plan as text or JSON, or with --apply the lines of the audit trail.
// All of it goes to standard output. Main thread only.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::app {

// The log and the Event both give this hint, and then name the tokens.
inline constexpr std::string_view replaced_passwords_hint =
    "passwords that were missing from the password file have been replaced; restart the clients of "
    "these tokens";

void print_plan_text(const provision::Outcome& outcome, const std::string& next_step);
void print_plan_json(const provision::Outcome& outcome);

// Each line is written before the call returns, so a run that is killed has logged what it did.
void log_action(const provision::Action& action, const std::string& hash,
                const provision::Problem* problem);
void log_upcoming_revocation(const provision::Action& action, const std::string& hash);
void log_waiting(const provision::Problem& problem);
void log_event_write_failure(const std::string& why);
// Ends with the problems, and one line that sums up the run.
void log_outcome(const provision::Outcome& outcome);

// Returns "token a: what is wrong; what to do".
[[nodiscard]] std::string problem_text(const provision::Problem& problem);

}  // namespace tempo_admission::app
