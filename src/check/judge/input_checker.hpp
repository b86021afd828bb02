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

// Borrows the policy and the options. Not thread-safe.
class InputChecker {
 public:
  InputChecker(const policy::Policy& policy, const CheckOptions& options, OpenGateways gateways)
      : policy_(policy), options_(options), gateways_(std::move(gateways)) {}

  // nullopt if there is nothing to say about the subject. Error: why it cannot be judged.
  [[nodiscard]] Result<std::optional<InputResult>> judge(const CheckInput& input,
                                                         const InputGroup& group);

  // The Services and ServiceMonitors that were judged, as they would be stored.
  [[nodiscard]] const RenderedObjects& stored() const { return stored_; }

 private:
  [[nodiscard]] Result<std::optional<InputResult>> apply_rules(const CheckInput& input);
  [[nodiscard]] Result<InputResult> apply_rules(const CheckInput& input, const LooseFile& file);
  void report_webhook_refusal(InputResult& checked);
  void report_unread_retention(InputResult& checked) const;
  void add_gateway_findings(GatewayFindings found, const CheckInput& input,
                            std::optional<InputResult>& checked) const;
  void add_subject_findings(InputResult& checked) const;

  const policy::Policy& policy_;
  const CheckOptions& options_;
  OpenGateways gateways_;
  const policy::FindingCollector collector_{policy_.model(), options_.now};
  ObjectEvaluator evaluator_{policy_, options_};
  RenderedObjects stored_;
};

}  // namespace tempo_admission::check
