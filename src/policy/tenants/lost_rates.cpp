#include "policy/tenants/lost_rates.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string_view>
#include <variant>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

std::set<const tempo::Tenant*> tenants_without_rate(const tempo::OverridesJudgement& file) {
  std::set<const tempo::Tenant*> found;
  const auto add_from = [&](const auto& findings) {
    for (const auto& what : findings)
      if (what.code == code::overrides_no_rate_limit.code)
        found.insert(file.tenant_of(what.tenant));
  };
  add_from(file.diagnostics);
  add_from(file.unlisted);
  found.erase(nullptr);
  return found;
}

bool has_written_zero(const tempo::Tenant& tenant) {
  return std::ranges::any_of(tenant.fields, [](const tempo::Field& field) {
    const auto* number = std::get_if<std::int64_t>(&field.value.value);
    return number != nullptr && *number == 0 &&
           (field.path == "ingestion.rate_limit_bytes" ||
            field.path == "ingestion.burst_size_bytes");
  });
}

}  // namespace

std::set<const tempo::Tenant*> tenants_that_lose_their_rate(
    const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after) {
  std::set<const tempo::Tenant*> lost = tenants_without_rate(after);
  if (lost.empty() || before.tempo_accepts == false || !before.is_complete) return {};
  std::set<std::string_view> stored_so;
  for (const tempo::Tenant* tenant : tenants_without_rate(before)) stored_so.insert(tenant->name);
  std::erase_if(lost, [&](const tempo::Tenant* one) {
    return stored_so.contains(one->name) || has_written_zero(*one);
  });
  return lost;
}

}  // namespace tempo_admission::policy
