// Limits the rate at which a process writes Events: a burst of 25, and then five per second.
#pragma once

#include <algorithm>
#include <chrono>

#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

class EventRateLimiter {
 public:
  // Returns the time at which the next Event may be sent, which may be in the past.
  [[nodiscard]] client::Deadline reserve_send_time() {
    constexpr std::chrono::milliseconds interval{200};
    constexpr int burst = 25;
    last_send_time_ =
        std::max(last_send_time_, client::Deadline::clock::now() - burst * interval) + interval;
    return last_send_time_;
  }

 private:
  client::Deadline last_send_time_;
};

}  // namespace tempo_admission::app
