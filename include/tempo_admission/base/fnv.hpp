// FNV-1a, a non-cryptographic string hash that gives the same result on every machine.
#pragma once

#include <concepts>
#include <cstdint>

namespace tempo_admission {

// `Hash` is std::uint32_t or std::uint64_t, and `text` is any range of characters.
template <std::unsigned_integral Hash>
[[nodiscard]] constexpr Hash fnv1a(auto&& text) {
  constexpr bool is_64_bit = std::same_as<Hash, std::uint64_t>;
  constexpr auto prime = static_cast<Hash>(is_64_bit ? 1'099'511'628'211U : 16'777'619U);
  auto hash = static_cast<Hash>(is_64_bit ? 14'695'981'039'346'656'037U : 2'166'136'261U);
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * prime;
  return hash;
}

}  // namespace tempo_admission
