// Work on several threads whose results are taken in order, as if there was one.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <future>
#include <system_error>
#include <type_traits>
#include <utility>

namespace tempo_admission::app {

// On the calling thread if the system gives no other.
template <class Work>
auto start_one(std::launch where, const Work& work, std::size_t index) {
  try {
    return std::async(where, std::cref(work), index);
  } catch (const std::system_error&) {
    return std::async(std::launch::deferred, std::cref(work), index);
  }
}

// Calls work(0) to work(count - 1), at most `threads` at a time, and take(result) for each in this
// order on the calling thread. No more than `threads` results wait to be taken. With one thread or
// one piece of work, everything runs on the calling thread. An exception of `work` is thrown again,
// in its turn.
template <class Work, class Take>
void work_in_order(std::size_t count, std::size_t threads, const Work& work, const Take& take) {
  using Result = std::invoke_result_t<const Work&, std::size_t>;
  const auto where = threads > 1 && count > 1 ? std::launch::async : std::launch::deferred;
  std::deque<std::future<Result>> running;
  std::size_t next = 0;
  const auto start = [&] {
    while (next < count && (running.empty() || running.size() < threads))
      running.push_back(start_one(where, work, next++));
  };
  for (start(); !running.empty();) {
    Result result = running.front().get();
    running.pop_front();
    start();
    take(std::move(result));
  }
}

}  // namespace tempo_admission::app
