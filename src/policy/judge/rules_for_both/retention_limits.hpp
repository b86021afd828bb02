// Checks the retention that takes effect against a limit of the policy, and knows nothing of
// Kubernetes objects. A block is here a tenant's entry in the overrides file.
#pragma once

#include <functional>
#include <optional>
#include <string_view>
#include <vector>
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/retentions.hpp"

namespace tempo_admission::policy {

struct RetentionFinding {
  Diagnostic diagnostic;
  std::string_view tenant = {};  // "*" stands for all tenants without a block of their own.
  bool is_old = false;           // The stored object gives the tenant the same retention.
  bool is_advice = false;        // Nothing shows that a tenant really gets such a retention.
  // This is the path in tempo.yaml, if the retention comes from that field or from its flag.
  std::string_view field = {};
};

// Takes one finding; returns false if no more are wanted.
using RetentionReport = std::function<bool(RetentionFinding)>;

// Returns the limits, narrowed so that one default retention can meet them. A limit for "archive-*"
// normally applies to the default too, because such a tenant may have no entry. If it contradicts
// another limit, it gets `is_for_listed_tenants`, and no longer applies to the default.
[[nodiscard]] std::vector<Limit> with_a_possible_default(std::vector<Limit> limits);

// Reports the violations for which `file` is responsible: tempo.yaml for tenants without a block,
// and the overrides for all others. `stored` has the retentions before the write, or is null.
void check_retention(const Limit& limit, TextFormat file, const tempo::Retentions& retentions,
                     const tempo::Retentions* stored, const RetentionReport& report);

// Holds the retentions of one Tempo before and after a write.
struct RetentionChange {
  const tempo::Retentions* before;  // It is null for a creation.
  const tempo::Retentions& after;
  std::optional<TextFormat> fetched;  // This file is in another ConfigMap, and must not be quoted.
};

// Reports the tenants that take their retention from tempo.yaml, and those that lose their entry.
// No review of one file alone shows what they end up with.
void check_inherited_retention(const Limit& limit, const RetentionChange& change,
                               const RetentionReport& report);

inline constexpr std::string_view checking_retention = "checking the retention";

// Spends from `effort`, the budget of work, what it costs to match each name twice and to report
// each tenant that the limit is for. Returns false if the budget does not suffice.
[[nodiscard]] bool pay_for_limit(const Limit& limit, const tempo::Retentions& retentions,
                                 const Model& model, Effort& effort);

}  // namespace tempo_admission::policy
