// All that is found in one reading, without a look at any other.
#pragma once

#include <optional>
#include <utility>
#include "check/input/subject.hpp"
#include "check/judge/judged.hpp"
#include "check/judge/object.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Borrows the policy and the options. Not thread-safe.
class ReadingJudge {
 public:
  ReadingJudge(const policy::Policy& policy, const CheckOptions& options, OpenGateways gateways)
      : policy_(policy), options_(options), gateways_(std::move(gateways)) {}

  // nullopt if there is nothing to say about the subject. Error: why it cannot be judged.
  [[nodiscard]] Result<std::optional<Answer>> judge(const Reading& reading, const View& view);

  // The Services and ServiceMonitors that were judged, as they would be stored.
  [[nodiscard]] const RenderedObjects& stored() const { return stored_; }

 private:
  [[nodiscard]] Result<std::optional<Answer>> by_rules(const Reading& reading);
  [[nodiscard]] Result<Answer> by_rules(const Reading& reading, const LooseFile& file);
  void add_refusal_of_webhook(Answer& answer);
  void add_findings_of_gateway(GatewayFindings found, const Reading& reading,
                               std::optional<Answer>& answer) const;
  void add_findings_of_subject(Answer& answer) const;

  const policy::Policy& policy_;
  const CheckOptions& options_;
  OpenGateways gateways_;
  const policy::FindingCollector collector_{policy_.model(), options_.now};
  Asker asker_{policy_, options_};
  RenderedObjects stored_;
};

}  // namespace tempo_admission::check
