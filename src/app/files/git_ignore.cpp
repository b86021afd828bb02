#include "app/files/git_ignore.hpp"

#include <fnmatch.h>

#include <cstddef>
#include <filesystem>
#include <ranges>

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <tuple>
#include <utility>
#include <vector>
#include "app/input_file.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::app {
namespace {

using Names = std::span<const std::string>;

// Matches a path against a glob pattern, component by component. On a mismatch, it is enough to
// backtrack to the most recent "**" and let that wildcard consume one more component.
bool matches_path_components(Names pattern, Names names) {
  std::optional<std::pair<Names, Names>> retry;
  while (!names.empty()) {
    if (!pattern.empty() && pattern.front() == "**") {
      pattern = pattern.subspan(1);
      retry = {pattern, names.subspan(1)};
    } else if (!pattern.empty() && ::fnmatch(pattern[0].c_str(), names[0].c_str(), 0) == 0) {
      pattern = pattern.subspan(1);
      names = names.subspan(1);
    } else if (retry) {
      std::tie(pattern, names) = *retry;
      if (!names.empty()) retry->second = names.subspan(1);
    } else {
      return false;
    }
  }
  return pattern.empty();  // a trailing "**" must match at least one component
}

}  // namespace

void GitIgnore::add_pattern(std::string_view whole_line, std::vector<Pattern>& patterns) {
  auto line = without_blanks_behind(whole_line, " ");
  if (line.ends_with('\\')) line = whole_line.substr(0, line.size() + 1);
  if (line.find_first_not_of("!/") == std::string_view::npos || line.starts_with('#')) return;
  Pattern& pattern = patterns.emplace_back(Pattern{{}, line.starts_with('!'), line.ends_with('/')});
  if (pattern.is_negated) line.remove_prefix(1);
  if (pattern.is_for_directories) line.remove_suffix(1);
  if (line.find('/') == std::string_view::npos) pattern.names.emplace_back("**");
  if (line.starts_with('/')) line.remove_prefix(1);
  for (const auto part : std::views::split(line, '/'))
    pattern.names.emplace_back(part.begin(), part.end());
}

const std::vector<GitIgnore::Pattern>& GitIgnore::load_patterns(
    const std::filesystem::path& directory) {
  const auto [entry, is_new] = patterns_.try_emplace(directory);
  if (!is_new) return entry->second;
  for (const char* name : {".git/info/exclude", ".gitignore"}) {
    const auto text =
        read_input(directory / name, input_limit_bytes, FileKind::regular).value_or("");
    std::string_view rest = text;
    if (rest.starts_with(byte_order_mark)) rest.remove_prefix(byte_order_mark.size());
    while (!rest.empty()) add_pattern(without_blanks_behind(take_line(rest), "\r"), entry->second);
  }
  return entry->second;
}

bool GitIgnore::ignores(const std::string& file) {
  std::error_code error;
  auto directory = std::filesystem::canonical(file, error);
  std::vector<std::string> names;
  std::vector<const std::vector<Pattern>*> patterns;  // patterns[i] is from the parent of names[i]
  while (directory.has_relative_path() && !std::filesystem::exists(directory / ".git", error)) {
    names.insert(names.begin(), directory.filename());
    directory = directory.parent_path();
    patterns.insert(patterns.begin(), &load_patterns(directory));
  }
  // The last matching pattern wins, and a file inside an ignored directory cannot be re-included.
  for (std::size_t last = 0; last < names.size(); ++last) {
    bool is_ignored = false;
    for (std::size_t first = 0; first <= last; ++first)
      for (const Pattern& pattern : *patterns[first])
        if ((!pattern.is_for_directories || last + 1 < names.size()) &&
            matches_path_components(pattern.names, Names(names).subspan(first, last + 1 - first)))
          is_ignored = !pattern.is_negated;
    if (is_ignored) return true;
  }
  return false;
}

}  // namespace tempo_admission::app
