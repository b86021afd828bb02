// The names of the files that references may lead to. A path that leads anywhere else, through
// ".." or a link, finds nothing. Never asks a file system.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::discovery {

// "a/b/" of "a/b/c.yaml"; empty without a directory.
[[nodiscard]] inline std::string_view directory_of(std::string_view file) {
  return file.substr(0, file.rfind('/') + 1);
}

[[nodiscard]] inline std::string_view name_of(std::string_view file) {
  return file.substr(file.rfind('/') + 1);
}

// "a/" of "a/b/", and empty of "a/".
[[nodiscard]] inline std::string_view parent_of(std::string_view directory) {
  return directory_of(directory.substr(0, directory.size() - 1));
}

// Without ".", empty names, and ".." behind a name.
[[nodiscard]] std::string normalize_path(std::string_view path);

class FileNames {
 public:
  // The names must outlive this.
  explicit FileNames(std::vector<std::string_view> files);

  // The file that a path from this directory leads to, as it was given; empty if there is none.
  [[nodiscard]] std::string from(std::string_view directory, std::string_view path) const;
  // The same for a path from the root of the repository that contains the directory. The root is
  // not known: it is the outermost directory from which the path leads to a file.
  [[nodiscard]] std::string resolve_from_root(std::string_view directory,
                                              std::string_view path) const;
  // The files whose names start with this text, such as a directory, sorted.
  [[nodiscard]] std::span<const std::string_view> below(std::string_view start) const;

  // The paths with a hidden file or directory for which from() has found nothing so far.
  [[nodiscard]] const std::set<std::string>& missing_hidden_paths() const {
    return missing_hidden_paths_;
  }

 private:
  mutable std::set<std::string> missing_hidden_paths_;
  std::vector<std::string_view> files_;  // sorted
  std::map<std::string, std::string_view>
      by_normalized_name_;  // those with "./" or "//", by their shortest names
};

}  // namespace tempo_admission::discovery
