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

std::vector<char*> to_c_string_array(std::vector<std::string>& words) {
  std::vector<char*> pointers(words.size() + 1);
  for (std::size_t i = 0; i < words.size(); ++i) pointers[i] = words[i].data();
  return pointers;
}

// Appends what can be read now. Returns false at the end of the stream.
bool read_chunk(int descriptor, std::string& text) {
  std::array<char, 4096> piece{};
  const ssize_t size = ::read(descriptor, piece.data(), piece.size());
  if (size > 0) text.append(piece.data(), static_cast<std::size_t>(size));
  return size > 0;
}

}  // namespace

// Runs between fork and exec, so it only makes system calls. The input never reaches a disk.
bool ChildProcess::detach(const DetachedOptions& detached) const {
  const int input = ::memfd_create("input", MFD_CLOEXEC);
  const auto size = static_cast<ssize_t>(detached.input.size());
  return ::setsid() >= 0 && ::chdir(detached.directory.c_str()) == 0 &&
         ::pwrite(input, detached.input.data(), detached.input.size(), 0) == size &&
         ::dup2(input, STDIN_FILENO) >= 0 && ::dup2(errors_, STDERR_FILENO) >= 0;
}

ChildProcess::ChildProcess(std::vector<std::string> words, std::optional<DetachedOptions> detached)
    : name_(words.at(0)), errors_(detached ? ::memfd_create("errors", MFD_CLOEXEC) : -1) {
  const auto argv = to_c_string_array(words);
  const auto environment =
      detached ? to_c_string_array(detached->environment) : std::vector<char*>();
  std::array<int, 2> ends{-1, -1};
  const pid_t parent = ::getpid();
  if (::pipe2(ends.data(), O_CLOEXEC) == 0) id_ = ::fork();
  if (id_ == 0) {
    // A group of its own lets us kill what the child starts, but could not read from a terminal.
    if (!detached && ::open("/dev/tty", O_RDONLY | O_CLOEXEC) < 0) ::setpgid(0, 0);
    if (::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && ::getppid() == parent &&
        std::signal(SIGPIPE, SIG_DFL) != SIG_ERR && ::dup2(ends[1], STDOUT_FILENO) >= 0) {
      if (!detached)
        ::execvp(argv[0], argv.data());
      else if (detach(*detached))
        ::execve(detached->program.c_str(), argv.data(), environment.data());
    }
    ::_exit(exit_not_started);
  }
  ::close(ends[1]);
  output_ = ends[0];
}

ChildProcess::~ChildProcess() {
  ::close(output_);
  ::close(errors_);
  if (id_ > 0 && (::kill(-id_, SIGKILL) == 0 || ::kill(id_, SIGKILL) == 0))
    ::waitpid(id_, nullptr, 0);
}

std::optional<Error> ChildProcess::reason_to_abort(std::chrono::steady_clock::time_point deadline,
                                                   std::size_t output_bytes) const {
  if (DeferredEnd::is_requested()) return Error{name_ + " was interrupted"};
  if (std::chrono::steady_clock::now() >= deadline) return Error{name_ + " timed out"};
  const auto error_bytes =
      static_cast<std::size_t>(std::max<off_t>(0, ::lseek(errors_, 0, SEEK_CUR)));
  if (output_bytes + error_bytes > output_limit_bytes)
    return Error{name_ + " printed more than 64 MiB"};
  return std::nullopt;
}

// The output is read to its end before the exit of the child counts.
Result<std::string> ChildProcess::read(std::chrono::milliseconds limit, char until) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  std::string text;
  pollfd output{.fd = output_, .events = POLLIN, .revents = 0};
  siginfo_t end{};
  while (id_ > 0 && end.si_status != exit_not_started) {
    if (auto why = reason_to_abort(deadline, text.size())) return tl::unexpected(*std::move(why));
    if (::poll(&output, 1, 1) > 0) {
      if (!read_chunk(output_, text)) output.fd = -1;  // poll() then only waits
      if (until != '\0' && text.find(until) != std::string::npos) return text;
    } else if (end.si_pid == 0) {
      // WNOWAIT keeps the id from being reused before the destructor's signal.
      ::waitid(P_PID, static_cast<id_t>(id_), &end, WEXITED | WNOHANG | WNOWAIT);
    } else {
      has_failed_ = end.si_status != 0;
      return has_failed_ ? failure(name_ + " failed") : Result<std::string>(text);
    }
  }
  return failure("cannot run " + name_ + "; check that it is in PATH");
}

std::string ChildProcess::errors() const {
  std::string text(16U << 10U, '\0');
  text.resize(static_cast<std::size_t>(
      std::max<ssize_t>(0, ::pread(errors_, text.data(), text.size(), 0))));
  return text;
}

}  // namespace tempo_admission::app
