// Which files a command reads: those that it names, and those in its directories and patterns.
// Knows nothing of what they hold.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::app {

struct FoundFile {
  std::string name;             // "-": standard input
  bool is_named = false;        // on the command line, so it has to be what was asked for
  std::uint32_t root_size = 0;  // of the directory that was searched, at the start of the name

  [[nodiscard]] std::string_view path() const { return std::string_view(name).substr(root_size); }
  friend bool operator==(const FoundFile&, const FoundFile&) = default;
};

struct FoundFiles {
  std::vector<FoundFile> files;     // in the order given, each once; those of one search by name
  std::vector<std::string> others;  // in the directories; only a reference makes them count
  std::vector<FoundFile> hidden;    // in hidden folders that may deploy something, by name
  std::map<std::string, std::uint32_t> directories;  // that were searched, with their root_size
  check::SkippedFiles skipped;
  std::vector<std::string> failures;  // "WHAT: why nothing was found"
};

// What an argument may be besides a file. patterns: nobody means all files of a directory, and
// reading it is an error. nothing: where the order of the files matters.
enum class Searched : std::uint8_t { nothing, patterns, directories };

// A directory is searched to any depth for .yaml, .yml, .json, templates and files that may run
// Helm. Left out are symbolic links, and what is hidden; the files of CI are among the `others`.
// A pattern, where no file has
// that name, has *, ? and [...] within a name, and ** for any directories but links and what is
// hidden. An `excluded` pattern matches the name of a file or of a directory above it. With a
// slash, it matches their path instead, from the current or the searched directory.
[[nodiscard]] FoundFiles find_files(const std::vector<std::string>& arguments, Searched searched,
                                    const std::vector<std::string>& excluded = {});

// The hidden file of this name, if it is a regular file below a searched directory, is not
// excluded, and neither a link nor .git is on the way. `name` has no "." or ".." after a name.
[[nodiscard]] std::optional<FoundFile> find_hidden(const std::string& name, const FoundFiles& found,
                                                   const std::vector<std::string>& excluded);

// Whether a search examines the files with such a name.
[[nodiscard]] bool has_searched_ending(std::string_view name);

}  // namespace tempo_admission::app
