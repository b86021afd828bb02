// Checks that an nginx configuration has the rules from charts/tempo-tenants/gateway-values.yaml.
// Without them, a declared token works for every tenant. These functions are thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

enum class Passwords : bool { unknown, declared_tokens };

// Returns whether this nginx gateway is meant to authenticate the tokens of declared tenants. That
// is assumed if it uses the Secret with their passwords, or if its configuration contains some of
// the rules from gateway-values.yaml.
[[nodiscard]] bool is_token_gateway(std::string_view nginx_config, Passwords passwords);

// Returns the nginx.conf that these tempo-distributed values produce. Returns "" if the gateway is
// disabled, or does not authenticate the tokens of declared tenants.
[[nodiscard]] std::string token_gateway_config(const yaml::Value& values);

[[nodiscard]] bool has_gateway_rules(std::string_view nginx_config);

// Checks a gateway that authenticates the tokens of declared tenants. Reports if the rules from
// gateway-values.yaml are missing. Otherwise reports each directive that bypasses those rules, with
// its position in `nginx_config`.
[[nodiscard]] Diagnostics check_gateway(std::string_view nginx_config);

}  // namespace tempo_admission::helm
