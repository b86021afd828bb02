// The messages themselves are the pairs in wrong_type/.
#include "tempo/findings/messages.hpp"

#include <gtest/gtest.h>

#include "table.hpp"
#include "tempo/judged.hpp"

namespace tempo_admission::tempo {
namespace {

using Leak = TableTest<const char*>;

TEST_EACH_ROW(Leak, IsNotInTheWords) {
  const auto found = finding(tenant_with(GetParam()), "overrides/wrong-type");
  ASSERT_NE(found.message, "");
  EXPECT_EQ((found.message + found.hint).find("sesame"), std::string::npos)
      << found.message << found.hint;
}

ROWS(Credentials, Leak,
     {"metrics_generator: 'headers:Bearer sesame,b'", "forwarders: Bearer sesame, kafka",
      "global: {max_bytes_per_trace: Bearer sesame}"});

TEST(WrongType, HasAnEditOnlyIfTheUnitIsCertain) {
  const auto edits = [](const char* line) {
    return finding(tenant_with(line), "overrides/wrong-type").edits.size();
  };
  for (const auto* line :
       {"compaction: {block_retention: 6M}", "compaction: {block_retention: 1.5 M}",
        "compaction: {block_retention: 6Mi}", "global: {max_bytes_per_trace: 5Mb}",
        "global: {max_bytes_per_trace: 5m}", "metrics_generator: {max_active_series: 5MB}"})
    EXPECT_EQ(edits(line), 0U) << line;
  for (const auto* line :
       {"compaction: {block_retention: 6H}", "compaction: {block_retention: 6 Min}",
        "global: {max_bytes_per_trace: 5mb}", "metrics_generator: {max_active_series: 5M}"})
    EXPECT_EQ(edits(line), 1U) << line;
}

}  // namespace
}  // namespace tempo_admission::tempo
