"""`maxChange` bounds a step, and gives way only to a limit that refuses."""

import re

import pytest
from policy_cases import OWN_RULE, hint_of
from support.writes import Policy, rate, tenants

RATE = "ingestion.rate_limit_bytes"
TOO_LARGE = {"tenants/change-too-large"}
CAPPED = {"tenants": [{"name": "overrides", "limits": [{"path": RATE, "min": "2MB", "max": "10MB"}],
                       "changes": {"maxChange": [{"path": RATE, "percent": 25}]}}]}
SUPPRESSED = {"suppressions": [{"code": "tenants/above-maximum", "tenants": ["mill"], "reason": "harvest"}]}
WAIVERS = [SUPPRESSED, {"severity": {"tenants/above-maximum": "warning"}}]


@pytest.mark.parametrize("waiver", WAIVERS)
@pytest.mark.parametrize(("stored", "written", "refusals"), [
    (80, 10, TOO_LARGE), (80, 60, set()), (80, 100, set()), (0, 10, set()), (0, 11, TOO_LARGE), (1, 2, set())])
def test_a_waived_cap_serves_only_a_tenant_at_0(tmp_path, waiver, stored, written, refusals):
    assert Policy(tmp_path, CAPPED | waiver).refusals(tenants({"mill": written}), tenants({"mill": stored})) == refusals


def test_the_hint_does_not_lead_to_a_waived_cap(tmp_path):
    findings = Policy(tmp_path, CAPPED | SUPPRESSED).result(tenants({"mill": 200}), tenants({"mill": 80}))["findings"]
    assert [finding["hint"] for finding in findings if finding["code"] in TOO_LARGE] == ["change it in several steps, first to 100000000"]


def test_the_cap_still_wins_for_a_tenant_without_the_waiver(tmp_path):
    assert not Policy(tmp_path, CAPPED | SUPPRESSED).refusals(tenants({"farm": 10}), tenants({"farm": 80}))


SERIES = "metrics_generator.max_active_series"


def stepwise(*limits, path=RATE):
    return {"name": "overrides", "deleteProtection": True, "changes": {"maxChange": [{"path": path, "percent": 20}]},
            "limits": [{"path": path, **limit} for limit in limits]}


@pytest.mark.parametrize(("limits", "stored", "new", "passes"), [
    ([{"max": "8MB"}], {"maps": 60}, 8, True),
    ([{"max": "8MB"}], {"maps": 60}, 2, False),
    ([{"max": "8MB", "mode": "audit"}], {"maps": 60}, 8, False),
    ([{"max": "8MB", "tenants": ["mail"]}], {"maps": 60}, 8, False),
    ([{"max": "8MB"}], {"maps": 4}, 8, False),
    ([{"allowed": ["1MB", "9MB"]}], {"maps": 6}, 9, True),
    ([{"min": "7MB", "tenants": ["maps"]}], {"*": 2}, 7, True),
    ([{"max": "8MB"}], {"*": 0}, 5, True),
    ([], {"maps": 0}, 5, False),
])
def test_a_limit_wins_over_max_change(tmp_path, limits, stored, new, passes):
    policy = Policy(tmp_path, {"tenants": [stepwise(*limits)]})
    assert policy.refusals(tenants(stored | {"maps": new}), tenants(stored)) == (set() if passes else TOO_LARGE)


def test_so_do_the_limit_of_another_rule_and_a_retention(tmp_path):
    cap = {"name": "cap", **OWN_RULE, "limits": [{"path": RATE, "max": "8MB"}]}
    assert not Policy(tmp_path, {"tenants": [stepwise(), cap]}).refusals(tenants({"maps": 8}), tenants({"maps": 60}))
    policy = Policy(tmp_path, {"tenants": [stepwise(path="compaction.block_retention")], "retention": [{"min": "90d"}]})
    assert not policy.refusals(*(tenants({"maps": rate(1, compaction={"block_retention": days})}) for days in ("90d", "7d")))


def test_the_hints_lead_to_the_goal(tmp_path):
    policy, stored, steps = Policy(tmp_path, {"tenants": [stepwise({"max": "8MB"})]}), tenants({"maps": 60}), []
    while not (result := policy.result(tenants({"maps": 5}), stored))["allowed"] and len(steps) < 5:
        steps.append(int(re.search(r"to (\d+)", hint_of(result, *TOO_LARGE))[1]))
        written = tenants({"maps": {"ingestion": rate(1)["ingestion"] | {"rate_limit_bytes": steps[-1]}}})
        assert not policy.refusals(written, stored)
        stored = written
    assert steps == [8_000_000, 6_400_000, 5_120_000]


def test_a_rate_of_zero_without_a_cap_names_the_suppression(tmp_path):
    write = tenants({"maps": 5}), tenants({"maps": 0})
    assert "tenants/change-too-large suppressed" in hint_of(Policy(tmp_path, {"tenants": [stepwise()]}).result(*write), *TOO_LARGE)
    suppression = {"code": "tenants/change-too-large", "tenants": ["maps"], "reason": "it is back"}
    assert not Policy(tmp_path, {"tenants": [stepwise()], "suppressions": [suppression]}).refusals(*write)


def test_a_cap_can_come_and_goes_only_if_it_is_forbidden(tmp_path):
    unlimited, capped = (rate(1, metrics_generator={"max_active_series": series}) for series in (0, 900))
    policy = Policy(tmp_path, {"tenants": [stepwise(path=SERIES)]})
    assert not policy.refusals(tenants({"maps": capped}), tenants({"maps": unlimited}))
    assert not policy.refusals(tenants({"*": unlimited, "maps": 1}), tenants({"*": unlimited}))
    assert policy.refusals(tenants({"*": capped, "maps": 1}), tenants({"*": capped})) == TOO_LARGE
    policy = Policy(tmp_path, {"tenants": [stepwise({"forbidden": True}, path=SERIES)]})
    assert not policy.refusals(tenants({"maps": 1}), tenants({"maps": capped}))
