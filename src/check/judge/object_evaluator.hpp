// Asks decide(), the function that the server calls, about one input.
#pragma once

#include <optional>
#include <string_view>
#include "check/input/request_reader.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {

// Borrows the policy and the options. Not thread-safe. Its errors say why the server would not
// answer 200.
class ObjectEvaluator {
 public:
  ObjectEvaluator(const policy::Policy& policy, const CheckOptions& options)
      : policy_(policy), options_(options) {}

  // As an API server does: mutate, apply the patch, validate. nullopt if no rule selects the
  // object. A Service or ServiceMonitor is added to `stored` as it would be stored.
  [[nodiscard]] Result<std::optional<InputResult>> evaluate_object(const CheckInput& input,
                                                                   RenderedObjects& stored);

  // About the ConfigMap that would hold the input's file, with this text, for this setup.
  [[nodiscard]] Result<InputResult> evaluate_file(const CheckInput& input, std::string_view text,
                                                  const policy::Setup& setup);

  // The result for an object that no rule selects; nullopt if a search has no use for it.
  [[nodiscard]] std::optional<InputResult> result_without_rules(const CheckInput& input);

 private:
  [[nodiscard]] bool is_rendered_copy(const CheckInput& input,
                                      const kube::AdmissionRequest& request) const;
  void evaluate(const CheckInput& input, const policy::Question& question,
                std::optional<InputResult>& checked);

  const policy::Policy& policy_;
  const CheckOptions& options_;
  RequestReader reader_;
};

}  // namespace tempo_admission::check
