
#include <gtest/gtest.h>

#include "table.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission {
namespace {

struct EffectCase {
  Effect effect;
  bool refused;
  Fatal fatal;
  Severity severity;
};

using EffectOf = TableTest<EffectCase>;

TEST_EACH_ROW(EffectOf, DecidesWhatAFindingSays) {
  const auto [effect, refused, fatal, severity] = GetParam();
  EXPECT_EQ(is_refused(effect), refused);
  EXPECT_EQ(fatal_of(effect), fatal);
  EXPECT_EQ(severity_of(effect), severity);
  FindingInfo info;
  info.effect = effect;
  EXPECT_EQ(info.stops_tempo(), refused || fatal != Fatal::never);
  const Diagnostic made = diagnostic(info, {}, "a thing");
  EXPECT_EQ(made.tempo_rejects, refused);
  EXPECT_EQ(made.tempo_fatal, fatal);
  EXPECT_EQ(made.severity, severity);
}

ROWS(All, EffectOf,
     {EffectCase{Effect::refused, true, Fatal::never, Severity::error},
      EffectCase{Effect::fatal_load, true, Fatal::load, Severity::error},
      EffectCase{Effect::fatal_start, false, Fatal::start, Severity::error},
      EffectCase{Effect::fatal_later, false, Fatal::later, Severity::error},
      EffectCase{Effect::error, false, Fatal::never, Severity::error},
      EffectCase{Effect::warning, false, Fatal::never, Severity::warning}});

TEST(Catalog, FindsEachRowByItsCodeAndNothingElse) {
  for (const FindingInfo* info : all_findings()) EXPECT_EQ(find_finding(info->code), info);
  EXPECT_EQ(find_finding("overrides/null-tenant"), &code::overrides_null_tenant);
  EXPECT_EQ(find_finding("overrides/null-tenent"), nullptr);
}

}  // namespace
}  // namespace tempo_admission
