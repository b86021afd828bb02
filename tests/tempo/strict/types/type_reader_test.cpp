#include "tempo/strict/types/type_reader.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::tempo {
namespace {

TEST(OwnTypes, AreFoundByTheirGoName) {
  ASSERT_NE(find_own_type("flagext.Bytes"), nullptr);
  EXPECT_EQ(find_own_type("flagext.Bytes")->go_type, "flagext.Bytes");
}

TEST(OwnTypes, AreFoundBehindAPointer) {
  ASSERT_NE(find_own_type("*config.URL"), nullptr);
  EXPECT_EQ(find_own_type("*config.URL")->go_type, "config.URL");
}

TEST(OwnTypes, DoNotIncludeWhatGoYamlDecodesByKind) {
  for (const auto* name : {"", "*", "string", "bool", "zz", "server.Config"})
    EXPECT_EQ(find_own_type(name), nullptr) << name;
}

TEST(OwnTypes, EitherReadAValueOrCheckABlock) {
  for (const auto* name : {"config.Secret", "config.TLSConfig", "time.Time"}) {
    const auto* const type = find_own_type(name);
    ASSERT_NE(type, nullptr);
    EXPECT_NE(type->read == nullptr, type->check_block == nullptr) << name;
  }
}

}  // namespace
}  // namespace tempo_admission::tempo
