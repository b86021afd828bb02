// What Tempo itself warns of after it has loaded a tempo.yaml (CheckConfig), recorded from real
// Tempos of each minor: each of its messages is a finding, and no other file has one.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "draws.hpp"
#include "table.hpp"
#include "tempo/recorded.hpp"
#include "tempo_admission/tempo/config.hpp"

namespace tempo_admission::tempo::config_warnings_test {
namespace {

struct Row {
  std::string_view said;  // a part of Tempo's message
  std::string_view code;
};

constexpr Row rows[] = {
    {"complete_block_timeout < storage.trace.blocklist_poll", "config/block-timeout"},
    {"compacted_block_timeout < storage.trace.blocklist_poll", "config/block-retention"},
    {"Concurrency must be greater than zero", "config/zero-concurrency"},
    {"Span logging", "config/span-logging"},
    {"MCPServer", "config/mcp-server"},
    {"ConcurrentShards", "config/concurrent-shards"},
    {"PruneAge", "config/prune-age"},
    {"BlockCfg.Version != c.WAL.Version", "config/block-versions"},
    {"but v2_", "config/v2-setting"},
    {"Trace.Cache is deprecated", "config/legacy-cache"},
    {"nscoped", "config/legacy-overrides"},
    {"unknown AST transformation", "config/ast-transformation"},
    {"FlushSizeBytes", "config/s3-flush-size"},
    {"Local backend", "config/local-backend"},
    {"conflicts with user-configurable", "config/shared-storage"},
    {"dedicated", "config/dedicated-column"},
};

std::string code_of(const std::string& said) {
  for (const auto& row : rows)
    if (said.find(row.said) != std::string::npos) return std::string(row.code);
  return "none for: " + said;
}

std::multiset<std::string> tempos(const nlohmann::json& recorded, const std::string& version) {
  std::multiset<std::string> codes;
  if (!recorded.contains("warnings") || !recorded.at("warnings").contains(version)) return codes;
  for (const std::string said : recorded.at("warnings").at(version)) codes.insert(code_of(said));
  return codes;
}

std::multiset<std::string> ours(const FileResult& judgement, Version version) {
  // They are about what Tempo does later, which a recording of the loader cannot show.
  const std::set<std::string> of_running_tempo = {
      "config/fatal-default",      "config/bare-duration",        "config/metrics-window",
      "config/incomplete-storage", "config/unreachable-receiver", "config/idle-generator",
      "config/broken-ring",        "config/invalid-receiver",     "config/unknown-value",
      "config/interval",           "config/out-of-range",         "config/scheduler-retention",
      "config/contradiction",      "config/query-shards",         "config/redis-mode",
      "config/message-size"};
  std::multiset<std::string> codes;
  for (const auto& diagnostic : judgement.diagnostics) {
    if (!diagnostic.code.starts_with("config/") || of_running_tempo.contains(diagnostic.code))
      continue;
    // Before 2.10, only the storage counts columns.
    if (diagnostic.message.starts_with("too many")) {
      if (version >= Version::v2_10) codes.insert("config/dedicated-column");
      continue;
    }
    // Tempo 3.0 warns of the flat format, and then does not start with it.
    if (diagnostic.code == "config/legacy-overrides-disabled")
      codes.insert("config/legacy-overrides");
    if (diagnostic.severity == Severity::warning || diagnostic.code == "config/dedicated-column")
      codes.insert(diagnostic.code);
  }
  return codes;
}

using ConfigWarnings = TableTest<Version>;

TEST_EACH_ROW(ConfigWarnings, AreTempos) {
  ConfigSettings settings;
  settings.version = GetParam();
  const std::string version(to_string(GetParam()));
  std::size_t warned = 0;
  Sample sample(static_cast<std::size_t>(GetParam()));
  for (const auto& recorded : recorded_lines("config_cases.jsonl.gz")) {
    if (sample.skips_next() || is_too_slow_by_day(file_of(recorded))) continue;

    if (recorded.at("tempo").at(version) != "accept") continue;
    const auto expected = tempos(recorded, version);
    warned += expected.empty() ? 0 : 1;
    EXPECT_EQ(ours(judge_config(file_of(recorded), settings), GetParam()), expected)
        << recorded.at("name");
  }
  EXPECT_GT(warned, 0U);
}

ROWS(Every, ConfigWarnings, known_versions, [](const auto& instance) {
  std::string name(to_string(instance.param));
  std::replace(name.begin(), name.end(), '.', '_');
  return name;
});

}  // namespace
}  // namespace tempo_admission::tempo::config_warnings_test
