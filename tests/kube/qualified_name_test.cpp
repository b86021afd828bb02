#include "tempo_admission/kube/label_selector.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"

namespace tempo_admission::kube {
namespace {

using QualifiedName = TableTest<std::string>;
using NotQualifiedName = TableTest<std::string>;

TEST_EACH_ROW(QualifiedName, IsTaken) {
  EXPECT_TRUE(check_label_key(GetParam())) << GetParam();
}
TEST_EACH_ROW(NotQualifiedName, IsRefused) {
  EXPECT_FALSE(check_label_key(GetParam())) << GetParam();
}

const std::string max_label(63, 'a');
const std::string max_prefix =
    max_label + "." + max_label + "." + max_label + "." + std::string(61, 'a');  // 253

ROWS(Table, QualifiedName,
     {"a", "A", "0", "a.b_c-d", "prometheus.io/port", max_label, "a/" + max_label,
      max_prefix + "/a"});
ROWS(Table, NotQualifiedName,
     {"", "/", "a/", "/a", "a/b/c", "-a", "a-", ".a", "a b", "\u00e4", "A.io/a", "a..io/a",
      "-a.io/a", "a_b.io/a", max_label + "a", max_prefix + "a/a"});

TEST(NamePart, HasNoPrefix) {
  EXPECT_TRUE(check_label_value("a.b_c-D"));
  EXPECT_FALSE(check_label_value("a/b"));
}

}  // namespace
}  // namespace tempo_admission::kube
