// The policy report of one judged object. One body fits both APIs for such reports.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

// Kyverno leaves alone a report that is not labelled as its own, and so do we.
inline constexpr const char* report_label = "app.kubernetes.io/managed-by";
inline constexpr const char* report_source = "tempo-admission";

// Has no apiVersion, kind or timestamps, so equal findings give equal reports. It lists at most 100
// results, errors first, and its summary counts all.
[[nodiscard]] nlohmann::json build_policy_report(const check::CheckResult& result,
                                                 const check::ObjectReference& object);

[[nodiscard]] std::string serialize_policy_report(const nlohmann::json& report);

// Equal for a new and a stored report if nothing has to be written.
[[nodiscard]] std::string policy_report_digest(nlohmann::json report);

}  // namespace tempo_admission::app
