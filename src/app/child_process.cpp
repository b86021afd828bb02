#include "app/child_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>

namespace tempo_admission::app {

constexpr int exit_not_started = 127;

ChildProcess::ChildProcess(std::vector<std::string> words) : name_(words.at(0)) {
  std::vector<char*> argv(words.size() + 1);
  for (std::size_t i = 0; i < words.size(); ++i) argv[i] = words[i].data();
  std::array<int, 2> ends{-1, -1};
  const pid_t parent = ::getpid();
  if (::pipe2(ends.data(), O_CLOEXEC) == 0) id_ = ::fork();
  if (id_ == 0) {
    // A group of its own lets us kill what the child starts, but could not read from a terminal.
    if (::open("/dev/tty", O_RDONLY | O_CLOEXEC) < 0) ::setpgid(0, 0);
    if (::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && ::getppid() == parent &&
        std::signal(SIGPIPE, SIG_DFL) != SIG_ERR && ::dup2(ends[1], STDOUT_FILENO) >= 0)
      ::execvp(argv[0], argv.data());
    ::_exit(exit_not_started);
  }
  ::close(ends[1]);
  output_ = ends[0];
}

ChildProcess::~ChildProcess() {
  ::close(output_);
  if (id_ > 0 && (::kill(-id_, SIGKILL) == 0 || ::kill(id_, SIGKILL) == 0))
    ::waitpid(id_, nullptr, 0);
}

Result<std::string> ChildProcess::read(std::chrono::milliseconds limit, char until) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  std::string text;
  std::array<char, 4096> piece{};
  pollfd output{.fd = output_, .events = POLLIN, .revents = 0};
  for (siginfo_t end{}; id_ > 0 && end.si_status != exit_not_started;) {
    if (std::chrono::steady_clock::now() >= deadline) return failure(name_ + " timed out");
    if (text.size() > 64U << 20U) return failure(name_ + " printed more than 64 MiB");
    if (::poll(&output, 1, 10) > 0) {
      const ssize_t size = ::read(output_, piece.data(), piece.size());
      if (size <= 0) output.fd = -1;  // poll() then only waits
      if (size > 0) text.append(piece.data(), static_cast<std::size_t>(size));
      if (until != '\0' && text.find(until) != std::string::npos) return text;
    } else if (end.si_pid != 0) {
      return end.si_status == 0 ? Result<std::string>(text) : failure(name_ + " failed");
    } else {  // WNOWAIT keeps the id from being reused before the destructor's signal
      ::waitid(P_PID, static_cast<id_t>(id_), &end, WEXITED | WNOHANG | WNOWAIT);
    }
  }
  return failure("cannot run " + name_ + "; check that it is in PATH");
}

}  // namespace tempo_admission::app
