// Matches files against the patterns of gitignore(5). It does not know which files Git tracks.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::app {

// Applies the .gitignore files from a file's directory up to the repository root, and the
// repository's .git/info/exclude. Outside a repository, the .gitignore files of all parent
// directories apply. Each is read only once.
class GitIgnore {
 public:
  [[nodiscard]] bool ignores(const std::string& file);

 private:
  struct Pattern {
    std::vector<std::string> names;  // path components; "**" matches any number of them
    bool is_negated = false;
    bool is_for_directories = false;
  };
  static void add_pattern(std::string_view whole_line, std::vector<Pattern>& patterns);
  const std::vector<Pattern>& load_patterns(const std::filesystem::path& directory);

  std::map<std::filesystem::path, std::vector<Pattern>> patterns_;
};

}  // namespace tempo_admission::app
