#include "check/input/annotation_place.hpp"

#include <gtest/gtest.h>

#include <string>

#include "apply_edits.hpp"
#include "check/input/entry.hpp"
#include "table.hpp"

namespace tempo_admission::check::annotation_place_test {
namespace {

// The object with the annotation a: "1"; "" if there is no place for it.
std::string annotated(const std::string& text) {
  const LineIndex lines(text);
  const auto document = yaml::read(text);
  const auto place = annotation_place(document->root(), lines);
  return place ? applied(text, {edit_that_adds({{"a", "1"}}, *place)}) : "";
}

struct Case {
  const char* name;
  const char* before;
  const char* after;
};

using AnnotationPlace = TableTest<Case>;

TEST_EACH_ROW(AnnotationPlace, IsWhereAPersonWouldWrite) {
  EXPECT_EQ(annotated(GetParam().before), GetParam().after);
}

ROWS(Manifests, AnnotationPlace,
     {Case{"BelowMetadata", "metadata:  # m\n  name: x\nspec: {}\n",
           "metadata:  # m\n  annotations:\n    a: \"1\"\n  name: x\nspec: {}\n"},
      Case{"WithTheOthers", "metadata:\n  annotations:\n      b: 2\n",
           "metadata:\n  annotations:\n      a: \"1\"\n      b: 2\n"},
      Case{"InBraces", "metadata: {name: x}\n",
           "metadata: {\"annotations\": {\"a\": \"1\"}, name: x}\n"},
      Case{"InBracesWithTheOthers", "metadata:\n  annotations: {b: 2}\n",
           "metadata:\n  annotations: {\"a\": \"1\", b: 2}\n"},
      Case{"InEmptyBraces", "metadata:\n  annotations: {}\n",
           "metadata:\n  annotations: {\"a\": \"1\"}\n"},
      Case{"InPlaceOfNothing", "metadata:\n  annotations:\n  name: x\n",
           "metadata:\n  annotations:\n    a: \"1\"\n  name: x\n"},
      Case{"InPlaceOfNull", "metadata:\n  annotations: null\n",
           "metadata:\n  annotations: {\"a\": \"1\"}\n"},
      Case{"InJson", R"({"metadata":{"name":"x"}})",
           R"({"metadata":{"annotations": {"a": "1"}, "name":"x"}})"},
      Case{"NotInAnAlias", "x: &m {name: x}\nmetadata: *m\n", ""},
      Case{"NotWithoutMetadata", "spec: {}\n", ""}},
     [](const auto& info) { return std::string(info.param.name); });

}  // namespace
}  // namespace tempo_admission::check::annotation_place_test
