// Which files the patterns of gitignore(5) match. Knows nothing of what Git tracks.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::app {

// Reads each .gitignore once, from a file's directory up to the root of its repository, and that
// repository's .git/info/exclude. Outside of a repository, those of all parents count.
class GitIgnore {
 public:
  [[nodiscard]] bool ignores(const std::string& file);

 private:
  struct Pattern {
    std::vector<std::string> names;  // "**" stands for any number of them
    bool is_negated = false;
    bool is_for_directories = false;
  };
  static void add_pattern(std::string_view whole_line, std::vector<Pattern>& patterns);
  const std::vector<Pattern>& patterns_in(const std::filesystem::path& directory);

  std::map<std::filesystem::path, std::vector<Pattern>> patterns_;
};

}  // namespace tempo_admission::app
