#include "tempo/config/config_findings.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"
#include "tempo_admission/tempo/config.hpp"

namespace tempo_admission::tempo::config_findings_test {
namespace {

struct WordsCase {
  std::string_view text;
  std::string_view words;
};
using ConfigWords = TableTest<WordsCase>;

TEST_EACH_ROW(ConfigWords, SayWhatIsWrongAndHowToFixIt) {
  std::string words;
  for (const auto& d : judge_config(GetParam().text, {}).diagnostics)
    words += d.code + ": " + d.message + " | " + d.hint + "\n";
  EXPECT_EQ(words, GetParam().words);
}

TEST(ConfigFindings, NameTheFlagAndTheSettingThatExpandVariables) {
  for (const auto* const text : {"server: {http_listen_port: '${PORT}'}\n",
                                 "metrics_generator: {storage: {remote_write: [{url: '${:'}]}}\n",
                                 "ingest: {kafka: {producer_max_buffered_bytes: '${SIZE}'}}\n"}) {
    const auto found = judge_config(text, {}).diagnostics;
    ASSERT_EQ(found.size(), 1) << text;
    EXPECT_EQ(
        found.front().hint,
        "Tempo expands variables only with -config.expand-env=true; if yours does, run check "
        "with --expand-env, or set tempo.expandEnv in the policy; if Flux replaces them, check "
        "what flux build prints");
  }
}

ROWS(Every, ConfigWords,
     {WordsCase{"server: {http_listen_prot: 1}\n",
                "config/unknown-field: unknown field 'http_listen_prot' in 'server' | did you mean "
                "'http_listen_port'?\n"},
      WordsCase{"server: {http_listen_port: 3200s}\n",
                "config/wrong-type: 'http_listen_port' must be a whole number, not the string "
                "'3200s' | write a plain number such as 1000\n"},
      WordsCase{
          "storage: {trace: {blocklist_poll: 1d}}\n",
          "config/wrong-type: 'blocklist_poll' must be a duration, not the string '1d' | write "
          "24h; use the units ns, us, ms, s, m and h, for example 30s or 1h30m; days are not "
          "supported here\n"},
      WordsCase{"server: []\n",
                "config/wrong-type: 'server' must be a mapping of fields, not a list | write the "
                "fields without \"- \" before them\n"},
      WordsCase{"- a\n",
                "config/wrong-type: tempo.yaml must be a mapping of fields | write 'key: value' "
                "lines\n"},
      WordsCase{"target: all\ntarget: all\n",
                "config/duplicate-key: duplicate key 'target' | combine them, or keep one\n"},
      WordsCase{"server: {<<: 1}\n",
                "yaml/merge: '<<' must be a mapping or a list of mappings | write an alias of a "
                "mapping, or a list of them: <<: [*first, *second]\n"},
      WordsCase{
          "target: !!int x\n",
          "yaml/tag: the value does not match its tag | remove the tag, or write a value that "
          "matches it\n"},
      WordsCase{"distributor: {receivers: &a {b: *a}}\n",
                "yaml/alias-cycle: this alias is inside the value it refers to | refer to a value "
                "that ends above this line\n"},
      WordsCase{"distributor: {receivers: {a: {[b]: c}}}\n",
                "yaml/complex-key: a mapping or a list cannot be a key | render the template if it "
                "is one, or quote a key that starts with '{' or '['\n"}});

TEST(ConfigFindings, DoNotQuoteACredential) {
  const auto judgement = judge_config(
      "server: {http_listen_port: \"Bearer eyJhbGciOiJIUzI1NiJ9.e30.abcdefghijklmnop\"}\n", {});
  ASSERT_EQ(judgement.diagnostics.size(), 1U);
  EXPECT_EQ(judgement.diagnostics.front().message.find("eyJ"), std::string::npos);
}

TEST(ConfigFindings, OfferAnEditForAMisspelledName) {
  const auto judgement = judge_config("server: {http_listen_prot: 1}\n", {});
  ASSERT_EQ(judgement.diagnostics.at(0).edits.size(), 1U);
  EXPECT_EQ(judgement.diagnostics.at(0).edits.at(0).replacement, "http_listen_port");
}

}  // namespace
}  // namespace tempo_admission::tempo::config_findings_test
