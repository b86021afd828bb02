// Builds a synthetic admission request for a ConfigMap, to find out what a real review would
// report.
#pragma once

#include <string_view>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

// Returns the request that replaces `stored` with `new_object`. It is a CREATE if `stored` is
// absent, and a DELETE if `new_object` is absent. The request has no user, and all three arguments
// must outlive it.
[[nodiscard]] AdmissionRequest config_map_request(std::string_view namespace_name,
                                                  const Object& stored, const Object& new_object);

}  // namespace tempo_admission::kube
