// What `check` reads, in the groups that are judged together.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/input_file.hpp"
#include "tempo_admission/check/plan.hpp"

namespace tempo_admission::app {

struct Inputs {
  check::Plan plan;
  std::size_t files = 0;                   // in all groups
  bool is_search = false;                  // directories or patterns were given
  std::map<std::string, NamedText> piped;  // the texts of pipes, which can only be read once
  std::vector<std::string> failures;       // what could not be found
  // Files with addresses. They count as skipped until one is known to lead to a Tempo.
  std::set<std::string> possible_clients;
  std::set<std::string> possible_policies;  // among the files that a search has found
};

// Finds the files of the command. Unless a flag says what they are, their content and their
// references do, for which up to `threads` of them are read at a time. With a flag, Helm values are
// one group, and any other file is its own. With --render, this runs the tools, and their output is
// read like a file.
[[nodiscard]] Inputs find_inputs(const CheckCommand& command, std::size_t threads);

// Reads what is in a file or came through a pipe; nullopt if it cannot be read.
[[nodiscard]] discovery::ReadFile reader_of(const Inputs& inputs);

// Reads the files. Those that cannot be read, and pipes without content, are added to `failures`,
// and hide no others.
[[nodiscard]] std::vector<NamedText> read(const std::vector<std::string>& files,
                                          const Inputs& inputs, std::vector<std::string>& failures);

}  // namespace tempo_admission::app
