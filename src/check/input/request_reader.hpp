// Builds the admission request that an API server would send for a `Subject`.
#pragma once

#include <cstddef>
#include <string>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::check {

// Returns the name of the request's object, or its generateName if it has no name.
[[nodiscard]] std::string name_of(const kube::AdmissionRequest& request);

// Not thread-safe.
class RequestReader {
 public:
  // Builds the request that creates an object. `json` is the object of `creation`, possibly
  // patched. A returned error explains why the webhook would not answer with HTTP 200. With all of
  // these methods, the request points into the arguments, and is valid until the next call.
  [[nodiscard]] Result<kube::AdmissionRequest> read(const Creation& creation,
                                                    const std::string& json);
  [[nodiscard]] Result<kube::AdmissionRequest> read_admission_review(const std::string& json);
  // `subject` must be a `Creation` or an AdmissionReview.
  [[nodiscard]] Result<kube::AdmissionRequest> read(const Subject& subject);

 private:
  // In an AdmissionReview, the object is two levels deep, which counts toward the depth limit.
  static constexpr std::size_t review_nesting_depth = 2;

  kube::JsonReader reviews_;
  kube::JsonReader objects_{{.max_depth = kube::JsonLimits{}.max_depth - review_nesting_depth}};
};

}  // namespace tempo_admission::check
