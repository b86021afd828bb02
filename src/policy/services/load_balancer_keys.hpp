// Recognizes the annotations from which a controller configures a Service's load balancer.
#pragma once

#include <string_view>

namespace tempo_admission::policy {

// Returns whether the key has the prefix of a cloud provider or of a bare-metal load balancer.
// Adding or removing such an annotation can replace a load balancer, or make it public.
[[nodiscard]] bool is_load_balancer_key(std::string_view key);

}  // namespace tempo_admission::policy
