#include "tempo/effective/literal_variables.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {
namespace {

// Replaces each variable between `open` and `close` with its literal value from the pod spec.
// Returns nullopt if a variable has no such value, or if a reference is escaped or nested.
std::optional<std::string> expand_literal_variables(std::string_view text, std::string_view open,
                                                    char close, const TempoContainer& process) {
  constexpr std::size_t max_bytes = 512;
  std::string expanded;
  for (auto start = text.find('$'); start != text.npos; start = text.find('$')) {
    expanded += text.substr(0, start);
    text.remove_prefix(start);
    const auto end = text.find(close);
    if (!text.starts_with(open) || end == text.npos || expanded.size() > max_bytes)
      return std::nullopt;
    const std::string_view reference = text.substr(open.size(), end - open.size());
    const auto literal = process.literal_variables.find(reference.substr(0, reference.find(":-")));
    if (literal == process.literal_variables.end() || reference.find('$') != reference.npos)
      return std::nullopt;
    expanded += literal->second;
    text.remove_prefix(end + 1);
  }
  return expanded.append(text);
}

}  // namespace

std::optional<std::string> expand_argument_variables(std::string_view text,
                                                     const TempoContainer& process) {
  return expand_literal_variables(text, "$(", ')', process);
}

std::optional<std::string> expand_config_variables(std::string_view text,
                                                   const TempoContainer& process) {
  auto expanded = expand_literal_variables(text, "${", '}', process);
  return expanded && process.enables("config.expand-env") ? expanded : std::nullopt;
}

}  // namespace tempo_admission::tempo
