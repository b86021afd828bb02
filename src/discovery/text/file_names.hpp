// The set of file names to which references can resolve. A path that leads outside this set,
// through ".." or a symlink, resolves to nothing. The file system is never accessed.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::discovery {

// Returns "a/b/" for "a/b/c.yaml", and an empty string for a file without a directory.
[[nodiscard]] inline std::string_view directory_of(std::string_view file) {
  return file.substr(0, file.rfind('/') + 1);
}

[[nodiscard]] inline std::string_view name_of(std::string_view file) {
  return file.substr(file.rfind('/') + 1);
}

// Returns "a/" for "a/b/", and an empty string for "a/".
[[nodiscard]] inline std::string_view parent_of(std::string_view directory) {
  return directory_of(directory.substr(0, directory.size() - 1));
}

// Removes "." and empty components, and resolves each ".." that follows a name.
[[nodiscard]] std::string normalize_path(std::string_view path);

class FileNames {
 public:
  // The strings in `files` must outlive this object.
  explicit FileNames(std::vector<std::string_view> files);

  // Resolves `path` relative to `directory`. Returns the file's name as it was passed to the
  // constructor, or an empty string if there is no such file.
  [[nodiscard]] std::string resolve(std::string_view directory, std::string_view path) const;
  // Like resolve(), for a path relative to the root of the repository that contains `directory`.
  // The root is unknown, so this uses the outermost parent directory from which the path resolves.
  [[nodiscard]] std::string resolve_from_root(std::string_view directory,
                                              std::string_view path) const;
  // Returns the files whose names start with `prefix`, such as a directory, in sorted order.
  [[nodiscard]] std::span<const std::string_view> files_with_prefix(std::string_view prefix) const;

  // Returns the hidden paths, such as "a/.env", that resolve() was asked for but did not find.
  [[nodiscard]] const std::set<std::string>& missing_hidden_paths() const {
    return missing_hidden_paths_;
  }

 private:
  mutable std::set<std::string> missing_hidden_paths_;
  std::vector<std::string_view> files_;  // sorted
  // Only the files whose names are not normalized, because they contain "./" or "//".
  std::map<std::string, std::string_view> by_normalized_name_;
};

}  // namespace tempo_admission::discovery
