#include "tempo_admission/policy/suppression.hpp"

#include <algorithm>

#include "policy/model/model.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

bool admits(const Globs& globs, std::string_view name) {
  return globs.empty() ||
         (!name.empty() && name.size() <= max_tenant_bytes && matches_any(globs, name));
}

bool is_about(const Suppression& one, const Concern& concern) {
  const auto has_field = [field = concern.path](const std::string& path) {
    return field.starts_with(path) &&
           (field.size() == path.size() || field[path.size()] == '.' || field[path.size()] == '[');
  };
  return admits(one.tenants, concern.tenant) && admits(one.namespaces, concern.namespace_name) &&
         (one.paths.empty() || std::ranges::any_of(one.paths, has_field));
}

}  // namespace

std::string text_of_day(std::chrono::sys_days day) {
  const std::string midnight = rfc3339_text(day);
  return midnight.substr(0, midnight.find('T'));
}

bool Suppression::has_expired(std::optional<std::chrono::sys_seconds> now) const {
  return is_past(until, now);
}

const Suppression* find_suppression(const std::vector<Suppression>& all, std::string_view code,
                                    const Concern& concern,
                                    std::optional<std::chrono::sys_seconds> now) {
  const auto found = std::find_if(all.begin(), all.end(), [&](const Suppression& one) {
    return one.code == code && !one.has_expired(now) && is_about(one, concern);
  });
  return found == all.end() ? nullptr : &*found;
}

tempo::IsLifted lifts_among(const std::vector<Suppression>& all,
                            std::optional<std::string_view> namespace_name,
                            std::optional<std::chrono::sys_seconds> now) {
  std::vector<Suppression> lifts;
  for (const Suppression& one : all) {
    if (!one.may_lift) continue;
    if (namespace_name && (one.has_expired(now) || !admits(one.namespaces, *namespace_name)))
      continue;
    lifts.push_back(
        {.code = one.code, .tenants = one.tenants, .reason = {}, .until = {}, .paths = one.paths});
  }
  if (lifts.empty()) return {};
  return [lifts](std::string_view code, std::string_view tenant, std::string_view path) {
    return find_suppression(lifts, code, {.tenant = tenant, .path = path}, {}) != nullptr;
  };
}

std::uint64_t cost_of(const std::vector<Suppression>& all) {
  constexpr std::uint64_t for_entry = 60;  // measured with callgrind, rounded up
  constexpr std::uint64_t for_confirmation = 1500;
  std::uint64_t cost = 0;
  for (const auto& one : all) {
    const auto globs = cost_of(one.tenants);
    cost += for_entry * (1 + one.paths.size()) + globs.for_text + globs.for_byte * max_tenant_bytes;
    if (one.new_value.empty() && one.namespaces.empty()) continue;
    const auto spaces = cost_of(one.namespaces);
    cost += for_confirmation + spaces.for_text + spaces.for_byte * max_tenant_bytes;
  }
  return cost;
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
  const auto add_ended = [&](const std::vector<Limit>& limits) {
    for (const Limit& one : limits)
      if (is_past(one.until, now))
        lines.push_back("the exception of " +
                        first_few(one.tenants.empty() ? one.namespaces : one.tenants, 3) + " for " +
                        one.path + " expired after " + text_of_day(*one.until));
  };
  for (const TextRule& rule : policy.model().texts) add_ended(rule.limits);
  add_ended(policy.model().retention);
  return lines;
}

}  // namespace tempo_admission::policy
