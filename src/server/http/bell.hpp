// Lets another thread wake up a coroutine that waits on a worker thread.
#pragma once

#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <functional>
#include <memory>
#include <mutex>

#include "server/networking.hpp"
#include "tempo_admission/server/application.hpp"

namespace tempo_admission::server {

// Lets a coroutine sleep until another thread wakes it, or until a deadline. Use the object only on
// the worker's thread. Other threads may only call the function that ringer() returns.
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

  // Returns a function that wakes up wait(). Any thread may call that function, even after the bell
  // and its worker are destroyed. Call wait() before the worker runs anything else, or the wake-up
  // may be missed.
  [[nodiscard]] std::function<void()> ringer() {
    return [state = state_, executor = timer_.get_executor()] {
      // Posting is safe while the bell exists, because the worker's io_context outlives the bell.
      const std::lock_guard lock(state->mutex);
      if (state->timer == nullptr) return;
      net::post(executor, [state] {
        if (state->timer != nullptr) state->timer->cancel();
      });
    };
  }

  // Waits until the bell is rung, end_wait() is called, or the deadline passes.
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
