#include "client/list_splitter.hpp"
#include "tempo_admission/base/result.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::client {
namespace {

class SplitList : public testing::Test {
 protected:
  std::vector<std::string> items_;
  const ListSplitter::Visitor keep_ = [this](std::string_view item) {
    items_.emplace_back(item);
    return Result<void>();
  };
};

TEST_F(SplitList, GivesTheSameItemsWhereverTheBytesAreCut) {
  const std::string first = R"({"a":["]}\"{",{"b":[]}],"c":"\\"})";
  const std::string list =
      R"({"kind":"[","items":[)" + first + R"(, {}],"metadata":{"continue":"x","y":[{},1]}})";
  for (std::size_t size = 1; size <= list.size(); ++size) {
    items_.clear();
    ListSplitter splitter(keep_);
    for (std::size_t at = 0; at < list.size(); at += size)
      ASSERT_TRUE(splitter.add(list.substr(at, size)));
    EXPECT_THAT(items_, testing::ElementsAre(first, "{}"));
    EXPECT_EQ(splitter.envelope(),
              R"({"kind":"[","items":[ ],"metadata":{"continue":"x","y":[{},1]}})");
  }
}

TEST_F(SplitList, RefusesAnItemAboveTheLimitBeforeItEnds) {
  ListSplitter splitter(keep_);
  EXPECT_FALSE(splitter.add(R"({"items":[{"a":")" + std::string(object_limit_bytes, 'x')));
}

TEST_F(SplitList, EndsWithTheErrorOfTheVisitor) {
  const ListSplitter::Visitor refuse = [](std::string_view) -> Result<void> {
    return failure("no");
  };
  EXPECT_EQ(ListSplitter(refuse).add(R"({"items":[{},{}]})").error().message, "no");
}

}  // namespace
}  // namespace tempo_admission::client
