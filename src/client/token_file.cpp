#include <cerrno>
#include <cstddef>
#include <fstream>
#include <ios>
#include <string>
#include <string_view>
#include <system_error>

#include "client/url.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::client {

Result<std::string> read_token_file(const std::string& file) {
  constexpr std::size_t limit_bytes = 16U << 10;
  std::string text(limit_bytes + 1, '\0');
  std::ifstream stream(file, std::ios::binary);
  stream.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (stream.good()) return failure(file + ": larger than 16 KiB; expected one token");
  if (!stream.eof()) return failure(file + ": " + std::generic_category().message(errno));
  text.resize(static_cast<std::size_t>(stream.gcount()));
  const std::string_view token = without_blanks_around(text);
  if (token.empty()) return failure(file + ": the file is empty; expected one token");
  if (!is_visible_ascii(token))
    return failure(file + ": expected one token, in ASCII and without spaces");
  return std::string(token);
}

}  // namespace tempo_admission::client
