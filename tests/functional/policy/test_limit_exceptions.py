"""`exception` and `until` replace a general limit only for their tenants, namespaces and days."""

import json

import pytest
import yaml
from policy_cases import RATE, limited, sending, with_config
from policy_cases import answer as answer
from reviews import review
from support.objects import in_namespace
from support.program import run
from support.writes import Policy, tenants


@pytest.mark.parametrize(("now", "tenant", "amount", "is_allowed"), [
    ("2030-01-15T23:59:59Z", "shop", 100, True), ("2030-01-15", "shop", 101, False), ("2030-01-15", "shop", 1, False),
    ("2030-01-15", "maps", 51, False), ("2030-01-16", "shop", 51, False), ("2030-01-16", "shop", 50, True)])
def test_a_dated_cap_replaces_only_the_general_cap_of_its_tenant(answer, now, tenant, amount, is_allowed):
    exception = {"tenants": ["shop"], "until": "2030-01-15"}
    rates = limited({"path": RATE, "min": "2MB", "max": "50MB"}, {"path": RATE, "max": "100MB"} | exception)
    retentions = {"extends": "default", "retention": [{"max": "100d"} | exception, {"min": "2d", "max": "50d"}]}
    one = sending(tenant, amount * 10**6, amount)
    assert [answer(rules, one, now=now)["allowed"] for rules in (rates, retentions)] == [is_allowed] * 2


@pytest.mark.parametrize("mode", ["off", "audit", "warn"])
def test_an_exception_in_a_weaker_mode_lifts_no_enforced_cap(policy, mode):
    caps = [{"max": "30d", "tenants": ["s*"]}, {"max": "90d", "tenants": ["shop"], "until": "2099-01-01", "mode": mode}]
    file = policy(yaml.safe_dump({"extends": "default", "mode": "enforce", "retention": caps}))
    done = run("review", "--phase=validate", "--policy", file, stdin=review(sending("shop", 10**7, days=400)))
    assert not json.loads(done.stdout)["response"]["allowed"]
    assert b"replaces no limit" in run("policy", "validate", file).stdout


def test_an_exception_for_a_namespace_also_lifts_a_limit_on_tempo_yaml(tmp_path):
    limit = "path: overrides.defaults.ingestion.rate_limit_bytes"
    policy = Policy(tmp_path, f"configs: [{{name: config, limits: [{{{limit}, max: 10MB}},"
                              f" {{{limit}, max: 20MB, namespaces: [prod], exception: true}}]}}]")
    refused = [policy.refusals(tenants({}, with_config(""), in_namespace(name))) for name in ("prod", "test")]
    assert refused == [set(), {"tenants/above-maximum"}]
