// The price of checking `limits`, to be paid before the work. Knows nothing of the verdict.
#include "policy/tenants/field_limits.hpp"

#include <cstddef>
#include <string>
#include <variant>

#include "policy/model/limit_exceptions.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::policy {
namespace {

// Instructions, estimated; tests/budgets holds whole reviews: for a limit and a tenant, and for
// whatever it may have to look at.
constexpr std::uint64_t for_limit = 300;
constexpr std::uint64_t for_pattern = 1500;
constexpr std::uint64_t for_visited_field = 100;
constexpr std::uint64_t for_item = 30;
constexpr std::uint64_t for_written_key = 10;
constexpr std::uint64_t for_matched_byte = 60;

constexpr std::size_t max_short = 16;  // bytes or items that are included in the first two

// What all limits take for one tenant.
struct LimitsCost {
  explicit LimitsCost(const std::vector<Limit>& limits) {
    for (const auto& limit : limits) {
      const auto names = cost_of_names(limit);
      for_tenant += for_limit + (limit.pattern ? for_pattern : 0) +
                    limit.listed_values() * for_item + names.for_text;
      for_byte_of_name += names.for_byte;
      if (limit.is_section || tempo::is_header_path(limit.path))
        for_each_field += for_visited_field;
      for_each_field += limit.allowed_fields.size() * for_visited_field;
    }
  }
  std::uint64_t for_tenant = 0;
  std::uint64_t for_byte_of_name = 0;
  std::uint64_t for_each_field = 0;
};

std::uint64_t for_long_value(const std::vector<Limit>& limits, const tempo::Field& field) {
  const auto* items = std::get_if<std::vector<std::string>>(&field.value.value);
  const std::uint64_t size = field.value.text.size() + (items ? items->size() : 0);
  if (size <= max_short) return 0;
  std::uint64_t instructions = 0;
  for (const auto& limit : limits) {
    instructions += for_item;
    if (is_same_path(limit.path, field.path))
      instructions +=
          size * (limit.listed_values() * for_item + (limit.pattern ? for_matched_byte : 0));
  }
  return instructions;
}

}  // namespace

std::uint64_t steps_for_limits(const std::vector<Limit>& limits,
                               std::span<const tempo::Tenant> tenants) {
  if (limits.empty()) return 0;
  const LimitsCost cost(limits);
  std::uint64_t instructions = 0;
  for (const auto& tenant : tenants) {
    const std::size_t written = tenant.fields.size() + tenant.unknown_fields.size() +
                                tenant.unread_fields.size() + tenant.placeholders.size();
    instructions += cost.for_tenant + tenant.name.size() * cost.for_byte_of_name +
                    written * cost.for_each_field +
                    tenant.placeholders.size() * limits.size() * for_visited_field +
                    tenant.written_keys.size() * limits.size() * for_written_key;
    for (const auto& field : tenant.fields) instructions += for_long_value(limits, field);
  }
  return steps_of(instructions);
}

}  // namespace tempo_admission::policy
