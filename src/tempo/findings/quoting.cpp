#include "tempo/findings/quoting.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::size_t max_shown_bytes = 64;

}  // namespace

std::string quoted_excerpt(std::string_view text) {
  const bool is_truncated = text.size() > max_shown_bytes;
  std::string clean(text.substr(0, max_shown_bytes));
  std::replace_if(
      clean.begin(), clean.end(), [](unsigned char c) { return c < 0x20 || c == 0x7f; }, ' ');
  // Drops a code point that was cut in half.
  while (is_truncated && !clean.empty() &&
         (static_cast<unsigned char>(clean.back()) & 0xC0U) == 0x80U)
    clean.pop_back();
  if (is_truncated && !clean.empty() && (static_cast<unsigned char>(clean.back()) & 0x80U) != 0)
    clean.pop_back();
  return in_fitting_quotes(clean + (is_truncated ? "..." : ""));
}

bool is_quoted_in_full(std::string_view text) {
  return text.size() <= max_shown_bytes && quoted_excerpt(text) == in_quotes(text);
}

std::string quoted_or_redacted(std::string_view text) {
  const auto prefix = text.substr(0, max_shown_bytes);
  const bool is_secret = looks_like_secret(text) || without_credentials(prefix) != prefix;
  return is_secret ? "<redacted>" : quoted_excerpt(text);
}

}  // namespace tempo_admission::tempo
