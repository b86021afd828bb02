// Parses the URL of a server into its parts.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::client {

struct Url {
  bool uses_tls = true;
  std::string authority;  // HOST[:PORT] as in the URL, for the Host header and for messages.
  std::string host;       // An IPv6 address is stored without brackets.
  std::string port;
  std::string prefix;  // The URL's path without a trailing slash. It may be empty.
};

// Parses an http:// or https:// URL. Errors never quote the URL, which may contain a password.
[[nodiscard]] Result<Url> parse_url(std::string_view text);

// True for the characters that need no escape anywhere in a URL (RFC 3986).
[[nodiscard]] bool is_url_unreserved_char(char c);

// True if the string has only printable ASCII characters and no space.
[[nodiscard]] bool is_visible_ascii(std::string_view text);

}  // namespace tempo_admission::client
