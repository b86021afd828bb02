// The request for a ConfigMap that no API server sent, for asking what its review would find.
#pragma once

#include <string_view>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

// The write that turns `stored` into `written`. It is a creation if `stored` is not present, and a
// deletion if `written` is not. It has no user, and borrows from all three arguments.
[[nodiscard]] AdmissionRequest config_map_request(std::string_view namespace_name,
                                                  const Object& stored, const Object& written);

}  // namespace tempo_admission::kube
