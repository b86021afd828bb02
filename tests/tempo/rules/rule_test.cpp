#include "tempo/rules/rule.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::tempo::rule_test {
namespace {

// check_rules() ends the process for any other.
TEST(Rules, AreAboutFieldsThatSomeVersionHas) {
  for (const auto* rules : {&validator_rules(), &limit_rules(), &generator_rules(),
                            &filter_policy_rules(), &header_rules(), &dedicated_column_rules()})
    for (const auto& rule : *rules)
      EXPECT_NE(Schema::compiled_in().find(rule.path), nullptr) << rule.path;
}

}  // namespace
}  // namespace tempo_admission::tempo::rule_test
