// Measures the duration of each stage of one admission, and says when its time is over.
#pragma once

#include <chrono>

#include "tempo_admission/admission/admitter.hpp"

namespace tempo_admission::app {

struct StageTimes {
  std::chrono::nanoseconds decode{};
  std::chrono::nanoseconds decide{};
  std::chrono::nanoseconds encode{};

  [[nodiscard]] std::chrono::nanoseconds total() const { return decode + decide + encode; }
};

// Starts when constructed; use one per admission.
class StageClock final : public admission::StageObserver {
 public:
  using Clock = std::chrono::steady_clock;

  explicit StageClock(Clock::time_point deadline = Clock::time_point::max())
      : deadline_(deadline) {}

  void decoded() override { times_.decode = lap(); }
  void decided() override { times_.decide = lap(); }
  void encoded() override { times_.encode = lap(); }
  [[nodiscard]] bool is_too_late() const override { return last_ > deadline_; }
  [[nodiscard]] const StageTimes& times() const { return times_; }

 private:
  std::chrono::nanoseconds lap() {
    const auto now = Clock::now();
    return now - std::exchange(last_, now);
  }

  Clock::time_point deadline_;
  Clock::time_point last_ = Clock::now();
  StageTimes times_;
};

}  // namespace tempo_admission::app
