// Runs another program, without a shell, and reads its output within a time limit.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

// All that a child gets which has no terminal and asks nobody.
struct DetachedOptions {
  std::string program;  // an absolute path
  std::string directory;
  std::vector<std::string> environment;  // "NAME=VALUE"
  std::string input;
};

// Unless it is detached, the child shares our environment, standard input and standard error, so it
// can ask the user and report its own errors. It is killed when this object or its thread ends,
// however that happens.
class ChildProcess {
 public:
  // The first word is looked up in PATH.
  explicit ChildProcess(std::vector<std::string> words,
                        std::optional<DetachedOptions> detached = {});
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  ~ChildProcess();

  // Returns the standard output once the child has exited with 0, or has printed `until`.
  [[nodiscard]] Result<std::string> read(std::chrono::milliseconds limit, char until = '\0');
  // Whether read() has seen the child run and exit with another code than 0.
  [[nodiscard]] bool has_failed() const { return has_failed_; }
  // The start of what a detached child has written to standard error.
  [[nodiscard]] std::string errors() const;

 private:
  [[nodiscard]] bool detach(const DetachedOptions& detached) const;
  [[nodiscard]] std::optional<Error> reason_to_abort(std::chrono::steady_clock::time_point deadline,
                                                     std::size_t output_bytes) const;

  std::string name_;
  int id_ = -1;
  int output_ = -1;
  int errors_ = -1;  // a file in memory
  bool has_failed_ = false;
};

}  // namespace tempo_admission::app
