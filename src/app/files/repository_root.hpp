// Finds the boundary of a repository, so that a path read from a file cannot lead outside it.
#pragma once

#include <filesystem>
#include <optional>

namespace tempo_admission::app {

// Compares the paths lexically, without accessing the file system.
[[nodiscard]] bool is_within(const std::filesystem::path& path,
                             const std::filesystem::path& directory);

// Returns the nearest directory at or above `directory` that contains .git, or nullopt if there is
// none. `directory` must be absolute.
[[nodiscard]] std::optional<std::filesystem::path> find_git_root(std::filesystem::path directory);

// Returns whether `file`, with symlinks resolved, is a regular file below `root`. Files in .git are
// excluded, because they may hold a CI job's token. `root` must be absolute and free of symlinks.
[[nodiscard]] bool is_file_in_repository(const std::filesystem::path& file,
                                         const std::filesystem::path& root);

}  // namespace tempo_admission::app
