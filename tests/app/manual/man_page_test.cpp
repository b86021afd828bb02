#include "app/manual/help.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tempo_admission::app {
namespace {

using testing::HasSubstr;

TEST(ManPage, HasEachCommandWithItsFlags) {
  CLI::App program("", "tempo-admission");
  std::string file;
  program.add_subcommand("policy", "Policies")
      ->add_subcommand("validate", "Validate \\ it")
      ->add_option("--file", file, ".yaml")
      ->type_name("FILE");
  EXPECT_THAT(man_page(program), HasSubstr(".SS policy validate\nValidate \\e it.\n"
                                           ".TP\n\\fB\\-\\-file\\fR \\fIFILE\\fR\n\\&.yaml.\n"));
}

}  // namespace
}  // namespace tempo_admission::app
