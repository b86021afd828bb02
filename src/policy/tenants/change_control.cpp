#include "policy/tenants/change_control.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "policy/model/limit_value.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/max_change.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view namespace_controller =
    "system:serviceaccount:kube-system:namespace-controller";

std::string name_list(const std::vector<std::string>& names) {
  constexpr std::size_t max_names = 5;
  std::string list;
  for (std::size_t i = 0; i < std::min(names.size(), max_names); ++i)
    list += (list.empty() ? "" : ", ") + names[i];
  if (names.size() > max_names)
    list += " and " + std::to_string(names.size() - max_names) + " more";
  return list;
}

bool are_announced(const ChangeRules& rules, const std::vector<std::string>& removed,
                   AnnouncedRemovals& announced) {
  const auto& names = announced.in(rules.removal_annotation);
  return std::ranges::all_of(removed, [&](const auto& tenant) { return names.contains(tenant); });
}

// Notes findings about single tenants, of each code one more than is kept. Suppressed ones cost
// effort instead, because they must not use up the place of another tenant's error.
class ChangeFindings {
 public:
  ChangeFindings(const std::string& key, TenantFindings& findings, Effort& effort)
      : key_(key), findings_(findings), effort_(effort) {}

  [[nodiscard]] bool wants(const FindingInfo& info) {
    const bool has_room = noted_[info.code] <= findings_.cap();
    if (!has_room) findings_.leave_rest();
    return has_room && !effort_.is_spent();
  }

  // For a message that names the tenant.
  void note_with_name(const std::string& tenant, Diagnostic fault) {
    fault.names_tenant = true;
    note(tenant, std::move(fault));
  }

  void note(const std::string& tenant, Diagnostic what) {
    what.tenant_name = tenant;
    if (findings_.collector().suppresses(what))
      effort_.spend(steps_of(for_finding + 2 * findings_.collector().instructions()),
                    "leaving findings out");
    else
      ++noted_[find_finding(what.code)->code];
    findings_.note(key_, std::move(what));
  }

 private:
  const std::string& key_;
  TenantFindings& findings_;
  Effort& effort_;
  std::map<std::string_view, std::size_t> noted_;  // by code
};

// The fields that a tenant gets before and after.
struct FieldsPair {
  const tempo::Tenant& tenant;
  const TenantFields& before;
  const TenantFields& after;
};

using Fields = std::vector<const tempo::Field*>;

Fields all_of(const TenantFields& fields, std::string_view path) {
  auto all = fields.at_or_below(path);
  const auto unknown = fields.placeholders_of(path);
  all.insert(all.end(), unknown.begin(), unknown.end());
  return all;
}

// A map is compared by its entries.
bool is_same(const tempo::Field* a, const tempo::Field* b) {
  return is_same_path(a->path, b->path) &&
         (a->value.is_map ? b->value.is_map : is_same_value(*a, *b));
}

std::string text_of(const Fields& all) {
  if (all.empty()) return "(unset)";
  if (all.size() > 1) return "(several values)";
  const auto& value = all.front()->value;
  if (value.has_placeholder) return "(from the environment)";
  return value.text.empty() ? "(empty)" : value.text;
}

Diagnostic change_fault(const FindingInfo& info, const FieldsPair& pair, const std::string& path,
                        const std::string& what) {
  const auto before = all_of(pair.before, path);
  const auto after = all_of(pair.after, path);
  const bool is_present = !after.empty() && after.front()->value.position.known();
  return tenant_fault(info,
                      path + " would change from " + text_of(before) + " to " + text_of(after) +
                          ", but the policy " + what,
                      pair.tenant.name + "." + path,
                      is_present ? after.front()->value.position : pair.tenant.position);
}

bool differ(const FieldsPair& pair, std::string_view path) {
  const auto before = all_of(pair.before, path);
  const auto after = all_of(pair.after, path);
  return !std::equal(before.begin(), before.end(), after.begin(), after.end(), is_same);
}

