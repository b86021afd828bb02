"""Two keys of a policy together leave a way on, and open no way around. test_promise.py draws more pairs."""

import json
import re

import pytest
from reviews import review
from support.objects import TEMPO, modified, service, with_annotations, with_labels, with_metadata, with_spec
from support.program import run
from support.writes import Policy, rate, tenants

RATE, SERIES = "ingestion.rate_limit_bytes", "metrics_generator.max_active_series"
TOO_LARGE = {"tenants/change-too-large"}
OWN_RULE = {"selector": {"matchLabels": TEMPO}, "key": "overrides.yaml", "format": "overrides"}


def stepwise(*limits, path=RATE):
    return {"name": "overrides", "deleteProtection": True, "changes": {"maxChange": [{"path": path, "percent": 20}]},
            "limits": [{"path": path, **limit} for limit in limits]}


def hint_of(result, code):
    return next(one["hint"] for one in result["findings"] if one["code"] == code)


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


def test_the_rule_that_an_upgrade_leaves_judges_its_changes_and_not_its_values(tmp_path):
    guard = {"name": "guard", **OWN_RULE, "chart": "tempo <2", "allowedChangers": ["ops"], "limits": [{"path": RATE, "max": "2MB"}]}
    policy, stored = Policy(tmp_path, {"tenants": [guard]}), tenants({"maps": 1}, with_labels({"helm.sh/chart": "tempo-1.9.0"}))
    upgraded = with_labels({"helm.sh/chart": "tempo-2.1.0"})
    assert policy.refusals(tenants({"maps": 9}, upgraded), stored) == {"tenants/changer-not-allowed"}
    assert not policy.refusals(tenants({"maps": 9}, upgraded), stored, user="ops")
    assert not policy.refusals(tenants({"maps": 1}, upgraded), stored)


def test_only_the_limits_that_start_with_a_version_are_new_in_its_upgrade(tmp_path):
    limits = [{"path": "metrics_generator.max_cardinality_per_label", "max": 70}, {"path": RATE, "max": 5}]
    policy, stored = Policy(tmp_path, {"tenants": [{"name": "overrides", "limits": limits}]}), tenants({"maps": 1})
    assert policy.refusals(modified(stored, with_labels({"app.kubernetes.io/version": "3.0.3"})), stored) == {"tenants/unlimited"}


@pytest.mark.parametrize("more", [with_labels({"a": "b"}), with_metadata(ownerReferences=[{"uid": "2"}]),
                                  lambda one: one["data"].update(note=""), lambda one: one.update(immutable=True)])
def test_a_finalizer_excuses_no_other_change(tmp_path, more):
    policy = Policy(tmp_path, {"tenants": [{"name": "overrides", "ratchet": False, "limits": [{"path": RATE, "max": 5}]}]})
    stored = tenants({"maps": 1}, with_metadata(finalizers=["foregroundDeletion"]))
    assert not policy.refusals(tenants({"maps": 1}), stored)
    assert policy.refusals(tenants({"maps": 1}, more), stored)


def test_the_record_causes_a_patch_but_excuses_nothing_and_changes_no_load_balancer(tmp_path):
    rule = {"name": "zone", "selector": {}, "exact": True, "operations": ["CREATE"], "annotations": {"zone": '{{ label "zone" }}'}}
    policy = Policy(tmp_path, {"services": [rule]})
    new = service(with_labels({"zone": "east"}), with_spec(type="LoadBalancer"), with_metadata(managedFields=[{"fieldsV1": {}}]))
    stored = modified(new, with_annotations(policy.result(new)["patch"][0]["value"]))
    moved = modified(stored, with_labels({"zone": "west"}))
    assert not policy.refusals(moved)
    assert not json.loads(run("review", "--phase=validate", "--policy", policy.file, stdin=review(moved)).stdout)["response"]["allowed"]
    assert hint_of(policy.result(moved, stored), "service/different-value") == "set the annotation to that value"
    assert not policy.refusals(modified(moved, with_annotations({"zone": "west"})), stored)


def tiers(**large):
    return {"limits": [{"path": RATE, "max": "1MB"}, {"path": RATE, "max": "5MB", "exception": True, "tenants": ["maps", "mail"]},
                       {"path": RATE, "max": "9MB", "exception": True, **large}]}


FROZEN = {"deleteProtection": True, "changes": {"immutable": ["ingestion"]}, "limits": [{"path": RATE, "max": 5}]}


@pytest.mark.parametrize(("rule", "warning"), [
    (tiers(tenants=["maps", "news"]), "maps can also be in an exception with max 5MB"),
    (tiers(tenants=["news"]), None),
    (tiers(tenants=["maps"], until="2099-01-01"), None),
    (FROZEN, None),
    (FROZEN | {"tenantIds": {"wildcard": "required"}}, "cannot be corrected"),
    ({"deleteProtection": True, "maxTenants": 1, "tenantIds": {"minLength": 4}}, "cannot be corrected"),
])
def test_a_trap_is_reported_when_the_policy_loads(tmp_path, rule, warning):
    warnings = Policy(tmp_path, {"tenants": [{"name": "overrides", **rule}]}).warnings()
    assert [warning in line for line in warnings] == ([True] if warning else [])
