// The one list of what the gateway refuses or warns of, for `check`, the webhook and `provision`.
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "tempo/declared/checks.hpp"
#include "tempo/declared/report.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

// In base64 and with the password, such a user name fits nginx's default of 8 KiB for a header.
constexpr std::size_t max_user_tenants_bytes = 4096;
// The width of the column basic_auth_user in Grafana's table of data sources.
constexpr std::size_t max_grafana_user_bytes = 255;

void check_enforceable(const DeclaredAccessPolicy& policy, DeclaredReport& report) {
  const auto refuse = [&](const LocatedText& at, const char* message, const char* hint) {
    report.add(code::declared_unenforceable, at.location, message, hint);
  };
  for (const auto& scope : policy.scopes)
    if (scope.text == "admin")
      refuse(scope, "the gateway cannot enforce the scope admin",
             "use traces:read or traces:write");
  std::size_t bytes = 0;
  for (const auto& realm : policy.realms) {
    if (!realm.selectors.empty())
      refuse(realm.selectors.front(), "the gateway cannot enforce label policies",
             "remove label_policies, and keep what must stay apart in separate tenants");
    if (!realm.tenant) continue;
    if (realm.tenant->text == "*")
      refuse(*realm.tenant, "the gateway cannot enforce the tenant \"*\"", "list the tenants");
    bytes += realm.tenant->text.size() + 1;
  }
  if (policy.name && bytes > max_user_tenants_bytes)
    refuse(*policy.name,
           "this access policy has too many tenants: their names form a token's user name, which "
           "is limited to 4096 bytes",
           "split it into access policies with fewer tenants");
}

bool is_set_inactive(const std::optional<LocatedText>& status) {
  return status && status->text == "inactive";
}

// Returns the length of "TENANT|TENANT.SCOPE.", as src/provision/password_file.cpp writes it.
std::size_t user_prefix_bytes(const DeclaredAccessPolicy& policy,
                              const std::set<std::string_view>& inactive_tenants) {
  std::set<std::string_view> words;
  for (const auto& realm : policy.realms)
    if (realm.tenant && !inactive_tenants.contains(realm.tenant->text))
      words.insert(realm.tenant->text);
  for (const auto& scope : policy.scopes) words.insert(scope.text);
  std::size_t bytes = 0;
  for (const std::string_view word : words) bytes += word.substr(word.find(':') + 1).size() + 1;
  return bytes;
}

void check_user_name(const DeclaredToken& token,
                     const std::map<std::string_view, std::size_t>& prefix_bytes,
                     DeclaredReport& report) {
  if (!token.name || !token.access_policy || is_set_inactive(token.status)) return;
  const auto prefix = prefix_bytes.find(token.access_policy->text);
  if (prefix == prefix_bytes.end()) return;
  const std::string rotation =
      token.generation > 1 ? "-v" + std::to_string(token.generation) + '-' : "";
  const std::size_t bytes = prefix->second + token.name->text.size() + rotation.size();
  if (bytes <= max_grafana_user_bytes) return;
  report.add(code::declared_long_name, token.name->location,
             "the token's user name has " + std::to_string(bytes) +
                 " characters, but a Grafana data source stores at most 255",
             "split its access policy into several with fewer tenants, each with its own token");
}

void check_user_names(const Declaration& declaration, DeclaredReport& report) {
  std::set<std::string_view> inactive_tenants;
  for (const auto& tenant : declaration.tenants)
    if (tenant.name && is_set_inactive(tenant.status)) inactive_tenants.insert(tenant.name->text);
  std::map<std::string_view, std::size_t> prefix_bytes;
  for (const auto& policy : declaration.access_policies)
    if (policy.name && !is_set_inactive(policy.status))
      prefix_bytes[policy.name->text] = user_prefix_bytes(policy, inactive_tenants);
  for (const auto& token : declaration.tokens) check_user_name(token, prefix_bytes, report);
}

}  // namespace

void check_for_gateway(const Declaration& declaration, DeclaredReport& report) {
  for (const auto& policy : declaration.access_policies) check_enforceable(policy, report);
  check_user_names(declaration, report);
  if (declaration.tenants.empty() && declaration.access_policies.empty())
    report.add(code::declared_unenforceable, {},
               "the declaration is empty, which would revoke every token",
               "declare a tenant; to revoke every token, remove only the tokens");
}

}  // namespace tempo_admission::tempo
