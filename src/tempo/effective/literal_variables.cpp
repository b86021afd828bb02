#include "tempo/effective/literal_variables.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {
namespace {

// Escapes and nested references are not followed.
std::optional<std::string> with_literals(std::string_view text, std::string_view open, char close,
                                         const TempoContainer& process) {
  constexpr std::size_t max_bytes = 512;
  std::string filled;
  for (auto start = text.find('$'); start != text.npos; start = text.find('$')) {
    filled += text.substr(0, start);
    text.remove_prefix(start);
    const auto end = text.find(close);
    if (!text.starts_with(open) || end == text.npos || filled.size() > max_bytes)
      return std::nullopt;
    const std::string_view inside = text.substr(open.size(), end - open.size());
    const auto literal = process.literal_variables.find(inside.substr(0, inside.find(":-")));
    if (literal == process.literal_variables.end() || inside.find('$') != inside.npos)
      return std::nullopt;
    filled += literal->second;
    text.remove_prefix(end + 1);
  }
  return filled.append(text);
}

}  // namespace

std::optional<std::string> expand_argument_variables(std::string_view text,
                                                     const TempoContainer& process) {
  return with_literals(text, "$(", ')', process);
}

std::optional<std::string> expand_config_variables(std::string_view text,
                                                   const TempoContainer& process) {
  auto filled = with_literals(text, "${", '}', process);
  return filled && process.enables("config.expand-env") ? filled : std::nullopt;
}

}  // namespace tempo_admission::tempo
