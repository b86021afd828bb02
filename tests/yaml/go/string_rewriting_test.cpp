#include "tempo_admission/yaml/go_document.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>
#include <set>
#include <string>
#include <string_view>
#include <tuple>

namespace tempo_admission::yaml {
namespace string_rewriting_test {

TEST(StringRewriting, ChangesWhatV2SeesAndNotWhatWasWritten) {
  auto document = read_as_go("a: [$x, y, '$z']\n$k: 1\n");
  document.rewrite_strings("$", [](const GoNode& string, StringRole) {
    return Rewritten{.text = "new" + std::string(string.text().substr(1)), .is_marked = false};
  });
  const auto list = document.root().entry(0).value;
  EXPECT_EQ(list.item(0).text(), "newx");
  EXPECT_EQ(list.item(0).source().text(), "$x");
  EXPECT_EQ(list.item(1).text(), "y");
  EXPECT_EQ(list.item(2).as_string(), "newz");
  EXPECT_EQ(document.root().entry(1).key.as_string(), "newk");
}

TEST(StringRewriting, MarksScalars) {
  auto document = read_as_go("a: $x\nb: y\n");
  document.rewrite_strings("$", [](const GoNode&, StringRole) {
    return Rewritten{.text = std::nullopt, .is_marked = true};
  });
  EXPECT_TRUE(document.root().entry(0).value.is_marked());
  EXPECT_EQ(document.root().entry(0).value.text(), "$x");
  EXPECT_FALSE(document.root().entry(1).value.is_marked());
  EXPECT_FALSE(GoNode().is_marked());
}

TEST(StringRewriting, AsksOnceForEachRoleHoweverManyAliases) {
  auto document = read_as_go("a: &x $x\nb: {*x : *x, c: *x}\nd: [*x, *x]\n");
  std::multiset<StringRole> asked;
  document.rewrite_strings("$", [&](const GoNode&, StringRole role) {
    asked.insert(role);
    return Rewritten{};
  });
  EXPECT_EQ(asked, (std::multiset<StringRole>{StringRole::key, StringRole::value}));
}

TEST(StringRewriting, LeavesOutWhatIsNotWritten) {
  auto document = read_as_go("a: {<<: {b: $x}, b: 1}\n");
  int asked = 0;
  document.rewrite_strings("$", [&](const GoNode&, StringRole) {
    ++asked;
    return Rewritten{};
  });
  EXPECT_EQ(asked, 0);
}

TEST(StringRewriting, KeepsOtherNewTexts) {
  auto document = read_as_go("a: 0x10\nb: $x\nc: 1_000\n");
  document.rewrite_strings(
      "$", [](const GoNode&, StringRole) { return Rewritten{.text = "y", .is_marked = false}; });
  EXPECT_EQ(document.root().entry(0).value.text(), "16");
  EXPECT_EQ(document.root().entry(1).value.text(), "y");
  EXPECT_EQ(document.root().entry(2).value.text(), "1000");
}

TEST(StringRewriting, OnlyAKeyCastsDoubtOnTheKeys) {
  const auto has_distinct_keys = [](std::string_view text) {
    auto document = read_as_go(text);
    document.rewrite_strings("$", [](const GoNode&, StringRole) {
      return Rewritten{.text = std::nullopt, .is_marked = true};
    });
    return document.root().has_distinct_keys();
  };
  EXPECT_TRUE(has_distinct_keys("a: {b: $x, c: [$y]}\n"));
  EXPECT_FALSE(has_distinct_keys("a: {b: x, $c: [y]}\n"));
}

// Returns a scalar or a collection in flow style, with string keys and without aliases.
std::string random_value(std::mt19937& random, int depth) {
  constexpr std::array scalars = {"x",      "12",    "0x10",   "~",
                                  "'<<'",   "$mark", "$new",   "'$keep'",
                                  "$merge", "$both", "'a\\b'", "!!binary JG1hcms="};
  if (depth == 0 || random() % 3 == 0) return scalars.at(random() % scalars.size());
  constexpr std::array keys = {"$mark", "$new", "$merge", "a\\b"};
  const bool is_mapping = random() % 3 != 0;
  std::string text = is_mapping ? "{" : "[";
  for (auto left = random() % 4; left > 0; --left) {
    const std::string key = random() % 8 == 0 ? keys.at(random() % keys.size()) : "key";
    if (is_mapping) text += key + std::to_string(left) + ": ";
    text += random_value(random, depth - 1) + ", ";
  }
  return text + (is_mapping ? "}" : "]");
}

// Returns what a decoder sees of the node and its children.
std::string seen_by_decoder(const GoNode& node) {
  const GoView view = node.view();
  std::string seen =
      testing::PrintToString(std::tuple(view.string, view.size, view.is_null, view.is_marked,
                                        view.is_merge_key, view.keeps_old_value));
  for (std::size_t i = 0; i < node.size(); ++i)
    seen += node.kind() == NodeKind::sequence
                ? seen_by_decoder(node.item(i))
                : seen_by_decoder(node.entry(i).key) + seen_by_decoder(node.entry(i).value);
  return seen;
}

// Returns the questions to the Rewriter in their order, and then the file's first value.
std::string trace_of_rewriting(const std::string& text) {
  auto document = read_as_go(text);
  EXPECT_EQ(document.outcome(), GoOutcome::accepted) << text;
  std::string trace;
  document.rewrite_strings("$\\", [&](const GoNode& string, StringRole role) {
    const std::string_view word = string.as_string();
    trace += std::to_string(string.identity()) + (role == StringRole::key ? " key\n" : " value\n");
    Rewritten rewritten{.text = std::nullopt,
                        .is_marked = word.starts_with("$mark") || word == "$both"};
    if (word.starts_with("$new") || word == "$both") rewritten.text = "key1";
    if (word.starts_with("$merge")) rewritten.text = "<<";
    return rewritten;
  });
  return trace + seen_by_decoder(document.root().entry(0).value);
}

// A key that is not a string makes the whole file take the general path.
TEST(StringRewriting, TheFastPathAgreesWithTheGeneralOne) {
  std::mt19937 random(1);
  for (int draw = 0; draw < 1000; ++draw) {
    const std::string text = "first: " + random_value(random, 3) + "\n";
    ASSERT_EQ(trace_of_rewriting(text), trace_of_rewriting(text + "1: x\n")) << text;
  }
}

}  // namespace string_rewriting_test
}  // namespace tempo_admission::yaml
