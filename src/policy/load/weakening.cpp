// The summary of a policy lists its "refusals": the kinds of writes that its rules would refuse,
// such as a rate above 50MB. The "scope" of a refusal says where it applies: in which namespaces,
// for which tenants, and at which path of Tempo's settings.
//
// The same policy can weaken a refusal. It can suppress (hide) the refusal's finding, lower the
// finding's severity, or check only some operations. This file computes the resulting Weakening:
// the strictest mode that remains (the "ceiling"), and an explanation for the summary.
#include "policy/load/weakening.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/load/suppression_keys.hpp"
#include "policy/model/glob_sets.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the path that the user wrote in the suppression, which must have a path. The earlier
// items of `paths` are the names of the same setting in later versions of Tempo.
const std::string& path_as_user_wrote_it(const Suppression& suppression) {
  return suppression.paths.back();
}

// Returns whether the suppression is for `path` or one of its parents, in any version of Tempo.
bool covers_whole_path(const Suppression& suppression, const std::string& path) {
  return std::ranges::any_of(
      suppression.paths, [&](const std::string& section) { return is_at_or_below(path, section); });
}

// Returns whether the suppression covers all or a part of the settings at `path`.
bool may_overlap_path(const Suppression& suppression, const std::string& path) {
  // A missing path, on either side, means all settings.
  if (path.empty() || suppression.paths.empty()) return true;
  return covers_whole_path(suppression, path) ||
         is_at_or_below(path_as_user_wrote_it(suppression), path);
}

// Returns whether the suppression may hide some finding within the scope. has_unmatchable_filter()
// rules out suppressions that can never match, such as one with `tenants` for a finding about a
// Service.
bool may_apply(const Suppression& suppression, const RefusalScope& scope) {
  return may_overlap_path(suppression, scope.path) && !has_unmatchable_filter(suppression) &&
         may_overlap(suppression.tenants, scope.tenants) &&
         may_overlap(suppression.namespaces, scope.namespaces);
}

// Returns a phrase such as "for shop in staging", or "" if the suppression covers the whole scope.
std::string describe_where_suppression_applies(const Suppression& suppression,
                                               const RefusalScope& scope) {
  std::vector<std::string> parts;
  if (!suppression.paths.empty() && !covers_whole_path(suppression, scope.path))
    parts.push_back("at " + path_as_user_wrote_it(suppression));
  if (!includes(suppression.tenants, scope.tenants))
    parts.push_back("for " + first_few(suppression.tenants, max_listed_names));
  if (!includes(suppression.namespaces, scope.namespaces))
    parts.push_back("in " + first_few(suppression.namespaces, max_listed_names));
  return joined(parts, " ");
}

}  // namespace

// A suppression that covers the whole scope lowers the mode to `off`. Narrower suppressions keep
// the mode, and are only listed in the explanation.
Weakening compute_weakening_by_suppressions(const FindingInfo& finding, const RefusalScope& scope,
                                            const Model& model, std::chrono::sys_seconds now) {
  const std::string code(finding.code);
  std::vector<std::string> parts;
  for (const Suppression& suppression : model.suppressions) {
    if (suppression.code != code || suppression.has_expired(now)) continue;
    // A suppression with a new value permits one change, such as a cut of the retention to 7d.
    // All other changes are still refused, so the summary leaves it out.
    const bool confirms_one_change = !suppression.new_value.empty();
    if (confirms_one_change || !may_apply(suppression, scope)) continue;
    std::string part = describe_where_suppression_applies(suppression, scope);
    const bool covers_whole_scope = part.empty();
    if (covers_whole_scope)
      return {.ceiling = Mode::off, .explanation = ", because " + code + " is suppressed"};
    parts.push_back(std::move(part));
  }
  if (parts.empty()) return Weakening();
  return {.ceiling = Mode::enforce,
          .explanation = ", but " + code + " is suppressed " + first_few(parts, max_listed_names)};
}

Weakening compute_weakening_by_skipped_operations(
    const std::vector<kube::Operation>& refusable_operations, const ObjectFilter& rule_filter) {
  std::vector<std::string_view> checked;
  std::vector<std::string_view> unchecked;
  for (const kube::Operation operation : refusable_operations)
    (covers(rule_filter, operation) ? checked : unchecked).push_back(to_string(operation));
  if (unchecked.empty()) return Weakening();
  if (checked.empty())
    return {.ceiling = Mode::off,
            .explanation = ", because operations lacks " + joined(unchecked, " and ")};
  return {.ceiling = Mode::enforce, .explanation = ", only on " + joined(checked, " and ")};
}

// Combines three causes of a weaker mode: the rule's `operations`, suppressions and `severity`. If
// one cause lowers the mode to `off`, the explanation mentions only that cause.
Weakening find_settings_that_weaken_refusal(const Refusal& refusal, const RefusalScope& scope,
                                            const Model& model, std::chrono::sys_seconds now) {
  const std::string code(refusal.finding->code);
  Weakening combined = scope.filter == nullptr ? Weakening()
                                               : compute_weakening_by_skipped_operations(
                                                     refusal.operations, *scope.filter);
  if (combined.ceiling == Mode::off) return combined;
  Weakening suppressed = compute_weakening_by_suppressions(*refusal.finding, scope, model, now);
  if (suppressed.ceiling == Mode::off) return suppressed;
  if (const auto severity = model.severities.find(code);
      severity != model.severities.end() && severity->second == Severity::warning) {
    combined.ceiling = Mode::warn;
    combined.explanation += ", because the severity of " + code + " is warning";
  }
  combined.explanation += suppressed.explanation;
  return combined;
}

}  // namespace tempo_admission::policy
