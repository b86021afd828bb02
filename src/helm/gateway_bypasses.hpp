// Finds the nginx directives that bypass the token check from gateway-values.yaml.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::helm {

struct Bypass {
  std::size_t offset = 0;  // the directive's byte offset in the configuration
  Diagnostic finding;      // its position is not set
};

// Returns the directives that let a request bypass the token check. The configuration must contain
// the rules from any version of gateway-values.yaml. tests/e2e/test_provision_gateway.py tests the
// effect of such directives on a real nginx.
[[nodiscard]] std::vector<Bypass> find_gateway_bypasses(std::string_view nginx_config);

}  // namespace tempo_admission::helm
