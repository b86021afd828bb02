#include "policy/load/refusals.hpp"

#include <string>
#include <utility>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {
namespace {

using kube::Operation;

Refusal of_content(const FindingInfo& finding, std::string what) {
  return {&finding, std::move(what), {Operation::create, Operation::update}};
}

bool can_be_unlimited(const Limit& limit) {
  const ZeroMeans zero = zero_means(limit.path);
  return limit.path == retention_path || zero == ZeroMeans::unlimited ||
         zero == ZeroMeans::unlimited_if_written;
}

std::string changers_of(const Users& users) {
  Globs all = users.names;
  for (const std::string& group : users.groups) all.push_back("the group " + group);
  return first_few(all, shown_names);
}

}  // namespace

std::string scope_of(const Limit& limit) {
  std::string text;
  if (!limit.tenants.empty()) text += ", for " + first_few(limit.tenants, shown_names);
  if (!limit.except.empty()) text += ", except for " + first_few(limit.except, shown_names);
  if (limit.until) return text + ", until " + text_of_day(*limit.until);
  return limit.is_exception ? text + ", as an exception" : text;
}

std::vector<Refusal> refusals_of(const Limit& limit) {
  std::vector<Refusal> all;
  if (limit.min) all.push_back(of_content(code::tenants_below_minimum, "below " + limit.min->text));
  if (limit.max) all.push_back(of_content(code::tenants_above_maximum, "above " + limit.max->text));
  if (limit.max && can_be_unlimited(limit))
    all.emplace_back(of_content(code::tenants_unlimited, "without a limit")).is_implied = true;
  if (!limit.allowed.empty())
    all.push_back(of_content(code::tenants_value_not_allowed, "with a value that is not allowed"));
  if (limit.pattern)
    all.push_back(of_content(code::tenants_pattern_mismatch,
                             "with a value that does not match " + limit.pattern->pattern()));
  if (limit.required) all.push_back(of_content(code::tenants_required_field, "if it is missing"));
  if (limit.forbidden) all.push_back(of_content(code::tenants_forbidden_field, "if it is set"));
  if (!limit.allowed_fields.empty())
    all.push_back(of_content(code::tenants_forbidden_field,
                             "other than " + first_few(limit.allowed_fields, shown_names)));
  return all;
}

std::vector<Refusal> refusals_of(const ServiceRule& rule) {
  std::vector<std::string> keys;
  for (const AnnotationRule& annotation : rule.annotations) keys.push_back(annotation.key);
  std::vector<Refusal> all;
  if (keys.empty()) return all;
  const std::string named = first_few(keys, shown_names);
  if (rule.is_exact)
    all.push_back(
        {&code::service_different_value, "a Service with another value for " + named, {}});
  if (rule.required)
    all.push_back({&code::service_missing_annotation, "a Service without " + named, {}});
  return all;
}

std::vector<Refusal> refusals_of_names(const TextRule& rule) {
  const TenantNameRules& names = rule.names;
  std::vector<Refusal> all;
  const auto add_if = [&](bool is_set, const FindingInfo& finding, std::string what) {
    if (is_set) all.push_back(of_content(finding, std::move(what)));
  };
  add_if(names.charset != NameCharset::any, code::tenants_name_charset,
         "a tenant name with other characters");
  add_if(names.min_length > 0 || names.max_length, code::tenants_name_length,
         "a tenant name of another length");
  if (names.pattern)
    all.push_back(of_content(code::tenants_name_pattern,
                             "a tenant name that does not match " + names.pattern->pattern()));
  add_if(!names.reserved.empty(), code::tenants_name_reserved, "a reserved tenant name");
  add_if(!names.allow.empty(), code::tenants_name_not_allowed,
         names.allow_by_namespace.empty() ? "a tenant name that is not allowed"
                                          : "a tenant name that is not allowed in its namespace");
  add_if(!names.deny.empty(), code::tenants_name_denied, "a denied tenant name");
  add_if(names.wildcard == WildcardTenant::forbidden, code::tenants_wildcard_forbidden,
         "the entry \"*\"");
  add_if(names.wildcard == WildcardTenant::required, code::tenants_wildcard_required,
         "a file without the entry \"*\"");
  add_if(rule.max_tenants.has_value(), code::tenants_too_many,
         "more than " + counted(rule.max_tenants.value_or(0), "tenant"));
  return all;
}

std::vector<Refusal> refusals_of_changes(const TextRule& rule) {
  const ChangeRules& changes = rule.changes;
  std::vector<Refusal> all;
  if (!rule.allowed_changers.empty())
    all.push_back({&code::tenants_changer_not_allowed,
                   "a change by anyone but " + changers_of(rule.allowed_changers),
                   {Operation::create, Operation::update, Operation::remove}});
  if (!changes.immutable.empty())
    all.push_back({&code::tenants_immutable_field,
                   "a change of " + first_few(changes.immutable, shown_names),
                   {Operation::update}});
  for (const MaximumChange& most : changes.maximum)
    all.push_back(
        {&code::tenants_change_too_large,
         "a change of " + most.path + " by more than " + std::to_string(most.percent) + "%" +
             (most.tenants.empty() ? "" : ", for " + first_few(most.tenants, shown_names)),
         {Operation::update}});
  if (!changes.removal_annotation.empty())
    all.push_back({&code::tenants_removed,
                   "the removal of a tenant that " + changes.removal_annotation + " does not name",
                   {Operation::update}});
  if (rule.delete_protection)
    all.push_back({&code::tenants_delete_protected,
                   "the deletion of a ConfigMap with tenants",
                   {Operation::remove}});
  return all;
}

}  // namespace tempo_admission::policy
