// The main thread of `serve`: handles signals, changes in watched directories, and polling.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "app/serve/log.hpp"
#include "app/serve/readiness.hpp"
#include "app/serve/reloader.hpp"
#include "app/serve/server_events.hpp"
#include "app/signals.hpp"
#include "tempo_admission/server/server.hpp"

namespace tempo_admission::app {

// Watches the directories of files with inotify. Directories, because a Secret or ConfigMap volume
// swaps a symbolic link next to the file and never touches the file.
class DirectoryWatch {
 public:
  // `paths` are files or directories; those that cannot be watched rely on polling.
  explicit DirectoryWatch(const std::vector<std::string>& paths);
  ~DirectoryWatch();
  DirectoryWatch(const DirectoryWatch&) = delete;
  DirectoryWatch& operator=(const DirectoryWatch&) = delete;

  // Readable after a change; -1 if inotify is unavailable.
  [[nodiscard]] int descriptor() const { return descriptor_; }
  // Drains the descriptor; never blocks.
  void drain();

 private:
  int descriptor_;
};

struct ControlledParts {
  Signals& signals;
  DirectoryWatch& watch;
  ServerEvents& events;
  Reloader& reloader;
  server::Server& server;
  Readiness& readiness;
  Log& log;
};

// Returns when the server has ended: exit_ok after a drain, exit_cannot_run if none was requested.
// A second signal ends the process without returning here.
[[nodiscard]] int run_control_loop(const ControlledParts& parts,
                                   std::chrono::milliseconds poll_interval);

}  // namespace tempo_admission::app
