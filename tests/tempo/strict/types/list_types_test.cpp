#include <gtest/gtest.h>

#include "tempo/strict/types/own_type.hpp"

namespace tempo_admission::tempo {
namespace {

TEST(ListTypes, TakeStringsOfAnyScalar) {
  EXPECT_EQ(said_by("listtomap.ListToMap", "[a, 5, ~, true]"), "accepted");
  EXPECT_EQ(said_by("listtomap.ListToMap", "[a, [b]]"), "expected a list of strings, found a list");
  EXPECT_EQ(said_by("listtomap.ListToMap", "a"),
            "expected a list of strings, found another string; for example [service-graphs]");
  EXPECT_EQ(said_by("listtomap.ListToMap", "Null"), "accepted");
}

TEST(ListTypes, CheckEachLabelName) {
  EXPECT_EQ(said_by("model.LabelNames", "[__name__, a-b, 'null']"), "accepted");
  EXPECT_EQ(said_by("model.LabelNames", "[a, '']"),
            "expected a label name, found an empty value; for example __name__");
}

TEST(ListTypes, RefuseATagThatDoesNotFit) {
  EXPECT_EQ(said_by("model.LabelNames", "[!!int x]"),
            "expected a value that fits its tag; remove the tag");
}

TEST(ListTypes, OfMembersMayBeOneString) {
  EXPECT_EQ(said_by("flagext.StringSliceCSVMulti", "a,b"), "accepted");
  EXPECT_EQ(said_by("flagext.StringSliceCSVMulti", "[a, b]"), "accepted");
  EXPECT_EQ(said_by("flagext.StringSliceCSVMulti", "{a: b}"),
            "expected a list of strings, found a mapping; for example [gossip-ring:7946]");
}

constexpr const char* subprocessors = "map[spanmetrics.Subprocessor]bool";

TEST(Subprocessors, MayNotRepeatADefault) {
  EXPECT_EQ(said_by(subprocessors, "{0: true}"),
            "duplicate key '0' (Tempo's defaults contain it); remove the line");
  EXPECT_EQ(said_by(subprocessors, "{3: true, 4: ~}"), "accepted");
  EXPECT_EQ(said_by(subprocessors, "{3: true, 3.5: true}"), "duplicate key '3.5'; remove the line");
}

TEST(Subprocessors, AreNumbersWithFlags) {
  EXPECT_EQ(
      said_by(subprocessors, "{latency: true}"),
      "expected the number of a subprocessor, found another string; use 'overrides' to choose the "
      "subprocessors of a tenant");
  EXPECT_EQ(said_by(subprocessors, "{3: x}"), "expected true or false, found another string");
  EXPECT_EQ(said_by(subprocessors, "[a]"),
            "expected a mapping of numbers to true or false, found a list");
}

TEST(Subprocessors, AreFoundThroughMergeKeys) {
  EXPECT_EQ(said_by(subprocessors, "{<<: [{4: true}, {1: true}]}"),
            "duplicate key '1' (Tempo's defaults contain it); remove the line");
}

}  // namespace
}  // namespace tempo_admission::tempo
