#include "tempo/schema/field_table.hpp"

#include <gtest/gtest.h>

#include "tempo/strict/small_table.hpp"

namespace tempo_admission::tempo::field_table_test {
namespace {

TEST(FieldTable, FindsFieldsOfTheVersionOnly) {
  const auto before = small_table.root().find("changed", Version::v2_9);
  const auto after = small_table.root().find("changed", Version::v3_0);
  ASSERT_NE(before.row, nullptr);
  ASSERT_NE(after.row, nullptr);
  EXPECT_EQ(small_table.type_of(*before.row).kind, GoKind::string);
  EXPECT_EQ(small_table.type_of(*after.row).kind, GoKind::int_);
  EXPECT_EQ(small_table.root().find("name", Version::v3_0).row, nullptr);
}

TEST(FieldTable, PrefersTheNewestOfAllVersions) {
  EXPECT_TRUE(small_table.root().find_any("changed")->known_to(Version::v3_0));
  EXPECT_EQ(small_table.root().find_any("chang"), nullptr);
}

TEST(FieldTable, WalksABlockWithoutWhatIsBelow) {
  std::string names;
  const auto root = small_table.root();
  for (const auto* row = root.first(); row != nullptr; row = root.next(*row))
    names += std::string(row->name) + " ";
  EXPECT_EQ(names, "any block byte changed changed numbers open texts things wait ");
}

TEST(FieldTable, FindsPaths) {
  EXPECT_EQ(small_table.find("block.size", Version::v3_0)->name, "size");
  EXPECT_EQ(small_table.find("block.size.x", Version::v3_0), nullptr);
  EXPECT_EQ(small_table.find("block.x", Version::v3_0), nullptr);
}

}  // namespace
}  // namespace tempo_admission::tempo::field_table_test
