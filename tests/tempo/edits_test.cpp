// Every edit of the pages' examples is applied and judged again: that finding is gone, and there is
// no new error. And what an edit leaves alone.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "apply_edits.hpp"
#include "finding_example.hpp"
#include "judged.hpp"
#include "table.hpp"
#include "tempo/judged.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo::edits_test {
namespace {

using Judge = Diagnostics (*)(const std::string& text, const FindingExample& example);

Diagnostics judge_file(const std::string& text, const FindingExample& example) {
  OverridesSettings settings;
  if (const auto version = option(example, "version"); !version.empty())
    settings.version = parse_version(version)->version;
  settings.expand_env = has_flag(example, "expand-env");
  settings.forwarders = list_option(example, "forwarders");
  return judge_overrides(text, settings).diagnostics;
}

Diagnostics judge_declaration(const std::string& text, const FindingExample& example) {
  DeclaredTenantsSettings settings;
  settings.now = parse_rfc3339(option(example, "now"));
  return judge_declared_tenants({{"tenants.yaml", text}}, settings).diagnostics;
}

using Key = std::pair<std::string, std::string>;  // code and path

std::multiset<Key> errors_of(const Diagnostics& found) {
  std::multiset<Key> errors;
  for (const auto& one : found)
    if (one.severity == Severity::error) errors.emplace(one.code, one.path);
  return errors;
}

bool has(const Diagnostics& found, const Diagnostic& wanted) {
  return std::any_of(found.begin(), found.end(), [&](const Diagnostic& one) {
    return one.code == wanted.code && one.message == wanted.message &&
           one.position == wanted.position;
  });
}

// The codes whose examples have edits; each edit is applied alone.
std::set<std::string> codes_with_edits(std::string_view prefix, Judge judge) {
  std::set<std::string> codes;
  for (const auto* info : findings_of({"yaml/", "env/", "overrides/", "config/", "declared/"})) {
    const bool is_meant =
        prefix.empty() ? !info->code.starts_with("declared/") : info->code.starts_with(prefix);
    if (!is_meant || has_flag(bad_example(*info), "escaped")) continue;
    const auto text = bad_example(*info).text;
    const auto before = judge(text, bad_example(*info));
    for (const auto& one : before) {
      if (one.edits.empty()) continue;
      codes.insert(one.code);
      const auto edited = applied(text, one.edits);
      const auto after = judge(edited, bad_example(*info));
      EXPECT_FALSE(has(after, one)) << one.code << "\n" << edited;
      const auto old_errors = errors_of(before);
      for (const auto& error : errors_of(after))
        EXPECT_TRUE(old_errors.contains(error)) << error.first << " " << error.second << "\n"
                                                << edited;
    }
  }
  return codes;
}

TEST(Edits, OfTheOverridesExamplesFixThem) {
  EXPECT_EQ(codes_with_edits("", judge_file),
            (std::set<std::string>{"overrides/field-of-other-version", "overrides/filter-intrinsic",
                                   "overrides/intrinsic-dimension", "overrides/label-name",
                                   "overrides/legacy-deprecated", "overrides/legacy-format",
                                   "overrides/mixed-formats", "overrides/rewritten-tenant",
                                   "overrides/unknown-field", "overrides/unknown-forwarder",
                                   "overrides/unknown-processor", "overrides/wrong-type"}));
}

TEST(Edits, OfTheDeclaredExamplesFixThem) {
  EXPECT_EQ(codes_with_edits("declared/", judge_declaration),
            (std::set<std::string>{"declared/bad-timestamp", "declared/unknown-field",
                                   "declared/unknown-scope", "declared/wrong-type"}));
}

// The text after the edits of the first finding with this code; the text itself if it has none.
std::string fixed(const std::string& text, std::string_view code,
                  const OverridesSettings& settings = {}) {
  return applied(text, finding(text, code, settings).edits);
}

struct ValueCase {
  const char* name;
  const char* field;
  const char* after;
};

using WrongTypeEdits = TableTest<ValueCase>;

TEST_EACH_ROW(WrongTypeEdits, WriteTheValueThatWasMeant) {
  const auto text = "overrides: {t: {" + std::string(GetParam().field) + "}}\n";
  EXPECT_EQ(fixed(text, "overrides/wrong-type"),
            "overrides: {t: {" + std::string(GetParam().after) + "}}\n");
}

ROWS(Values, WrongTypeEdits,
     {ValueCase{"Bytes", "ingestion: {rate_limit_bytes: 30MB}",
                "ingestion: {rate_limit_bytes: 30000000}"},
      ValueCase{"Quoted", "ingestion: {rate_limit_bytes: '30'}",
                "ingestion: {rate_limit_bytes: 30}"},
      ValueCase{"Bool", "compaction: {compaction_disabled: 'yes'}",
                "compaction: {compaction_disabled: true}"},
      ValueCase{"Duration", "metrics_generator: {collection_interval: 1d}",
                "metrics_generator: {collection_interval: 24h}"},
      ValueCase{"List", "forwarders: kafka", "forwarders: [kafka]"},
      ValueCase{"Commas", "forwarders: 'kafka, otlp'", "forwarders: [kafka, otlp]"},
      ValueCase{"NoGuess", "ingestion: {rate_limit_bytes: many}",
                "ingestion: {rate_limit_bytes: many}"}},
     [](const auto& info) { return std::string(info.param.name); });

TEST(UnknownFieldEdits, RenameTheKey) {
  EXPECT_EQ(
      fixed("overrides: {t: {ingestion: {\"rate_limit_byte\": 1}}}\n", "overrides/unknown-field"),
      "overrides: {t: {ingestion: {rate_limit_bytes: 1}}}\n");
  EXPECT_EQ(fixed("override: {t: {}}\n", "overrides/unknown-field"), "overrides: {t: {}}\n");
}

TEST(UnknownFieldEdits, AreNotMadeWhereTheNameIsTakenOrTheValueDoesNotFit) {
  for (const std::string text :
       {"overrides: {t: {ingestion: {rate_limit_byte: 1, rate_limit_bytes: 2}}}\n",
        "overrides: {t: {ingestion: {rate_limit_byte: 30MB}}}\n",
        "overrides: {t: {ingestions: 5}}\n", "overrides: {}\noverride: {t: {}}\n"})
    EXPECT_EQ(fixed(text, "overrides/unknown-field"), text);
}

TEST(FilterOnAnAttribute, GetsTheIntrinsicKeyOnlyIfItsValueSuitsIt) {
  const auto edits = [](const std::string& type, const std::string& attribute) {
    const auto text = tenant_with(
        "metrics_generator: {processor: {span_metrics: {filter_policies: [{exclude: {match_type: " +
        type + ", attributes: [{" + attribute + "}]}}]}}}");
    return finding(text, "overrides/filter-intrinsic").edits.size();
  };
  EXPECT_EQ(edits("strict", "key: span.kind, value: SPAN_KIND_SERVER"), 1U);
  EXPECT_EQ(edits("regex", "key: span.status, value: .*ERROR"), 1U);
  EXPECT_EQ(edits("strict", "key: span.kind, value: server"), 0U);
  EXPECT_EQ(edits("strict", "key: span.status, value: SPAN_KIND_SERVER"), 0U);
  EXPECT_EQ(edits("strict", "key: span.kind"), 0U);
  EXPECT_EQ(edits("regex", "key: span.kind, value: server|client"), 0U);
}

}  // namespace
}  // namespace tempo_admission::tempo::edits_test
