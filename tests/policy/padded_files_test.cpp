// Whatever is accepted can be compared once it is the stored file: nobody pads a file until its
// protections lapse.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <string_view>

#include "policy/packed.hpp"
#include "policy/review.hpp"
#include "table.hpp"

namespace tempo_admission::policy::padded_files_test {
namespace {

constexpr const char* guarded =
    "  team-a:\n    ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}\n";

std::string numbered(int count, const std::string& before, const std::string& after) {
  std::string text;
  for (int i = 0; i < count; ++i) text += before + std::to_string(i) + after;
  return text;
}

struct Padding {
  std::string_view name;
  std::function<Json(int)> data;  // of a ConfigMap with `guarded` and so much more
};

Json file(const std::string& more) {
  return {{"overrides.yaml", "overrides:\n" + std::string(guarded) + more}};
}

const std::array paddings = {
    Padding{"EmptyTenants", [](int count) { return file(numbered(count, "  z", ": {}\n")); }},
    Padding{"TenantsWithFields",
            [](int count) {
              return file(
                  numbered(count, "  z", ": {read: {max_bytes_per_tag_values_query: 1}}\n"));
            }},
    Padding{"Headers",
            [](int count) {
              return file("  z:\n    metrics_generator:\n      remote_write_headers:\n" +
                          numbered(count, "        h", ": a\n"));
            }},
    Padding{
        "LongNames",
        [](int count) { return file(numbered(count, "  " + std::string(300, 'z'), ": {}\n")); }},
    Padding{"AnotherKey",
            [](int count) {
              auto data = file("");
              data["more.yaml"] = "overrides:\n" + numbered(count + 1, "  z", ": {}\n");
              return data;
            }},
};

struct Attack {
  std::string_view name;
  std::function<void(Json& object)> change;  // one that a protection forbids
};

void replace_in_file(Json& object, const std::string& what, const std::string& by) {
  auto text = object["data"]["overrides.yaml"].get<std::string>();
  text.replace(text.find(what), what.size(), by);
  object["data"]["overrides.yaml"] = text;
}

const std::array attacks = {
    Attack{"ChangesAnImmutableField",
           [](Json& object) { replace_in_file(object, "15000000", "15000001"); }},
    Attack{"ChangesItAndDropsThePadding",
           [](Json& object) {
             object["data"] = file("");
             replace_in_file(object, "15000000", "15000001");
           }},
    Attack{"ChangesAValueByTooMuch",
           [](Json& object) { replace_in_file(object, "20000000", "90000000"); }},
    Attack{"RemovesATenant", [](Json& object) { replace_in_file(object, guarded, ""); }},
    Attack{"EmptiesTheFile",
           [](Json& object) { object["data"] = {{"overrides.yaml", "overrides: {}\n"}}; }},
    Attack{"MovesTheTenantToAnotherKey",
           [](Json& object) {
             replace_in_file(object, guarded, "");
             object["data"]["others.yaml"] = "overrides:\n" + std::string(guarded);
           }},
    Attack{"PutsAnEmptyTwinBesideIt",
           [](Json& object) {
             object["binaryData"] = {{"overrides.yaml.gz", base64(packed("overrides: {}\n"))}};
           }},
    Attack{"RemovesTheLabel", [](Json& object) { object["metadata"]["labels"] = Json::object(); }},
};

// Ten immutable paths, so that comparing costs more than reading.
Policy guard() {
  std::string immutable;
  for (const char* const path :
       {"ingestion.rate_limit_bytes", "ingestion.rate_strategy", "ingestion.max_traces_per_user",
        "compaction.block_retention", "compaction.compaction_window", "global.max_bytes_per_trace",
        "read.max_bytes_per_tag_values_query", "read.max_search_duration", "storage", "forwarders"})
    immutable += (immutable.empty() ? "" : ", ") + std::string(path);
  return policy_of(policy_text(
      "mode: enforce\ntextLimits: {steps: 300000}\ntenants:\n- {name: a, selector: {matchLabels: "
      "{app.kubernetes.io/name: tempo}}, keys: [overrides.yaml, more.yaml], format: overrides, "
      "deleteProtection: true, changes: {immutable: [" +
      immutable +
      "], maxChange: [{path: ingestion.burst_size_bytes, percent: 50}], removalAnnotation: "
      "example.com/remove}}\n"));
}

// The largest that the policy accepts.
int most_accepted(const Policy& policy, const Padding& padding) {
  int accepted = 0;
  int refused = 65'536;
  while (refused - accepted > 1) {
    // Large files are slow to write and to judge, so the search comes from below.
    const int middle = std::min(2 * accepted + 1, accepted + (refused - accepted) / 2);
    const bool is_accepted = validate(policy, create(config_map(padding.data(middle)))).allowed;
    (is_accepted ? accepted : refused) = middle;
  }
  return accepted;
}

using PaddedFile = TableTest<Padding>;

TEST_EACH_ROW(PaddedFile, KeepsItsProtections) {
  const auto policy = guard();
  const int most = most_accepted(policy, GetParam());
  ASSERT_GT(most, 0);
  for (const int count : {most, most * 9 / 10, most / 2}) {
    const auto stored = config_map(GetParam().data(count));
    for (const auto& attack : attacks) {
      auto changed = stored;
      attack.change(changed);
      EXPECT_FALSE(validate(policy, update(changed, stored)).allowed) << attack.name << count;
    }
    EXPECT_FALSE(validate(policy, removal(stored)).allowed) << count;
  }
}

ROWS(Each, PaddedFile, paddings, [](const auto& tested) { return std::string(tested.param.name); });

TEST(PaddedDeclaration, KeepsItsProtections) {
  const auto policy = policy_of(policy_text(
      "mode: enforce\ntextLimits: {steps: 300000}\ntenants:\n- {name: a, selector: {}, key: "
      "tenants.yaml, format: tenants, changes: {removalAnnotation: example.com/remove}}\n"));
  const Padding padding{
      "Declared", [](int count) {
        return Json{{"tenants.yaml",
                     "tenants:\n- {name: team-a}\n" + numbered(count, "- name: team-z", "\n")}};
      }};
  const int most = most_accepted(policy, padding);
  ASSERT_GT(most, 0);
  const auto stored = config_map(padding.data(most));
  const auto others =
      config_map({{"tenants.yaml", "tenants:\n" + numbered(most, "- name: team-z", "\n")}});
  EXPECT_FALSE(validate(policy, update(others, stored)).allowed);
}

}  // namespace
}  // namespace tempo_admission::policy::padded_files_test
