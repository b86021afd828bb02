// Reports declarations that the gateway cannot enforce or that cause problems with it. `check`, the
// webhook and `provision` all use these rules.
#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "tempo/declared/checks.hpp"
#include "tempo/declared/report.hpp"
#include "tempo/declared/token_words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::tempo {
namespace {

// The maximum total length of the tenant names in a token's user name. With the password and in
// base64, such a user name still fits nginx's default header limit of 8 KiB.
constexpr std::size_t max_user_tenants_bytes = 4096;
// The width of the column basic_auth_user in Grafana's table of data sources. Source:
// pkg/services/sqlstore/migrations/datasource_mig.go.
constexpr std::size_t max_grafana_user_bytes = 255;

void check_gateway_can_enforce_policy(const DeclaredAccessPolicy& policy, DeclaredReport& report) {
  const auto report_unenforceable = [&](const LocatedText& scalar, const char* message,
                                        const char* hint) {
    report.add(code::declared_unenforceable,
               scalar.location.about(policy.name ? policy.name->text : ""), message, hint);
  };
  for (const auto& scope : policy.scopes)
    if (scope.text == "admin")
      report_unenforceable(scope, "the gateway cannot enforce the scope admin",
                           "use traces:read or traces:write");
  std::size_t bytes = 0;
  for (const auto& realm : policy.realms) {
    if (!realm.selectors.empty())
      report_unenforceable(
          realm.selectors.front(), "the gateway cannot enforce label policies",
          "remove label_policies, and keep what must stay apart in separate tenants");
    if (!realm.tenant) continue;
    if (realm.tenant->text == "*")
      report_unenforceable(*realm.tenant, "the gateway cannot enforce the tenant \"*\"",
                           "list the tenants");
    bytes += realm.tenant->text.size() + 1;
  }
  if (policy.name && bytes > max_user_tenants_bytes)
    report_unenforceable(
        *policy.name,
        "this access policy has too many tenants: their names form a token's user name, which "
        "is limited to 4096 bytes",
        "split it into access policies with fewer tenants");
}

// Returns the length of "TENANT|TENANT.SCOPE.", as src/provision/password_file.cpp writes it.
std::size_t user_name_prefix_length(const DeclaredObjects& objects,
                                    const std::string& access_policy) {
  std::size_t bytes = 0;
  for (const std::string& tenant : active_tenants(objects, access_policy))
    bytes += tenant.size() + 1;
  for (const std::string_view scope : objects.access_policies.at(access_policy).scopes)
    bytes += scope.substr(scope.find(':') + 1).size() + 1;
  return bytes;
}

void check_user_name(const DeclaredToken& token,
                     const std::map<std::string_view, std::size_t>& prefix_bytes,
                     TokenWords& token_words, DeclaredReport& report) {
  if (!token.name || !token.access_policy) return;
  const auto prefix = prefix_bytes.find(token.access_policy->text);
  if (prefix == prefix_bytes.end()) return;
  const std::string rotation =
      token.generation > 1 ? "-v" + std::to_string(token.generation) + '-' : "";
  const std::size_t bytes = prefix->second + token.name->text.size() + rotation.size();
  if (bytes <= max_grafana_user_bytes || token_words.is_revoked(token)) return;
  report.add(
      code::declared_long_name, token.name->location,
      token_words.sentence(token, "is too long for a Grafana data source: its user name has " +
                                      std::to_string(bytes) + " characters, and 255 fit"),
      "split its access policy into several with fewer tenants, each with its own token");
}

// Reports tokens whose user name is too long for a Grafana data source. Only tokens that can read
// traces are checked, because data sources use no others.
void check_user_names(const Declaration& declaration, const DeclaredObjects& objects,
                      DeclaredReport& report) {
  std::map<std::string_view, std::size_t> prefix_bytes;
  for (const auto& [name, policy] : objects.access_policies)
    if (policy.scopes.contains("traces:read"))
      prefix_bytes[name] = user_name_prefix_length(objects, name);
  TokenWords token_words(objects);
  for (const auto& token : declaration.tokens)
    check_user_name(token, prefix_bytes, token_words, report);
}

}  // namespace

void check_for_gateway(const Declaration& declaration, const DeclaredObjects& objects,
                       DeclaredReport& report) {
  for (const auto& policy : declaration.access_policies)
    check_gateway_can_enforce_policy(policy, report);
  check_user_names(declaration, objects, report);
}

}  // namespace tempo_admission::tempo
