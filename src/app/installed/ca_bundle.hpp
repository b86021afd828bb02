// Checks whether the API server can verify the webhook with the registered caBundle.
#pragma once

#include <chrono>
#include <string>

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::app {

// Describes the first unusable caBundle in a webhook configuration, for example "the caBundle of
// the webhook 'NAME' is empty". Returns "" if there is none. A bundle from the wrong CA is not
// detected.
[[nodiscard]] std::string find_ca_bundle_problem(const kube::Object& configuration,
                                                 std::chrono::sys_seconds now);

}  // namespace tempo_admission::app
