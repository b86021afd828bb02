#include "app/files/ordered_work.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <stdexcept>
#include <thread>
#include <vector>

namespace tempo_admission::app {
namespace {

using testing::ElementsAre;

std::vector<std::size_t> squares(std::size_t threads) {
  std::vector<std::size_t> taken;
  work_in_order(
      5, threads, [](std::size_t i) { return i * i; },
      [&](std::size_t square) { taken.push_back(square); });
  return taken;
}

TEST(OrderedWork, IsTakenInOrderOnAnyNumberOfThreads) {
  for (const std::size_t threads : {1, 2, 3, 16})
    EXPECT_THAT(squares(threads), ElementsAre(0, 1, 4, 9, 16)) << threads;
}

TEST(OrderedWork, StaysOnTheCallingThreadIfItIsTheOnlyOne) {
  const auto here = std::this_thread::get_id();
  work_in_order(
      3, 1, [](std::size_t) { return std::this_thread::get_id(); },
      [&](std::thread::id where) { EXPECT_EQ(where, here); });
}

TEST(OrderedWork, StartsNoThreadForOnePieceOfWork) {
  std::thread::id worker;
  work_in_order(
      1, 4, [](std::size_t) { return std::this_thread::get_id(); },
      [&](std::thread::id where) { worker = where; });
  EXPECT_EQ(worker, std::this_thread::get_id());
}

TEST(OrderedWork, NeverRunsAheadOfWhoTakesIt) {
  std::atomic<std::size_t> started = 0;
  std::size_t taken = 0;
  work_in_order(
      100, 4, [&](std::size_t) { return ++started; },
      [&](std::size_t) { EXPECT_LE(started, ++taken + 4); });
}

TEST(OrderedWork, PassesOnWhatIsThrown) {
  const auto fail = [](std::size_t i) { return i < 2 ? i : throw std::runtime_error("third"); };
  EXPECT_THROW(work_in_order(9, 2, fail, [](std::size_t) {}), std::runtime_error);
}

}  // namespace
}  // namespace tempo_admission::app
