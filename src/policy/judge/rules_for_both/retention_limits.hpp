// Holds the retention that takes effect against a limit of the policy. Knows nothing of objects.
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
  Diagnostic what;
  std::string_view tenant;      // "*" for all that have no block of their own
  bool is_old = false;          // the stored object gives them the same retention
  bool is_advice = false;       // nothing shows that a tenant gets such a retention
  std::string_view field = {};  // of tempo.yaml, if the retention is from there or from its flag
};

// Takes one finding; returns false if no more are wanted.
using RetentionReport = std::function<bool(RetentionFinding)>;

// A glob such as "archive-*" can match a tenant without an entry, so it binds the default
// retention. Where no default could meet it together with the other limits, it gives way: this
// sets its `is_for_listed_tenants`.
[[nodiscard]] std::vector<Limit> with_a_possible_default(std::vector<Limit> limits);

// Reports what belongs to `file`: to tempo.yaml the retention of tenants without a block, and to
// the overrides all others. `stored` is null if nothing is old.
void check_retention(const Limit& limit, TextFormat file, const tempo::Retentions& retentions,
                     const tempo::Retentions* stored, const RetentionReport& report);

// The two files of one Tempo, before and after a write.
struct RetentionChange {
  const tempo::Retentions* before;  // null for a creation
  const tempo::Retentions& after;
  std::optional<TextFormat> fetched;  // the file of the other ConfigMap, which must not be quoted
};

// Reports the tenants that take their retention from tempo.yaml, and those that lose their entry.
// No review of one file alone shows what they end up with.
void check_inherited_retention(const Limit& limit, const RetentionChange& change,
                               const RetentionReport& report);

inline constexpr std::string_view checking_retention = "checking the retention";

// Pays for matching each name twice, and for a finding about each tenant that the limit is for.
[[nodiscard]] bool pay_for_limit(const Limit& limit, const tempo::Retentions& retentions,
                                 const Model& model, Effort& effort);

}  // namespace tempo_admission::policy
