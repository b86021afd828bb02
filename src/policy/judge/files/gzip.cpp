#include "tempo_admission/policy/gzip.hpp"

#include <zlib.h>

#include <array>
#include <limits>
#include <memory>

namespace tempo_admission::policy {
namespace {

constexpr int gzip_only = 16 + MAX_WBITS;

// Instructions, measured with callgrind, rounded up: for a block, which may describe codes for
// every byte and then use none of them, and for a byte that comes out.
constexpr std::uint64_t for_block = 10'000;
constexpr std::uint64_t for_packed_byte = 40;

}  // namespace

Result<std::string, GzipFault> gunzip(std::string_view packed, std::size_t max_bytes,
                                      Effort& effort) {
  constexpr std::string_view doing = "unpacking it";
  if (packed.size() > std::numeric_limits<uInt>::max()) return tl::unexpected(GzipFault::too_large);
  z_stream stream{};
  // zlib promises not to write through next_in.
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(packed.data()));
  stream.avail_in = static_cast<uInt>(packed.size());
  if (inflateInit2(&stream, gzip_only) != Z_OK) return tl::unexpected(GzipFault::not_gzip);
  const std::unique_ptr<z_stream, decltype(&inflateEnd)> owner(&stream, &inflateEnd);
  std::string text;
  while (effort.spend(steps_of(for_block), doing)) {
    std::array<char, 16384> piece;
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = piece.size();
    const int state = inflate(&stream, Z_BLOCK);
    if (state != Z_OK && state != Z_STREAM_END) return tl::unexpected(GzipFault::not_gzip);
    const auto unpacked = piece.size() - stream.avail_out;
    if (!effort.spend(steps_of(unpacked * for_packed_byte), doing)) break;
    text.append(piece.data(), unpacked);
    if (text.size() > max_bytes) return tl::unexpected(GzipFault::too_large);
    if (state != Z_STREAM_END) continue;
    if (stream.avail_in == 0) return text;
    if (inflateReset(&stream) != Z_OK) return tl::unexpected(GzipFault::not_gzip);
  }
  return tl::unexpected(GzipFault::too_costly);
}

}  // namespace tempo_admission::policy
