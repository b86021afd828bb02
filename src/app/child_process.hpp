// Runs another program, without a shell, and reads its output within a time limit.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

// The child shares our environment, standard input and standard error, so it can ask the user and
// report its own errors. It is killed when this object or its thread ends, however that happens.
class ChildProcess {
 public:
  explicit ChildProcess(std::vector<std::string> words);  // the first is looked up in PATH
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  ~ChildProcess();

  // Returns the standard output once the child has exited with 0, or has printed `until`.
  [[nodiscard]] Result<std::string> read(std::chrono::milliseconds limit, char until = '\0');

 private:
  std::string name_;
  int id_ = -1;
  int output_ = -1;
};

}  // namespace tempo_admission::app
