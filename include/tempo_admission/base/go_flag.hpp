// One command-line argument, as Go's flag package reads it. Knows nothing of which flags exist.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

namespace tempo_admission {

// "target" of "-target=all", "--target=all" and "--target"; empty if it is not a flag.
[[nodiscard]] constexpr std::string_view go_flag_name(std::string_view argument) {
  if (!argument.starts_with('-')) return {};
  argument.remove_prefix(argument.starts_with("--") ? 2 : 1);
  return argument.substr(0, argument.find('='));
}

// What the argument sets the boolean flag `name` to; nullopt if it is not that flag. A flag without
// a value is true.
[[nodiscard]] constexpr std::optional<bool> go_bool_flag(std::string_view argument,
                                                         std::string_view name) {
  constexpr std::array<std::string_view, 6> true_words = {"1", "t", "T", "true", "TRUE", "True"};
  if (go_flag_name(argument) != name) return std::nullopt;
  const auto equals = argument.find('=');
  if (equals == std::string_view::npos) return true;
  const auto value = argument.substr(equals + 1);
  return std::ranges::find(true_words, value) != true_words.end();
}

}  // namespace tempo_admission
