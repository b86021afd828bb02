#include "policy/lint/value_grammar.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace tempo_admission::policy::value_grammar_test {
namespace {

struct GrammarCase {
  const char* name;
  Grammar grammar;
  std::vector<std::string_view> right;
  std::vector<std::string_view> wrong;
  std::string_view description;
};

class ValueGrammar : public testing::TestWithParam<GrammarCase> {};

TEST_P(ValueGrammar, TakesWhatIsRightAndSaysWhatThatIs) {
  const auto& [name, grammar, right, wrong, description] = GetParam();
  for (const auto value : right) EXPECT_TRUE(grammar.accepts(value)) << value;
  for (const auto value : wrong) EXPECT_FALSE(grammar.accepts(value)) << value;
  EXPECT_EQ(grammar.description(), description);
}

INSTANTIATE_TEST_SUITE_P(
    Kinds, ValueGrammar,
    testing::Values(
        GrammarCase{"Any", {}, {"", "x"}, {}, ""},
        GrammarCase{
            "Words", grammar::words("a|b|c"), {"a", "c"}, {"", "A", "a|b", " a"}, "a, b or c"},
        GrammarCase{"CaselessWords",
                    grammar::caseless_words("tcp|http"),
                    {"TCP", "http"},
                    {"udp", ""},
                    "tcp or http"},
        GrammarCase{"OnlyTrue",
                    grammar::only_true,
                    {"true", "false", "no", ""},
                    {"True", "TRUE", "yes", "1", " true", "on"},
                    "\"true\", in lower case"},
        GrammarCase{"GoBool",
                    grammar::go_bool,
                    {"true", "True", "0"},
                    {"yes", "tRue", ""},
                    "\"true\" or \"false\""},
        GrammarCase{"Digits", grammar::digits, {"3200"}, {"", "http", "-1", "3200 "}, "a number"},
        GrammarCase{"Range",
                    grammar::number("5|120", "5 to 120 seconds"),
                    {"5", "120"},
                    {"4", "121", "10s", ""},
                    "5 to 120 seconds"},
        GrammarCase{"OpenRange",
                    grammar::number("4|", "at least 4"),
                    {"4", "4000"},
                    {"3", "99999999999999999999"},
                    "at least 4"},
        GrammarCase{
            "Networks",
            grammar::networks,
            {"10.0.0.0/8", "10.0.0.0/8, fd00::/8", "10.0.0.0/8,\n\tfd00::/8\n"},
            {"10.0.0.1", "10.0.0.0/8,", "any/8", "300.0.0.0/8", "10.0.0.0/33", "fd00::/129", ""},
            "networks such as 10.0.0.0/8"},
        GrammarCase{"HostNames",
                    grammar::host_names,
                    {"a.example.com", "*.a.example.com, b.example.com.", "", "a.example.com\n"},
                    {"https://a.example.com", "a b", "a/b", "a,\nb"},
                    "host names, separated by commas"},
        GrammarCase{"Pairs",
                    grammar::pairs,
                    {"a=b", "a=b,c=", ""},
                    {"a", "a=b,c", "=b"},
                    "key=value, separated by commas"},
        GrammarCase{"EscapedPairs",
                    grammar::escaped_pairs,
                    {"a=b\\,c", "a=b\\\\,c=d", "a=b\\"},
                    {"a", "a=b,c", "a=b\\\\,c"},
                    "key=value, separated by commas"},
        GrammarCase{"KeysOrPairs",
                    grammar::keys_or_pairs,
                    {"a", "a=b,c"},
                    {"=b", "a, =b"},
                    "key=value, separated by commas"},
        GrammarCase{
            "Padded", grammar::padded(grammar::digits), {" 5\n"}, {"5 5", "\n"}, "a number"},
        GrammarCase{"Ports",
                    grammar::ports,
                    {"7946", "7946,4000-5000", "http"},
                    {"7946/tcp", "", "1,,2"},
                    "port numbers, separated by commas"},
        GrammarCase{"JsonObject",
                    grammar::json_object,
                    {R"({"ingress": true})", "{}"},
                    {"true", "", "{ingress: true}", "[]"},
                    "a JSON object"},
        GrammarCase{"Seconds",
                    grammar::seconds,
                    {"60", "5m", "1", "1.5s", "2147483647"},
                    {"", "5 minutes", "-5m", "0", "500ms", "2147483648"},
                    "seconds or a duration such as 5m, from 1s to 68 years"}),
    [](const auto& test) { return std::string(test.param.name); });

}  // namespace
}  // namespace tempo_admission::policy::value_grammar_test
