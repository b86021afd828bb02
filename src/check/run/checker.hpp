// Judges subjects with the function that the server calls, decide(): mutate, apply the patch,
// validate. Knows nothing of files or formats.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "check/input/subject.hpp"
#include "check/run/open_gateways.hpp"
#include "check/run/readings.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/tempo_flags.hpp"

namespace tempo_admission::check {

struct Checked {
  // nullopt if no rule selects the object, and an API server would take it.
  std::optional<CheckResult> result;
  std::vector<NotJudgedObject> not_judged;
  // A Service or ServiceMonitor as it would be stored, with the patch; else empty.
  std::string monitoring_object;
};

// Owns its policy and JSON readers. Not thread-safe.
class Checker {
 public:
  explicit Checker(policy::Policy policy, CheckOptions options = {})
      : policy_(std::move(policy)), options_(std::move(options)), readings_(options_) {}

  [[nodiscard]] const policy::Policy& policy_in_use() const { return policy_; }

  // As TempoFlags::max_findings, for further checks.
  void set_max_findings(std::size_t count) { options_.tempo.max_findings = count; }

  [[nodiscard]] const Readings& readings() const { return readings_; }

  // Notes a workload that mounts the declared tokens, for ConfigMaps that are checked afterwards.
  void note_gateway(const Subject& subject) { gateways_.add(subject); }

  // Error: why the server would not answer 200. `file` maps positions in the subject to the file.
  [[nodiscard]] Result<Checked> check(const Subject& subject, const LineIndex& file);

 private:
  // An object may be nested as deep as it may be inside a review, two levels down.
  static constexpr std::size_t levels_of_review = 2;

  // The request, valid until the next one is read.
  Result<kube::AdmissionRequest> read(const Subject& subject, const std::string& json);
  Result<void> judge_phases(const Subject& subject, const LineIndex& file, Checked& checked);
  void judge(kube::Phase phase, const kube::AdmissionRequest& request, const Subject& subject,
             const LineIndex& file, Checked& checked);
  // The result of an object that nobody judged.
  [[nodiscard]] std::optional<CheckResult> describe(const Subject& subject);
  void judge_for(const Reading& reading, kube::Phase phase, const kube::AdmissionRequest& request,
                 const Subject& subject, const LineIndex& file, std::optional<CheckResult>& result);
  void add_texts(Reading reading, const kube::AdmissionRequest& request, const Subject& subject);
  void judge_as_webhook(Reading blind, const kube::AdmissionRequest& request,
                        const Subject& subject, const LineIndex& file, CheckResult& result);
  [[nodiscard]] std::vector<Reading> readings_of(const kube::AdmissionRequest& request,
                                                 const Subject& subject) const;
  [[nodiscard]] const policy::Policy& policy_with(const policy::TempoFlags& flags);

  policy::Policy policy_;
  CheckOptions options_;
  Readings readings_;
  OpenGateways gateways_;
  std::deque<std::pair<policy::TempoFlags, policy::Policy>> policies_;  // made so far
  kube::JsonReader review_reader_;
  kube::JsonReader object_reader_{{.max_depth = kube::JsonLimits{}.max_depth - levels_of_review}};
};

}  // namespace tempo_admission::check
