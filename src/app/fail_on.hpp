// What makes `check` and `scan` exit with 1. Knows nothing of the words of --fail-on.
#pragma once

#include <cstdint>
#include <initializer_list>

namespace tempo_admission::app {

// not_judged: something looks like Tempo's and is not judged. loss: a change loses traces, or may.
enum class FailCause : std::uint8_t { error, warning, not_judged, loss };

// A set of causes. Nothing fails under the empty one.
class FailOn {
 public:
  constexpr FailOn() = default;
  constexpr FailOn(std::initializer_list<FailCause> causes) {
    for (const FailCause cause : causes) bits_ |= bit_of(cause);
  }

  constexpr void add(FailOn others) { bits_ |= others.bits_; }
  [[nodiscard]] constexpr bool has(FailCause cause) const { return (bits_ & bit_of(cause)) != 0; }
  [[nodiscard]] constexpr bool is_never() const { return bits_ == 0; }

  friend bool operator==(const FailOn&, const FailOn&) = default;

 private:
  static constexpr unsigned bit_of(FailCause cause) { return 1U << static_cast<unsigned>(cause); }

  unsigned bits_ = 0;
};

}  // namespace tempo_admission::app
