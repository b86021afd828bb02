#include "tempo/findings/name_contrast.hpp"

#include <gtest/gtest.h>

#include <utility>

#include "tempo/judged.hpp"
#include "tempo_admission/tempo/config.hpp"

namespace tempo_admission::tempo::name_contrast_test {
namespace {

TEST(NameContrast, IsNotFoundInAMisspelling) {
  for (const auto* written : {"max_byte", "max_bytse", "mx_bytes", "maxBytes", "MAX-BYTES"})
    EXPECT_EQ(contrast_hint(written, "max_bytes"), std::nullopt) << written;
}

TEST(NameContrast, KeepsALimitFromBeingRenamed) {
  for (const auto* line :
       {"global: {max_mbytes_per_trace: 5}", "global: {max_KBytes_per_trace: 5}",
        "metrics_generator: {max_inactive_series: 5}",
        "metrics_generator: {processor: {span_metrics: {target_info_included_dimensions: [a]}}}"}) {
    const auto found = finding(tenant_with(line), "overrides/unknown-field");
    EXPECT_TRUE(found.hint.starts_with("the closest field is ")) << line << found.hint;
    EXPECT_TRUE(found.edits.empty()) << line;
  }
}

TEST(NameContrast, KeepsAFieldOfTempoYamlFromBeingRenamed) {
  constexpr std::pair<const char*, const char*> rows[] = {
      {"live_store: {max_block_mbytes: 5}", "convert the value"},
      {"server: {http_server_read_timeout_ms: 500}", "convert the value"},
      {"server: {https_listen_port: 3443}", "something else"},
      {"storage: {trace: {s3: {secure: true}}}", "the opposite"},
      {"usage_report: {reporting_disabled: true}", "the opposite"},
      {"query_frontend: {search: {min_duration: 1h}}", "the opposite"},
  };
  for (const auto& [text, caveat] : rows) {
    const auto found = judge_config(text, {}).diagnostics.at(0);
    EXPECT_TRUE(found.hint.ends_with(caveat)) << text << found.hint;
    EXPECT_TRUE(found.edits.empty()) << text;
  }
}

}  // namespace
}  // namespace tempo_admission::tempo::name_contrast_test
