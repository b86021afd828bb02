#include "tempo_admission/base/ip_address.hpp"

#include <arpa/inet.h>
#include <string>
#include <string_view>

namespace tempo_admission {
namespace {

bool is_address_of(int family, std::string_view text) {
  if (text.size() >= INET6_ADDRSTRLEN || text.find('\0') != std::string_view::npos) return false;
  in6_addr address{};
  return inet_pton(family, std::string(text).c_str(), &address) == 1;
}

}  // namespace

bool is_ipv4(std::string_view text) {
  return is_address_of(AF_INET, text);
}

bool is_ipv6(std::string_view text) {
  const auto percent = text.find('%');
  const bool has_empty_zone = percent != std::string_view::npos && percent + 1 == text.size();
  return !has_empty_zone && is_address_of(AF_INET6, text.substr(0, percent));
}

}  // namespace tempo_admission
