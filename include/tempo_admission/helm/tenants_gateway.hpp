// Whether a configuration of nginx has the rules of charts/tempo-tenants/gateway-values.yaml,
// without which a declared token works for every tenant. Pure: any thread may call these.
#pragma once

#include <optional>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::helm {

enum class Passwords : bool { unknown, of_tokens };

// nullopt if the gateway has the rules, or is not ours: it is ours if it has our passwords, or a
// part of the rules. The finding has no position.
[[nodiscard]] std::optional<Diagnostic> check_gateway(std::string_view nginx_config,
                                                      Passwords passwords);

}  // namespace tempo_admission::helm
