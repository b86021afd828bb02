#include "tempo_admission/base/tempo_container.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/base/tempo_flags.hpp"

namespace tempo_admission {
namespace {

std::optional<bool> switch_in(const char* argument) {
  const TempoContainer container{.name = {}, .arguments = {argument}};
  return container.may_set("on") ? std::optional(container.enables("on")) : std::nullopt;
}

TEST(GoFlag, HasOneOrTwoDashes) {
  for (const char* argument : {"-target", "--target", "-target=all", "--target=a=b"})
    EXPECT_EQ(go_flag_name(argument), "target") << argument;
}

TEST(GoFlag, IsTrueWithoutAValueOrWithOneOfGosWords) {
  for (const char* argument : {"-on", "--on", "-on=1", "-on=T", "--on=True"})
    EXPECT_EQ(switch_in(argument), true) << argument;
}

TEST(GoFlag, IsFalseWithAnyOtherValue) {
  for (const char* argument : {"-on=", "-on=false", "-on=yes"})
    EXPECT_EQ(switch_in(argument), false) << argument;
}

TEST(GoFlag, IsNotSetByOtherArguments) {
  for (const char* argument : {"", "on", "---on", "-only", "-x=on"})
    EXPECT_EQ(switch_in(argument), std::nullopt) << argument;
}

std::string target_in(std::vector<std::string> arguments) {
  return std::string(
      TempoContainer{.name = {}, .arguments = std::move(arguments)}.value_of("target"));
}

TEST(GoFlag, DoesNotCountAfterAStrayWord) {
  EXPECT_EQ(target_in({"-target=all", "-auth.enabled", "true", "-target=querier"}), "all");
  EXPECT_EQ(target_in({"/tempo", "--", "-target=querier"}), "");
  EXPECT_EQ(target_in({"-log.level", "warn", "-auth.enabled", "-target", "querier"}), "querier");
}

TEST(GoFlag, DoesNotCountAsTheValueOfAnother) {
  EXPECT_EQ(target_in({"-config.expand-env", "-target=querier"}), "");
  EXPECT_EQ(target_in({"-config.expand-env", "-config.file", "a", "-target=querier"}), "");
}

TEST(GoFlag, CountsAfterAVariableAWrapperOrAnUnknownSwitch) {
  EXPECT_EQ(target_in({"-log.level=warn", "$(MORE)", "-target=querier"}), "querier");
  EXPECT_EQ(target_in({"tini", "--", "/tempo", "-target=querier"}), "querier");
  EXPECT_EQ(target_in({"-of-a-later-release", "-target=querier"}), "querier");
}

TEST(GoFlag, AboutTheFileCountsAnywhere) {
  const TempoContainer container{.name = {},
                                 .arguments = {"--", "-config.expand-env", "-config.file", "a"}};
  EXPECT_TRUE(container.enables("config.expand-env"));
  EXPECT_EQ(container.value_of("config.file"), "a");
}

}  // namespace
}  // namespace tempo_admission
