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

constexpr const char* lenient = "default";
constexpr const char* strict = "recommended";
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
    {"AnError", lenient, an_error, {}, refuse, refuse},
    {"AnErrorInWarn", lenient, an_error, {}, warn, warn, Mode::warn},
    {"AnErrorInAudit", lenient, an_error, {}, record, record, Mode::audit},
    {"AWarning", strict, a_warning, {}, warn, warn},
    {"ARaisedWarning", raising, a_warning, {}, refuse, refuse},
    {"OfAWorkload", strict, an_error, {workload}, refuse, warn},
    {"OfAWorkloadWithoutStrictUpdates", lenient, an_error, {workload}, refuse, warn},
    {"BesideANeighbour", strict, an_error, {neighbour}, refuse, warn},
    {"BesideAnUnguardedNeighbour", lenient, an_error, {neighbour}, warn, warn},
    {"BesideANeighbourWhereTheUnknownIsRefused", raising, an_error, {neighbour}, refuse, refuse},
    {"Incomplete", strict, an_error, {incomplete}, refuse, refuse},
    {"IncompleteWithoutStrictUpdates", lenient, an_error, {incomplete}, warn, warn},
    {"Unverifiable", strict, a_warning, {certain_if_strict}, refuse, refuse},
    {"UnverifiableWithoutStrictUpdates",
     "recommended\nstrictUpdates: false",
     a_warning,
     {certain_if_strict},
     warn,
     warn},
    {"UnverifiableWhereLossesOnlyWarn",
     "default\nstrictUpdates: true",
     a_warning,
     {certain_if_strict},
     warn,
     warn},
    {"UnverifiableAndLowered",
     "recommended\nseverity: {change/not-known: warning}",
     a_warning,
     {certain_if_strict},
     warn,
     warn},
    {"UnverifiableButAnUndo", strict, a_warning, {certain_if_strict, undo}, warn, warn},
    {"UnreadNeighbour", strict, a_warning, {unread_neighbour}, refuse, warn},
    {"InOneReading", strict, stops_tempo, {one_reading}, warn, warn},
    {"Unlabelled", strict, stops_tempo, {unlabelled}, warn, warn},
    {"UnlabelledInAudit", strict, an_error, {unlabelled}, record, record, Mode::audit},
    {"RaisedAdvice", raising, a_warning, {advice}, warn, warn},
    {"Old", strict, stops_tempo, {old}, warn, warn},
    {"OldAndRaised", raising, a_warning, {old}, warn, warn},
    {"NoWorseAndRaised", raising, a_warning, {no_worse}, warn, warn},
    {"AnErrorThatAnEditKeeps", strict, an_error, {kept_by_edit}, refuse, refuse},
    {"AnOldAnnotationAndRaised", raising, a_warning, {old_annotation}, warn, warn},
    {"AnOutage", strict, a_warning, {outage}, refuse, refuse},
    {"AnOutageWithoutStrictUpdates", lenient, a_warning, {outage}, warn, warn},
    {"ConfirmedWithoutItsEntry", strict, an_error, {confirmed}, refuse, refuse},
    {"ProtectsNoPod", strict, an_error, {workload, protects_no_pod}, warn, warn},
    {"AwaitsItsConfigMap", strict, an_error, {awaits_config_map}, refuse, refuse},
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
  EXPECT_FALSE(is_old(lenient, no_worse));
  EXPECT_TRUE(is_old(lenient, kept_by_edit));
  EXPECT_FALSE(is_old(raising, kept_by_edit));
}

TEST(Evidence, LeavesTemposVerdictToAnOldFindingButNotToAnUncertainOne) {
  const auto still_stops_tempo = [](Evidence evidence) {
    return weighed({"", strict, stops_tempo, {evidence}, warn, warn}, Write::stored)
        .what.stops_tempo();
  };
  EXPECT_TRUE(still_stops_tempo(old));
  EXPECT_TRUE(still_stops_tempo(unlabelled));
  EXPECT_FALSE(still_stops_tempo(one_reading));
}

}  // namespace
}  // namespace tempo_admission::policy::evidence_test
