// Rules only report findings. FindingCollector decides the effect of each finding, based on:
//  - the policy's severities, which make each finding code an error or a warning;
//  - the policy's suppressions, which turn a code off, for example for one tenant;
//  - the evidence, which holds the facts that the rule knows about its finding. For example, an
//    error only warns if the stored object already had the same error.
//
// A finding also has a mode. Only an error in enforce mode refuses a write. A problem that stops
// Tempo is always an error, regardless of severities and suppressions. If a suppression lifts an
// error (see `Lift`), it reaches the collector as a warning.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::policy {

// The effect that a finding's evidence has on its severity.
enum class Enforcement : std::uint8_t {
  // The finding has the severity of its code.
  by_severity,
  // The write is risky, so a user must confirm it by adding a suppression to the policy. Until then
  // the finding is an error, unless the policy sets a severity for its code.
  refused_until_confirmed,
  // The finding is a warning, whatever the policy says.
  warn
};

// Controls how a finding is matched against the policy's suppressions.
struct Handling {
  // A suppression can be limited to the path of a field. If this member is set, suppressions are
  // matched against it instead of the finding's path.
  std::string_view path = {};
  // The suppression that confirms this loss of traces as intended, or null. The caller looks it up.
  // No other suppression can turn off a finding about lost traces.
  const Suppression* confirmation = nullptr;
};

// Returns "ingestion.rate_limit_bytes" for the path "shop.ingestion.rate_limit_bytes".
[[nodiscard]] std::string_view path_without_tenant(const Diagnostic& problem);

// A collector adds findings to a result, which is any struct with the members `findings`,
// `suppressed` and `suppressed_count`.
class FindingCollector {
 public:
  // A result lists this many suppressed findings, and only counts the rest.
  static constexpr std::size_t max_listed_suppressed = 100;

  // Borrows `model` and the name of the checked object's namespace. If `now` is nullopt, every
  // suppression with an end date counts as expired. `write` specifies whether the request is a dry
  // run. A dry run has not stored the other objects of the same change, so some findings that
  // depend on those objects only warn.
  FindingCollector(const Model& model, std::optional<std::chrono::sys_seconds> now,
                   std::string_view namespace_name = {}, Write write = Write::stored)
      : model_(model), now_(now), namespace_name_(namespace_name), write_(write) {}

  // Returns a copy of the collector for reviewing a workload or a resource of tempo-operator.
  // `mode` is the policy's mode for such objects: `workloadMode` or `operatorMode`.
  [[nodiscard]] FindingCollector with_workload_mode(Mode mode) const;

  // Returns the finding's mode, such as `warn` or `enforce`, in the review of a workload or
  // operator resource. That review has a mode too, which was passed to with_workload_mode():
  //  - a problem that stops Tempo takes the review's mode;
  //  - a loss of traces keeps its mode, if the review's mode is `warn` or `enforce`;
  //  - any other finding takes the milder of the two modes.
  // In any other review, the finding keeps its mode.
  [[nodiscard]] Mode mode_in_workload_review(const Finding& finding) const;

  // Sets the finding's severity and mode from the policy and the finding's evidence. Also marks the
  // problem as old if the stored object already had it. add() calls this. Call it again after you
  // add evidence to a finding.
  void weigh(Finding& finding) const;

  // Adds the entry to `result.findings`, and returns true. An entry is a Finding, or a struct with
  // a member `finding`. Returns false instead if the policy suppresses the finding.
  template <class Result>
  bool add(typename decltype(Result::findings)::value_type entry, Result& result,
           const Handling& handling = {}) const {
    std::string_view namespace_name = namespace_name_;
    // A result may be about an object in another namespace than the collector's.
    if constexpr (requires { result.namespace_name; }) namespace_name = result.namespace_name;
    Finding& finding = unwrap_finding(entry);
    weigh(finding);
    const Suppression* suppression =
        find_matching_suppression(finding.what, namespace_name, handling);
    if (suppression == nullptr) {
      result.findings.push_back(std::move(entry));
      return true;
    }
    if (result.suppressed.size() < max_listed_suppressed)
      result.suppressed.push_back({std::move(entry), suppression->reason});
    ++result.suppressed_count;
    return false;
  }

  // The functions below predict how add() would treat a finding, without adding it. A caller can
  // use them to stop searching for more findings, or to choose a message.
  [[nodiscard]] Enforcement enforcement_of(EvidenceSet evidence) const;
  [[nodiscard]] Mode mode_of(Mode rule_mode, EvidenceSet evidence) const;
  [[nodiscard]] Severity severity_of(const Diagnostic& problem, EvidenceSet evidence = {}) const;
  [[nodiscard]] bool suppresses(const Diagnostic& problem) const;

  // If a file has very many problems, only the first ones get a Diagnostic. Each of the others is
  // an UnlistedFinding, which has no message but can still refuse the write.
  [[nodiscard]] Severity severity_of(const tempo::UnlistedFinding& problem) const;
  [[nodiscard]] bool suppresses(const tempo::UnlistedFinding& problem,
                                std::string_view tenant) const;

  // Returns whether the code that `info` describes is an error under this policy.
  [[nodiscard]] bool is_error(const FindingInfo& info) const;
  // Returns whether the policy's `severity` setting has an entry for the problem's code.
  [[nodiscard]] bool has_severity_override(const Diagnostic& problem) const;
  // Returns the test by which Tempo's files are read on past the errors that the policy lifts.
  [[nodiscard]] tempo::IsLifted lifts() const;
  // Returns whether the code is an error, and is not suppressed for the tenant's field at `path`.
  [[nodiscard]] bool is_error_for(const FindingInfo& info, std::string_view tenant,
                                  std::string_view path = {}) const;

  // Returns whether `problem` is a warning that only results from a tenant being named `defaults`,
  // such as that this tenant has no rate limit. The caller omits such a warning. A user who writes
  // `defaults:` among the tenants creates that tenant by accident, and gets a separate finding
  // about it.
  [[nodiscard]] bool follows_from_name(const Diagnostic& problem) const;

  // Returns an upper bound on the CPU instructions needed to search the suppressions for one
  // finding. Callers charge this cost to the request's work budget.
  [[nodiscard]] std::uint64_t instructions() const;

 private:
  static Finding& unwrap_finding(Finding& finding) { return finding; }
  static Finding& unwrap_finding(auto& entry) { return entry.finding; }
  [[nodiscard]] const Suppression* find_matching_suppression(const Diagnostic& problem,
                                                             std::string_view namespace_name,
                                                             const Handling& handling) const;

  const Model& model_;
  std::optional<std::chrono::sys_seconds> now_;
  std::string_view namespace_name_;
  Write write_;
  std::optional<Mode> rollout_mode_;
};

}  // namespace tempo_admission::policy