std::optional<double> number_of(const tempo::Field* field) {
  return field ? std::optional<double>(number_in(field->value)) : std::nullopt;
}

std::optional<Diagnostic> check_max_change(const MaximumChange& most, const FieldsPair& pair,
                                           const FindLimits& limits_of) {
  if (!exceeds_percentage(most, pair.before, pair.after)) return std::nullopt;
  auto step = step_in_place_of(most, pair.before, pair.after, limits_of(pair.tenant, most.path));
  if (!step) return std::nullopt;
  Diagnostic what = change_fault(code::tenants_change_too_large, pair, most.path,
                                 "allows at most " + std::to_string(most.percent) + " % at a time");
  what.hint = *std::move(step);
  return what;
}

// A stored value that breaks a limit blocks every edit of its entry, so the entry itself must go.
Diagnostic changed_immutable(const std::string& path, const FieldsPair& pair,
                             const tempo::Tenant& stored, const FindLimits& limits_of) {
  Diagnostic what = change_fault(code::tenants_immutable_field, pair, path, "allows no change");
  const auto is_broken = [&](const Limit* limit) { return breaks(*limit, stored, pair.before); };
  if (std::ranges::any_of(limits_of(stored, path).refusing, is_broken))
    what.hint = "the stored value breaks a limit, so remove the entry, and then add it again";
  return what;
}

bool is_meant(const MaximumChange& most, const tempo::Tenant& tenant) {
  return most.tenants.empty() || matches_any(most.tenants, tenant.name);
}

// As the policy spells them; empty if nothing is protected.
std::string protections_of(const ChangeRules& rules) {
  std::vector<std::string> names;
  if (!rules.immutable.empty()) names.emplace_back("immutable");
  if (!rules.maximum.empty()) names.emplace_back("maxChange");
  if (!rules.removal_annotation.empty()) names.emplace_back("removalAnnotation");
  return name_list(names);
}

// We must not block the deletion of a namespace. The review does not carry the namespace; who
// deletes, and a deletion that has begun, it does.
bool is_being_taken_down(const kube::AdmissionRequest& request) {
  return request.username == namespace_controller ||
         !request.old_object.deletion_timestamp().empty();
}

// The rule's reason takes the place of this advice.
std::string unless_reason(const TextRule& rule, const std::string& advice) {
  return rule.reason.empty() ? advice + " in the policy's rule '" + rule.name + "'" : "";
}

// Only the API server knows who writes the ConfigMap. It always says so, but a review that was
// written by hand may have no user to compare.
bool is_allowed_changer(const TextRule& rule, const kube::AdmissionRequest& request, Asker asker) {
  return asker != Asker::api_server || request.username.empty() ||
         is_made_by(rule.allowed_changers, request);
}

bool may_leave(const TextRule& rule, const std::optional<std::vector<std::string>>& tenants,
               const kube::AdmissionRequest& request, Asker asker, AnnouncedRemovals& announced) {
  if (!rule.allowed_changers.empty() && is_allowed_changer(rule, request, asker)) return true;
  const auto& annotation = rule.changes.removal_annotation;
  return !annotation.empty() && tenants && request.object.annotations().contains(annotation) &&
         are_announced(rule.changes, *tenants, announced);
}

void check_field_changes(const TextRule& rule, const std::vector<TenantPair>& pairs,
                         const FindLimits& limits_of, ChangeFindings& found) {
  if (!protects_fields(rule)) return;
  for (const auto& tenants : pairs) {
    if (!tenants.before || !tenants.after) continue;
    const TenantFields before(*tenants.before);
    const TenantFields after(*tenants.after);
    const FieldsPair pair{*tenants.after, before, after};
    for (const auto& path : rule.changes.immutable)
      if (differ(pair, path) && found.wants(code::tenants_immutable_field))
        found.note(pair.tenant.name, changed_immutable(path, pair, *tenants.before, limits_of));
    for (const auto& most : rule.changes.maximum) {
      if (!is_meant(most, pair.tenant) || !found.wants(code::tenants_change_too_large)) continue;
      if (auto what = check_max_change(most, pair, limits_of))
        found.note(pair.tenant.name, *std::move(what));
    }
  }
}

