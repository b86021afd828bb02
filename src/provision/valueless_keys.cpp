#include "provision/valueless_keys.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "provision/grant.hpp"
#include "provision/plan.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {
namespace {

// An entry of tenantsByName generates tokens named SCOPE-TENANT, each with one scope and one
// tenant.
bool is_named_like_generated_token(const std::string& token, const Grant& current) {
  if (current.tenants.size() != 1 || current.scopes.size() != 1) return false;
  const std::string& scope = *current.scopes.begin();
  std::string name = scope.substr(scope.find(':') + 1) + '-' + lower_case(*current.tenants.begin());
  std::ranges::replace(name, '_', '-');
  return name == token;
}

Problem token_kept_despite_empty_key_problem(const std::string& token, const std::string& key,
                                             const char* empty_value) {
  return {{"token", sanitize_name(token)},
          key + " has no value, which would revoke it, so it is kept",
          "remove the key to keep the entries of earlier files, or write " + key + ": " +
              empty_value + " if it is meant to be empty"};
}

}  // namespace

ValuelessKeys parse_valueless_keys(std::string_view names) {
  const auto is_listed = [&](std::string_view key) {
    return names.find(key) != std::string_view::npos;
  };
  return {.tenants_by_name = is_listed("tenantsByName"),
          .access_policies = is_listed("access_policies"),
          .tokens = is_listed("tokens")};
}

// A token is either generated from `tenantsByName` or listed in `tokens`, and this function guesses
// which. If `tenantsByName` was dropped, the token's access policy and tenant are gone too. So the
// token may come from `tokens` if its name does not look generated, if its tenant is still
// declared, or if `access_policies` was dropped as well.
std::optional<Problem> check_if_token_dropped_by_empty_helm_key(
    const ValuelessKeys& keys, const std::string& token, const Grant& current,
    const tempo::DeclaredObjects& declared) {
  const bool may_be_generated =
      is_named_like_generated_token(token, current) && !declared.access_policies.contains(token);
  if (keys.tenants_by_name && may_be_generated)
    return token_kept_despite_empty_key_problem(token, "tenantsByName", "{}");
  const bool may_be_listed = !may_be_generated || keys.access_policies ||
                             declared.tenants.contains(*current.tenants.begin());
  if (keys.tokens && may_be_listed)
    return token_kept_despite_empty_key_problem(token, "tokens", "[]");
  return std::nullopt;
}

}  // namespace tempo_admission::provision
