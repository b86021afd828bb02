// Works out how a policy weakens one of its own refusals: by a suppression, which hides findings,
// by a lowered severity, or by a rule's `operations`. The result is the strictest mode that is left
// (the "ceiling"), and the words that explain it in the policy's summary.
#include "policy/load/weakening.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/load/suppression_keys.hpp"
#include "policy/model/glob_sets.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

bool suppresses_all_of_path(const Suppression& suppression, const std::string& path) {
  return suppression.paths.empty() ||
         std::ranges::any_of(suppression.paths, [&](const std::string& section) {
           return is_at_or_below(path, section);
         });
}

// Returns whether the suppression may hide some finding within the scope. Its path may contain the
// scope's path, or lie below it. An "idle" key is a `tenants` or `path` that can never match.
bool may_apply(const Suppression& suppression, const RefusalScope& scope) {
  const bool may_have_path = scope.path.empty() ||
                             suppresses_all_of_path(suppression, scope.path) ||
                             is_at_or_below(suppression.paths.back(), scope.path);
  return may_have_path && !has_idle_key(suppression) &&
         may_overlap(suppression.tenants, scope.tenants) &&
         may_overlap(suppression.namespaces, scope.namespaces);
}

// Returns a text such as "for shop in staging", or "" if the suppression holds in the whole scope.
std::string part_suppressed(const Suppression& suppression, const RefusalScope& scope) {
  std::vector<std::string> parts;
  if (!suppresses_all_of_path(suppression, scope.path))
    parts.push_back("at " + suppression.paths.back());
  if (!includes(suppression.tenants, scope.tenants))
    parts.push_back("for " + first_few(suppression.tenants, shown_names));
  if (!includes(suppression.namespaces, scope.namespaces))
    parts.push_back("in " + first_few(suppression.namespaces, shown_names));
  return joined(parts, " ");
}

}  // namespace

Weakening weakening_by_suppressions(const FindingInfo& finding, const RefusalScope& scope,
                                    const Model& model, std::chrono::sys_seconds now) {
  const std::string code(finding.code);
  std::vector<std::string> parts;
  for (const Suppression& suppression : model.suppressions) {
    if (suppression.code != code || suppression.has_expired(now)) continue;
    // A suppression with a new value permits one change, such as a cut of the retention to 7d.
    // All other changes are still refused, so the summary leaves it out.
    const bool confirms_one_change = !suppression.new_value.empty();
    if (confirms_one_change || !may_apply(suppression, scope)) continue;
    const bool covers_whole_scope = parts.emplace_back(part_suppressed(suppression, scope)).empty();
    if (covers_whole_scope)
      return {.ceiling = Mode::off, .words = ", because " + code + " is suppressed"};
  }
  if (parts.empty()) return Weakening();
  return {.ceiling = Mode::enforce,
          .words = ", but " + code + " is suppressed " + first_few(parts, shown_names)};
}

Weakening weakening_by_operations(const std::vector<kube::Operation>& operations,
                                  const ObjectFilter& filter) {
  std::vector<std::string_view> listed;
  std::vector<std::string_view> missing;
  for (const kube::Operation operation : operations)
    (covers(filter, operation) ? listed : missing).push_back(to_string(operation));
  if (missing.empty()) return Weakening();
  if (listed.empty())
    return {.ceiling = Mode::off,
            .words = ", because operations lacks " + joined(missing, " and ")};
  return {.ceiling = Mode::enforce, .words = ", only on " + joined(listed, " and ")};
}

Weakening weakening_of(const Refusal& refusal, const RefusalScope& scope, const Model& model,
                       std::chrono::sys_seconds now) {
  const std::string code(refusal.finding->code);
  Weakening combined = scope.filter == nullptr
                           ? Weakening()
                           : weakening_by_operations(refusal.operations, *scope.filter);
  if (combined.ceiling == Mode::off) return combined;
  Weakening suppressed = weakening_by_suppressions(*refusal.finding, scope, model, now);
  if (suppressed.ceiling == Mode::off) return suppressed;
  if (const auto severity = model.severities.find(code);
      severity != model.severities.end() && severity->second == Severity::warning) {
    combined.ceiling = Mode::warn;
    combined.words += ", because the severity of " + code + " is warning";
  }
  combined.words += suppressed.words;
  return combined;
}

}  // namespace tempo_admission::policy
