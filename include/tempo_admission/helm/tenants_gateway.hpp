// Whether a configuration of nginx has the rules of charts/tempo-tenants/gateway-values.yaml,
// without which a declared token works for every tenant. Pure: any thread may call these.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

enum class Passwords : bool { unknown, declared_tokens };

// A gateway is ours if it has our passwords, or a part of the rules.
[[nodiscard]] bool is_token_gateway(std::string_view nginx_config, Passwords passwords);

// What values of tempo-distributed put into nginx.conf; empty unless they make a gateway of ours.
[[nodiscard]] std::string token_gateway_config(const yaml::Value& values);

[[nodiscard]] bool has_gateway_rules(std::string_view nginx_config);

// For a gateway of ours: that it lacks the rules, or else each line that goes around them, with its
// position in the text.
[[nodiscard]] Diagnostics check_gateway(std::string_view nginx_config);

}  // namespace tempo_admission::helm
