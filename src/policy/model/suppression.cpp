#include "tempo_admission/policy/suppression.hpp"

#include <algorithm>

#include "policy/model/model.hpp"

namespace tempo_admission::policy {
namespace {

bool is_about(const Suppression& one, std::string_view tenant) {
  if (one.tenants.empty()) return true;
  return !tenant.empty() && tenant.size() <= max_tenant_bytes && matches_any(one.tenants, tenant);
}

}  // namespace

std::string text_of_day(std::chrono::sys_days day) {
  const std::chrono::year_month_day date(day);
  const auto two_digits = [](unsigned number) {
    return std::string(number < 10 ? "-0" : "-") + std::to_string(number);
  };
  return std::to_string(static_cast<int>(date.year())) +
         two_digits(static_cast<unsigned>(date.month())) +
         two_digits(static_cast<unsigned>(date.day()));
}

bool Suppression::has_expired(std::optional<std::chrono::sys_seconds> now) const {
  return until && (!now || *now >= *until + std::chrono::days(1));
}

const Suppression* find_suppression(const std::vector<Suppression>& all, std::string_view code,
                                    std::string_view tenant,
                                    std::optional<std::chrono::sys_seconds> now) {
  const auto found = std::find_if(all.begin(), all.end(), [&](const Suppression& one) {
    return one.code == code && !one.has_expired(now) && is_about(one, tenant);
  });
  return found == all.end() ? nullptr : &*found;
}

std::uint64_t cost_of(const std::vector<Suppression>& all) {
  constexpr std::uint64_t for_entry = 60;  // measured with callgrind, rounded up
  constexpr std::uint64_t for_confirmation = 1500;
  std::uint64_t cost = 0;
  for (const auto& one : all) {
    const auto globs = cost_of(one.tenants);
    cost += for_entry + globs.for_text + globs.for_byte * max_tenant_bytes;
    if (one.new_value.empty() && one.namespaces.empty()) continue;
    const auto spaces = cost_of(one.namespaces);
    cost += for_confirmation + spaces.for_text + spaces.for_byte * max_tenant_bytes;
  }
  return cost;
}

const Suppression* weigh(const Policy& policy, Diagnostic& finding, std::string_view tenant,
                         std::chrono::sys_seconds now) {
  const Model& model = policy.model();
  finding.severity = severity_of(model, finding);
  if (finding.stops_tempo()) return nullptr;
  return find_suppression(model.suppressions, finding.code, tenant, now);
}

const std::vector<Suppression>& suppressions(const Policy& policy) {
  return policy.model().suppressions;
}

std::vector<std::string> expired_suppressions(const Policy& policy, std::chrono::sys_seconds now) {
  std::vector<std::string> lines;
  for (const auto& one : suppressions(policy))
    if (one.has_expired(now))
      lines.push_back("suppression of " + one.code + " expired after " + text_of_day(*one.until) +
                      " (" + one.reason + ")");
  return lines;
}

}  // namespace tempo_admission::policy
