#include "policy/lint/value_grammar.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "policy/lint/known_annotations.hpp"
#include "table.hpp"

namespace tempo_admission::policy::value_grammar_test {
namespace {

struct GrammarCase {
  const char* name;
  Grammar grammar;
  std::vector<std::string_view> right;
  std::vector<std::string_view> wrong;
  std::string_view description;
};

using ValueGrammar = TableTest<GrammarCase>;

TEST_EACH_ROW(ValueGrammar, TakesWhatIsRightAndSaysWhatThatIs) {
  const auto& [name, grammar, right, wrong, description] = GetParam();
  for (const auto value : right) EXPECT_TRUE(grammar.accepts(value)) << value;
  for (const auto value : wrong) EXPECT_FALSE(grammar.accepts(value)) << value;
  EXPECT_EQ(grammar.description(), description);
}

ROWS(Kinds, ValueGrammar,
     {GrammarCase{"Any", {}, {"", "x"}, {}, ""},
      GrammarCase{
          "Words", {.words = {"a", "b", "c"}}, {"a", "c"}, {"", "A", "a|b", " a"}, "a, b or c"},
      GrammarCase{"CaselessWords",
                  {.words = {"tcp", "http"}, .ignores_case = true},
                  {"TCP", "http"},
                  {"udp", ""},
                  "tcp or http"},
      GrammarCase{"OnlyTrue",
                  grammar_of_kind("only-true"),
                  {"true", "false", "no", ""},
                  {"True", "TRUE", "yes", "1", " true", "on"},
                  "\"true\", in lower case"},
      GrammarCase{
          "GoBool",
          find_annotation(
              "service.beta.kubernetes.io/aws-load-balancer-manage-backend-security-group-rules")
              ->annotation->grammar,
          {"true", "True", "0"},
          {"yes", "tRue", ""},
          "\"true\" or \"false\""},
      GrammarCase{
          "Digits", grammar_of_kind("digits"), {"3200"}, {"", "http", "-1", "3200 "}, "a number"},
      GrammarCase{"Range",
                  {.expected = "5 to 120 seconds", .least = 5, .most = 120},
                  {"5", "120"},
                  {"4", "121", "10s", ""},
                  "5 to 120 seconds"},
      GrammarCase{"OpenRange",
                  {.expected = "at least 4", .least = 4},
                  {"4", "4000"},
                  {"3", "99999999999999999999"},
                  "at least 4"},
      GrammarCase{
          "Networks",
          grammar_of_kind("networks"),
          {"10.0.0.0/8", "10.0.0.0/8, fd00::/8", "10.0.0.0/8,\n\tfd00::/8\n"},
          {"10.0.0.1", "10.0.0.0/8,", "any/8", "300.0.0.0/8", "10.0.0.0/33", "fd00::/129", ""},
          "networks such as 10.0.0.0/8"},
      GrammarCase{"HostNames",
                  grammar_of_kind("host-names"),
                  {"a.example.com", "*.a.example.com, b.example.com.", "", "a.example.com\n"},
                  {"https://a.example.com", "a b", "a/b", "a,\nb"},
                  "host names, separated by commas"},
      GrammarCase{"Pairs",
                  grammar_of_kind("pairs"),
                  {"a=b", "a=b,c=", ""},
                  {"a", "a=b,c", "=b"},
                  "key=value, separated by commas"},
      GrammarCase{"EscapedPairs",
                  grammar_of_kind("escaped-pairs"),
                  {"a=b\\,c", "a=b\\\\,c=d", "a=b\\"},
                  {"a", "a=b,c", "a=b\\\\,c"},
                  "key=value, separated by commas"},
      GrammarCase{"KeysOrPairs",
                  grammar_of_kind("keys-or-pairs"),
                  {"a", "a=b,c"},
                  {"=b", "a, =b"},
                  "key=value, separated by commas"},
      GrammarCase{"Padded",
                  {.expected = "a number", .is_padded = true, .least = 0},
                  {" 5\n"},
                  {"5 5", "\n"},
                  "a number"},
      GrammarCase{"Ports",
                  grammar_of_kind("ports"),
                  {"7946", "7946,4000-5000", "http"},
                  {"7946/tcp", "", "1,,2"},
                  "port numbers, separated by commas"},
      GrammarCase{"JsonObject",
                  grammar_of_kind("json-object"),
                  {R"({"ingress": true})", "{}"},
                  {"true", "", "{ingress: true}", "[]"},
                  "a JSON object"},
      GrammarCase{"Seconds",
                  grammar_of_kind("seconds"),
                  {"60", "5m", "1", "1.5s", "2147483647"},
                  {"", "5 minutes", "-5m", "0", "500ms", "2147483648"},
                  "seconds or a duration such as 5m, from 1s to 68 years"}},
     [](const auto& test) { return std::string(test.param.name); });

}  // namespace
}  // namespace tempo_admission::policy::value_grammar_test
