#include "tempo_admission/policy/evidence.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include "policy/model/model.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::policy {
namespace {

enum class Outcome : std::uint8_t {
  counts,      // with the severity of its code
  warns,       // whatever that severity is
  as_loss,     // it is an error if the policy refuses change/loses-traces
  as_unknown,  // it counts only if the policy refuses change/not-known
};

struct EvidenceRow {
  Evidence evidence;
  Outcome lenient, lenient_dry_run, strict, strict_dry_run;
};

constexpr auto evidence_table = [] {
  using enum Outcome;
  // clang-format off
  return std::to_array<EvidenceRow>({
      //                           without strictUpdates   with strictUpdates
      //                           stored      dry run     stored   dry run
      {Evidence::workload,         counts,     warns,      counts,  warns},
      {Evidence::neighbour,        as_unknown, as_unknown, counts,  warns},
      {Evidence::incomplete,       warns,      warns,      counts,  counts},
      {Evidence::unverifiable,     counts,     counts,     as_loss, as_loss},
      {Evidence::unread_neighbour, counts,     counts,     as_loss, counts},
      {Evidence::outage,           counts,     counts,     as_loss, as_loss},
      {Evidence::undo,             warns,      warns,      warns,   warns},
      {Evidence::protects_no_pod,  warns,      warns,      warns,   warns},
  });
  // clang-format on
}();

Outcome outcome_in(const EvidenceRow& row, const Model& model, Write write) {
  if (model.has_strict_updates) return write == Write::stored ? row.strict : row.strict_dry_run;
  return write == Write::stored ? row.lenient : row.lenient_dry_run;
}

Enforcement under_policy(Outcome outcome, const Model& model) {
  const FindingCollector collector(model, {});
  if (outcome == Outcome::as_loss && collector.is_error(code::change_loses_traces))
    return Enforcement::confirm;
  if (outcome == Outcome::as_unknown && !collector.is_error(code::change_not_known))
    return Enforcement::warn;
  return outcome == Outcome::warns ? Enforcement::warn : Enforcement::by_severity;
}

}  // namespace

// Any reason to only warn wins over a reason to confirm.
Enforcement enforcement_of(EvidenceSet evidence, const Model& model, Write write) {
  Enforcement joint = Enforcement::by_severity;
  for (const EvidenceRow& row : evidence_table)
    if (evidence.has(row.evidence))
      joint = std::max(joint, under_policy(outcome_in(row, model, write), model));
  return joint;
}

}  // namespace tempo_admission::policy
