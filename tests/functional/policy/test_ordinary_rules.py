"""Rules that people want on their first day, each beside an object that it must leave alone."""

import json

import pytest
import yaml
from reviews import GOOD_TENANT, TYPO, overrides, review, service
from support.program import run

SCHEME = "service.beta.kubernetes.io/aws-load-balancer-scheme"
RATE = "ingestion.rate_limit_bytes"
BY_HAND = {"name": "by-hand", "names": ["span-*"], "key": "caps.yml", "format": "overrides"}


@pytest.fixture
def answer(policy):
    def ask(rules, new, old=None, now="2030-01-01"):
        flags = ["--phase=mutate", "--now", now, "--policy", policy(yaml.safe_dump({"mode": "enforce"} | rules))]
        done = run("review", *flags, stdin=review(new, "UPDATE" if old else "CREATE", old))
        assert not done.stderr
        return json.loads(done.stdout)["response"]

    return ask


def typed(scheme=None, **spec):
    one = service(annotations=scheme and {SCHEME: scheme})
    return one | {"spec": one["spec"] | spec}


def internal(**keys):
    return {"name": "internal", "selector": {}, "annotations": {SCHEME: "internal"}} | keys


def sending(tenant, rate, days=7):
    block = {"ingestion": {"rate_limit_bytes": rate, "burst_size_bytes": rate}, "compaction": {"block_retention": f"{days}d"}}
    return overrides(yaml.safe_dump({"overrides": {tenant: block}}))


def limited(*limits):
    return {"extends": "default", "tenants": [{"name": "overrides", "limits": list(limits)}]}


@pytest.mark.parametrize(("keys", "patched"), [
    ({"types": ["LoadBalancer"]}, [False, False, True]), ({"types": ["ClusterIP"]}, [True, True, False]),
    ({"headless": False}, [True, False, True]), ({"headless": True}, [False, True, False])])
def test_a_rule_selects_services_by_their_type(answer, keys, patched):
    services = (typed(), typed(clusterIP="None"), typed(type="LoadBalancer"))
    assert ["patch" in answer({"services": [internal(**keys)]}, one) for one in services] == patched


@pytest.mark.parametrize("wrong", ["internet-facing", "no such scheme"])
def test_an_exact_rule_refuses_a_new_value_whatever_an_earlier_rule_says(answer, wrong):
    rules = {"services": [internal(name="first", annotations={SCHEME: "internet-facing"}), internal(exact=True, types=["LoadBalancer"])]}
    bad, good = typed(wrong, type="LoadBalancer"), typed("internal", type="LoadBalancer")
    assert [answer(rules, bad, old)["allowed"] for old in (None, good, typed(wrong), bad)] == [False, False, False, True]
    assert answer(rules, good)["allowed"] and answer({"services": [internal(required=True)]}, bad)["allowed"]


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


@pytest.mark.parametrize(("size", "number"), [("50MB", 50 * 10**6), ("5MiB", 5 * 2**20), ("4.1 MB/s", 4_100_000), ("1Gi", 2**30)])
def test_a_size_is_exact(answer, size, number):
    assert [answer(limited({"path": RATE, "max": size}), sending("shop", number + more))["allowed"] for more in (0, 1)] == [True, False]


@pytest.mark.parametrize("limit", [{"path": RATE, "max": "50Mb"}, {"path": "ingestion.max_traces_per_user", "max": "5MB"},
                                   {"path": RATE, "max": 5, "until": "2030-01-01"}])
def test_an_ambiguous_limit_does_not_load(policy, limit):
    assert run("policy", "validate", policy(yaml.safe_dump(limited(limit)))).returncode == 1


@pytest.mark.parametrize(("name", "text", "is_allowed"), [
    ("span-caps", TYPO, False), ("span-caps", GOOD_TENANT, True), ("other", TYPO, True)])
def test_a_config_map_is_guarded_by_its_name_and_key(answer, name, text, is_allowed):
    one = overrides("") | {"metadata": {"name": name, "namespace": "tempo"}, "data": {"caps.yml": text}}
    assert answer({"extends": "default", "tenants": [BY_HAND]}, one)["allowed"] == is_allowed


def test_each_rule_without_a_selector_gets_a_webhook_whatever_its_name(policy):
    file = policy(yaml.safe_dump({"tenants": [BY_HAND | {"name": name} for name in ("a--b", "a_b", "a.b")]}))
    _, validating = yaml.safe_load_all(run("policy", "webhooks", "--policy", file).stdout)
    stems = {webhook["name"].removesuffix(".by-name.tempo-admission.io") for webhook in validating["webhooks"]}
    assert stems == {"a--b", "a--b.2", "a---b"}


def test_an_error_is_reported_once_by_the_strictest_rule(answer):
    rule = {"selector": {}, "key": "overrides.yaml", "format": "overrides"}
    rules = [rule | {"name": "first", "mode": "warn"}, rule | {"name": "second"}, rule | {"name": "third"}]
    response = answer({"tenants": rules}, overrides(TYPO))
    assert len(response["status"]["details"]["causes"]) == 1 and "unknown-field" not in str(response.get("warnings"))
