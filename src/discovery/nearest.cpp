#include "tempo_admission/discovery/nearest.hpp"

#include <algorithm>

#include "discovery/file_names.hpp"
#include "discovery/trees.hpp"

namespace tempo_admission::discovery {
namespace {

std::vector<std::string_view> directories_of(std::string_view file) {
  auto names = split(directory_of(file), '/');
  std::erase(names, ".");
  return names;
}

}  // namespace

std::size_t closeness(std::string_view a, std::string_view b) {
  constexpr std::ptrdiff_t for_one_above = 1000;  // paths have fewer parts
  const auto first = directories_of(a);
  const auto second = directories_of(b);
  const auto [rest, other] = std::ranges::mismatch(first, second);
  const auto shared = std::count_if(rest, first.end(), [&, from = other](std::string_view name) {
    return std::find(from, second.end(), name) != second.end();
  });
  return static_cast<std::size_t>((rest - first.begin()) * for_one_above +
                                  (first == second ? for_one_above / 2 : shared));
}

bool are_on_one_path(std::string_view a, std::string_view b) {
  const auto first = directories_of(a);
  const auto second = directories_of(b);
  const auto [rest, other] = std::ranges::mismatch(first, second);
  return rest == first.end() || other == second.end();
}

}  // namespace tempo_admission::discovery
