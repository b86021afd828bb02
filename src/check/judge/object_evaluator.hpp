// Evaluates one input with decide(), the same function that the webhook calls.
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

// `policy` and `options` must outlive the evaluator. Not thread-safe. A returned error explains why
// the webhook would not answer with HTTP 200.
class ObjectEvaluator {
 public:
  ObjectEvaluator(const policy::Policy& policy, const CheckOptions& options)
      : policy_(policy), options_(options) {}

  // Evaluates an object as an API server does: it mutates, applies the patch, and validates.
  // Returns nullopt if no rule selects the object. A Service or ServiceMonitor is added to `stored`
  // with the patch applied.
  [[nodiscard]] Result<std::optional<InputResult>> evaluate_object(const CheckInput& input,
                                                                   RenderedObjects& stored);

  // Wraps `text`, the contents of a plain file, in a placeholder ConfigMap, and evaluates that
  // ConfigMap for the Tempo that `setup` describes.
  [[nodiscard]] Result<InputResult> evaluate_file(const CheckInput& input, std::string_view text,
                                                  const policy::Setup& setup);

  // Returns an empty result for an object that no rule selects. Returns nullopt if the object
  // cannot be read, or if a search found it and it seems unrelated to Tempo.
  [[nodiscard]] std::optional<InputResult> make_result_for_unselected_object(
      const CheckInput& input);

 private:
  [[nodiscard]] bool is_copy_of_another_config_map(const CheckInput& input,
                                                   const kube::AdmissionRequest& request) const;
  void evaluate(const CheckInput& input, const policy::Question& question,
                std::optional<InputResult>& input_result);

  const policy::Policy& policy_;
  const CheckOptions& options_;
  RequestReader reader_;
};

}  // namespace tempo_admission::check
