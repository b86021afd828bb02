// The words and tables with which a scan answers: how is the webhook set up, who would be blocked,
// and where may it enforce? The formats for people share them.
#pragma once

#include <chrono>
#include <string>

#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/table.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

inline constexpr const char* report_title = "Tempo admission report";

// Other formats list only findings.
[[nodiscard]] bool shows_readiness(ReportFormat format);

// "2027-01-01 09:30 UTC"
[[nodiscard]] std::string format_readable_time(std::chrono::sys_seconds time);

// What the scan had no right to list; empty if there is nothing.
[[nodiscard]] std::string describe_unlisted_kinds(const check::StoredReport& scan);

[[nodiscard]] std::string describe_used_policy(const check::UsedPolicy& used);

// Which cluster was scanned, and when.
[[nodiscard]] std::string describe_scan_scope(const ClusterReport& report,
                                              const ScanCommand& command);

// The state of the webhook, the policy of the scan, and what the scan could not know.
[[nodiscard]] Lines status_lines(const ClusterReport& report, const ScanCommand& command);

// A page that lists the tenants elsewhere only counts them in the table.
enum class Tenants : bool { named, counted };

// A row for each namespace.
[[nodiscard]] Table readiness_table(const ClusterReport& report, Tenants tenants = Tenants::named);

// A row for each reason to refuse the next edit of a tenant or an object.
[[nodiscard]] Table blocked_edits_table(const check::CheckReport& report);
// What it means to be blocked; empty if nobody is, or would be.
[[nodiscard]] std::string explain_blocked_edits(const check::StoredReport& scan);

// The latest come first.
[[nodiscard]] Table recent_writes_table(const RecentWrites& writes);
// How far back that table reaches, or why it is empty.
[[nodiscard]] std::string recent_writes_caption(const RecentWrites& writes);

}  // namespace tempo_admission::app
