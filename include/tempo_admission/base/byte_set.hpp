// A set of bytes with constant-time lookup, for loops in which std::string::find() is too slow.
#pragma once

#include <array>
#include <string_view>

namespace tempo_admission {

class ByteSet {
 public:
  constexpr ByteSet() = default;
  constexpr explicit ByteSet(std::string_view bytes) {
    for (const char byte : bytes) add(byte);
  }

  constexpr void add(char byte) { is_member_[static_cast<unsigned char>(byte)] = true; }

  [[nodiscard]] constexpr bool contains(char byte) const {
    return is_member_[static_cast<unsigned char>(byte)];
  }

 private:
  std::array<bool, 256> is_member_{};
};

}  // namespace tempo_admission
