// Checks tenants' fields against the policy's `limits`.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "policy/model/text_rule.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::policy {

// What Tempo does with a field that is 0, or absent and without another default. Source:
// modules/overrides and the places that read it; docs/policy.md has the table.
enum class ZeroMeans : std::uint8_t {
  zero,                  // a number like any other
  nothing,               // every span is refused, and an absent field is 0
  unlimited,             // no limit; the same if absent
  unlimited_if_written,  // no limit; an absent field is not checked
  global                 // the value in Tempo's own configuration; the same if absent
};
[[nodiscard]] ZeroMeans zero_means(std::string_view path);

// True for a field below metrics_generator that is unlimited unless it is set.
[[nodiscard]] bool is_cap_of_generator(std::string_view path);
// True if the entry certainly has no processors. It inherits none.
[[nodiscard]] bool makes_no_metrics(const tempo::Tenant& tenant);

// A zero value with the text that messages show if it was written as null: "null (0s)".
[[nodiscard]] tempo::FieldValue shown_as_null(tempo::FieldValue zero);

// For a file whose tenants may come from the environment: refuses it where the rule limits fields,
// names or the number of tenants.
[[nodiscard]] Diagnostics check_hidden_tenants(const TextRule& rule,
                                               const std::vector<Limit>& limits);

// By the limit's `tenants` and `except`.
[[nodiscard]] bool is_for(const Limit& limit, const tempo::Tenant& tenant);

// True if the limit refuses every value of this field, by `forbidden` or by `allowedFields`.
[[nodiscard]] bool forbids(const Limit& limit, std::string_view path);

// `fields` are those of the tenant.
[[nodiscard]] bool breaks(const Limit& limit, const tempo::Tenant& tenant,
                          const TenantFields& fields);

// Takes one finding; returns false if no more are wanted.
using LimitReport = std::function<bool(Diagnostic)>;

// Judges what Tempo's decoder ends with. Negative numbers are judged as numbers; where Tempo takes
// them for "no limit" they also exceed every maximum. Returns false if `report` wanted no more.
// The caller charges for each finding that it gets. Those that are dropped are charged to `effort`.
bool check_limits(const std::vector<Limit>& limits, const tempo::Tenant& tenant, Effort& effort,
                  const LimitReport& report);

// What check_limits() takes for all of these tenants, without its findings.
[[nodiscard]] std::uint64_t steps_for_limits(const std::vector<Limit>& limits,
                                             std::span<const tempo::Tenant> tenants);

}  // namespace tempo_admission::policy
