#include "app/child_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdio>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/signals.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

namespace {

constexpr int exit_not_started = 127;
constexpr std::size_t output_limit_bytes = 64U << 20U;

std::vector<char*> to_c_string_array(std::vector<std::string>& strings) {
  std::vector<char*> pointers(strings.size() + 1);
  for (std::size_t i = 0; i < strings.size(); ++i) pointers[i] = strings[i].data();
  return pointers;
}

// Appends the bytes that are available on `descriptor` to `text`. Returns false at end of stream.
bool read_chunk(int descriptor, std::string& text) {
  std::array<char, 4096> chunk{};
  const ssize_t size = ::read(descriptor, chunk.data(), chunk.size());
  if (size > 0) text.append(chunk.data(), static_cast<std::size_t>(size));
  return size > 0;
}

}  // namespace

// Detaches the child from the terminal, and sets its directory, standard input and standard error.
// This runs between fork and exec, so it only makes system calls. Standard input is an in-memory
// file, so that the input is never written to disk.
bool ChildProcess::set_up_detached_child(const DetachedOptions& detached) const {
  const int input = ::memfd_create("input", MFD_CLOEXEC);
  const auto size = static_cast<ssize_t>(detached.input.size());
  return ::setsid() >= 0 && ::chdir(detached.directory.c_str()) == 0 &&
         ::pwrite(input, detached.input.data(), detached.input.size(), 0) == size &&
         ::dup2(input, STDIN_FILENO) >= 0 && ::dup2(stderr_fd_, STDERR_FILENO) >= 0;
}

ChildProcess::ChildProcess(std::vector<std::string> args, std::optional<DetachedOptions> detached)
    : name_(args.at(0)), stderr_fd_(detached ? ::memfd_create("errors", MFD_CLOEXEC) : -1) {
  const auto argv = to_c_string_array(args);
  const auto environment =
      detached ? to_c_string_array(detached->environment) : std::vector<char*>();
  std::array<int, 2> pipe_fds{-1, -1};
  const pid_t parent = ::getpid();
  if (::pipe2(pipe_fds.data(), O_CLOEXEC) == 0) pid_ = ::fork();
  if (pid_ == 0) {
    // A separate process group lets us also kill the child's descendants. But a background group
    // cannot read from the terminal, so create one only if there is no terminal.
    if (!detached && ::open("/dev/tty", O_RDONLY | O_CLOEXEC) < 0) ::setpgid(0, 0);
    if (::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && ::getppid() == parent &&
        std::signal(SIGPIPE, SIG_DFL) != SIG_ERR && ::dup2(pipe_fds[1], STDOUT_FILENO) >= 0) {
      if (!detached)
        ::execvp(argv[0], argv.data());
      else if (set_up_detached_child(*detached))
        ::execve(detached->program.c_str(), argv.data(), environment.data());
    }
    ::_exit(exit_not_started);
  }
  ::close(pipe_fds[1]);
  stdout_fd_ = pipe_fds[0];
}

ChildProcess::~ChildProcess() {
  ::close(stdout_fd_);
  ::close(stderr_fd_);
  if (pid_ > 0 && (::kill(-pid_, SIGKILL) == 0 || ::kill(pid_, SIGKILL) == 0))
    ::waitpid(pid_, nullptr, 0);
}

std::optional<Error> ChildProcess::reason_to_abort(std::chrono::steady_clock::time_point deadline,
                                                   std::size_t output_bytes) const {
  if (DeferredEnd::is_requested()) return Error{name_ + " was interrupted"};
  if (std::chrono::steady_clock::now() >= deadline) return Error{name_ + " timed out"};
  const auto error_bytes =
      static_cast<std::size_t>(std::max<off_t>(0, ::lseek(stderr_fd_, 0, SEEK_CUR)));
  if (output_bytes + error_bytes > output_limit_bytes)
    return Error{name_ + " printed more than 64 MiB"};
  return std::nullopt;
}

// The child's exit is handled only after all of its output has been read.
Result<std::string> ChildProcess::read(std::chrono::milliseconds timeout, char until) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  std::string text;
  pollfd output{.fd = stdout_fd_, .events = POLLIN, .revents = 0};
  siginfo_t exit_info{};
  while (pid_ > 0 && exit_info.si_status != exit_not_started) {
    if (auto error = reason_to_abort(deadline, text.size()))
      return tl::unexpected(*std::move(error));
    if (::poll(&output, 1, 1) > 0) {
      if (!read_chunk(stdout_fd_, text)) output.fd = -1;  // from now on, poll() just sleeps
      if (until != '\0' && text.find(until) != std::string::npos) return text;
    } else if (exit_info.si_pid == 0) {
      // WNOWAIT keeps the PID from being reused before the destructor sends its signal.
      ::waitid(P_PID, static_cast<id_t>(pid_), &exit_info, WEXITED | WNOHANG | WNOWAIT);
    } else {
      has_failed_ = exit_info.si_status != 0;
      return has_failed_ ? failure(name_ + " failed") : Result<std::string>(text);
    }
  }
  return failure("cannot run " + name_ + "; check that it is in PATH");
}

std::string ChildProcess::errors() const {
  std::string text(16U << 10U, '\0');
  text.resize(static_cast<std::size_t>(
      std::max<ssize_t>(0, ::pread(stderr_fd_, text.data(), text.size(), 0))));
  return text;
}

}  // namespace tempo_admission::app
