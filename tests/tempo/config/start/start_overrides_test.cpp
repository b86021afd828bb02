#include <gtest/gtest.h>

#include <string>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::start_overrides_test {
namespace {

const std::string flat =
    "overrides:\n  ingestion_rate_limit_bytes: 5000\n  per_tenant_override_config: /f\n";

TEST(StartOverrides, InTheFlatFormatEndTempo3) {
  EXPECT_EQ(warned(flat),
            "2:3 config/legacy-overrides-disabled overrides: limits in the legacy format: Tempo "
            "3.0 would not start with them; write them in the scoped format:\ndefaults:\n  "
            "ingestion:\n    rate_limit_bytes: 5000\n\n");
  const auto judgement = judge_config(flat, {});
  EXPECT_EQ(judgement.tempo_accepts, true);
  EXPECT_EQ(judgement.tempo_runs, false);
}

TEST(StartOverrides, InTheFlatFormatAreDeprecatedWhereTheyAreEnabled) {
  const std::string warning = "2:3 config/legacy-overrides overrides: ";
  EXPECT_TRUE(warned(flat + "  enable_legacy_overrides: true\n").starts_with(warning));
  EXPECT_TRUE(warned(flat, Version::v2_10).starts_with(warning));
  ConfigSettings settings;
  settings.legacy_overrides = true;
  EXPECT_EQ(judge_config(flat, settings).tempo_runs, true);
}

TEST(StartOverrides, InTheScopedFormatAreFine) {
  EXPECT_EQ(warned("overrides: {defaults: {ingestion: {rate_limit_bytes: 5000}}}\n"), "");
  EXPECT_EQ(warned("overrides: {per_tenant_override_config: /f}\n"), "");
}

}  // namespace
}  // namespace tempo_admission::tempo::start_overrides_test
