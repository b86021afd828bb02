"""An admitted violation says why it was admitted, and no number of excused ones hides a new error."""

import random

import pytest
import yaml
from guarded_cluster import GuardedCluster, preflight_copy_of
from reviews import review
from support.draws import draws
from support.objects import with_labels, with_metadata
from support.program import check_json, wait_until
from support.sequences.releases import Values, config_of, runtime_of
from support.writes import Policy, rate, tenants

RATE = "ingestion.rate_limit_bytes"
GOOD = rate(4, compaction={"block_retention": "240h"})
# A code, a limit, and an entry that breaks it. A limit without a path is one on retention.
VIOLATIONS = [("tenants/above-maximum", {"path": RATE, "max": "8MB"}, GOOD | rate(11)),
              ("tenants/below-minimum", {"path": RATE, "min": "2MB"}, GOOD | rate(1)),
              ("tenants/forbidden-field", {"path": "read", "forbidden": True}, GOOD | {"read": {"max_search_duration": "1h"}}),
              ("tenants/above-maximum", {"max": "20d"}, rate(4, compaction={"block_retention": "960h"}))]


def rules_with(*limits, **more):
    rules = {"extends": "recommended", "severity": {"change/loses-traces": "warning"},
             "tenants": [{"name": "overrides", "limits": [one for one in limits if "path" in one]}]}
    retention = [one for one in limits if "path" not in one]
    return rules | ({"retention": retention} if retention else {}) | more


def crowd(draw, prefix, entry):
    return {f"{prefix}-{n}": entry for n in range(draw.choice([0, 2, 99, 100, 101, 260]))}


@pytest.mark.parametrize("seed", range(draws(4, 24)))
@pytest.mark.parametrize("excuse", ["suppression", "severity", "warn-mode", "audit-mode", "undo", "exempt-user"])
def test_a_new_violation_that_passes_names_its_excuse(certs, tmp_path, excuse, seed):
    draw = random.Random(f"{excuse} {seed}")
    code, limit, bad = VIOLATIONS[seed % len(VIOLATIONS)]
    rules = {"severity": rules_with(limit, severity={code: "warning", "change/loses-traces": "warning"}),
             "warn-mode": rules_with(limit | {"mode": "warn"}), "audit-mode": rules_with(limit | {"mode": "audit"}),
             "exempt-user": rules_with(limit, exempt={"users": ["alice"]})}.get(excuse, rules_with(limit))
    suppressions = [{"code": code, "reason": "agreed"}] if excuse == "suppression" else []
    old, name = crowd(draw, "old", bad), draw.choice(["atlas", "zoo"])
    before, after = tenants(old | draw.choice([{}, {name: GOOD}])), tenants(old | {name: bad})
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(rules), suppressions=suppressions) as cluster:
        cluster.store(after if excuse == "undo" else before)
        assert cluster.write(before).is_allowed
        written = cluster.write(after)
        wait_until(lambda: len(cluster.server.lines("admission decision")) == 4, "both writes are logged")
        logged = cluster.server.lines("admission decision")[-1]["excused"]
    lines = written.annotations["excused"].splitlines()
    assert {one["tenant"] for one in logged["violations"]} == {name}
    if excuse == "exempt-user":
        changed = {f"exempt-user: {section}.{key}={value} for {name}" for section in bad for key, value in bad[section].items()
                   if GOOD.get(section, {}).get(key) != value}
        assert changed <= set(lines)
    else:
        assert f"{excuse}: {code} for {name}" in lines
        assert {"excuse": excuse, "code": code, "tenant": name} in logged["violations"]
        assert logged["oldCount"] == len(old) and (f"ratchet: {len(old)} old violations" in lines) == bool(old)


@pytest.mark.parametrize("seed", range(draws(12, 80)))
def test_one_new_error_refuses_among_any_number_of_excused_ones(certs, tmp_path, seed):
    draw = random.Random(seed)
    (code, limit, bad), (_, on_trial, audited) = draw.sample(VIOLATIONS, 2)
    old = crowd(draw, "old", bad)
    excused = old | crowd(draw, "tried", audited) | crowd(draw, "spared", bad)
    rules = rules_with(limit, on_trial | {"mode": draw.choice(["audit", "warn"])})
    name = draw.choice(["atlas", "pier", "zoo"])
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(rules),
                        suppressions=[{"code": code, "tenants": ["spared-*"], "reason": "agreed"}]) as cluster:
        cluster.store(tenants(old))
        refusal = cluster.write(tenants(excused | {name: bad})).refusal
        assert refusal.startswith("1 error") and code in refusal and name in refusal
        assert cluster.write(tenants(excused | {name: GOOD})).is_allowed


def test_only_a_violation_of_a_real_config_map_has_the_field(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(rules_with({"path": RATE, "max": "8MB", "mode": "warn"}))) as cluster:
        for clean in (tenants({"pier": 3}), preflight_copy_of(tenants({"pier": 30}))):
            assert cluster.write(clean).annotations.keys() & {"mode", "excused"} == {"mode"}


def test_a_config_map_without_the_label_is_its_own_excuse(certs, tmp_path):
    unlabelled = tenants({"pier": 30}, with_metadata(labels={}), with_labels({"app.kubernetes.io/version": "2.10.8"}))
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(rules_with({"path": RATE, "max": "8MB"}))) as cluster:
        assert cluster.write(unlabelled).annotations["excused"] == "unlabelled: tenants/above-maximum for pier"


def test_the_record_reveals_neither_the_names_nor_the_number_of_a_neighbours_tenants(certs, tmp_path):
    rules = rules_with({"max": "40d", "tenants": ["secret-*"]})
    records = set()
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(rules),
                        suppressions=[{"code": "tenants/above-maximum", "reason": "agreed"}]) as cluster:
        for count in (1, 150):
            entries = tenants({f"secret-{n}": 4 for n in range(count)})["data"]
            cluster.store(runtime_of(Values()) | {"data": entries}, config_of(Values(retention=30)))
            records.add(cluster.write(config_of(Values(retention=60))).annotations["excused"])
    assert records == {"suppression: tenants/above-maximum"}


def test_a_suppression_that_lets_a_new_owner_pass_is_counted(tmp_path):
    policy = Policy(tmp_path, {"tenants": [{"name": "overrides", "deleteProtection": True}],
                               "suppressions": [{"code": "tenants/delete-protected", "reason": "moving"}]})
    owner = with_metadata(ownerReferences=[{"apiVersion": "v1", "kind": "Pod", "name": "mover", "uid": "7"}])
    status, report = check_json("--policy", policy.file, "-", stdin=review(tenants({"pier": 3}, owner), "UPDATE", tenants({"pier": 3})))
    assert (status, report["summary"]["suppressed"]) == (0, 1)
