// What a finding does, by its evidence, the policy and the kind of write.
#include "tempo_admission/policy/evidence.hpp"

#include <gtest/gtest.h>

#include <array>
#include <optional>
#include <string>

#include "policy/review.hpp"
#include "table.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy::evidence_test {
namespace {

using enum Action;
using enum Evidence;

constexpr const FindingInfo* an_error = &code::manifest_would_not_start;
constexpr const FindingInfo* a_warning = &code::change_not_known;
constexpr const FindingInfo* stops_tempo = &code::configmap_not_gzip;

constexpr const char* usual = "default";
constexpr const char* raising = "default\nseverity: {change/not-known: error}";

struct Row {
  const char* name;
  const char* policy;
  const FindingInfo* finding;
  EvidenceSet evidence;
  Action stored;
  Action dry_run;
  Mode mode = Mode::enforce;
};

const auto rows = std::to_array<Row>({
    {"AnError", usual, an_error, {}, refuse, refuse},
    {"AnErrorInWarn", usual, an_error, {}, warn, warn, Mode::warn},
    {"AnErrorInAudit", usual, an_error, {}, record, record, Mode::audit},
    {"AWarning", usual, a_warning, {}, warn, warn},
    {"ARaisedWarning", raising, a_warning, {}, refuse, refuse},
    {"OfAWorkload", usual, an_error, {workload}, refuse, warn},
    {"BesideANeighbour", usual, an_error, {neighbour}, refuse, warn},
    {"Incomplete", usual, an_error, {incomplete}, warn, warn},
    {"Unverifiable", usual, a_warning, {unverifiable}, refuse, refuse},
    {"UnverifiableWhateverStrictUpdatesSays",
     "default\nstrictUpdates: false",
     a_warning,
     {unverifiable},
     refuse,
     refuse},
    {"UnverifiableWhereLossesOnlyWarn",
     "default\nseverity: {change/loses-traces: warning}",
     a_warning,
     {unverifiable},
     warn,
     warn},
    {"UnverifiableAndLowered",
     "default\nseverity: {change/not-known: warning}",
     a_warning,
     {unverifiable},
     warn,
     warn},
    {"UnverifiableButAnUndo", usual, a_warning, {unverifiable, undo}, warn, warn},
    {"UnreadNeighbour", usual, a_warning, {unread_neighbour}, refuse, warn},
    {"InOneReading", usual, stops_tempo, {one_reading}, warn, warn},
    {"Unlabelled", usual, stops_tempo, {unlabelled}, warn, warn},
    {"UnlabelledInAudit", usual, an_error, {unlabelled}, record, record, Mode::audit},
    {"RaisedAdvice", raising, a_warning, {advice}, warn, warn},
    {"Old", usual, stops_tempo, {old}, warn, warn},
    {"OldAndRaised", raising, a_warning, {old}, warn, warn},
    {"NoWorseAndRaised", raising, a_warning, {no_worse}, warn, warn},
    {"AnErrorThatAnEditKeeps", usual, an_error, {kept_by_edit}, refuse, refuse},
    {"AnOldAnnotationAndRaised", raising, a_warning, {old_annotation}, warn, warn},
    {"AnOutage", usual, a_warning, {outage}, refuse, refuse},
    {"ConfirmedWithoutItsEntry", usual, an_error, {confirmed}, refuse, refuse},
    {"ProtectsNoPod", usual, an_error, {workload, protects_no_pod}, warn, warn},
    {"AwaitsItsConfigMap", usual, an_error, {awaits_config_map}, refuse, refuse},
});

Finding weighed(const Row& row, Write write) {
  const Policy policy = policy_of(policy_text(std::string("extends: ") + row.policy));
  Finding finding{"rule", row.mode, "key", diagnostic(*row.finding, {}, "message"), row.evidence};
  FindingCollector(policy.model(), std::nullopt, {}, write).weigh(finding);
  return finding;
}

using AFinding = TableTest<Row>;

TEST_EACH_ROW(AFinding, DoesThis) {
  EXPECT_EQ(action_of(weighed(GetParam(), Write::stored)), GetParam().stored);
  EXPECT_EQ(action_of(weighed(GetParam(), Write::dry_run)), GetParam().dry_run);
}

ROWS(Table, AFinding, rows, [](const auto& test) { return test.param.name; });

TEST(Evidence, MakesAFindingOldByTheSeverityThatThePolicyGivesIt) {
  const auto is_old = [](const char* policy, Evidence evidence) {
    return weighed({"", policy, a_warning, {evidence}, warn, warn}, Write::stored).what.is_old;
  };
  EXPECT_TRUE(is_old(raising, no_worse));
  EXPECT_FALSE(is_old(usual, no_worse));
  EXPECT_TRUE(is_old(usual, kept_by_edit));
  EXPECT_FALSE(is_old(raising, kept_by_edit));
}

TEST(Evidence, LeavesTemposVerdictToAnOldFindingButNotToAnUncertainOne) {
  const auto still_stops_tempo = [](Evidence evidence) {
    return weighed({"", usual, stops_tempo, {evidence}, warn, warn}, Write::stored)
        .what.stops_tempo();
  };
  EXPECT_TRUE(still_stops_tempo(old));
  EXPECT_TRUE(still_stops_tempo(unlabelled));
  EXPECT_FALSE(still_stops_tempo(one_reading));
}

}  // namespace
}  // namespace tempo_admission::policy::evidence_test
