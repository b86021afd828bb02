// Lets another thread wake a coroutine of a worker. Knows no HTTP.
#pragma once

#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <functional>
#include <memory>
#include <mutex>

#include "server/networking.hpp"
#include "tempo_admission/server/application.hpp"

namespace tempo_admission::server {

// Used on the worker's thread only, except for the function that ringer() returns.
class Bell {
 public:
  Bell(const Executor& executor, Clock::time_point deadline) : timer_(executor, deadline) {
    state_->timer = &timer_;
  }
  ~Bell() {
    const std::lock_guard lock(state_->mutex);
    state_->timer = nullptr;
  }
  Bell(const Bell&) = delete;
  Bell& operator=(const Bell&) = delete;

  // Any thread may call the result, even after the bell and its worker are gone. Call wait() before
  // the worker runs anything else, or a ring may be missed.
  [[nodiscard]] std::function<void()> ringer() {
    return [state = state_, executor = timer_.get_executor()] {
      // While the bell exists, so does the worker's context.
      const std::lock_guard lock(state->mutex);
      if (state->timer == nullptr) return;
      net::post(executor, [state] {
        if (state->timer != nullptr) state->timer->cancel();
      });
    };
  }

  // Returns after a ring, after end_wait(), or at the deadline.
  Task<void> wait() {
    ErrorCode ignored;
    co_await timer_.async_wait(net::redirect_error(use_task, ignored));
  }
  void end_wait() { timer_.cancel(); }

 private:
  // Only the worker's thread writes `timer`, so that thread reads it without the lock.
  struct State {
    std::mutex mutex;
    Timer* timer = nullptr;
  };

  Timer timer_;
  std::shared_ptr<State> state_ = std::make_shared<State>();
};

}  // namespace tempo_admission::server
