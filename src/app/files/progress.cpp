#include "app/files/progress.hpp"

#include <unistd.h>

#include <string>

#include "app/output.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

using namespace std::chrono_literals;

constexpr auto patience = 500ms;
constexpr auto interval = 100ms;

}  // namespace

Progress::Progress(std::size_t files, const char* verb, const char* noun)
    : files_(files),
      verb_(verb),
      noun_(noun),
      is_terminal_(::isatty(STDERR_FILENO) != 0),
      next_(Clock::now() + patience) {}

void Progress::add(std::size_t files) {
  done_ += files;
  if (is_terminal_ && Clock::now() >= next_) show("");
}

void Progress::show(const char* next_step) {
  if (!is_terminal_) return;
  next_ = Clock::now() + interval;
  is_shown_ = true;
  const std::string of_all =
      verb_ + (' ' + std::to_string(done_)) + " of " + counted(files_, noun_);
  print_beside((files_ == 0 ? "\rread " + counted(done_, "object") : '\r' + of_all) + next_step);
}

void Progress::clear() {
  constexpr const char* erase_line = "\r\x1b[K";
  if (is_shown_) print_beside(erase_line);
  is_shown_ = false;
}

}  // namespace tempo_admission::app