// An entry need not repeat a field of the wildcard's, unless the tenant would have no limit without
// it.
void check_first_entries(const ChangeRules& rules, const FileDiff& diff,
                         const FindLimits& limits_of, ChangeFindings& found) {
  if (rules.maximum.empty() || diff.stored_wildcard == nullptr) return;
  const TenantFields before(*diff.stored_wildcard);
  for (const tempo::Tenant* tenant : diff.first_entries) {
    const TenantFields after(*tenant);
    const FieldsPair pair{*tenant, before, after};
    for (const auto& most : rules.maximum) {
      const bool is_compared =
          zero_means(most.path) == ZeroMeans::unlimited || !all_of(after, most.path).empty();
      if (!is_meant(most, *tenant) || !is_compared || !found.wants(code::tenants_change_too_large))
        continue;
      auto what = check_max_change(most, pair, limits_of);
      if (!what) continue;
      what->hint.insert(0, "the tenant has had the value of the entry \"*\" so far; ");
      found.note(tenant->name, *std::move(what));
    }
  }
}

// A tenant that is no longer visible may come from the environment, with other values.
void check_hidden_changes(const ChangeRules& rules, const std::vector<TenantPair>& pairs,
                          ChangeFindings& found) {
  for (const auto& pair : pairs) {
    if (!pair.before || pair.after) continue;
    const tempo::Tenant& stored = *pair.before;
    const auto add = [&](const FindingInfo& info, const std::string& path) {
      if (!found.wants(info)) return;
      found.note_with_name(
          stored.name,
          tenant_fault(info,
                       path + " may change: tenant '" + stored.name +
                           "' depends on the environment (${...}), so the policy cannot be checked",
                       stored.name + "." + path, {},
                       "write the tenant's name and fields without ${...}"));
    };
    if (!rules.immutable.empty()) add(code::tenants_immutable_field, rules.immutable.front());
    const TenantFields fields(stored);
    const auto bounded = std::ranges::find_if(rules.maximum, [&](const MaximumChange& most) {
      return is_meant(most, stored) && number_of(fields.find(most.path));
    });
    if (bounded != rules.maximum.end()) add(code::tenants_change_too_large, bounded->path);
  }
}

void check_removals(const ChangeRules& rules, const std::vector<std::string>& removed,
                    AnnouncedRemovals& announced, ChangeFindings& found) {
  if (rules.removal_annotation.empty()) return;
  const auto& names = announced.in(rules.removal_annotation);
  for (const auto& tenant : removed) {
    if (!found.wants(code::tenants_removed)) return;
    if (names.contains(tenant)) continue;
    found.note_with_name(
        tenant, tenant_fault(code::tenants_removed,
                             "tenant '" + tenant + "' would be removed, but the policy protects it",
                             tenant, {},
                             "to allow it, annotate the ConfigMap with " +
                                 rules.removal_annotation + ": " + as_announced(tenant)));
  }
}

// For a request after which none of the stored tenants remains.
Diagnostics check_deletion(const TextRule& rule, const std::vector<std::string>& tenants,
                           const kube::AdmissionRequest& request, AnnouncedRemovals& announced) {
  if (!rule.delete_protection || tenants.empty() || is_being_taken_down(request)) return {};
  const bool is_announced =
      !rule.changes.removal_annotation.empty() && are_announced(rule.changes, tenants, announced);
  if (is_announced) return {};
  return {caller_fault(
      code::tenants_delete_protected,
      "the policy protects this ConfigMap, because it contains tenants: " + name_list(tenants),
      rule.changes.removal_annotation.empty()
          ? unless_reason(rule, "turn off deleteProtection")
          : "list all of them in the annotation " + rule.changes.removal_annotation + " first")};
}

