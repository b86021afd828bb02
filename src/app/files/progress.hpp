// How far a long command is, in one line that replaces itself. Main thread only.
#pragma once

#include <chrono>
#include <cstddef>

namespace tempo_admission::app {

// Shows nothing unless standard error is a terminal, and add() nothing in the first half second.
class Progress {
 public:
  // With 0 files, objects are counted, and their number is unknown.
  explicit Progress(std::size_t files, const char* verb = "checked", const char* noun = "file");
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;
  ~Progress() { clear(); }

  void add(std::size_t files);
  void show(const char* next_step);  // at once, after the count
  // Makes room for other output.
  void clear();

 private:
  using Clock = std::chrono::steady_clock;

  std::size_t files_;
  const char* verb_;
  const char* noun_;
  std::size_t done_ = 0;
  bool is_terminal_;
  bool is_shown_ = false;
  Clock::time_point next_;
};

}  // namespace tempo_admission::app
