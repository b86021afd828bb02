#include "tempo/findings/foreign_fields.hpp"

#include <gtest/gtest.h>

#include "tempo/schema/schema.hpp"

namespace tempo_admission::tempo {
namespace {

TEST(RetiredFields, AreInNoKnownVersion) {
  for (const auto& field : retired_fields())
    EXPECT_FALSE(Schema::compiled_in().has_name(field.name)) << field.name;
}

TEST(RetiredFields, HaveSuccessorsThatTempoKnows) {
  for (const auto& field : retired_fields()) {
    EXPECT_FALSE(field.removed.empty()) << field.name;
    const bool is_known = Schema::compiled_in().find(field.successor) != nullptr;
    EXPECT_TRUE(field.successor.empty() || is_known) << field.name;
  }
}

TEST(RetiredFields, AreFoundByTheirWholeName) {
  EXPECT_EQ(find_retired_field("max_spans_per_trace")->unit, "spans");
  EXPECT_EQ(find_retired_field("max_spans"), nullptr);
}

}  // namespace
}  // namespace tempo_admission::tempo
