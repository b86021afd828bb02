#include "tempo_admission/base/words.hpp"

#include <gmock/gmock.h>

namespace tempo_admission::words_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

TEST(Words, AreOneOfASetOnlyAsAWhole) {
  EXPECT_TRUE(is_one_of("b", {"a", "b"}));
  EXPECT_TRUE(is_one_of("", {"", "b"}));
  EXPECT_FALSE(is_one_of("ab", {"a", "b"}));
}

TEST(Words, AreJoinedWithWhatIsBetween) {
  const std::vector<std::string> words = {"", "a", "b"};
  EXPECT_EQ(joined(words), ", a, b");
  EXPECT_EQ(joined(words, " or "), " or a or b");
  EXPECT_EQ(joined(std::vector<std::string_view>()), "");
}

TEST(Words, OfAPathAreBetweenItsDots) {
  EXPECT_THAT(names_in_path("storage.trace.backend"), ElementsAre("storage", "trace", "backend"));
  EXPECT_THAT(names_in_path("storage"), ElementsAre("storage"));
  EXPECT_THAT(names_in_path(""), IsEmpty());
}

}  // namespace
}  // namespace tempo_admission::words_test
