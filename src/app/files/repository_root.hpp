// Where a repository ends, for whoever reads a file that another file names.
#pragma once

#include <filesystem>
#include <optional>

namespace tempo_admission::app {

// Compares the names only.
[[nodiscard]] bool is_within(const std::filesystem::path& path,
                             const std::filesystem::path& directory);

// The nearest directory with .git, from this absolute one upwards.
[[nodiscard]] std::optional<std::filesystem::path> find_git_root(std::filesystem::path directory);

// Whether it is a regular file below `root`, also after links are followed. .git is not part of the
// repository's files, and may hold the token of a CI job. `root` is absolute and has no links.
[[nodiscard]] bool is_file_in_repository(const std::filesystem::path& file,
                                         const std::filesystem::path& root);

}  // namespace tempo_admission::app
