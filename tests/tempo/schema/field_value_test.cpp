#include "tempo/schema/field_value.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "table.hpp"
#include "tempo/overrides/file_checks.hpp"

namespace tempo_admission::tempo {
namespace {

const FieldSpec& spec_at(std::string_view path) {
  return *Schema::compiled_in().find(path);
}

// The value's text as it is shown, or "refused".
std::string shown(std::string_view path, std::string_view yaml) {
  const std::string text = "k: " + std::string(yaml) + "\n";
  const auto document = yaml::read_as_go(text);
  const auto value = read_value(spec_at(path), document.root().entry(0).value);
  return value ? value->text : "refused";
}

struct ValueCase {
  std::string_view path;
  std::string_view yaml;
  std::string_view shown;
};

using FieldValues = TableTest<ValueCase>;

TEST_EACH_ROW(FieldValues, AreDecodedAsTempoDoes) {
  EXPECT_EQ(shown(GetParam().path, GetParam().yaml), GetParam().shown) << GetParam().yaml;
}

constexpr auto bytes = "global.max_bytes_per_trace";
constexpr auto series = "metrics_generator.max_active_series";
constexpr auto hints = "read.unsafe_query_hints";
constexpr auto interval = "metrics_generator.collection_interval";
constexpr auto retention = "compaction.block_retention";

ROWS(Table, FieldValues,
     {ValueCase{bytes, "5", "5"}, ValueCase{bytes, "0x10", "16"},
      ValueCase{bytes, "15e6", "15000000"}, ValueCase{bytes, "'5'", "refused"},
      ValueCase{bytes, "-1", "-1"}, ValueCase{bytes, "[5]", "refused"},
      ValueCase{series, "4294967295", "4294967295"}, ValueCase{series, "4294967296", "refused"},
      ValueCase{series, "-1", "refused"}, ValueCase{hints, "true", "true"},
      ValueCase{hints, "1", "refused"}, ValueCase{interval, "90s", "90s"},
      ValueCase{interval, "1d", "refused"}, ValueCase{retention, "14d", "14d"},
      ValueCase{retention, "1.5h", "refused"}, ValueCase{"forwarders", "[a, b]", "a,b"},
      ValueCase{"forwarders", "a", "refused"}});

TEST(FieldValues, KeepTheirUnitAndPosition) {
  const auto document = yaml::read_as_go("a: 5\n");
  const auto value = read_value(spec_at(bytes), document.root().entry(0).value);
  ASSERT_TRUE(value);
  EXPECT_EQ(value->unit, FieldValue::Unit::bytes);
  EXPECT_EQ(value->position, (Position{1, 4}));
}

using EnvReference = TableTest<std::pair<std::string_view, bool>>;

TEST_EACH_ROW(EnvReference, IsAVariableInBraces) {
  const std::string text = "k: " + std::string(GetParam().first) + "\n";
  auto document = yaml::read_as_go(text);
  EXPECT_FALSE(has_env_reference(document.root().entry(0).value));
  Effort effort(UINT64_MAX);
  (void)expand_env(document, text, effort);
  EXPECT_EQ(has_env_reference(document.root().entry(0).value), GetParam().second)
      << GetParam().first;
}

ROWS(Table, EnvReference,
     {std::pair{"\"${RATE}\"", true}, std::pair{"\"a${RATE}b\"", true}, std::pair{"rate", false},
      std::pair{"\"$RATE\"", false}, std::pair{"\"$${RATE}\"", false}, std::pair{"[]", false}});

}  // namespace

namespace {

struct Quoting {
  std::string_view text;
  std::string_view quoted;
};

using StringInFlow = TableTest<Quoting>;

TEST_EACH_ROW(StringInFlow, IsReadBackAsTheSameString) {
  const auto quoted = quoted_if_needed(GetParam().text);
  EXPECT_EQ(quoted, GetParam().quoted);
  const std::string text = "k: " + quoted + "\n";
  const auto document = yaml::read_as_go(text);
  EXPECT_EQ(document.root().entry(0).value.as_string(), GetParam().text);
}

ROWS(Table, StringInFlow,
     {Quoting{"http.url", "http.url"}, Quoting{"", "\"\""}, Quoting{"a b", "\"a b\""},
      Quoting{"a: b", "\"a: b\""}, Quoting{"1", "\"1\""}, Quoting{"1e3", "\"1e3\""},
      Quoting{"NO", "\"NO\""}, Quoting{"y", "\"y\""}, Quoting{"null", "\"null\""},
      Quoting{"say \"x\"", R"("say \"x\"")"}, Quoting{"a\\b", R"("a\\b")"},
      Quoting{"a\nb\tc", R"("a\nb\tc")"}, Quoting{"\x7f", R"("\x7f")"},
      Quoting{"\u2028", R"("\u2028")"}, Quoting{"\ufeff", R"("\ufeff")"},
      Quoting{"\u00e4", "\"\u00e4\""}});

std::string flow_of(std::string_view value) {
  const std::string text = "k:\n" + std::string(value) + "\n";
  const auto document = yaml::read_as_go(text);
  return flow_text(document.root().entry(0).value);
}

TEST(FlowText, PutsABlockOnOneLine) {
  EXPECT_EQ(flow_of("  name: http.url\n  scopes:\n  - span\n  - 'on'\n"),
            "{name: http.url, scopes: [span, \"on\"]}");
}

TEST(FlowText, WritesNumbersAndBoolsAsGoDoes) {
  EXPECT_EQ(flow_of("  {a: 0x10, b: true, c: ~, d: 1.50}"), "{a: 16, b: true, c: null, d: 1.5}");
}

TEST(FlowText, ShowsWhatIsDeeperThan16AsDots) {
  EXPECT_EQ(flow_of("  " + std::string(16, '[') + std::string(16, ']')),
            std::string(16, '[') + std::string(16, ']'));
  EXPECT_EQ(flow_of("  " + std::string(17, '[') + std::string(17, ']')),
            std::string(16, '[') + "..." + std::string(16, ']'));
}

TEST(ListValue, JoinsItsTextByCommas) {
  const auto value = list_value({"a", "b"}, {2, 3});
  EXPECT_EQ(value.text, "a,b");
  EXPECT_EQ(value.position, (Position{2, 3}));
}

}  // namespace

}  // namespace tempo_admission::tempo
