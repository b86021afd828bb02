// The rate at which a process writes Events: 25 at once, and then five a second.
#pragma once

#include <algorithm>
#include <chrono>

#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

class EventPace {
 public:
  // When the next Event may be sent; the time may have passed.
  [[nodiscard]] client::Deadline reserve_send_time() {
    constexpr std::chrono::milliseconds gap{200};
    constexpr int burst = 25;
    last_send_time_ = std::max(last_send_time_, client::Deadline::clock::now() - burst * gap) + gap;
    return last_send_time_;
  }

 private:
  client::Deadline last_send_time_;
};

}  // namespace tempo_admission::app
