// A "declaration" lists tenants, access policies and tokens. A "revocation" is an update of it that
// only takes access away, for example by setting a leaked token to inactive. An old mistake in the
// declaration should not block such an update. This file recognises a revocation, and determines
// which of its findings are "inherited", which means that the stored declaration already had them.
#include "policy/tenants/revocation.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

using Objects = tempo::DeclaredObjects;

// This is the estimated cost of comparing one YAML node, in CPU instructions. The cost is charged
// to the "effort", the budget of work for a request.
constexpr std::uint64_t instructions_per_compared_node = 2000;

// Returns whether `time` is no later than `other`. A time that is empty or invalid means "never".
bool ends_no_later(const std::string& time, const std::string& other) {
  constexpr auto never = std::chrono::sys_seconds::max();
  return parse_rfc3339(time).value_or(never) <= parse_rfc3339(other).value_or(never);
}

// Each overload returns whether its first argument grants no access beyond `other`.
bool grants_no_more_than(const Objects::Tenant& tenant, const Objects::Tenant& other) {
  return tenant.cluster == other.cluster && tenant.secret_namespace == other.secret_namespace;
}

// A "realm" is a tenant to which an access policy grants access.
auto realms_of(const Objects::AccessPolicy& policy) {
  std::set<std::tuple<std::string, std::string, std::set<std::string>>> realms;
  for (const auto& realm : policy.realms)
    realms.emplace(realm.tenant, realm.cluster, realm.selectors);
  return realms;
}

bool grants_no_more_than(const Objects::AccessPolicy& policy, const Objects::AccessPolicy& other) {
  return std::ranges::includes(other.scopes, policy.scopes) &&
         std::ranges::includes(realms_of(other), realms_of(policy));
}

bool grants_no_more_than(const Objects::Token& token, const Objects::Token& other) {
  return token.access_policy == other.access_policy &&
         token.secret_namespace == other.secret_namespace && token.generation == other.generation &&
         ends_no_later(token.expiration, other.expiration) &&
         ends_no_later(token.old_value_until, other.old_value_until);
}

// Returns whether each object is in `other_objects` too, and grants no more than it does there. An
// active object must be active there as well.
template <class Object>
bool each_object_grants_no_more_access(const std::map<std::string, Object>& objects,
                                       const std::map<std::string, Object>& other_objects) {
  return std::ranges::all_of(objects, [&](const auto& name_and_object) {
    const auto other = other_objects.find(name_and_object.first);
    return other != other_objects.end() &&
           (other->second.is_active || !name_and_object.second.is_active) &&
           grants_no_more_than(name_and_object.second, other->second);
  });
}

bool declaration_grants_no_more_access(const Objects& objects, const Objects& other_objects) {
  return each_object_grants_no_more_access(objects.tenants, other_objects.tenants) &&
         each_object_grants_no_more_access(objects.access_policies,
                                           other_objects.access_policies) &&
         each_object_grants_no_more_access(objects.tokens, other_objects.tokens);
}

// Adds a token to `stored` as active if `updated` newly declares it as inactive, so that the
// comparison sees access being taken away. Returns whether it added any. This lets a user revoke a
// token that works although the stored declaration lacks it, as after a `helm upgrade` that failed
// halfway.
bool add_newly_revoked_tokens_as_active(const Objects& updated, Objects& stored) {
  const auto count_before = stored.tokens.size();
  for (const auto& [name, token] : updated.tokens)
    if (!token.is_active && !stored.tokens.contains(name))
      stored.tokens.emplace(name, token).first->second.is_active = true;
  return stored.tokens.size() > count_before;
}

// Returns whether the update implicitly moves the Secret that holds a token to another namespace. A
// token without a namespace uses its tenant's, but only if its access policy grants exactly one
// tenant ("realm"). So removing all other tenants from the access policy can move the Secret.
bool moves_token_secret(const Objects& before, const Objects& after) {
  return std::ranges::any_of(after.tokens, [&](const auto& name_and_object) {
    const Objects::Token& token = name_and_object.second;
    const auto policy = after.access_policies.find(token.access_policy);
    const bool may_use_tenant_namespace = token.is_active && token.secret_namespace.empty();
    if (!may_use_tenant_namespace || policy == after.access_policies.end()) return false;
    const bool shrinks_to_one_realm = policy->second.realms.size() == 1 &&
                                      before.access_policies.at(policy->first).realms.size() != 1;
    if (!shrinks_to_one_realm) return false;
    const auto tenant = after.tenants.find(policy->second.realms.front().tenant);
    return tenant != after.tenants.end() && !tenant->second.secret_namespace.empty();
  });
}

}  // namespace

