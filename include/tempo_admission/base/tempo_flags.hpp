// Parses a command line as Tempo does. Sources: Go's flag package, and loadConfig in
// cmd/tempo/main.go.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission {

// Returns "target" for "-target=all", "--target=all" and "--target"; empty if it is not a flag.
[[nodiscard]] constexpr std::string_view go_flag_name(std::string_view argument) {
  if (!argument.starts_with('-')) return {};
  argument.remove_prefix(argument.starts_with("--") ? 2 : 1);
  return argument.substr(0, argument.find('='));
}

// The types of Go's flag package. A flag that takes text, or has its own parser, is `unchecked`.
enum class FlagType : std::uint8_t {
  unchecked,
  boolean,
  integer,
  unsigned_integer,
  real,
  duration,
  unknown  // No known release of Tempo has the flag.
};

[[nodiscard]] FlagType type_of_flag(std::string_view name);

// One flag on a command line. Its string views point into that command line.
struct PassedFlag {
  enum class ValueFrom : std::uint8_t { own_argument, next_argument, bare_switch, nowhere };
  enum class Parsing : std::uint8_t {
    parsed,
    presumed,         // It follows a variable or a wrapper program, so Tempo may not see it.
    taken_as_value,   // The preceding flag lacks a value, and consumes this flag instead.
    after_stray_word  // Go stops at the first word that is neither a flag nor a flag's value.
  };

  std::string_view name;
  std::string_view value = {};
  ValueFrom value_from = ValueFrom::own_argument;
  Parsing parsing = Parsing::parsed;
  std::string_view stray_word = {};  // the non-flag word right after this flag, if Go stops there

  [[nodiscard]] bool takes_effect() const;
  // Returns whether a boolean flag is on: it is a plain -NAME, or -NAME=VALUE with a value that Go
  // reads as true.
  [[nodiscard]] bool is_on() const;
};

// Returns every argument that looks like a flag, in order. The first word may be the program.
[[nodiscard]] std::vector<PassedFlag> parse_tempo_flags(std::span<const std::string> words);

}  // namespace tempo_admission
