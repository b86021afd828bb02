// The output of `provision`: the plan as text or JSON or, with --apply, the audit log. Everything
// is written to standard output. Call these functions only from the main thread.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::app {

// The log line and the Event both use this hint, followed by the names of the tokens.
inline constexpr std::string_view replaced_passwords_hint =
    "passwords that were missing from the password file have been replaced; restart the clients of "
    "these tokens";

void print_plan_text(const provision::Outcome& outcome, const std::string& next_step);
void print_plan_json(const provision::Outcome& outcome);

// The log_ functions write their line before they return, so that even a run that is killed has
// logged its actions.
void log_action(const provision::Action& action, const std::string& hash,
                const provision::Problem* problem);
void log_upcoming_revocation(const provision::Action& action, const std::string& hash);
void log_retry(const provision::Problem& problem);
void log_event_write_failure(const std::string& reason);
// Logs the findings and problems of the run, followed by a summary line.
void log_outcome(const provision::Outcome& outcome);

// Formats a problem as "SUBJECT: MESSAGE; HINT".
[[nodiscard]] std::string problem_text(const provision::Problem& problem);

}  // namespace tempo_admission::app
