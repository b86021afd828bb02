// Finds the tenants that an update of Tempo's overrides file leaves without an ingestion rate or
// burst size. Tempo reads the missing field as 0, and then refuses all spans of the tenant.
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

// Returns whether the tenant's entry certainly lacks the rate or the burst. may_be_set() is true if
// a reference such as ${LIMITS} could still supply the field. A null entry is a different error:
// Tempo crashes on it.
bool omits_rate_or_burst(const tempo::Tenant& tenant) {
  return !tenant.is_null && std::ranges::any_of(rate_fields, [&](std::string_view path) {
    return tenant.field(path) == nullptr && !may_be_set(tenant, path);
  });
}

// Returns whether the whole file was read, and Tempo is not known to reject it.
bool is_fully_parsed_and_not_rejected(const tempo::OverridesJudgement& file) {
  return file.tempo_accepts != false && file.is_complete;
}

// Returns whether the stored file shows which tenants had a rate. A file that Tempo rejects, as for
// a typo, can still show that if its tenants could be parsed.
bool are_old_rates_known(const tempo::OverridesJudgement& stored) {
  return is_fully_parsed_and_not_rejected(stored) ||
         (stored.is_complete && !stored.tenants.empty());
}

}  // namespace

bool has_zero_rate_or_burst(const tempo::Tenant& tenant) {
  return std::ranges::any_of(rate_fields, [&](std::string_view path) {
    const tempo::Field* field = tenant.field(path);
    const auto* number = field ? std::get_if<std::int64_t>(&field->value.value) : nullptr;
    return number != nullptr && *number == 0;
  });
}

// Compares the parsed file before and after the update. Returns the tenants of `after` that are
// newly blocked by an omitted field.
std::set<const tempo::Tenant*> tenants_that_lose_their_rate(
    const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after) {
  std::set<const tempo::Tenant*> losing_tenants;
  const bool is_same_file = &before == &after;
  if (is_same_file || !are_old_rates_known(before) || !is_fully_parsed_and_not_rejected(after))
    return losing_tenants;
  for (const tempo::Tenant& tenant : after.tenants)
    if (omits_rate_or_burst(tenant) && !has_zero_rate_or_burst(tenant))
      losing_tenants.insert(&tenant);
  if (losing_tenants.empty()) return losing_tenants;
  std::set<std::string_view> already_without_rate;
  for (const tempo::Tenant& tenant : before.tenants)
    if (omits_rate_or_burst(tenant) || has_zero_rate_or_burst(tenant))
      already_without_rate.insert(tenant.name);
  std::erase_if(losing_tenants, [&](const tempo::Tenant* tenant) {
    return already_without_rate.contains(tenant->name);
  });
  return losing_tenants;
}

Diagnostic lost_rate(const tempo::Tenant& tenant) {
  const FindingInfo& info = code::overrides_no_rate_limit;
  Diagnostic finding = diagnostic(
      info, tenant.position, std::string(info.meaning),
      "set ingestion.rate_limit_bytes and ingestion.burst_size_bytes in the tenant", tenant.name);
  finding.severity = Severity::error;
  finding.tenant_name = tenant.name;
  return finding;
}

}  // namespace tempo_admission::policy
