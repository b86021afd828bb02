// Runs another program, without a shell, and reads its output within a time limit.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

// The inputs of a detached child process, which has no terminal and cannot prompt the user.
struct DetachedOptions {
  std::string program;  // an absolute path
  std::string directory;
  std::vector<std::string> environment;  // "NAME=VALUE"
  std::string input;
};

// A running child process. Unless it is detached, it inherits our environment, standard input and
// standard error, so it can prompt the user and print its own errors. It is killed when this object
// is destroyed, or when the thread that started it ends for any reason.
class ChildProcess {
 public:
  // Starts the program. `args[0]` is looked up in PATH, unless `detached` specifies the program.
  explicit ChildProcess(std::vector<std::string> args,
                        std::optional<DetachedOptions> detached = {});
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  ~ChildProcess();

  // Returns the child's standard output once it has exited with code 0, or has printed the
  // character `until`.
  [[nodiscard]] Result<std::string> read(std::chrono::milliseconds timeout, char until = '\0');
  // Returns whether read() saw the child start and then exit with a non-zero code.
  [[nodiscard]] bool has_failed() const { return has_failed_; }
  // Returns the first 16 KiB that a detached child has written to standard error.
  [[nodiscard]] std::string errors() const;

 private:
  [[nodiscard]] bool set_up_detached_child(const DetachedOptions& detached) const;
  [[nodiscard]] std::optional<Error> reason_to_abort(std::chrono::steady_clock::time_point deadline,
                                                     std::size_t output_bytes) const;

  std::string name_;
  int pid_ = -1;
  int stdout_fd_ = -1;
  int stderr_fd_ = -1;  // an in-memory file that receives a detached child's standard error
  bool has_failed_ = false;
};

}  // namespace tempo_admission::app
