// Describes the writes that each rule and limit of a policy refuses, for the policy's summary and
// for the list of cases that its tests must cover. A Refusal is one kind of refused write. It has
// the finding that would be reported, a description, and the operations on which it can happen.
#include "policy/load/refusals.hpp"

#include <string>
#include <utility>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {
namespace {

using kube::Operation;

Refusal make_create_or_update_refusal(const FindingInfo& finding, std::string description) {
  return {.finding = &finding,
          .what = std::move(description),
          .operations = {Operation::create, Operation::update}};
}

// Returns whether Tempo reads some value of the restricted field, such as 0, as "unlimited".
bool field_has_unlimited_value(const Limit& limit) {
  const ZeroMeans zero = zero_means(limit.path);
  return limit.path == retention_path || zero == ZeroMeans::unlimited ||
         zero == ZeroMeans::unlimited_if_written;
}

std::string describe_users(const Users& users) {
  Globs descriptions = users.names;
  for (const std::string& group : users.groups) descriptions.push_back("the group " + group);
  return first_few(descriptions, max_listed_names);
}

}  // namespace

std::string summarize_limit(const Limit& limit) {
  if (!limit.allowed_fields.empty())
    return "allowedFields " + first_few(limit.allowed_fields, max_listed_names);
  return limit.path + (limit.min ? " min " + limit.min->text : "") +
         (limit.max ? " max " + limit.max->text : "");
}

std::string describe_scope_and_expiry(const Limit& limit) {
  std::string text;
  if (!limit.tenants.empty()) text += ", for " + first_few(limit.tenants, max_listed_names);
  if (!limit.except.empty()) text += ", except for " + first_few(limit.except, max_listed_names);
  if (limit.until) return text + ", until " + text_of_day(*limit.until);
  return limit.is_exception ? text + ", as an exception" : text;
}

std::vector<Refusal> refusals_of(const Limit& limit) {
  std::vector<Refusal> refusals;
  if (limit.min)
    refusals.push_back(
        make_create_or_update_refusal(code::tenants_below_minimum, "below " + limit.min->text));
  if (limit.max)
    refusals.push_back(
        make_create_or_update_refusal(code::tenants_above_maximum, "above " + limit.max->text));
  // A `max` also refuses the value that Tempo reads as "unlimited", such as 0.
  if (limit.max && field_has_unlimited_value(limit)) {
    refusals.push_back(make_create_or_update_refusal(code::tenants_unlimited, "without a limit"));
    refusals.back().is_implied = true;
  }
  if (!limit.allowed.empty())
    refusals.push_back(make_create_or_update_refusal(code::tenants_value_not_allowed,
                                                     "with a value that is not allowed"));
  if (!limit.forbidden_values.empty())
    refusals.push_back(make_create_or_update_refusal(
        code::tenants_value_not_allowed,
        "with any of " + first_few(value_spellings(limit.forbidden_values), max_listed_names)));
  if (limit.pattern)
    refusals.push_back(make_create_or_update_refusal(
        code::tenants_pattern_mismatch,
        "with a value that does not match " + limit.pattern->pattern()));
  if (limit.required)
    refusals.push_back(
        make_create_or_update_refusal(code::tenants_required_field, "if it is missing"));
  if (limit.forbidden)
    refusals.push_back(
        make_create_or_update_refusal(code::tenants_forbidden_field, "if it is set"));
  if (!limit.allowed_fields.empty())
    refusals.push_back(make_create_or_update_refusal(
        code::tenants_forbidden_field,
        "other than " + first_few(limit.allowed_fields, max_listed_names)));
  return refusals;
}

// A rule for Services can refuse any write, because its `operations` setting only decides when
// annotations are added. The refusals therefore have an empty list of operations.
std::vector<Refusal> refusals_of(const ServiceRule& rule) {
  std::vector<std::string> keys;
  for (const AnnotationRule& annotation : rule.annotations) keys.push_back(annotation.key);
  std::vector<Refusal> refusals;
  if (keys.empty()) return refusals;
  const std::string listed_keys = first_few(keys, max_listed_names);
  if (rule.is_exact)
    refusals.push_back({.finding = &code::service_different_value,
                        .what = "a Service with another value for " + listed_keys,
                        .operations = {}});
  if (rule.required)
    refusals.push_back({.finding = &code::service_missing_annotation,
                        .what = "a Service without " + listed_keys,
                        .operations = {}});
  return refusals;
}

std::vector<Refusal> refusals_of_names(const TextRule& rule) {
  const TenantNameRules& names = rule.names;
  std::vector<Refusal> refusals;
  const auto add_if = [&](bool is_set, const FindingInfo& finding, std::string description) {
    if (is_set) refusals.push_back(make_create_or_update_refusal(finding, std::move(description)));
  };
  add_if(names.charset != NameCharset::any, code::tenants_name_charset,
         "a tenant name with other characters");
  add_if(names.min_length > 0 || names.max_length, code::tenants_name_length,
         "a tenant name of another length");
  if (names.pattern)
    refusals.push_back(make_create_or_update_refusal(
        code::tenants_name_pattern,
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
  return refusals;
}

std::vector<Refusal> refusals_of_tenant_changes(const TextRule& rule) {
  const ChangeRules& changes = rule.changes;
  std::vector<Refusal> refusals;
  if (!rule.allowed_changers.empty())
    refusals.push_back({.finding = &code::tenants_changer_not_allowed,
                        .what = "a change by anyone but " + describe_users(rule.allowed_changers),
                        .operations = {Operation::create, Operation::update, Operation::remove}});
  if (!changes.immutable.empty())
    refusals.push_back({.finding = &code::tenants_immutable_field,
                        .what = "a change of " + first_few(changes.immutable, max_listed_names),
                        .operations = {Operation::update}});
  for (const MaximumChange& max_change : changes.maximum)
    refusals.push_back({.finding = &code::tenants_change_too_large,
                        .what = "a change of " + max_change.path + " by more than " +
                                std::to_string(max_change.percent) + "%" +
                                (max_change.tenants.empty()
                                     ? ""
                                     : ", for " + first_few(max_change.tenants, max_listed_names)),
                        .operations = {Operation::update}});
  if (!changes.removal_annotation.empty())
    refusals.push_back(
        {.finding = &code::tenants_removed,
         .what = "the removal of a tenant that " + changes.removal_annotation + " does not name",
         .operations = {Operation::update}});
  if (rule.delete_protection)
    refusals.push_back({.finding = &code::tenants_delete_protected,
                        .what = "the deletion of a ConfigMap with tenants",
                        .operations = {Operation::remove}});
  return refusals;
}

}  // namespace tempo_admission::policy
