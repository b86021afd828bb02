#include "tempo_admission/base/tempo_container.hpp"

#include <gtest/gtest.h>

#include <optional>

namespace tempo_admission {
namespace {

TEST(GoFlag, HasOneOrTwoDashes) {
  for (const char* argument : {"-target", "--target", "-target=all", "--target=a=b"})
    EXPECT_EQ(go_flag_name(argument), "target") << argument;
}

TEST(GoFlag, IsTrueWithoutAValueOrWithOneOfGosWords) {
  for (const char* argument : {"-on", "--on", "-on=1", "-on=T", "--on=True"})
    EXPECT_EQ(go_bool_flag(argument, "on"), true) << argument;
}

TEST(GoFlag, IsFalseWithAnyOtherValue) {
  for (const char* argument : {"-on=", "-on=false", "-on=yes"})
    EXPECT_EQ(go_bool_flag(argument, "on"), false) << argument;
}

TEST(GoFlag, IsNotSetByOtherArguments) {
  for (const char* argument : {"", "on", "---on", "-only", "-x=on"})
    EXPECT_EQ(go_bool_flag(argument, "on"), std::nullopt) << argument;
}

}  // namespace
}  // namespace tempo_admission
