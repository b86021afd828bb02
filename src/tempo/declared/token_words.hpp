// Builds the messages of findings about declared tokens.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "tempo/declared/checks.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::tempo {

// Builds messages about tokens. It caches the list of tenants for each access policy, because many
// tokens may share one. `declared` must outlive this object.
class TokenWords {
 public:
  explicit TokenWords(const DeclaredObjects& declared) : declared_(declared) {}

  // Returns "token 'ci' PREDICATE (tenant 'shop')". The tenants come last, because a long warning
  // is truncated.
  [[nodiscard]] std::string sentence(const DeclaredToken& token, const std::string& predicate) {
    return describe_token(token.name ? token.name->text : "") + ' ' + predicate +
           cached_tenant_list_text(token);
  }

  // Returns whether the token, its access policy or all its tenants are inactive.
  [[nodiscard]] bool is_revoked(const DeclaredToken& token) {
    if (token.status && token.status->text == "inactive") return true;
    return declared_.access_policies.contains(policy_of(token)) &&
           cached_tenant_list_text(token).empty();
  }

 private:
  static std::string policy_of(const DeclaredToken& token) {
    return std::string(token.access_policy ? token.access_policy->text : std::string_view());
  }

  const std::string& cached_tenant_list_text(const DeclaredToken& token) {
    const auto [cached, is_new] = tenants_suffixes_.try_emplace(policy_of(token));
    if (is_new)
      cached->second = format_tenant_list_in_parentheses(active_tenants(declared_, cached->first));
    return cached->second;
  }

  const DeclaredObjects& declared_;
  std::map<std::string, std::string> tenants_suffixes_;  // by access policy
};

}  // namespace tempo_admission::tempo
