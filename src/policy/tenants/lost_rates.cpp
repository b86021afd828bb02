#include "policy/tenants/lost_rates.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::array rate_fields = {"ingestion.rate_limit_bytes", "ingestion.burst_size_bytes"};

bool omits_a_rate(const tempo::Tenant& tenant) {
  return !tenant.is_null && std::ranges::any_of(rate_fields, [&](std::string_view path) {
    return tenant.field(path) == nullptr && !may_be_set(tenant, path);
  });
}

bool has_written_zero(const tempo::Tenant& tenant) {
  return std::ranges::any_of(rate_fields, [&](std::string_view path) {
    const tempo::Field* field = tenant.field(path);
    const auto* number = field ? std::get_if<std::int64_t>(&field->value.value) : nullptr;
    return number != nullptr && *number == 0;
  });
}

bool is_wholly_loaded(const tempo::OverridesJudgement& file) {
  return file.tempo_accepts != false && file.is_complete;
}

}  // namespace

std::set<const tempo::Tenant*> tenants_that_lose_their_rate(
    const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after) {
  std::set<const tempo::Tenant*> lost;
  if (&before == &after || !is_wholly_loaded(before) || !is_wholly_loaded(after)) return lost;
  for (const tempo::Tenant& tenant : after.tenants)
    if (omits_a_rate(tenant) && !has_written_zero(tenant)) lost.insert(&tenant);
  if (lost.empty()) return lost;
  std::set<std::string_view> stored_so;
  for (const tempo::Tenant& tenant : before.tenants)
    if (omits_a_rate(tenant) || has_written_zero(tenant)) stored_so.insert(tenant.name);
  std::erase_if(lost, [&](const tempo::Tenant* one) { return stored_so.contains(one->name); });
  return lost;
}

Diagnostic lost_rate(const tempo::Tenant& tenant) {
  const FindingInfo& info = code::overrides_no_rate_limit;
  Diagnostic what = diagnostic(
      info, tenant.position, std::string(info.meaning),
      "set ingestion.rate_limit_bytes and ingestion.burst_size_bytes in the tenant", tenant.name);
  what.severity = Severity::error;
  what.tenant_name = tenant.name;
  return what;
}

}  // namespace tempo_admission::policy
