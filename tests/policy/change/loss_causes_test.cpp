#include "policy/change/loss_causes.hpp"

#include <gtest/gtest.h>
#include <array>
#include <cstddef>
#include <string>
#include <vector>

#include "parsed_tempo.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::policy::loss_causes_test {
namespace {

// "retention a, endpoint?": the kind and the tenant of each cause, and whether it is uncertain.
std::string causes_between(const WrittenTempo& written_before, const WrittenTempo& written_after) {
  constexpr std::array kinds = {"retention", "blocks", "storage", "endpoint", "volume",
                                "mount",     "claims", "config",  "store",    "multitenancy"};
  const ParsedTempo old(written_before);
  const ParsedTempo now(written_after);
  const Setup old_setup{.containers = old.containers};
  const Setup new_setup{.containers = now.containers};
  const RetentionAndStorage before = collect_retention_and_storage(old.sources(), old_setup);
  const RetentionAndStorage after = collect_retention_and_storage(now.sources(), new_setup);
  std::vector<std::string> words;
  for (const LossCause& cause : find_loss_causes(before, after)) {
    std::string& word = words.emplace_back(kinds.at(static_cast<std::size_t>(cause.kind)));
    if (!cause.tenant.empty()) word.append(" ").append(cause.tenant);
    if (!cause.is_certain()) word += '?';
  }
  return joined(words);
}

std::string keeps(const std::string& retention) {
  return "multitenancy_enabled: true\ncompactor:\n  compaction:\n    block_retention: " + retention;
}

std::string block(const std::string& tenant, const std::string& retention) {
  return tenant + ": {compaction: {block_retention: " + retention + "}}";
}

std::string in_s3(const std::string& fields) {
  return "storage: {trace: {backend: s3, s3: {" + fields + "}}}";
}

TEST(LossCauses, AreFoundBetweenTwoStates) {
  struct Row {
    const char* name;
    WrittenTempo before, after;
    const char* causes;
  };
  const std::string day = keeps("24h");
  const std::string defaults =
      day + "\noverrides: {defaults: {compaction: {block_retention: 99h}}}";
  const std::vector<Row> rows = {
      {"another spelling", {day}, {keeps("1440m")}, ""},
      {"longer", {day}, {keeps("25h")}, ""},
      {"shorter", {day, "a: {}"}, {keeps("23h"), "a: {}"}, "retention a, retention"},
      {"behind a wildcard", {day, block("'*'", "9h")}, {keeps("1h"), block("'*'", "9h")}, ""},
      {"block removed", {day, block("a", "30h")}, {day}, "retention a"},
      {"shorter block removed", {day, block("a", "3h")}, {day}, ""},
      {"invalid", {day}, {day, block("a", "-1h")}, "retention a?"},
      {"block added", {defaults}, {defaults, "a: {}"}, "retention a"},
      {"unused block", {"", block("a", "30h")}, {"", block("a", "3h")}, ""},
      {"same variable", {keeps("${A}")}, {keeps("${A}")}, ""},
      {"becomes a variable", {day}, {keeps("${A}")}, "retention?"},
      {"compactor enabled", {day, "", {{"-compactor.disabled"}}}, {day}, "retention"},
      {"multitenancy", {}, {"auth_enabled: true"}, "multitenancy"},
      {"bucket", {in_s3("bucket: a")}, {in_s3("bucket: b")}, "storage"},
      {"bucket moves to its flag",
       {in_s3("bucket: a")},
       {in_s3(""), "", {{"-storage.trace.s3.bucket=a"}}},
       ""},
      {"first bucket", {in_s3("")}, {in_s3("bucket: a")}, ""},
      {"trailing slash", {in_s3("bucket: a, prefix: p")}, {in_s3("bucket: a, prefix: p/")}, ""},
      {"endpoint",
       {in_s3("bucket: a, endpoint: x")},
       {in_s3("bucket: a, endpoint: z")},
       "endpoint?"},
  };
  for (const Row& row : rows)
    EXPECT_EQ(causes_between(row.before, row.after), row.causes) << row.name;
}

}  // namespace
}  // namespace tempo_admission::policy::loss_causes_test
