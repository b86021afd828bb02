// Runs the rules that need only one input.
#pragma once

#include <optional>
#include <utility>
#include "check/input/subject.hpp"
#include "check/judge/object_evaluator.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// `policy` and `options` must outlive the checker. Not thread-safe.
class InputChecker {
 public:
  InputChecker(const policy::Policy& policy, const CheckOptions& options,
               GatewayIsolationChecker gateways)
      : policy_(policy), options_(options), gateways_(std::move(gateways)) {}

  // Checks one input. Returns nullopt if there is nothing to report about it, and an error if it
  // cannot be checked.
  [[nodiscard]] Result<std::optional<InputResult>> judge(const CheckInput& input,
                                                         const InputGroup& group);

  // Returns the Services and ServiceMonitors checked so far, with the webhook's patches applied.
  [[nodiscard]] const RenderedObjects& stored() const { return stored_; }

 private:
  [[nodiscard]] Result<std::optional<InputResult>> collect_findings(const CheckInput& input,
                                                                    const InputGroup& group);
  [[nodiscard]] Result<std::optional<InputResult>> apply_rules(const CheckInput& input);
  [[nodiscard]] Result<InputResult> apply_rules(const CheckInput& input, const LooseFile& file);
  void report_webhook_refusal(InputResult& input_result);
  void report_retention_ignored_by_tempo_2(InputResult& input_result) const;
  void add_gateway_findings(GatewayFindings gateway_findings, const CheckInput& input,
                            std::optional<InputResult>& input_result) const;
  void add_helm_and_api_server_findings(InputResult& input_result) const;

  const policy::Policy& policy_;
  const CheckOptions& options_;
  GatewayIsolationChecker gateways_;
  const policy::FindingCollector collector_{policy_.model(), options_.now};
  ObjectEvaluator evaluator_{policy_, options_};
  RenderedObjects stored_;
};

}  // namespace tempo_admission::check
