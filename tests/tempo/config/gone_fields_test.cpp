#include "tempo/config/gone_fields.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tempo/schema/tempo_fields.hpp"

namespace tempo_admission::tempo::gone_fields_test {
namespace {

bool is_known(std::string_view path) {
  return std::any_of(known_versions.begin(), known_versions.end(), [&](Version version) {
    return config_fields().find(path, version) != nullptr;
  });
}

TEST(GoneFields, AreThoseOfTheTable) {
  for (const auto& field : gone_fields()) {
    if (field.path.starts_with('*')) continue;
    const auto removed = parse_version(field.removed)->version;
    EXPECT_EQ(is_known(field.path), removed > known_versions.front()) << field.path;
    // Of this block one field is left.
    if (field.path == "block_builder.block") continue;
    EXPECT_EQ(config_fields().find(field.path, known_versions.back()), nullptr) << field.path;
  }
}

TEST(GoneFields, HaveASuccessorThatExistsOrSomeAdvice) {
  for (const auto& field : gone_fields()) {
    EXPECT_NE(field.successor.empty(), field.advice.empty()) << field.path;
    if (!field.successor.empty()) {
      EXPECT_TRUE(is_known(field.successor)) << field.path;
    }
  }
}

TEST(GoneFields, AreFoundWithWhatIsBelowThem) {
  EXPECT_EQ(find_gone_field("ingester.lifecycler")->path, "ingester");
  EXPECT_EQ(find_gone_field("block_builder.block.version")->path, "block_builder.block");
  EXPECT_EQ(find_gone_field("block_builder.block.v2_encoding")->path, "*.v2_encoding");
  EXPECT_EQ(find_gone_field("ingesters"), nullptr);
  EXPECT_EQ(find_gone_field("server"), nullptr);
}

// A major release: everybody who upgrades meets these.
TEST(GoneFields, SayWhatToDoAboutEachBlockOfTwoThatThreeLacks) {
  const auto fields = config_fields().root();
  for (const auto* row = fields.first(); row != nullptr; row = fields.next(*row)) {
    if (!row->known_to(Version::v2_10) ||
        config_fields().find(row->name, Version::v3_0) != nullptr) {
      continue;
    }
    EXPECT_NE(find_gone_field(row->name), nullptr) << row->name;
  }
}

}  // namespace
}  // namespace tempo_admission::tempo::gone_fields_test
