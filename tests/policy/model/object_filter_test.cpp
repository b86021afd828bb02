#include "policy/model/object_filter.hpp"

#include <gtest/gtest.h>
#include <random>
#include <string>

#include "policy/review.hpp"
#include "table.hpp"

namespace tempo_admission::policy::object_filter_test {
namespace {

struct Case {
  std::string_view name;
  std::string_view filter;
  bool selects;
};

using Filter = TableTest<Case>;

TEST_EACH_ROW(Filter, SelectsOrNot) {
  auto object = service("querier");
  object["metadata"]["labels"]["helm.sh/chart"] = "tempo-distributed-1.61.3";
  const auto policy =
      policy_of(policy_text("mode: enforce\nservices: [{name: r, annotations: {a: x}, " +
                            std::string(GetParam().filter) + "}]\n"));
  EXPECT_EQ(!mutate(policy, create(object)).patch.empty(), GetParam().selects);
}

ROWS(Rules, Filter,
     {Case{"Everything", "selector: {}", true},
      Case{"Label", "selector: {matchLabels: {app.kubernetes.io/name: tempo}}", true},
      Case{"OtherLabel", "selector: {matchLabels: {app.kubernetes.io/name: loki}}", false},
      Case{"NotInWithoutTheKey",
           "selector: {matchExpressions: [{key: x, operator: NotIn, values: [y]}]}", true},
      Case{"Exists", "selector: {matchExpressions: [{key: x, operator: Exists}]}", false},
      Case{"DoesNotExist", "selector: {matchExpressions: [{key: x, operator: DoesNotExist}]}",
           true},
      Case{"Namespace", "selector: {}, namespaces: [\"temp?\"]", true},
      Case{"OtherNamespace", "selector: {}, namespaces: [\"tempo-*\"]", false},
      Case{"Name", "selector: {}, names: [other, \"*-querier\"]", true},
      Case{"OtherName", "selector: {}, names: [querier]", false},
      Case{"Chart", "selector: {}, chart: \"tempo-distributed >=1.21.1 <4\"", true},
      Case{"OtherVersion", "selector: {}, chart: \"tempo-distributed >=2\"", false},
      Case{"OtherChart", "selector: {}, chart: tempo", false},
      Case{"Port", "selector: {}, ports: [web, http-metrics]", true},
      Case{"OtherPort", "selector: {}, ports: [web]", false},
      Case{"WithoutPort", "selector: {}, withoutPorts: [http-metrics]", false},
      Case{"Skipped", "selector: {}, skipWhenLabel: {app.kubernetes.io/component: \"quer*\"}",
           false},
      Case{"SkippedByOne",
           "selector: {}, skipWhenLabel: {app.kubernetes.io/component: [a, querier]}", false},
      Case{"NotSkipped", "selector: {}, skipWhenLabel: {app.kubernetes.io/component: ingester}",
           true}},
     [](const auto& test) { return std::string(test.param.name); });

TEST(FilterByName, GoesByTheGenerateNameWhereThereIsNoName) {
  auto object = service("querier");
  object["metadata"].erase("name");
  object["metadata"]["generateName"] = "tempo-querier-";
  const auto policy =
      policy_of(policy_text("mode: enforce\nservices: [{name: r, annotations: {a: x}, selector: "
                            "{}, names: [\"tempo-*\"]}]\n"));
  EXPECT_FALSE(mutate(policy, create(object)).patch.empty());
}

}  // namespace

namespace {

struct GlobCase {
  std::string_view pattern;
  std::string_view text;
  bool matches;
};

using Glob = TableTest<GlobCase>;

TEST_EACH_ROW(Glob, MatchesAsTheTableSays) {
  EXPECT_EQ(matches_glob(GetParam().pattern, GetParam().text), GetParam().matches)
      << GetParam().pattern << " on " << GetParam().text;
}

ROWS(Table, Glob,
     {GlobCase{"", "", true},
      GlobCase{"", "a", false},
      GlobCase{"*", "", true},
      GlobCase{"*", "anything", true},
      GlobCase{"?", "", false},
      GlobCase{"?", "a", true},
      GlobCase{"?", "ab", false},
      GlobCase{"?", "é", true},
      GlobCase{"tempo-*", "tempo-prod", true},
      GlobCase{"tempo-*", "tempo-", true},
      GlobCase{"tempo-*", "my-tempo-prod", false},
      GlobCase{"tempo", "tempo2", false},
      GlobCase{"tempo", "Tempo", false},
      GlobCase{"a*b*c", "aXbYbZc", true},
      GlobCase{"a*b*c", "aXbYbZ", false},
      GlobCase{"*a", "aaa", true},
      GlobCase{"a?c*", "abcd", true},
      GlobCase{"**", "x", true},
      GlobCase{"*?", "x", true},
      GlobCase{"*?", "", false},
      GlobCase{"[a]", "a", false},
      GlobCase{"a.c", "abc", false},
      GlobCase{"system:serviceaccount:kube-system:*",
               "system:serviceaccount:kube-system:job-controller", true}});

// The definition in its simplest form.
bool matches_by_definition(std::string_view pattern, std::string_view text) {
  if (pattern.empty()) return text.empty();
  if (pattern[0] == '*')
    return matches_by_definition(pattern.substr(1), text) ||
           (!text.empty() && matches_by_definition(pattern, text.substr(1)));
  if (text.empty() || (pattern[0] != '?' && pattern[0] != text[0])) return false;
  return matches_by_definition(pattern.substr(1), text.substr(1));
}

TEST(Glob, AgreesWithItsDefinition) {
  std::mt19937 random(5);
  const auto word = [&](std::string_view letters, int longest) {
    std::string result;
    const int length = std::uniform_int_distribution<int>(0, longest)(random);
    for (int i = 0; i < length; ++i)
      result += letters[std::uniform_int_distribution<std::size_t>(0, letters.size() - 1)(random)];
    return result;
  };
  for (int i = 0; i < 20'000; ++i) {
    const auto pattern = word("ab*?", 6);
    const auto text = word("ab", 8);
    EXPECT_EQ(matches_glob(pattern, text), matches_by_definition(pattern, text))
        << pattern << " on " << text;
  }
}

TEST(Glob, DoesNotExplodeOnManyStars) {
  std::string pattern;
  for (int i = 0; i < 1'000; ++i) pattern += "*a";
  EXPECT_FALSE(matches_glob(pattern + "b", std::string(10'000, 'a')));
}

}  // namespace

}  // namespace tempo_admission::policy::object_filter_test
