#include "app/files/input_groups.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

namespace tempo_admission::app {
namespace {

using testing::ElementsAre;
using testing::SizeIs;

class InputGroups : public testing::Test {
 protected:
  InputGroups()
      : root_(std::filesystem::path(testing::TempDir()) /
              ("tempo-admission-groups-" + std::to_string(::getpid()))) {
    std::filesystem::remove_all(root_);
    std::filesystem::create_directories(root_);
    std::ofstream(root_ / "map.yaml")
        << "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: tempo\n";
    std::ofstream(root_ / "values.yaml") << "replicas: 1\n";
  }
  ~InputGroups() override { std::filesystem::remove_all(root_); }

  Inputs find(InputKind kind, const std::vector<std::string>& files) {
    CheckCommand command;
    command.options.input = kind;
    for (const std::string& file : files) command.files.push_back((root_ / file).string());
    return find_inputs(command, 2);
  }

  std::filesystem::path root_;
};

TEST_F(InputGroups, LeaveOutFilesWithoutObjectsUnlessTheyAreNamed) {
  const auto searched = find(InputKind::manifests, {"."});
  EXPECT_THAT(searched.plan.groups, SizeIs(1));
  EXPECT_EQ(searched.plan.report.skipped.no_object, 1U);
  EXPECT_TRUE(searched.is_search);
  EXPECT_THAT(find(InputKind::manifests, {"map.yaml", "values.yaml"}).plan.groups, SizeIs(2));
}

TEST_F(InputGroups, KeepValuesTogetherAndOtherFilesApart) {
  EXPECT_THAT(find(InputKind::helm_values, {"map.yaml", "values.yaml"}).plan.groups, SizeIs(1));
  EXPECT_THAT(find(InputKind::overrides, {"map.yaml", "values.yaml"}).plan.groups, SizeIs(2));
}

TEST_F(InputGroups, AreReadAsFarAsPossible) {
  std::vector<std::string> failures;
  Inputs inputs;
  inputs.piped["-"] = {"-", "given"};
  const auto texts = read({(root_ / "none").string(), "-"}, inputs, failures);
  EXPECT_THAT(texts, ElementsAre(NamedText{"-", "given"}));
  EXPECT_THAT(failures, ElementsAre((root_ / "none").string() + ": No such file or directory"));
}

}  // namespace
}  // namespace tempo_admission::app