// Returns nullopt if the update is not a revocation, or if the declarations cannot be compared in
// full.
std::optional<Revocation> Revocation::between(const CheckedDeclaration& before,
                                              const CheckedDeclaration& after,
                                              const yaml::Limits& limits) {
  const auto nodes = before.judgement.node_count + after.judgement.node_count;
  if (!before.judgement.is_complete || !after.judgement.is_complete ||
      !limits.effort->spend(steps_of(nodes * instructions_per_compared_node),
                            "comparing the declarations"))
    return std::nullopt;
  Objects stored = tempo::read_written_objects(before.parts, limits);
  const Objects updated = tempo::read_written_objects(after.parts, limits);
  const bool declares_new_tokens = add_newly_revoked_tokens_as_active(updated, stored);
  if (limits.effort->is_spent()) return std::nullopt;
  const bool grants_less = declaration_grants_no_more_access(updated, stored) &&
                           !declaration_grants_no_more_access(stored, updated);
  if (!grants_less) return std::nullopt;
  Revocation revocation(before, after);
  // The comparison above does not restrict the namespace of a newly declared token's Secret.
  revocation.may_add_secret_to_namespace_ =
      declares_new_tokens || moves_token_secret(stored, updated);
  return revocation;
}

// Computes how the number of findings has changed for each code. A judgement has its first findings
// in `diagnostics`. If there are too many, the rest are `unlisted`: they have a code but no
// message.
Revocation::Revocation(const CheckedDeclaration& before, const CheckedDeclaration& after)
    : before_(before), after_(after) {
  for (const auto& finding : before.judgement.diagnostics) {
    --growth_by_code_[finding.code];
    stored_findings_.emplace(finding.code, finding.offending_value);
  }
  for (const auto& finding : before.judgement.unlisted) --growth_by_code_[finding.code];
  for (const auto& finding : after.judgement.diagnostics) ++growth_by_code_[finding.code];
  for (const auto& finding : after.judgement.unlisted) ++growth_by_code_[finding.code];
}

// Returns whether findings with this code can count as old, which requires that their number has
// not grown. A finding about a Secret's namespace also counts as new if the update may have put
// another Secret there.
bool Revocation::may_findings_with_code_be_preexisting(std::string_view finding_code) const {
  if (may_add_secret_to_namespace_ && finding_code == code::declared_secret_namespace.code)
    return false;
  const auto growth = growth_by_code_.find(finding_code);
  return growth != growth_by_code_.end() && growth->second <= 0;
}

// Returns whether the clear-text credential that the finding reports was already stored. The
// finding does not keep the credential, so this searches the stored declaration for the same line
// of text.
bool Revocation::is_credential_already_stored(const Diagnostic& finding) const {
  if (finding.part >= after_.parts.size() || !may_findings_with_code_be_preexisting(finding.code))
    return false;
  std::string_view rest = after_.parts[finding.part].text;
  std::string_view line;
  for (std::uint32_t number = 0; number < finding.position.line; ++number) line = take_line(rest);
  return std::ranges::any_of(before_.parts, [&](const auto& part) {
    for (std::string_view stored = part.text; !stored.empty();)
      if (take_line(stored) == line) return true;
    return false;
  });
}

// Returns whether the stored declaration had this finding too. The findings' paths are not
// compared, because removing tokens[0] turns tokens[1] into tokens[0].
bool Revocation::inherits(const Diagnostic& finding) const {
  if (finding.code == code::declared_secret_in_clear.code)
    return is_credential_already_stored(finding);
  // Normally a stored finding must have the same code and value. The value is ignored in two cases:
  // - Some stored findings are `unlisted`, and have no value to compare.
  // - The finding is about a token, whose expiration a revocation may move to an earlier time.
  return may_findings_with_code_be_preexisting(finding.code) &&
         (!before_.judgement.unlisted.empty() || tempo::names_its_token(finding) ||
          stored_findings_.contains({finding.code, finding.offending_value}));
}

bool Revocation::inherits(const tempo::UnlistedFinding& finding) const {
  return may_findings_with_code_be_preexisting(finding.code);
}

}  // namespace tempo_admission::policy
