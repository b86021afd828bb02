#include "helm/passage.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "helm/rendered.hpp"
#include "table.hpp"

namespace tempo_admission::helm::passage_test {
namespace {

struct Change {
  const char* tenants;  // below per_tenant_overrides
  const char* written;  // below overrides
  std::vector<std::string> changes;
};

using OnTheWay = TableTest<Change>;

TEST_EACH_ROW(OnTheWay, ValuesChange) {
  const std::vector<std::string> files{"per_tenant_overrides:\n" + std::string(GetParam().tenants)};
  const auto all = rendered(files);
  ASSERT_TRUE(all.has_value()) << all.error().message;
  ASSERT_EQ(all->files.size(), 1U);
  EXPECT_EQ(all->files[0].text, "overrides:\n" + std::string(GetParam().written));
  EXPECT_EQ(changes_of(all->files[0]), GetParam().changes);
}

ROWS(Table, OnTheWay,
     {Change{"  no: {}\n", "  \"false\": {}\n", {"values/changed-key 2:3"}},
      Change{"  2024-01-01: {}\n", "  \"2024-01-01\": {}\n", {}},
      Change{"  a: {x: yes}\n", "  a:\n    x: true\n", {}},
      Change{"  a: {dimensions: [on, b]}\n",
             "  a:\n    dimensions:\n    - true\n    - b\n",
             {"values/changed-value 2:20"}},
      Change{"  a: {x: 9007199254740993}\n",
             "  a:\n    x: 9007199254740992\n",
             {"values/changed-value 2:10"}},
      Change{"  a: {x: 1e6, y1: 1.5, z: 1e21}\n",
             "  a:\n    x: 1000000\n    y1: 1.5\n    z: 1e+21\n",
             {}},
      Change{"  a: {x: 1}\n  a: {x: 2}\n", "  a:\n    x: 2\n", {"values/lost-value 3:3"}},
      Change{"  a: {x: 1, <<: {x: 2}}\n", "  a:\n    x: 2\n", {"values/lost-value 2:7"}},
      Change{"  \"a\\x7F\": {}\n", "  \n", {"values/not-rendered 2:3"}},
      Change{"  \"a\\N\": {}\n", "  \n", {"values/not-rendered 2:3"}},
      Change{"  a:\n", "  a: null\n", {}}});

TEST(Passage, QuotesAKeyWithAnEdit) {
  const std::vector<std::string> files{"per_tenant_overrides:\n  010: {}\n"};
  const auto all = rendered(files);
  const auto& edits = all->files[0].changes[0].edits;
  EXPECT_EQ(edits, (std::vector<Edit>{{{2, 3}, {2, 6}, "\"010\""}}));
}

}  // namespace
}  // namespace tempo_admission::helm::passage_test
