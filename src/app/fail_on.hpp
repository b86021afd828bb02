// The conditions that make `check` and `scan` exit with code 1, and their names in flags and
// settings files.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <vector>

namespace tempo_admission::app {

// `outage`: a warning that Tempo is certain to fail. `not_judged`: an input seems to belong to
// Tempo but was not checked. `loss`: a change loses traces, or may lose them. A certain loss is an
// error too, unless the policy lowers its severity.
enum class FailCause : std::uint8_t { error, outage, warning, not_judged, loss };

// A set of failure causes. With the empty set, the command never fails on findings.
class FailOn {
 public:
  constexpr FailOn() = default;
  constexpr FailOn(std::initializer_list<FailCause> causes) {
    for (const FailCause cause : causes) bits_ |= bit_of(cause);
  }

  constexpr void add(FailOn others) { bits_ |= others.bits_; }
  [[nodiscard]] constexpr bool has(FailCause cause) const { return (bits_ & bit_of(cause)) != 0; }
  [[nodiscard]] constexpr bool contains_all(FailOn others) const {
    return (others.bits_ & ~bits_) == 0;
  }
  [[nodiscard]] constexpr bool is_never() const { return bits_ == 0; }

  friend bool operator==(const FailOn&, const FailOn&) = default;

 private:
  static constexpr unsigned bit_of(FailCause cause) { return 1U << static_cast<unsigned>(cause); }

  unsigned bits_ = 0;
};

inline constexpr FailOn default_fail_on = {FailCause::error, FailCause::outage};

struct FailOnChoice {
  std::string_view word;
  FailOn causes;
};

// Only `error` and `never` are weaker than the default.
inline constexpr std::array fail_on_words = {
    FailOnChoice{"error", {FailCause::error}},
    FailOnChoice{"outage", default_fail_on},
    FailOnChoice{"warning", {FailCause::error, FailCause::outage, FailCause::warning}},
    FailOnChoice{"not-judged", {FailCause::error, FailCause::outage, FailCause::not_judged}},
    FailOnChoice{"loss", {FailCause::error, FailCause::outage, FailCause::loss}},
    FailOnChoice{"never", FailOn()},
};

[[nodiscard]] inline std::vector<std::string_view> fail_on_names() {
  std::vector<std::string_view> names;
  for (const FailOnChoice& row : fail_on_words) names.push_back(row.word);
  return names;
}

[[nodiscard]] constexpr std::optional<FailOn> parse_fail_on_word(std::string_view word) {
  for (const FailOnChoice& row : fail_on_words)
    if (row.word == word) return row.causes;
  return std::nullopt;
}

}  // namespace tempo_admission::app
