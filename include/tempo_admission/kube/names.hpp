// Validates object names as the API server does.
#pragma once

#include <string_view>

namespace tempo_admission::kube {

// Every valid name of a ConfigMap or a namespace is a DNS subdomain.
[[nodiscard]] bool is_dns_subdomain(std::string_view text);

}  // namespace tempo_admission::kube
