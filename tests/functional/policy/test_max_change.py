"""`maxChange` bounds a step, and gives way only to a limit that refuses."""

import pytest
from support.writes import Policy, tenants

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
