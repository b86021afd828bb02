"""`policy validate` says what a policy will do, and which parts of it cannot work."""

import json
import re

import pytest
from support.program import run

LIMIT = "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 5MB, %s}]}]"


@pytest.fixture
def validated(policy):
    def validate(rules, *flags):
        done = run("policy", "validate", *flags, policy(f"extends: default\n{rules}\n"))
        assert done.returncode == 0, done.stdout
        return done.stdout.decode()

    return validate


@pytest.mark.parametrize(("rules", "idle", "twin"), [
    *(("exempt: {namespaces: ['%s']}", glob, "lab-*") for glob in ("lab.*", "^lab", "Lab", "lab_1", "a|b", "a,b", "lab-")),
    ("exempt: {users: ['%s']}", "system:serviceaccount:ci:.*", "jane.*"),
    ("tenants: [{name: mine, key: a.yaml, format: overrides, selector: {}, names: ['%s']}]", "tracing/limits", "limits.*"),
    ("services: [{name: gateway, ports: ['%s']}]", "http-*", "http"),
    (LIMIT, "tenants: ['team-.*']", "tenants: ['Team_*']"),
    (LIMIT, "except: ['*']", "except: ['a*']"),
    (LIMIT, "tenants: [ab, ac], except: ['a?']", "tenants: ['a*'], except: ['a?']"),
    (LIMIT, "tenants: [a], until: 2099-01-01", "tenants: [a]"),
    ("retention: [{max: 3d, except: ['%s']}]", "*", "a"),
    ("configs: [{name: config, limits: [{path: query_frontend.search.max_duration, max: %s}]}]", "24", "24h"),
    ("suppressions: [{code: %s, tenants: [a], reason: agreed}]", "service/different-value", "tenants/removed"),
    ("suppressions: [{code: %s, path: retention, reason: agreed}]", "overrides/no-rate-limit", "tenants/above-maximum"),
])
def test_what_cannot_work_gets_one_warning_and_its_twin_none(validated, rules, idle, twin):
    assert (validated(rules % idle).count("warning:"), validated(rules % twin).count("warning:")) == (1, 0)


def owners(*filters):
    rules = [{"name": f"r{n}", "selector": {}, "annotations": {"example.com/owner": f"o{n}"}} | one for n, one in enumerate(filters)]
    return f"services: {json.dumps(rules)}"


@pytest.mark.parametrize(("first", "second"), [
    ({"namespaces": ["eu-*"]}, {"namespaces": ["us-*", "lab"]}), ({"names": ["*-querier"]}, {"names": ["*-gateway"]}),
    ({"types": ["LoadBalancer"]}, {"headless": True}), ({"chart": "tempo"}, {"chart": "tempo-distributed"}),
    ({"skipWhenLabel": {"team": "a*"}}, {"selector": {"matchLabels": {"team": "ab"}}})])
def test_only_rules_that_can_meet_are_in_conflict(validated, first, second):
    assert "warning:" not in validated(owners(first, second)) and "warning:" in validated(owners(first, {}))


def test_the_output_grows_as_the_policy_does(validated):
    assert validated(owners(*[{}] * 200)).count("warning:") == 199


@pytest.mark.parametrize("rules", [
    "suppressions:", "tenants:", "retention:", "exempt:\n  users:", "tenants:\n- name: overrides\n  limits:"])
def test_a_list_that_was_left_empty_changes_nothing(validated, rules):
    assert validated(rules) == validated("")


def test_an_empty_list_that_may_mean_all_or_none_does_not_load(policy):
    assert run("policy", "validate", policy("extends: default\ntenants:\n- name: overrides\n  namespaces:\n")).returncode == 1


@pytest.mark.parametrize(("rules", "rows"), [
    ("", {("losses: warn", "all"), ("rollouts/operator: warn", "all"), ("rollouts/workloads: enforce", "all")}),
    ("mode: audit\nretention: [{max: 9d}]\ntenants: [{name: overrides, mode: enforce, namespaces: [lab]}]",
     {("tenants/overrides: enforce", "lab"), ("retention: enforce", "all"), ("configs/config: audit", "all")}),
    ("severity: {change/loses-traces: error}\nretention: [{max: 9d, namespaces: ['eu-*', kube-system]}]\n"
     "namespaceModes: [{namespaces: [eu-1], mode: enforce}, {namespaces: ['*'], mode: audit}]",
     {("losses: enforce", "eu-1"), ("losses: audit", "all others"), ("retention: audit", "other eu-*"), ("retention: off", "kube-system")}),
])
def test_the_table_has_the_mode_that_takes_effect_and_its_namespaces(validated, rules, rows):
    assert rows <= {tuple(re.split(r"  +", line)[1:3]) for line in validated(rules).splitlines()}
