#include "helm/own_config.hpp"

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "helm/chart_config.hpp"
#include "helm/template_reads.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/helm/text_search.hpp"

namespace tempo_admission::helm {
namespace {

bool has_external_config(const ChartValues& values) {
  return values.release->name != "tempo" && values.hold({"useExternalConfig"});
}

bool is_part_of_key(char c) {
  return is_letter_or_digit(c) || c == '_';
}

// Returns the offset at which the line reads exactly the value at `source`, or npos.
std::size_t find_read_of(std::string_view source, std::string_view line) {
  const std::string read = ".Values." + std::string(source);
  for (auto at = line.find(read); at != std::string_view::npos; at = line.find(read, at + 1)) {
    const std::string_view rest = line.substr(at + read.size());
    if (rest.empty() || !(is_part_of_key(rest.front()) || rest.front() == '.'))
      return line.substr(0, at).find("/*") == std::string_view::npos ? at : std::string_view::npos;
  }
  return std::string_view::npos;
}

// Returns the last key in the line before any template action, or "" if there is none.
std::string_view last_key_in(std::string_view line) {
  line = line.substr(0, line.find('#'));
  const auto action = line.rfind("{{");
  const auto colon = line.substr(0, action).rfind(':');
  if (colon == std::string_view::npos) return {};
  std::size_t start = colon;
  while (start > 0 && is_part_of_key(line[start - 1])) --start;
  return line.substr(start, colon - start);
}

bool opens_block(std::string_view line) {
  const auto last = line.find_last_not_of(" \r");
  return last != std::string_view::npos && line[last] == ':';
}

// Returns the key that gets the value which lines[index] reads at `offset`. That is the key on the
// same line, the next key for a `with` action, or else the key of the nearest block above.
std::string_view key_for_read(std::span<const std::string_view> lines, std::size_t index,
                              std::size_t offset) {
  const std::string_view before = lines[index].substr(0, offset);
  if (const auto key = last_key_in(before); !key.empty()) return key;
  if (has_any_word(before, {"with "}) && index + 1 < lines.size() &&
      !last_key_in(lines[index + 1]).empty())
    return last_key_in(lines[index + 1]);
  const auto above = lines.first(index) | std::views::reverse;
  const auto block = std::ranges::find_if(above, opens_block);
  return block == above.end() ? std::string_view() : last_key_in(*block);
}

}  // namespace

bool replaces_chart_config(const ChartValues& values) {
  return has_external_config(values) || !string_of(find_member(*values.users, "config")).empty();
}

bool may_reach_config(const ChartValues& values, std::string_view source) {
  return !replaces_chart_config(values) || is_read_by_template(*values.users, source);
}

bool own_config_prints_as_yaml(const ChartValues& values, std::string_view source) {
  if (has_external_config(values)) return false;
  const auto lines = split(string_of(find_member(*values.users, "config")), '\n');
  return std::ranges::any_of(lines, [&](std::string_view line) {
    return find_read_of(source, line) != std::string_view::npos && has_any_word(line, {"toYaml"});
  });
}

bool template_writes_field(std::string_view config, std::string_view source,
                           std::string_view field) {
  const std::vector<std::string_view> lines = split(config, '\n');
  const std::string_view key = field.substr(field.rfind('.') + 1);
  for (std::size_t index = 0; index < lines.size(); ++index) {
    const std::size_t offset = find_read_of(source, lines[index]);
    if (offset == std::string_view::npos || has_any_word(lines[index].substr(0, offset), {"if "}))
      continue;
    if (key_for_read(lines, index, offset) == key) return true;
  }
  return false;
}

}  // namespace tempo_admission::helm
