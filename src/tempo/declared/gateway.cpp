// The one list of what the gateway refuses, for `check`, the webhook and `provision`.
#include <cstddef>
#include "tempo/declared/checks.hpp"
#include "tempo/declared/report.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

// In base64 and with the password, such a user name fits nginx's default of 8 KiB for a header.
constexpr std::size_t max_user_tenants_bytes = 4096;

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
    refuse(*policy.name, "the names of its tenants exceed the 4096 bytes of a user name",
           "split it into access policies with fewer tenants");
}

}  // namespace

void check_for_gateway(const Declaration& declaration, DeclaredReport& report) {
  for (const auto& policy : declaration.access_policies) check_enforceable(policy, report);
  if (declaration.tenants.empty() && declaration.access_policies.empty())
    report.add(code::declared_unenforceable, {},
               "the declaration is empty, which would revoke every token",
               "declare a tenant; to revoke every token, remove only the tokens");
}

}  // namespace tempo_admission::tempo
