#include "client/url.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string_view>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/ip_address.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::client {
namespace {

bool is_port(std::string_view text) {
  std::uint16_t port = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), port);
  return parsed.ptr == text.data() + text.size() && port > 0;
}

Result<Url> parse_host_and_port(Url url) {
  std::string_view host = url.authority;
  if (const auto colon = host.rfind(':'); colon != std::string_view::npos && !host.ends_with(']')) {
    url.port = host.substr(colon + 1);
    host = host.substr(0, colon);
  }
  const bool has_brackets = host.starts_with('[') && host.ends_with(']');
  url.host = has_brackets ? host.substr(1, host.size() - 2) : host;
  const bool is_host_name = !host.empty() && std::ranges::all_of(host, is_url_unreserved_char);
  if (has_brackets ? !is_ipv6(url.host) : !is_host_name)
    return failure("the URL has no valid host");
  if (!is_port(url.port)) return failure("the URL's port must be a number from 1 to 65535");
  return url;
}

}  // namespace

bool is_url_unreserved_char(char c) {
  return is_letter_or_digit(c) || c == '-' || c == '.' || c == '_' || c == '~';
}

bool is_visible_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

Result<Url> parse_url(std::string_view text) {
  Url url;
  url.uses_tls = text.starts_with("https://");
  if (!url.uses_tls && !text.starts_with("http://"))
    return failure("the URL must start with https://");
  if (!is_visible_ascii(text) || text.find_first_of("@?#") != std::string_view::npos)
    return failure("the URL must not have credentials, a query, a fragment or spaces");
  text.remove_prefix(text.find('/') + 2);
  url.authority = text.substr(0, text.find('/'));
  url.prefix = without_blanks_behind(text.substr(url.authority.size()), "/");
  url.port = url.uses_tls ? "443" : "80";
  return parse_host_and_port(std::move(url));
}

}  // namespace tempo_admission::client
