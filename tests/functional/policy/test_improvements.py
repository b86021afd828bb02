"""An edit that only improves a tenant passes, and no other writer brings a corrected violation back."""

import math
import random

import pytest
import yaml
from guarded_cluster import GuardedCluster
from support.draws import draws
from support.objects import tempo_stack, with_spec
from support.writes import Policy, tenants

FIELDS = {"rate": "rate_limit_bytes", "burst": "burst_size_bytes", "traces": "max_traces_per_user"}
OLD = {"rate": 70, "burst": 90, "traces": 0, "days": 40}


def entry(days=40, **millions):
    return {"ingestion": {FIELDS[name]: value * 10**6 for name, value in millions.items() if value is not None},
            "compaction": {"block_retention": f"{days * 24}h"}}


def caps(**millions):
    return [{"path": f"ingestion.{FIELDS[name]}", "max": value * 10**6} for name, value in millions.items()]


def rules(**keys):
    return {"tenants": [{"name": "overrides", "limits": caps(rate=30, burst=40, traces=2), **keys}]}


def mail(**changes):
    return tenants({"mail": entry(**OLD | changes)})


SECOND_RULE = {"name": "second", "selector": {}, "key": "overrides.yaml", "format": "overrides", "limits": caps(burst=40)}
# A policy, the stored and the written differences from OLD, and whether the edit passes.
EDITS = {
    "a throttle": (rules(), {}, {"rate": 2}, True),
    "a step toward the cap": (rules(), {}, {"rate": 50}, True),
    "a stop": (rules(), {}, {"rate": 0, "burst": 0}, True),
    "its lifting": (rules(), {"rate": 0, "burst": 0}, {"rate": 30, "burst": 40}, True),
    "a number for unlimited": (rules(), {}, {"traces": 9}, True),
    "a throttle of a denied name": (rules(tenantIds={"deny": ["mail"]}), {}, {"rate": 2}, True),
    "a step toward another rule's cap": ({"tenants": [*rules(limits=caps(rate=30))["tenants"], SECOND_RULE]}, {}, {"burst": 80}, True),
    "a step toward a retention": (rules() | {"retention": [{"min": "90d", "tenants": ["mail"]}]}, {}, {"days": 60}, True),
    "a step away": (rules(), {}, {"rate": 2, "burst": 91}, False),
    "a lifting above the cap": (rules(), {"rate": 0}, {"rate": 31}, False),
    "unlimited for a number": (rules(), {"traces": 9}, {}, False),
    "an omitted number": (rules(), {"traces": 9}, {"traces": None}, False),
    "another field": (rules(), {}, {"rate": 2, "days": 50}, False),
    "another field within its cap": (rules(), {"traces": 2}, {"traces": 1}, True),
    "a raise of it": (rules(), {"traces": 1}, {"traces": 2}, False),
    "a raised burst beside a broken rate": (rules(), {"burst": 0}, {"burst": 40}, False),
    "a lifting for a denied name": (rules(tenantIds={"deny": ["mail"]}), {"rate": 0}, {"rate": 2}, False),
    "a lifting for a reserved name": (rules(tenantIds={"reserved": ["mail"]}), {"rate": 0}, {"rate": 2}, False),
    "a step past a minimum": (rules(limits=[caps(rate=30)[0] | {"min": "5MB"}]), {}, {"rate": 2}, False),
    "a loss": (rules() | {"retention": [{"max": "20d"}]}, {}, {"days": 30}, False),
    "no ratchet": (rules(ratchet=False), {}, {"rate": 2}, False),
    "too large a step": (rules(changes={"maxChange": [{"path": "ingestion.rate_limit_bytes", "percent": 10}]}), {}, {"rate": 2}, False),
}


@pytest.mark.parametrize("name", EDITS)
def test_the_webhook_and_a_pull_request_agree(tmp_path, name):
    text, before, after, passes = EDITS[name]
    policy = Policy(tmp_path, text)
    assert policy.result(mail(**after), mail(**before))["allowed"] == passes
    assert policy.passes_as_pull_request([mail(**after)], [mail(**before)]) == passes


def test_the_writer_and_the_auditor_learn_what_remains(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended"} | rules(allowedChangers=["alice"]))) as cluster:
        cluster.store(mail())
        assert "tenants/changer-not-allowed" in cluster.write(mail(rate=2), user="stranger").refusal
        assert cluster.write(mail(rate=71)).refusal.count("already present") == 2
        throttle = cluster.write(mail(rate=2))
    assert ["improves the tenant" in warning for warning in throttle.warnings] == [True, True]
    assert "improvement: tenants/above-maximum for mail" in throttle.annotations["excused"]


def test_a_tempo_stack_may_approach_a_cap(certs, tmp_path):
    def stack(megabytes):
        limits = {"ingestionRateLimitBytes": megabytes * 10**6, "ingestionBurstSizeBytes": 10**7}
        return tempo_stack(with_spec(limits={"perTenant": {"mail": {"ingestion": limits}}}))

    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended"} | rules(limits=caps(rate=30)))) as cluster:
        cluster.store(stack(70))
        assert [cluster.write(stack(megabytes)).is_allowed for megabytes in (80, 50, 60)] == [False, True, False]


@pytest.mark.parametrize("seed", range(draws(8, 60)))
def test_in_a_series_a_throttle_passes_and_a_corrected_violation_stays_out(certs, tmp_path, seed):
    draw = random.Random(seed)
    cap = {name: draw.randint(10, 50) for name in draw.sample(sorted(FIELDS), draw.randint(2, 3))}

    def file_of(state):
        return tenants({tenant: entry(**values) for tenant, values in state.items()})

    def worsens(new, old):
        return any(new[tenant][name] > max(cap.get(name, math.inf), old[tenant][name]) for tenant in new for name in FIELDS)

    def gains_while_too_fast(new, old):
        return any(new[tenant]["rate"] > cap.get("rate", math.inf) and new[tenant]["burst"] > old[tenant]["burst"] for tenant in new)

    states = [{f"team-{n}": {name: draw.randint(1, 120) for name in FIELDS} for n in range(5)}]
    last_writer = None
    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended"} | rules(limits=caps(**cap)))) as cluster:
        cluster.store(file_of(states[0]))
        for _ in range(25):
            user, now = draw.choice(["on-call", "pipeline", "sync"]), states[-1]
            if len(states) > 1 and draw.random() < 0.5:
                new = draw.choice([states[-2], states[-2], draw.choice(states)])
                passed = cluster.write(file_of(new), user=user).is_allowed
                assert passed or worsens(new, now) or gains_while_too_fast(new, now)
                assert not (passed and worsens(new, now)) or (user, new) == (last_writer, states[-2])
            else:
                tenant = draw.choice(sorted(now))
                changed = draw.choice([["rate"], ["burst"], ["rate", "burst"]])
                new = now | {tenant: now[tenant] | {name: draw.choice([0, 1, cap.get(name, 200)]) for name in changed}}
                passed = cluster.write(file_of(new), user=user).is_allowed
                assert passed or gains_while_too_fast(new, now)
            if passed and new != now:
                states.append(new)
                last_writer = user
