#include "tempo/strict/destination.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::tempo::destination_test {
namespace {

Diagnostic finding_of(Fault::Kind kind) {
  const auto document = yaml::read_as_go_v2("a");
  return yaml_fault({.kind = kind, .node = document.root()}, {});
}

TEST(YamlFault, IsARefusalOfTempoWhereGoYamlHasIt) {
  EXPECT_TRUE(finding_of(Fault::Kind::wrong_merge).tempo_rejects);
}

TEST(YamlFault, IsNotARefusalOfTempoWhereTheLimitIsOurs) {
  EXPECT_FALSE(finding_of(Fault::Kind::too_deep).tempo_rejects);
}

}  // namespace
}  // namespace tempo_admission::tempo::destination_test
