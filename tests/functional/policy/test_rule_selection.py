"""Which rule judges a ConfigMap: by `names`, `key`, `chart` and `namespaces`, and if several select it."""

import json

import pytest
import yaml
from policy_cases import OWN_RULE, RATE
from policy_cases import answer as answer
from reviews import GOOD_TENANT, TYPO, overrides
from support.objects import in_namespace, modified, with_labels
from support.program import run
from support.writes import Policy, tenants

BY_HAND = {"name": "by-hand", "names": ["span-*"], "key": "caps.yml", "format": "overrides"}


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


@pytest.mark.parametrize(("place", "has_hint"), [("elsewhere", True), ("kube-system", False)])
def test_labels_are_suggested_only_where_they_would_help(place, has_hint, tmp_path):
    flags = ("--policy", Policy(tmp_path, "tenants: [{name: overrides, namespaces: [prod]}]").file, "-")
    printed = run("check", *flags, stdin=json.dumps(tenants({"shop": 5}, in_namespace(place)))).stdout.decode()
    assert "not judged" in printed and ("the labels of a rule" in printed) == has_hint


@pytest.mark.parametrize(("labels", "codes"), [
    ({"helm.sh/chart": "tempo-distributed-3.0.0"}, set()), ({"helm.sh/chart": "tempo-3.0.0"}, {"configmap/leaves-rule"}),
    ({"helm.sh/chart": "tempo-distributed-3.0.0", "tier": "b"}, {"configmap/leaves-rule"})])
def test_only_the_version_of_its_chart_moves_a_config_map_to_another_rule(labels, codes, tmp_path):
    policy = Policy(tmp_path, "tenants: [{name: old, chart: tempo-distributed <3, selector: {matchLabels: {tier: a}},"
                              " key: overrides.yaml, format: overrides}]")
    stored = tenants({"shop": 5}, with_labels({"helm.sh/chart": "tempo-distributed-2.26.2", "tier": "a"}))
    assert policy.refusals(modified(stored, with_labels(labels)), stored) == codes


def test_the_rule_that_an_upgrade_leaves_judges_its_changes_and_not_its_values(tmp_path):
    guard = {"name": "guard", **OWN_RULE, "chart": "tempo <2", "allowedChangers": ["ops"], "limits": [{"path": RATE, "max": "2MB"}]}
    policy, stored = Policy(tmp_path, {"tenants": [guard]}), tenants({"maps": 1}, with_labels({"helm.sh/chart": "tempo-1.9.0"}))
    upgraded = with_labels({"helm.sh/chart": "tempo-2.1.0"})
    assert policy.refusals(tenants({"maps": 9}, upgraded), stored) == {"tenants/changer-not-allowed"}
    assert not policy.refusals(tenants({"maps": 9}, upgraded), stored, user="ops")
    assert not policy.refusals(tenants({"maps": 1}, upgraded), stored)
