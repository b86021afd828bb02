#include "tempo/strict/types/go_texts.hpp"

#include <algorithm>
#include <string>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/ip_address.hpp"

namespace tempo_admission::tempo {
namespace {

using UrlFault = std::optional<std::string_view>;

enum class UrlPart : unsigned char { host, zone, other };

int hex_value(char digit) {
  return is_digit(digit) ? digit - '0' : to_lower(digit) - 'a' + 10;
}

// The byte of "%41" at the start of `text`.
char escaped_byte(std::string_view text) {
  return static_cast<char>(hex_value(text[1]) * 16 + hex_value(text[2]));
}

// What a host may hold unescaped, of ASCII.
bool may_be_in_host(char c) {
  constexpr std::string_view others = "-_.~!$&'()*+,;=:[]<>\"";
  return is_letter_or_digit(c) || others.find(c) != std::string_view::npos;
}

bool is_ascii(char c) {
  return static_cast<unsigned char>(c) < 0x80;
}

// "%41" at the start of `text`, as `part` takes it.
bool is_good_escape(std::string_view text, UrlPart part) {
  if (text.size() < 3 || !is_hex_digit(text[1]) || !is_hex_digit(text[2])) return false;
  const char byte = escaped_byte(text);
  if (byte == '%' || part == UrlPart::other) return true;
  return part == UrlPart::host ? !is_ascii(byte) : byte == ' ' || may_be_in_host(byte);
}

UrlFault escape_fault(std::string_view text, UrlPart part) {
  for (; !text.empty(); text.remove_prefix(text.front() == '%' ? 3 : 1)) {
    const char c = text.front();
    if (c == '%' && !is_good_escape(text, part)) return "an invalid %-escape";
    if (c != '%' && part != UrlPart::other && is_ascii(c) && !may_be_in_host(c))
      return "a character that is not valid in a host name";
  }
  return std::nullopt;
}

// The text with its escapes replaced. They must be good ones.
std::string unescaped(std::string_view text) {
  std::string plain;
  for (; !text.empty(); text.remove_prefix(text.front() == '%' ? 3 : 1))
    plain += text.front() == '%' ? escaped_byte(text) : text.front();
  return plain;
}

// Empty, or ":" and digits; ":" alone is one.
bool is_optional_port(std::string_view text) {
  if (text.empty()) return true;
  return text.front() == ':' && text.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

// "[fe80::1%25eth0]:80", from the bracket on.
UrlFault ip_literal_fault(std::string_view host) {
  const auto end = host.rfind(']');
  if (end == std::string_view::npos) return "a '[' without ']' in the host";
  if (!is_optional_port(host.substr(end + 1))) return "an invalid port";
  const auto name = host.substr(1, end - 1);
  const auto zone = std::min(name.find("%25"), name.size());
  if (const auto fault = escape_fault(name.substr(0, zone), UrlPart::host)) return fault;
  if (const auto fault = escape_fault(name.substr(zone), UrlPart::zone)) return fault;
  if (!is_ipv6(unescaped(name))) return "an invalid IPv6 address";
  return std::nullopt;
}

UrlFault host_fault(std::string_view scheme, std::string_view host) {
  const auto bracket = host.rfind('[');
  if (bracket == 0) return ip_literal_fault(host);
  if (bracket != std::string_view::npos) return "a '[' within the host";
  // Only in http and https the first colon starts the port: other URLs list hosts.
  const bool strict = scheme == "http" || scheme == "https";
  const auto colon = strict ? host.find(':') : host.rfind(':');
  if (colon != std::string_view::npos && !is_optional_port(host.substr(colon)))
    return "an invalid port";
  return escape_fault(host, UrlPart::host);
}

bool may_be_in_user_info(char c) {
  constexpr std::string_view others = "-._:~!$&'()*+,;=%@";
  return is_letter_or_digit(c) || others.find(c) != std::string_view::npos;
}

UrlFault authority_fault(std::string_view scheme, std::string_view authority) {
  const auto at = authority.rfind('@');
  if (at == std::string_view::npos) return host_fault(scheme, authority);
  if (const auto fault = host_fault(scheme, authority.substr(at + 1))) return fault;
  const auto user = authority.substr(0, at);
  if (!std::all_of(user.begin(), user.end(), may_be_in_user_info))
    return "a character that is not valid in a user name or password";
  return escape_fault(user, UrlPart::other);
}

// Empty if the text has none.
std::string_view scheme_of(std::string_view text) {
  const auto scheme = take_while(
      text, [](char c) { return is_letter_or_digit(c) || c == '+' || c == '-' || c == '.'; });
  return text.starts_with(':') && !scheme.empty() && is_letter(scheme.front()) ? scheme : "";
}

bool is_control(char c) {
  return (is_ascii(c) && c < ' ') || c == 0x7F;
}

UrlFault fault_before_fragment(std::string_view text) {
  if (std::any_of(text.begin(), text.end(), is_control)) return "a control character";
  if (text.starts_with(':')) return "a ':' without a scheme such as http before it";
  const auto scheme = lower_case(scheme_of(text));
  auto rest = text.substr(0, text.find('?')).substr(scheme.empty() ? 0 : scheme.size() + 1);
  if (!rest.starts_with('/') && !scheme.empty()) return std::nullopt;
  if (rest.substr(0, rest.find('/')).find(':') != std::string_view::npos)
    return "a ':' before the first '/', but no scheme such as http://";
  if (rest.starts_with("//") && (!scheme.empty() || !rest.starts_with("///"))) {
    rest.remove_prefix(2);
    const auto authority = rest.substr(0, rest.find('/'));
    if (const auto fault = authority_fault(scheme, authority)) return fault;
    rest.remove_prefix(authority.size());
  }
  return escape_fault(rest, UrlPart::other);
}

}  // namespace

std::optional<std::string_view> url_fault(std::string_view text) {
  const auto hash = std::min(text.find('#'), text.size());
  if (const auto fault = fault_before_fragment(text.substr(0, hash))) return fault;
  return escape_fault(text.substr(hash), UrlPart::other);
}

bool is_empty_url(std::string_view text) {
  if (text.ends_with('#')) text.remove_suffix(1);
  return text.empty() || text == "//";
}

}  // namespace tempo_admission::tempo
