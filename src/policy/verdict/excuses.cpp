#include "policy/verdict/excuses.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

// These maximums bound the work for any input. No valid tenant name is longer than
// `max_excused_name_bytes`.
constexpr std::size_t max_excused_violations = 5000;
constexpr std::size_t max_excused_name_bytes = 256;

void record_allow_reason_per_tenant(Excuse excuse, const Finding& finding, Excused& excused) {
  if (excuse == Excuse::none) return;
  if (excuse == Excuse::ratchet) return record_excuse(ExcusedViolation{.excuse = excuse}, excused);
  const auto record = [&](std::string_view tenant) {
    record_excuse({.excuse = excuse, .tenant = std::string(tenant), .code = finding.what.code},
                  excused);
  };
  if (finding.loss.losing_tenants.empty()) record(shown_tenant(finding.what));
  std::ranges::for_each(finding.loss.losing_tenants, record);
}

Excused collect_changes_made_by_exempt_user(const Decision& decision) {
  Excused excused;
  for (const TenantChange& change : decision.changes) {
    const auto record = [&](const TenantChange& field_change) {
      if (field_change.sets_number)
        record_excuse({.excuse = Excuse::exempt_user,
                       .tenant = change.tenant,
                       .field = field_change.field,
                       .value = field_change.after},
                      excused);
    };
    record(change);
    std::ranges::for_each(first_values_of(change), record);
    if (excused.is_cut) break;
  }
  if (excused.empty()) excused.violations.insert({.excuse = Excuse::exempt_user});
  excused.is_cut |=
      decision.lacks_changes || full_count(decision.changes) > decision.changes.size();
  return excused;
}

// Removes the tenant names that come from a Secret, and redacts credentials in the others. Entries
// that become equal are merged, so the record does not reveal the number of hidden tenants.
void redact_tenant_names(const kube::AdmissionRequest& request, Excused& excused) {
  for (ExcusedViolation violation : std::exchange(excused.violations, {})) {
    if (request.is_core("Secret")) violation.tenant.clear();
    tempo::redact(violation.tenant);
    tempo::redact_urls(violation.tenant);
    excused.violations.insert(excused.violations.end(), std::move(violation));
  }
}

// Returns whether the list of tolerated violations may be incomplete, because some findings were
// only counted and not listed. For an operator resource, only the listed findings of its files are
// known.
bool may_have_unlisted_violations(const kube::AdmissionRequest& request, const Decision& decision) {
  const bool has_only_listed_findings = !request.kind.group.empty();
  return (has_only_listed_findings && decision.suppressed_count > decision.suppressed.size()) ||
         std::ranges::any_of(decision.findings, [&](const Finding& finding) {
           return finding.omitted && (has_only_listed_findings || finding.omitted->is_cut);
         });
}

}  // namespace

std::string_view to_string(Excuse excuse) {
  static constexpr auto names = std::to_array<std::string_view>(
      {"", "ratchet", "confirmation", "suppression", "undo", "improvement", "severity",
       "failing-pods", "never-refused", "dry-run", "uncertain", "unlabelled", "warn-mode",
       "audit-mode", "exempt-user"});
  static_assert(names.size() == static_cast<std::size_t>(Excuse::exempt_user) + 1);
  return names.at(static_cast<std::size_t>(excuse));
}

Excuse excuse_of_mode(Mode mode, EvidenceSet evidence) {
  if (mode == Mode::enforce) return Excuse::none;
  if (evidence.has(Evidence::unlabelled)) return Excuse::unlabelled;
  return mode == Mode::warn ? Excuse::warn_mode : Excuse::audit_mode;
}

void record_excuse(ExcusedViolation violation, Excused& excused) {
  if (violation.excuse == Excuse::none) return;
  if (violation.tenant.size() > max_excused_name_bytes) violation.tenant.clear();
  if (violation.excuse == Excuse::ratchet)
    ++excused.old;
  else if (excused.violations.size() < max_excused_violations)
    excused.violations.insert(std::move(violation));
  else
    excused.is_cut = true;
}

void record_excuse(const Finding& finding, Excused& excused) {
  if (finding.evidence.has(Evidence::patched_if_enforced)) return;
  const bool is_error = finding.what.severity == Severity::error;
  record_allow_reason_per_tenant(
      is_error ? excuse_of_mode(finding.mode, finding.evidence) : finding.excuse, finding, excused);
}

void record_excuse(const SuppressedFinding& suppressed, Excused& excused) {
  const Finding& finding = suppressed.finding;
  const Excuse suppression_excuse =
      is_about_loss(finding.what) ? Excuse::confirmation : Excuse::suppression;
  const bool is_new_violation =
      finding.what.severity == Severity::error ||
      (finding.excuse != Excuse::none && finding.excuse != Excuse::ratchet);
  record_allow_reason_per_tenant(is_new_violation ? suppression_excuse : finding.excuse, finding,
                                 excused);
}

void append_excuses(Excused part, Excused& excused) {
  excused.violations.merge(part.violations);
  excused.old += part.old;
  excused.is_cut |= part.is_cut;
}

Excused excuses_of(const Question& question, const Decision& decision) {
  if (decision.is_of_exempt_user) return collect_changes_made_by_exempt_user(decision);
  // Record nothing for a preflight copy: a Helm hook creates it as a trial, and Tempo never reads
  // it. Also skip a Service in the mutating phase, which a later webhook may still repair.
  const bool is_before_patch =
      question.phase == kube::Phase::mutate && question.request.is_core("Service");
  if (!decision.allowed || decision.is_of_copy || is_before_patch) return {};
  Excused excused = decision.excused;
  for (const Finding& finding : decision.findings) record_excuse(finding, excused);
  for (const SuppressedFinding& suppressed : decision.suppressed)
    record_excuse(suppressed, excused);
  excused.is_cut |= may_have_unlisted_violations(question.request, decision);
  redact_tenant_names(question.request, excused);
  return excused;
}

}  // namespace tempo_admission::policy
