// What `check` reads, in the groups that are judged together.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/input_file.hpp"
#include "app/report/report.hpp"

namespace tempo_admission::app {

struct InputFile {
  std::string name;
  std::optional<std::string> text = {};  // of a pipe, which can only be read once
};
using InputGroup = std::vector<InputFile>;

struct Inputs {
  std::vector<InputGroup> groups;
  std::size_t files = 0;   // in all groups
  bool is_search = false;  // directories or patterns were given
  SkippedFiles skipped;
  std::vector<std::string> failures;  // what could not be found
};

// Finds the files of the command. Manifests are grouped by what they hold, for which up to
// `threads` of them are read at a time; Helm values are one group, and any other file is its own.
[[nodiscard]] Inputs find_inputs(const CheckCommand& command, std::size_t threads);

// Reads the files. Those that cannot be read, and pipes without content, are added to `failures`,
// and hide no others.
[[nodiscard]] std::vector<NamedText> read(const InputGroup& group,
                                          std::vector<std::string>& failures);

}  // namespace tempo_admission::app
