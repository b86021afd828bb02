// Checks how long each tenant's traces are kept against a limit of the policy, such as "at most 30
// days". A tenant's retention is set by its entry in the overrides file, or is inherited from the
// entry "*" or from tempo.yaml. These functions know nothing of Kubernetes objects.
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

// Describes how one tenant's retention breaks a limit.
struct RetentionFinding {
  Diagnostic diagnostic;
  std::string_view tenant = {};     // "*" means all tenants without an entry.
  bool is_old = false;              // The violation was already there before the write.
  bool is_closer_to_limit = false;  // The entry broke the same bound before, and by more.
  bool is_advice = false;           // The violation is only possible, because a file is unknown.
  // This is the path of the field in tempo.yaml, or is empty if an entry sets the retention.
  std::string_view field = {};
};

// Takes one finding; returns false if no more are wanted.
using RetentionReporter = std::function<bool(RetentionFinding)>;

// Returns the limits, narrowed so that one default retention can meet them. All tenants without an
// entry share that default, and it cannot be both "at least 365d" for "archive-*" and "at most 30d"
// for the rest. In such a conflict, the limit for "archive-*" applies only to tenants that have an
// entry.
[[nodiscard]] std::vector<Limit> resolve_conflicts_over_default_retention(
    std::vector<Limit> limits);

// Checks either tempo.yaml or the overrides file, as `file` says. The other file may be unknown.
// - For tempo.yaml, this checks the default retention.
// - For the overrides file, this checks the entries, and the tenants that the limit lists.
// `stored` has the retentions before the write, or is null.
void check_retention(const Limit& limit, TextFormat file, const tempo::Retentions& retentions,
                     const tempo::Retentions* stored, const RetentionReporter& report);

// Holds the retentions of one Tempo installation before and after a write.
struct RetentionChange {
  const tempo::Retentions* before;  // It is null for a creation.
  const tempo::Retentions& after;
  // The file, if any, that is not part of the write, but was fetched from another ConfigMap. The
  // requesting user may have no right to read it, so findings must not quote it.
  std::optional<TextFormat> fetched;
};

// Complements check_retention() when both files are known. It checks the retention that each tenant
// inherits from tempo.yaml, including a tenant whose entry the write removes. The two functions may
// report the same violation, so the caller must drop duplicates.
void check_inherited_retention(const Limit& limit, const RetentionChange& change,
                               const RetentionReporter& report);

// Describes the activity in the error that is reported if the budget runs out.
inline constexpr std::string_view retention_check_activity = "checking the retention";

// Charges the budget for one call of check_retention() or check_inherited_retention() with this
// limit. Returns false if the budget does not suffice.
[[nodiscard]] bool charge_for_retention_check(const Limit& limit,
                                              const tempo::Retentions& retentions,
                                              const Model& model, Effort& budget);

}  // namespace tempo_admission::policy
