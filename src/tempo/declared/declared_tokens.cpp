#include "tempo_admission/tempo/declared_tokens.hpp"

#include <chrono>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>

#include "tempo/findings/quoting.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::tempo {

std::set<std::string> active_tenants(const DeclaredObjects& declared,
                                     const std::string& access_policy) {
  const auto policy = declared.access_policies.find(access_policy);
  if (policy == declared.access_policies.end() || !policy->second.is_active) return {};
  std::set<std::string> names;
  for (const auto& realm : policy->second.realms) {
    const auto tenant = declared.tenants.find(realm.tenant);
    if (tenant == declared.tenants.end() || tenant->second.is_active) names.insert(realm.tenant);
  }
  return names;
}

Expiry expiry_at(std::chrono::sys_seconds now, std::string_view expiration) {
  constexpr std::chrono::days warning_period{14};
  const auto time = parse_rfc3339(expiration);
  if (!time || *time - now > warning_period) return Expiry::distant;
  return *time > now ? Expiry::soon : Expiry::passed;
}

std::string describe_token(std::string_view name) {
  return name.empty() ? "the token" : "token " + quoted_or_redacted(name);
}

std::string format_tenant_list_in_parentheses(const std::set<std::string>& tenants) {
  constexpr std::size_t max_bytes = 200;
  if (tenants.empty()) return {};
  std::string names;
  std::size_t omitted_count = tenants.size();
  for (const std::string& tenant : tenants) {
    if (names.size() > max_bytes) break;
    names += (names.empty() ? "" : ", ") + quoted_or_redacted(tenant);
    --omitted_count;
  }
  if (omitted_count > 0) names += " and " + std::to_string(omitted_count) + " more";
  return (tenants.size() == 1 ? " (tenant " : " (tenants ") + names + ')';
}

bool names_its_token(const Diagnostic& finding) {
  return finding.path.starts_with("tokens[") &&
         is_one_of(finding.code,
                   {code::declared_expired.code, code::declared_expires_soon.code,
                    code::declared_expiration_too_far.code, code::declared_missing_expiration.code,
                    code::declared_long_name.code, code::declared_secret_namespace.code,
                    code::declared_system_namespace.code});
}

void append_duplicate_token_to_message(Diagnostic& finding, const Diagnostic& duplicate) {
  constexpr std::string_view token_prefix = "token '";
  const std::size_t begin = duplicate.message.find(token_prefix);
  if (begin == std::string::npos || finding.message == duplicate.message) return;
  const std::size_t end = duplicate.message.find('\'', begin + token_prefix.size()) + 1;
  finding.message += "; the same holds for " + duplicate.message.substr(begin, end - begin);
}

}  // namespace tempo_admission::tempo
