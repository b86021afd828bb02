// The part of a scan's report that says where the webhook may enforce.
#pragma once

#include <string>

#include "app/command.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

// What the scan had no right to list; empty if there is nothing.
[[nodiscard]] std::string note_of_unlisted(const check::StoredReport& scan);

// Adds it to the end of a whole report. Formats that list only findings stay as they are.
void add_readiness(const check::StoredReport& scan, const ScanCommand& command,
                   std::string& report);

// Other formats have no place for the table or the policy.
[[nodiscard]] bool has_readiness(ReportFormat format);

[[nodiscard]] std::string policy_line(const check::UsedPolicy& used);

}  // namespace tempo_admission::app
