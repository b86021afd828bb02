// The request that an API server would send for a subject.
#pragma once

#include <cstddef>
#include <string>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::check {

// The name of the request's object, or its generateName.
[[nodiscard]] std::string name_of(const kube::AdmissionRequest& request);

// Not thread-safe.
class RequestReader {
 public:
  // Both requests borrow the arguments, and are valid until the next one is read. `json` is the
  // creation's object, perhaps patched. Error: why the server would not answer 200.
  [[nodiscard]] Result<kube::AdmissionRequest> read(const Creation& creation,
                                                    const std::string& json);
  [[nodiscard]] Result<kube::AdmissionRequest> read_review(const std::string& json);
  // For a subject that is a creation or a review.
  [[nodiscard]] Result<kube::AdmissionRequest> read(const Subject& subject);

 private:
  // An object may be nested as deep as it may be inside a review, two levels down.
  static constexpr std::size_t review_nesting_depth = 2;

  kube::JsonReader reviews_;
  kube::JsonReader objects_{{.max_depth = kube::JsonLimits{}.max_depth - review_nesting_depth}};
};

}  // namespace tempo_admission::check
