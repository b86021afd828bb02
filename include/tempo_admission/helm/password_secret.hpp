// The Secret in which the chart tempo-tenants keeps the passwords of declared tokens.
#pragma once

#include <string_view>

namespace tempo_admission::helm {

// The default of the chart's `gateway.passwordSecret`.
inline constexpr std::string_view tokens_password_secret = "tempo-gateway-htpasswd";

}  // namespace tempo_admission::helm
