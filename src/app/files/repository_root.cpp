#include "app/files/repository_root.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>

namespace tempo_admission::app {

namespace fs = std::filesystem;

bool is_within(const fs::path& path, const fs::path& directory) {
  return std::ranges::mismatch(directory, path).in1 == directory.end();
}

std::optional<fs::path> find_git_root(fs::path directory) {
  std::error_code ignored;
  for (; !fs::exists(fs::symlink_status(directory / ".git", ignored));
       directory = directory.parent_path())
    if (!directory.has_relative_path()) return std::nullopt;
  return directory;
}

bool is_file_in_repository(const fs::path& file, const fs::path& root) {
  std::error_code error;
  const fs::path real = fs::canonical(file, error);
  return !error && is_within(real, root) && fs::is_regular_file(real, error) &&
         std::ranges::count(real.lexically_relative(root), fs::path(".git")) == 0;
}

}  // namespace tempo_admission::app
