#include "app/manual/help.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tempo_admission::app {
namespace {

using testing::HasSubstr;
using testing::Not;

class Completion : public testing::Test {
 protected:
  Completion() {
    auto& check = *program_.add_subcommand("check", "Check it's files");
    check.add_option("--format", format_, "Format; more")->type_name("text|json");
    check.add_option("--policy", format_, "Policy")->type_name("FILE|preset:NAME");
    program_.add_subcommand("policy", "Policies")->add_subcommand("default", "Print it");
  }

  std::string format_;
  CLI::App program_{"", "tempo-admission"};
};

TEST_F(Completion, OffersCommandsFlagsAndValuesInBash) {
  const std::string script = bash_completion(program_, false);
  EXPECT_THAT(script, HasSubstr("        '') words='check policy --help' ;;\n"));
  EXPECT_THAT(script, HasSubstr("        'check') words='--help --format --policy' ;;\n"));
  EXPECT_THAT(script, HasSubstr("        'policy') words='default --help' ;;\n"));
  EXPECT_THAT(script, HasSubstr("        'check --format') words='text json' ;;\n"));
  EXPECT_THAT(script, Not(HasSubstr("'check --policy'")));
}

TEST_F(Completion, ExplainsThemInFish) {
  const std::string script = fish_completion(program_);
  EXPECT_THAT(script,
              HasSubstr("-n '__fish_use_subcommand' -f -a check -d 'Check it'\\''s files'\n"));
  EXPECT_THAT(script,
              HasSubstr("-n '__fish_seen_subcommand_from check' -l format -r -f -a 'text json' "
                        "-d 'Format'\n"));
  EXPECT_THAT(script, HasSubstr("-n '__fish_seen_subcommand_from policy; and not "
                                "__fish_seen_subcommand_from default' -f -a default"));
}

}  // namespace
}  // namespace tempo_admission::app
