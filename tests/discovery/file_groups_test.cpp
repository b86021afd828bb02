#include "tempo_admission/discovery/file_groups.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tempo_admission::discovery {
namespace {

using testing::ElementsAre;

FileTraits file(std::string name, const std::vector<ObjectMark>& objects) {
  return {std::move(name), objects};
}

const ObjectMark config{"ConfigMap", "tempo", "config", "traces"};
const ObjectMark process{"Deployment", "tempo", "querier", "traces"};

TEST(FileGroups, HoldTheFilesOfOneRelease) {
  const ObjectMark other{"ConfigMap", "tempo", "config-2", "logs"};
  EXPECT_THAT(group_files({file("a", {config}), file("b", {other}), file("c", {process})}),
              ElementsAre(ElementsAre(0, 2), ElementsAre(1)));
}

TEST(FileGroups, GiveObjectsWithoutAReleaseToAllOfTheirNamespace) {
  const ObjectMark other{"ConfigMap", "tempo", "config-2", "logs"};
  const ObjectMark plain{"Deployment", "tempo", "querier", ""};
  const ObjectMark elsewhere{"Deployment", "tempo-2", "querier", ""};
  EXPECT_THAT(group_files({file("a", {config}), file("b", {other}), file("c", {plain}),
                           file("d", {elsewhere})}),
              ElementsAre(ElementsAre(0, 1, 2), ElementsAre(3)));
}

TEST(FileGroups, KeepClustersApart) {
  EXPECT_THAT(group_files({file("live/prod/a", {config}), file("live/prod/b", {process}),
                           file("live/test/a", {config}), file("live/test/b", {process})}),
              ElementsAre(ElementsAre(0, 1), ElementsAre(2, 3)));
}

TEST(FileGroups, KeepWholeRendersApart) {
  const std::vector<ObjectMark> all{config, process};
  EXPECT_THAT(group_files({file("out/prod.yaml", all), file("out/test.yaml", all)}),
              ElementsAre(ElementsAre(0), ElementsAre(1)));
}

TEST(FileGroups, AddWhateverAServiceMonitorMaySelect) {
  const ObjectMark monitor{"ServiceMonitor", "monitoring", "all", "prometheus", true};
  EXPECT_THAT(group_files({file("a", {config}), file("b", {}), file("c", {monitor})}),
              ElementsAre(ElementsAre(0, 2), ElementsAre(1)));
}

}  // namespace
}  // namespace tempo_admission::discovery
