#include "tempo_admission/helm/texts.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>

namespace tempo_admission::helm::texts_test {
namespace {

Position place_of_key(const Texts& texts, const yaml::Value& value) {
  const yaml::Member& member = value.members.front();
  return texts.place(member.written, member.value.text);
}

// The place of the key "k" in values that are a string below "values".
Position place_inside(const std::string& file) {
  Texts texts;
  const auto outer = texts.read(file, {.lines = 10});
  const auto inner = texts.read_inside(outer->front().members.front().value);
  return place_of_key(texts, inner->front());
}

TEST(Texts, KnowWhereTheValuesInAStringAre) {
  EXPECT_EQ(place_inside("values: |\n  # c\n  k: 1\n"), (Position{13, 3}));
  EXPECT_EQ(place_inside("values: 'k: 1'\n"), (Position{11, 10}));
}

TEST(Texts, RefuseAStringThatIsNestedInTooManyOthers) {
  Texts texts;
  auto values = texts.read("a: |\n b: |\n  c: |\n   d: |\n    e: |\n     f: 1\n", {});
  for (int depth = 0; depth < 4; ++depth) {
    values = texts.read_inside(values->front().members.front().value);
    ASSERT_TRUE(values);
  }
  values = texts.read_inside(values->front().members.front().value);
  ASSERT_FALSE(values);
  EXPECT_EQ(values.error().code, "yaml/too-deep");
}

TEST(Texts, FallBackToTheStartOfTheString) {
  EXPECT_EQ(place_inside("values: >\n  k:\n  1\n"), (Position{11, 9}));
}

// The keys of the values, and where Helm 3 stops reading them.
struct Read {
  std::string keys;
  std::optional<Position> ignored;

  friend bool operator==(const Read&, const Read&) = default;
};

Read read(const std::string& file) {
  Texts texts;
  const auto values = texts.read(file, {.lines = 10});
  EXPECT_EQ(values->size(), 1U);
  Read read{.keys = {}, .ignored = texts.ignored_document(values->back())};
  for (const yaml::Member& member : values->back().members) read.keys += member.key;
  return read;
}

// All of these were rendered by Helm 3.19 and 4.2.
TEST(Texts, MergeTheDocumentsOfValuesAsHelm4Does) {
  EXPECT_EQ(read("a: 1\n---\nb: 1\n---\nc: 1\n"), (Read{"abc", Position{12, 1}}));
  EXPECT_EQ(read("a: 1\n---\n---  # c\nb: 1\n"), (Read{"ab", Position{13, 1}}));
  EXPECT_EQ(read("---\n---\nb: 1\n"), (Read{"b", Position{12, 1}}));
  EXPECT_EQ(read("a: 1\n...\nb: 1\n"), (Read{"a", std::nullopt}));
}

TEST(Texts, HaveOneDocumentWhereTheOthersAreEmpty) {
  EXPECT_EQ(read("# c\n---\na: 1\n---\n# c\n"), (Read{"a", std::nullopt}));
  EXPECT_EQ(read("a: |\n  x\n  ---\n  y\n---\nnull\n---\n"), (Read{"a", std::nullopt}));
}

TEST(Texts, KnowWhereALaterDocumentIs) {
  Texts texts;
  const std::string file = "# c\n---\na:\n---\nk: 1\n";
  const auto values = texts.read(file, {.lines = 10});
  const yaml::Member& member = values->back().members.back();
  EXPECT_EQ(texts.place(member.written, member.value.text), (Position{15, 1}));
}

TEST(Texts, UnpackTheDataOfASecret) {
  Texts texts;
  const std::string file = "values: azogMQ==\n";  // k: 1
  const auto outer = texts.read(file, {.lines = 10});
  const auto inner = texts.read_inside(outer->front().members.front().value, Packing::base64);
  EXPECT_EQ(place_of_key(texts, inner->front()), (Position{11, 9}));
}

TEST(Texts, ReadEveryObject) {
  Texts texts;
  const std::string file = "# c\n---\n{apiVersion: v1, kind: A}\n---\n{apiVersion: v1, kind: B}\n";
  EXPECT_EQ(texts.read(file, {})->size(), 2U);
}

TEST(Texts, SayWhereAFileCannotBeRead) {
  Texts texts;
  const std::string file = "a: 1\nb: [\n";
  const auto values = texts.read(file, {.lines = 10});
  ASSERT_FALSE(values.has_value());
  EXPECT_LE(values.error().position.line, 3U);
}

}  // namespace
}  // namespace tempo_admission::helm::texts_test
