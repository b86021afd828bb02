// Checks that an nginx configuration has the rules from charts/tempo-tenants/gateway-values.yaml.
// Without them, a declared token works for every tenant. These functions are thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

enum class Passwords : bool { unknown, declared_tokens };

// Returns whether the gateway authenticates declared tokens: it uses their password Secret, or
// contains some of the rules.
[[nodiscard]] bool is_token_gateway(std::string_view nginx_config, Passwords passwords);

// Returns the nginx.conf content that tempo-distributed values produce, or "" unless they enable a
// token gateway.
[[nodiscard]] std::string token_gateway_config(const yaml::Value& values);

[[nodiscard]] bool has_gateway_rules(std::string_view nginx_config);

// Checks a token gateway. Reports that the rules are missing, or else each directive that bypasses
// them, with its position in `nginx_config`.
[[nodiscard]] Diagnostics check_gateway(std::string_view nginx_config);

}  // namespace tempo_admission::helm
