#include "app/serve/control_loop.hpp"

#include <poll.h>

#include <sys/inotify.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>

#include "app/output.hpp"

namespace tempo_admission::app {
namespace {

// Changes come in bursts: swapping a volume causes half a dozen.
constexpr std::chrono::milliseconds settling_time{50};

constexpr std::uint32_t changes = IN_CLOSE_WRITE | IN_MOVED_TO | IN_CREATE | IN_DELETE;

std::filesystem::path directory_of(const std::filesystem::path& path) {
  std::error_code unknown;
  if (std::filesystem::is_directory(path, unknown)) return path;
  return path.has_parent_path() ? path.parent_path() : std::filesystem::path(".");
}

void act_on(int signal, const ControlledParts& parts) {
  if (signal == SIGHUP) {
    parts.log.say(LogLevel::info, "reload requested");
    return parts.reloader.forget_seen_content();
  }
  parts.readiness.drain();
  parts.server.begin_drain();
}

}  // namespace

int run_control_loop(const ControlledParts& parts, std::chrono::milliseconds poll_interval) {
  using Clock = std::chrono::steady_clock;
  auto next_check = Clock::now() + poll_interval;
  while (true) {
    std::array<pollfd, 3> sources{{{parts.signals.descriptor(), POLLIN, 0},
                                   {parts.events.stopped_descriptor(), POLLIN, 0},
                                   {parts.watch.descriptor(), POLLIN, 0}}};
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(next_check - Clock::now());
    ::poll(sources.data(), sources.size(),
           static_cast<int>(std::max<std::int64_t>(left.count(), 0)));
    while (const auto signal = parts.signals.next()) {
      act_on(*signal, parts);
      next_check = Clock::now();
    }
    if ((sources[1].revents & POLLIN) != 0) break;
    if ((sources[2].revents & POLLIN) != 0) {
      parts.watch.drain();
      next_check = std::min(next_check, Clock::now() + settling_time);
    }
    if (Clock::now() < next_check) continue;
    if (parts.readiness.is_draining() || parts.reloader.reload_if_changed())
      next_check = Clock::now() + poll_interval;
  }
  parts.server.join();
  return parts.readiness.is_draining() ? exit_ok : exit_cannot_run;
}

DirectoryWatch::DirectoryWatch(const std::vector<std::string>& paths)
    : descriptor_(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC)) {
  if (descriptor_ < 0) return;
  for (const std::string& path : paths) {
    ::inotify_add_watch(descriptor_, directory_of(path).c_str(), changes);
  }
}

DirectoryWatch::~DirectoryWatch() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

void DirectoryWatch::drain() {
  std::array<char, 4096> events{};
  while (::read(descriptor_, events.data(), events.size()) > 0) {
  }
}

}  // namespace tempo_admission::app
