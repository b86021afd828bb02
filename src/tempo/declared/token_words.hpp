// Names the tokens of one declaration in its findings.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "tempo/declared/checks.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::tempo {

// Follows each access policy once, however many tokens it has. It borrows the declaration.
class TokenWords {
 public:
  explicit TokenWords(const DeclaredObjects& declared) : declared_(declared) {}

  // Returns "token 'ci' PREDICATE (tenant 'shop')". A warning that is too long loses its end.
  [[nodiscard]] std::string sentence(const DeclaredToken& token, const std::string& predicate) {
    return describe_token(token.name ? token.name->text : "") + ' ' + predicate + remark_on(token);
  }

  // Returns whether the token, its access policy or all its tenants are inactive.
  [[nodiscard]] bool is_revoked(const DeclaredToken& token) {
    if (token.status && token.status->text == "inactive") return true;
    return declared_.access_policies.contains(policy_of(token)) && remark_on(token).empty();
  }

 private:
  static std::string policy_of(const DeclaredToken& token) {
    return std::string(token.access_policy ? token.access_policy->text : std::string_view());
  }

  const std::string& remark_on(const DeclaredToken& token) {
    const auto [known, is_new] = remarks_.try_emplace(policy_of(token));
    if (is_new) known->second = format_tenants_suffix(active_tenants(declared_, known->first));
    return known->second;
  }

  const DeclaredObjects& declared_;
  std::map<std::string, std::string> remarks_;  // by access policy
};

}  // namespace tempo_admission::tempo
