// The sentences and tables that the human-readable formats of a scan's report share: how the
// webhook is set up, whose edits would be blocked, and which namespaces are ready to enforce.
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

// Returns whether the format includes the verdict and the readiness of each namespace. The other
// formats list only findings.
[[nodiscard]] bool includes_namespace_readiness(ReportFormat format);

// Returns, for example, "2027-01-01 09:30 UTC".
[[nodiscard]] std::string format_readable_time(std::chrono::sys_seconds time);

// Describes the kinds that the scan had no permission to list. Returns "" if there are none.
[[nodiscard]] std::string describe_kinds_forbidden_to_list(const check::ScanResults& scan);

[[nodiscard]] std::string describe_used_policy(const check::UsedPolicy& used_policy);

// Describes which cluster and namespaces were scanned, and when.
[[nodiscard]] std::string describe_scan_scope(const ClusterReport& report,
                                              const ScanCommand& command);

// Describes the webhook's state, the policy that the scan used, and anything that the scan could
// not determine.
[[nodiscard]] Lines status_lines(const ClusterReport& report, const ScanCommand& command);

// Whether the readiness table lists tenants by name, or only counts them because the page lists
// them elsewhere.
enum class TenantListStyle : bool { named, counted };

// Returns a table with a row for each namespace.
[[nodiscard]] Table readiness_table(const ClusterReport& report,
                                    TenantListStyle tenant_display = TenantListStyle::named);

// Returns a table with a row for each reason why the next edit of a tenant or object would be
// refused.
[[nodiscard]] Table blocked_edits_table(const check::CheckReport& report);
// Returns a paragraph that explains which edits the webhook refuses for a tenant that violates the
// policy. Returns "" if no edit would be refused, even by a rule in `audit` mode.
[[nodiscard]] std::string explain_blocked_edits(const check::ScanResults& scan);

// Returns a table of the refused writes, newest first.
[[nodiscard]] Table refused_writes_table(const RecentRefusedWrites& writes);
// Returns the caption of refused_writes_table(): the period that it covers, or why it is empty.
[[nodiscard]] std::string refused_writes_caption(const RecentRefusedWrites& writes);

}  // namespace tempo_admission::app
