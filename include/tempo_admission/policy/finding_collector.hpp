// Every finding gets into a result through FindingCollector. Only this class applies the policy's
// severities and suppressions, and weighs evidence: what a rule knows about its finding, such as
// that the fault is old or uncertain.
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

namespace tempo_admission::policy {

// The enforcement says what evidence does to the severity of a finding.
enum class Enforcement : std::uint8_t {
  by_severity,  // The severity of its code counts.
  confirm,      // It is an error, as lost traces are, unless the policy gives its code a severity.
  warn          // It is a warning, whatever the policy says.
};

// A Handling says how a finding is matched with the policy's suppressions.
struct Handling {
  std::string_view path = {};  // If this is set, it is matched instead of the finding's own path.
  // A finding about lost traces is suppressed only by this entry, which says that the loss is
  // intended. The rule that made the finding has looked the entry up.
  const Suppression* confirmation = nullptr;
};

// A collector adds findings to a result. It borrows the policy's model and the namespace's name. A
// result has `findings`, `suppressed` and `suppressed_count`, as a Decision does.
class FindingCollector {
 public:
  // A result lists this many suppressed findings, and only counts the rest.
  static constexpr std::size_t max_listed_suppressed = 100;

  // If `now` is nullopt, every suppression with an end date counts as expired.
  FindingCollector(const Model& model, std::optional<std::chrono::sys_seconds> now,
                   std::string_view namespace_name = {}, Write write = Write::stored)
      : model_(model), now_(now), namespace_name_(namespace_name), write_(write) {}

  // Returns the collector for a workload or a resource of the operator, whose mode is
  // `workloadMode` or `operatorMode`.
  [[nodiscard]] FindingCollector for_rollout(Mode mode) const;

  // Returns the finding's mode, adjusted to the mode that was given to for_rollout(), if any.
  [[nodiscard]] Mode mode_in_rollout(const Finding& finding) const;

  // Sets the finding's severity and mode from its evidence, and marks whether it counts as old.
  // add() calls this. Call it again after you add evidence to a finding.
  void weigh(Finding& finding) const;

  // Adds a Finding, or an entry with a member `finding`. Returns false if it is suppressed or
  // dropped instead. If the result has a `namespace_name`, that replaces the collector's.
  template <class Result>
  bool add(typename decltype(Result::findings)::value_type entry, Result& result,
           const Handling& handling = {}) const {
    std::string_view namespace_name = namespace_name_;
    if constexpr (requires { result.namespace_name; }) namespace_name = result.namespace_name;
    Finding& finding = finding_in(entry);
    if (drops(finding.evidence)) return false;
    weigh(finding);
    const Suppression* suppression = suppression_of(finding.what, namespace_name, handling);
    if (suppression == nullptr) {
      result.findings.push_back(std::move(entry));
      return true;
    }
    if (result.suppressed.size() < max_listed_suppressed)
      result.suppressed.push_back({std::move(entry), suppression->reason});
    ++result.suppressed_count;
    return false;
  }

  // These functions predict what add() would do, so that a caller can limit its search or choose
  // its words first. The policy can neither lower nor suppress a finding that stops Tempo.
  [[nodiscard]] Enforcement enforcement_of(EvidenceSet evidence) const;
  [[nodiscard]] Mode mode_of(Mode rule_mode, EvidenceSet evidence) const;
  [[nodiscard]] Severity severity_of(const Diagnostic& problem, EvidenceSet evidence = {}) const;
  [[nodiscard]] Severity severity_of(const tempo::UnlistedFinding& problem) const;
  [[nodiscard]] bool is_error(const FindingInfo& info) const;
  [[nodiscard]] bool suppresses(const Diagnostic& problem) const;
  [[nodiscard]] bool suppresses(const tempo::UnlistedFinding& problem,
                                std::string_view tenant) const;

  // Returns false if a severity or a suppression waives this code for the tenant's field.
  [[nodiscard]] bool is_error_for(const FindingInfo& info, std::string_view tenant,
                                  std::string_view path = {}) const;

  // Returns true for a needless warning about the spans of a tenant named `defaults`. That is
  // probably no tenant at all, and another finding says so. If the policy suppresses that other
  // finding, the tenant is real and the result is false.
  [[nodiscard]] bool follows_from_name(const Diagnostic& problem) const;

  // Returns at most how many CPU instructions it takes to look for the suppression of one finding.
  [[nodiscard]] std::uint64_t instructions() const;

 private:
  static Finding& finding_in(Finding& finding) { return finding; }
  static Finding& finding_in(auto& entry) { return entry.finding; }
  [[nodiscard]] bool drops(EvidenceSet evidence) const;
  [[nodiscard]] const Suppression* suppression_of(const Diagnostic& problem,
                                                  std::string_view namespace_name,
                                                  const Handling& handling) const;

  const Model& model_;
  std::optional<std::chrono::sys_seconds> now_;
  std::string_view namespace_name_;
  Write write_;
  std::optional<Mode> rollout_mode_;
};

}  // namespace tempo_admission::policy
