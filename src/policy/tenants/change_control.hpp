// Who may change tenants, and which updates and deletions are allowed.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/text_rule.hpp"
#include "policy/tenants/announced_removals.hpp"
#include "policy/tenants/max_change.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// For a request that changes a key's value: a diagnostic if this caller may not.
[[nodiscard]] Diagnostics check_changer(const TextRule& rule, const kube::AdmissionRequest& request,
                                        Asker asker);

// Returns the limits of one tenant that concern a field or a section.
using FindLimits = std::function<FieldLimits(const tempo::Tenant& tenant, std::string_view path)>;

// Notes everything in the diff that the rule does not allow.
void check_changes(const TextRule& rule, const FileDiff& diff,
                   const kube::AdmissionRequest& request, Asker asker, AnnouncedRemovals& announced,
                   const FindLimits& limits_of, TenantFindings& findings, Effort& effort);

// How an update takes tenants out of a rule while the ConfigMap keeps them.
struct WayOfLeaving {
  std::string message;
  std::string hint;
  std::string allowed_by{};  // what the policy would have to say; empty: nothing helps
};

// By labels that the rule does not select, while the file stays.
[[nodiscard]] WayOfLeaving by_labels(const TextRule& rule);

// Checks such an update. `tenants` are those that leave; nullopt if a stored file could not be
// read.
[[nodiscard]] Diagnostics check_leaving(const TextRule& rule, const WayOfLeaving& way,
                                        const std::optional<std::vector<std::string>>& tenants,
                                        const kube::AdmissionRequest& request, Asker asker,
                                        AnnouncedRemovals& announced);

}  // namespace tempo_admission::policy
