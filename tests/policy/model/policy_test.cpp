#include "tempo_admission/policy/policy.hpp"

#include <gtest/gtest.h>

#include "policy/model/model.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::policy {
namespace {

TEST(Mode, IsLoweredByACeilingAndNeverRaised) {
  EXPECT_EQ(under_ceiling(Mode::enforce, Mode::audit), Mode::audit);
  EXPECT_EQ(under_ceiling(Mode::audit, Mode::enforce), Mode::audit);
  EXPECT_EQ(under_ceiling(Mode::off, Mode::enforce), Mode::off);
}

}  // namespace

namespace {

Diagnostic what(std::string code, Severity severity, bool tempo_rejects = false) {
  Diagnostic diagnostic;
  diagnostic.code = std::move(code);
  diagnostic.severity = severity;
  diagnostic.tempo_rejects = tempo_rejects;
  return diagnostic;
}

TEST(SeverityOf, IsThePolicysUnlessTempoRefuses) {
  Model model;
  model.severities = {{"a/up", Severity::error}, {"a/down", Severity::warning}};
  EXPECT_EQ(FindingCollector(model, {}).severity_of(what("a/up", Severity::warning)),
            Severity::error);
  EXPECT_EQ(FindingCollector(model, {}).severity_of(what("a/down", Severity::error)),
            Severity::warning);
  EXPECT_EQ(FindingCollector(model, {}).severity_of(what("a/down", Severity::error, true)),
            Severity::error);
  EXPECT_EQ(FindingCollector(model, {}).severity_of(what("a/other", Severity::warning)),
            Severity::warning);
}

TEST(SeverityOf, IsAnErrorWhereTempoDies) {
  Model model;
  model.severities = {{"a/fatal", Severity::warning}};
  auto fatal = what("a/fatal", Severity::error);
  fatal.tempo_fatal = Fatal::later;
  EXPECT_EQ(FindingCollector(model, {}).severity_of(fatal), Severity::error);
}

}  // namespace

}  // namespace tempo_admission::policy
