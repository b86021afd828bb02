// Builds the policy report of one checked object. The same body is valid for both report APIs,
// wgpolicyk8s.io and openreports.io.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

// This label marks our reports. Like Kyverno, we never touch a report that lacks our label.
inline constexpr const char* report_label = "app.kubernetes.io/managed-by";
inline constexpr const char* report_source = "tempo-admission";

// The report has no apiVersion, kind or timestamps, so equal findings give equal reports. It lists
// at most 100 results, errors first, but its summary counts all of them.
[[nodiscard]] nlohmann::json build_policy_report(const check::CheckResult& result,
                                                 const check::ObjectReference& object);

[[nodiscard]] std::string serialize_policy_report(const nlohmann::json& report);

// Hashes a report without its timestamps. A stored report with the same digest needs no update.
[[nodiscard]] std::string policy_report_digest(nlohmann::json report);

}  // namespace tempo_admission::app
