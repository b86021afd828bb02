#include "tempo_admission/yaml/mapping_editor.hpp"
#include "tempo_admission/base/diagnostic.hpp"

#include <gtest/gtest.h>

#include <string>

#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::yaml::mapping_editor_test {
namespace {

// The text after the steps, or "refused".
std::string after(std::string text, const auto& steps) {
  const LineIndex lines(text);
  MappingEditor editor(lines, {});
  if (!steps(editor)) return editor.edit({}) ? "refused, but changed" : "refused";
  const Edit edit = editor.edit({}).value();
  const auto begin = lines.offset_of(edit.begin);
  return text.replace(begin, lines.offset_of(edit.end) - begin, edit.replacement);
}

std::string moved(const std::string& text) {
  return after(text,
               [](MappingEditor& editor) { return editor.move({"a", "k"}, {"b", "c", "k"}); });
}

TEST(MappingEditor, MovesAnEntryWithItsCommentsToWhereItsParentWas) {
  EXPECT_EQ(moved("# a\na: # own\n  # above\n  k: 1 # beside\nz: 2\n"),
            "# a\n# own\nb:\n  c:\n    # above\n    k: 1 # beside\nz: 2\n");
}

TEST(MappingEditor, JoinsTheMappingsThatAreThere) {
  EXPECT_EQ(moved("a:\n  k: 1\n  l: 2\nb:\n  d: 3\n"), "a:\n  l: 2\nb:\n  d: 3\n  c:\n    k: 1\n");
  EXPECT_EQ(moved("a: {k: 1, l: 2}\nb: {d: 3}\n"), "a: {l: 2}\nb: {c: {k: 1}, d: 3}\n");
  EXPECT_EQ(moved("a: {l: 2, k: 'x, }'}\nb: {} # b\n"), "a: {l: 2}\nb: # b\n  c:\n    k: 'x, }'\n");
  EXPECT_EQ(moved("a:\n  k: 1 # why\nb: {d: 3}"), "# why\nb: {c: {k: 1}, d: 3}");
}

TEST(MappingEditor, KeepsJsonJson) {
  EXPECT_EQ(moved(R"({"a":{"k":"x"}})"), R"({"b": {"c": {"k": "x"}}})");
}

TEST(MappingEditor, RenamesAKeyInItsPlace) {
  const auto rename = [](MappingEditor& editor) { return editor.move({"a"}, {"b"}); };
  EXPECT_EQ(after("b: {}\na: &x\n  k: 1\nz: *x\n", rename), "b: &x\n  k: 1\nz: *x\n");
}

TEST(MappingEditor, NeverWritesOverAValue) {
  EXPECT_EQ(moved("a: {k: 1}\nb: {c: {k: 2}}\n"), "refused");
  EXPECT_EQ(moved("a: {k: 1}\nb: off\n"), "refused");
}

TEST(MappingEditor, NeverChangesWhatAnAliasRepeats) {
  EXPECT_EQ(moved("a: &x\n  k: 1\n  l: 2\nz: *x\n"), "refused");
  EXPECT_EQ(moved("z: &x {k: 1}\na: *x\n"), "refused");
  EXPECT_EQ(moved("a: {k: 1}\nb: &x {d: 1}\nz: *x\n"), "refused");
  EXPECT_EQ(moved("z: &x {c: {d: 1}}\na: {k: 1}\nb:\n  <<: *x\n"), "refused");
}

TEST(MappingEditor, RemovesAnItemAndTheListThatItLeavesEmpty) {
  const auto remove = [](MappingEditor& editor) { return editor.remove({"a", "0"}); };
  EXPECT_EQ(after("a: [x, w]\n", remove), "a: [w]\n");
  EXPECT_EQ(after("a:\n- x # why\nz: 1\n", remove), "# why\nz: 1\n");
}

TEST(MappingEditor, CommentsOutOnlyEntriesInBlockStyle) {
  const auto comment = [](MappingEditor& editor) { return editor.comment_out({"a", "k"}, "why"); };
  EXPECT_EQ(after("a:\n  k: 1\n", comment), "a: {}\n  # tempo-admission: why\n  # k: 1\n");
  EXPECT_EQ(after("a: {k: 1}\n", comment), "refused");
}

}  // namespace
}  // namespace tempo_admission::yaml::mapping_editor_test
