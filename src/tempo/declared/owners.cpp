// Determines the tenant that each item of a declaration belongs to.
#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include "tempo/declared/checks.hpp"
#include "tempo/declared/report.hpp"

namespace tempo_admission::tempo {
namespace {

// Returns an empty string unless all realms of the access policy refer to the same tenant.
std::string_view only_tenant_of(const DeclaredAccessPolicy& policy) {
  const auto tenant_of = [](const DeclaredRealm& realm) {
    return realm.tenant ? realm.tenant->text : std::string_view();
  };
  if (policy.realms.empty()) return {};
  const std::string_view first = tenant_of(policy.realms.front());
  const auto is_first = [&](const DeclaredRealm& realm) { return tenant_of(realm) == first; };
  return std::ranges::all_of(policy.realms, is_first) ? first : std::string_view();
}

}  // namespace

ItemOwners owners_in(const Declaration& declaration) {
  ItemOwners owners;
  std::map<std::string_view, std::uint32_t> by_tenant;
  std::uint32_t index = 0;
  for (const DeclaredTenant& tenant : declaration.tenants)
    if (tenant.name)
      owners[item_at(tenant.name->location)] = by_tenant[tenant.name->text] = index++;

  std::map<std::string_view, std::uint32_t> by_policy;
  for (const DeclaredAccessPolicy& policy : declaration.access_policies) {
    const auto owner = by_tenant.find(only_tenant_of(policy));
    if (policy.name && owner != by_tenant.end())
      owners[item_at(policy.name->location)] = by_policy[policy.name->text] = owner->second;
  }

  for (const DeclaredToken& token : declaration.tokens) {
    if (!token.access_policy) continue;
    const auto owner = by_policy.find(token.access_policy->text);
    if (owner != by_policy.end()) owners[item_at(token.location)] = owner->second;
  }
  return owners;
}

}  // namespace tempo_admission::tempo
