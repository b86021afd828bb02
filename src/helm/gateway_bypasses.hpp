// Lines in the configuration of a gateway that go around the rules of gateway-values.yaml. Pure.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::helm {

struct Bypass {
  std::size_t offset = 0;  // of the directive in the text
  Diagnostic what;         // without a position
};

// For a configuration that has the rules of any release. What they do to nginx is tested in
// tests/e2e/test_provision_gateway.py.
[[nodiscard]] std::vector<Bypass> find_gateway_bypasses(std::string_view nginx_config);

}  // namespace tempo_admission::helm
