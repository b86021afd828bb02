#include "tempo_admission/tempo/scoped_edit.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "apply_edits.hpp"
#include "draws.hpp"
#include "tempo/judged.hpp"
#include "tempo/recorded.hpp"

namespace tempo_admission::tempo::scoped_edit_test {
namespace {

// The text with the limits below its first line in the scoped format; "" if they stay as they are.
std::string scoped(const std::string& text, LimitsOf whose = LimitsOf::tenant) {
  const LineIndex lines(text);
  const auto edit = scoped_edit(lines, yaml::BlockLines(lines), {1, 1}, whose);
  return edit ? applied(text, {*edit}) : "";
}

TEST(ScopedEdit, KeepsOrderCommentsAndQuotes) {
  EXPECT_EQ(scoped("t:\n"
                   "  # 30 MB\n"
                   "  ingestion_rate_limit_bytes: 30000000  # agreed\n"
                   "  forwarders: ['a']\n"
                   "  ingestion_burst_size_bytes: 1\n"),
            "t:\n"
            "  ingestion:\n"
            "    # 30 MB\n"
            "    rate_limit_bytes: 30000000  # agreed\n"
            "    burst_size_bytes: 1\n"
            "  forwarders: ['a']\n");
}

TEST(ScopedEdit, PutsTheLimitsOfTempoYamlBelowDefaults) {
  EXPECT_EQ(scoped("overrides:\n  per_tenant_override_config: /a\n  max_traces_per_user: 5\n",
                   LimitsOf::defaults),
            "overrides:\n  per_tenant_override_config: /a\n  defaults:\n    ingestion:\n"
            "      max_traces_per_user: 5\n");
}

TEST(ScopedEdit, LeavesAloneWhatItDoesNotUnderstand) {
  for (const auto* text :
       {"t:\n  max_traces_per_users: 5\n", "t: {max_traces_per_user: 5}\n",
        "t:\n  forwarders: &a [b]\n", "t:\n  <<: *a\n", "t:\n  ? max_traces_per_user\n  : 5\n"})
    EXPECT_EQ(scoped(text), "") << text;
}

// What Tempo ends with is the same in both formats, for all recorded files that it loads.
TEST(ScopedEdit, ChangesNoLimit) {
  const auto tempo = on(Version::v2_10);
  std::size_t changed = 0;
  for (const auto& recorded : recorded_lines("cases.jsonl.gz")) {
    const auto text = file_of(recorded);
    if (is_too_slow_by_day(text)) continue;
    const auto before = judge_overrides(text, tempo);
    const auto found =
        std::ranges::find(before.diagnostics, "overrides/legacy-deprecated", &Diagnostic::code);
    if (before.tempo_accepts != true || found == before.diagnostics.end() || found->edits.empty())
      continue;
    ++changed;
    const auto edited = applied(text, found->edits);
    const auto after = judge_overrides(edited, tempo);
    ASSERT_EQ(after.tempo_accepts, true) << text << "\n" << edited;
    ASSERT_EQ(after.tenants.size(), before.tenants.size()) << text << "\n" << edited;
    for (std::size_t i = 0; i < before.tenants.size(); ++i) {
      const auto sorted = [](const Tenant& tenant) {
        std::vector<std::string> fields;
        for (const auto& field : tenant.fields)
          fields.push_back(field.path + "=" + field.value.text);
        std::ranges::sort(fields);
        return fields;
      };
      ASSERT_EQ(sorted(after.tenants[i]), sorted(before.tenants[i])) << text << "\n" << edited;
    }
  }
  EXPECT_GT(changed, 50U);
}

}  // namespace
}  // namespace tempo_admission::tempo::scoped_edit_test
