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

bool suppresses_all_of_path(const Suppression& one, const std::string& path) {
  return one.paths.empty() || std::ranges::any_of(one.paths, [&](const std::string& section) {
           return is_at_or_below(path, section);
         });
}

bool may_apply(const Suppression& one, const RefusalScope& scope) {
  const bool may_have_path = scope.path.empty() || suppresses_all_of_path(one, scope.path) ||
                             is_at_or_below(one.paths.back(), scope.path);
  return may_have_path && !has_idle_key(one) && may_overlap(one.tenants, scope.tenants) &&
         may_overlap(one.namespaces, scope.namespaces);
}

// "for shop in staging"; empty if the suppression holds in the whole scope.
std::string part_suppressed(const Suppression& one, const RefusalScope& scope) {
  std::vector<std::string> parts;
  if (!suppresses_all_of_path(one, scope.path)) parts.push_back("at " + one.paths.back());
  if (!includes(one.tenants, scope.tenants))
    parts.push_back("for " + first_few(one.tenants, shown_names));
  if (!includes(one.namespaces, scope.namespaces))
    parts.push_back("in " + first_few(one.namespaces, shown_names));
  return joined(parts, " ");
}

}  // namespace

Weakening by_suppressions(const FindingInfo& finding, const RefusalScope& scope, const Model& model,
                          std::chrono::sys_seconds now) {
  const std::string code(finding.code);
  std::vector<std::string> parts;
  for (const Suppression& one : model.suppressions) {
    // The confirmation of one loss turns nothing off.
    if (one.code != code || one.has_expired(now) || !one.new_value.empty() ||
        !may_apply(one, scope))
      continue;
    if (parts.emplace_back(part_suppressed(one, scope)).empty())
      return {Mode::off, ", because " + code + " is suppressed"};
  }
  if (parts.empty()) return {};
  return {Mode::enforce, ", but " + code + " is suppressed " + first_few(parts, shown_names)};
}

Weakening by_operations(const std::vector<kube::Operation>& operations,
                        const ObjectFilter& filter) {
  std::vector<std::string_view> listed;
  std::vector<std::string_view> missing;
  for (const kube::Operation operation : operations)
    (covers(filter, operation) ? listed : missing).push_back(to_string(operation));
  if (missing.empty()) return {};
  if (listed.empty()) return {Mode::off, ", because operations lacks " + joined(missing, " and ")};
  return {Mode::enforce, ", only on " + joined(listed, " and ")};
}

Weakening weakening_of(const Refusal& refusal, const RefusalScope& scope, const Model& model,
                       std::chrono::sys_seconds now) {
  const std::string code(refusal.finding->code);
  Weakening all =
      scope.filter == nullptr ? Weakening() : by_operations(refusal.operations, *scope.filter);
  if (all.ceiling == Mode::off) return all;
  Weakening suppressed = by_suppressions(*refusal.finding, scope, model, now);
  if (suppressed.ceiling == Mode::off) return suppressed;
  if (const auto chosen = model.severities.find(code);
      chosen != model.severities.end() && chosen->second == Severity::warning) {
    all.ceiling = Mode::warn;
    all.words += ", because the severity of " + code + " is warning";
  }
  all.words += suppressed.words;
  return all;
}

}  // namespace tempo_admission::policy
