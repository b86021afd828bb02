// Whether the API server can verify the webhook with the CAs that are registered for it.
#pragma once

#include <chrono>
#include <string>

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::app {

// Returns, for example, "the caBundle of the webhook 'NAME' is empty", for the first such webhook
// of a configuration. The result is empty if the bundles show no fault; one may still be another
// CA's.
[[nodiscard]] std::string find_ca_bundle_problem(const kube::Object& configuration,
                                                 std::chrono::sys_seconds now);

}  // namespace tempo_admission::app