// Names the protections that could not be checked, so that none lapses silently. It is a warning,
// so that the file can be replaced, but an error for a caller who is not an allowed changer.
Diagnostics check_unread_change(const TextRule& rule, const kube::AdmissionRequest& request,
                                Asker asker) {
  const auto unchecked = protections_of(rule.changes);
  if (unchecked.empty()) return {};
  auto fault = tenant_fault(
      code::tenants_not_compared,
      "the stored file could not be read within the policy's limits: " + unchecked +
          " cannot be checked for this change",
      {}, {}, "compare both files before you apply this, or raise textLimits in the policy");
  if (check_changer(rule, request, asker).empty())
    fault.severity = Severity::warning;
  else
    fault.cause = Cause::caller;
  return {std::move(fault)};
}

Diagnostics check_unread_removal(const TextRule& rule, const kube::AdmissionRequest& request) {
  const bool is_protected = rule.delete_protection && !is_being_taken_down(request);
  const bool is_announced =
      !rule.changes.removal_annotation.empty() && request.operation == kube::Operation::update;
  if (!is_protected && !is_announced) return {};
  const std::string what =
      "the stored file could not be read within the policy's limits, and may hold tenants";
  const std::string hint =
      "replace it first with a file that can be read, or raise textLimits in the policy";
  if (is_protected) return {caller_fault(code::tenants_delete_protected, what, hint)};
  return {tenant_fault(code::tenants_removed, what, {}, {}, hint)};
}

}  // namespace

Diagnostics check_changer(const TextRule& rule, const kube::AdmissionRequest& request,
                          Asker asker) {
  if (rule.allowed_changers.empty() || is_allowed_changer(rule, request, asker)) return {};
  if (request.operation == kube::Operation::remove && is_being_taken_down(request)) return {};
  return {caller_fault(
      code::tenants_changer_not_allowed,
      "the policy does not let '" + std::string(request.username) + "' change these tenants",
      unless_reason(rule, "ask one of the allowedChangers"))};
}

void check_changes(const TextRule& rule, const FileDiff& diff,
                   const kube::AdmissionRequest& request, Asker asker, AnnouncedRemovals& announced,
                   const FindLimits& limits_of, TenantFindings& findings, Effort& effort) {
  const auto note = [&](Diagnostics faults) { findings.note_all(diff.key, std::move(faults)); };
  if (diff.needs_changer) note(check_changer(rule, request, asker));
  if (diff.unread == FileDiff::Unread::removed) note(check_unread_removal(rule, request));
  if (diff.unread == FileDiff::Unread::replaced) note(check_unread_change(rule, request, asker));
  ChangeFindings of_tenants(diff.key, findings, effort);
  check_field_changes(rule, diff.pairs, limits_of, of_tenants);
  if (diff.hides_tenants) check_hidden_changes(rule.changes, diff.pairs, of_tenants);
  check_field_changes(rule, diff.moved, limits_of, of_tenants);
  check_first_entries(rule.changes, diff, limits_of, of_tenants);
  if (diff.removed.empty()) return;
  if (diff.removes_all) note(check_deletion(rule, diff.removed, request, announced));
  if (request.operation == kube::Operation::update)
    check_removals(rule.changes, diff.removed, announced, of_tenants);
}

WayOfLeaving by_labels(const TextRule& rule) {
  return {.message = "the policy's rule '" + rule.name +
                     "' would no longer check these tenants, but the ConfigMap keeps them",
          .hint = "keep the labels"};
}

Diagnostics check_leaving(const TextRule& rule, const WayOfLeaving& way,
                          const std::optional<std::vector<std::string>>& tenants,
                          const kube::AdmissionRequest& request, Asker asker,
                          AnnouncedRemovals& announced) {
  if (may_leave(rule, tenants, request, asker, announced)) return {};
  const auto& annotation = rule.changes.removal_annotation;
  const auto way_out = tenants && !annotation.empty()
                           ? "list all of these tenants in the annotation " + annotation
                           : way.allowed_by;
  return {caller_fault(code::configmap_leaves_rule, way.message,
                       way.hint + (way_out.empty() ? "" : ", or " + way_out))};
}

}  // namespace tempo_admission::policy
