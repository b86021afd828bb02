// Which files a command reads: those that it names, and those in its directories and patterns.
// Knows nothing of what they hold.
#pragma once

#include <cstdint>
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
  check::SkippedFiles skipped;
  std::vector<std::string> failures;  // "WHAT: why nothing was found"
};

// What an argument may be besides a file. patterns: nobody means all files of a directory, and
// reading it is an error. nothing: where the order of the files matters.
enum class Searched : std::uint8_t { nothing, patterns, directories };

// A directory is searched to any depth for .yaml, .yml, .json, templates and files that may run
// Helm. Left out are hidden files and directories, and symbolic links. A pattern, where no file has
// that name, has *, ? and [...] within a name, and ** for any directories but links and what is
// hidden. An `excluded` pattern matches the name of a file or of a directory above it. With a
// slash, it matches their path instead, from the current or the searched directory.
[[nodiscard]] FoundFiles find_files(const std::vector<std::string>& arguments, Searched searched,
                                    const std::vector<std::string>& excluded = {});

}  // namespace tempo_admission::app
