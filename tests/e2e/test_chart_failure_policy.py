"""An unset failurePolicy fails closed exactly where an outage blocks nothing that the policy lets pass, and the notes say why."""

import json
import subprocess

import pytest
import yaml
from harness.chart_output import GIVEN, NAME, notes, rendered
from harness.objects import GOOD_OVERRIDES, service, tenants
from harness.processes import wait_until
from harness.release import CHART, Release
from harness.tools import binary, tool

HEAD = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\n"
OWN_RULE = "tenants: [{name: a, selector: {matchLabels: {a: b}}, key: a.yaml, format: overrides, mode: enforce}]\n"
CLOSED = {f"{name}{twin}" for name in ("overrides", "config", "config-secrets", "rollouts") for twin in ("", "-by-chart")}
CLOSED |= {"tenants", "k3s-upgrades"}


def enforcing(**values):
    """Returns the arguments of Helm that set mode=enforce and these values."""
    return [word for key, value in ({"mode": "enforce"} | values).items() for word in ("--set-json", f"{key}={json.dumps(value)}")]


def closed(*arguments):
    """Returns the short names of the webhooks that fail closed."""
    return {webhook["name"].removesuffix(".tempo-admission.io") for one in rendered(*GIVEN, *arguments).values()
            for webhook in one.get("webhooks", []) if webhook["failurePolicy"] == "Fail"}


@pytest.fixture(scope="module")
def own_webhooks():
    return yaml.safe_load(subprocess.check_output([binary(), "policy", "webhooks", "--fail-closed", "--output", "helm"]))["webhooks"]


@pytest.mark.parametrize("values", [
    {}, {"failurePolicy": ""}, {"failurePolicy": None}, {"policy": {"exempt": {"namespaces": ["sandbox"], "users": []}}},
    {"policy": {"namespaceModes": [{"namespaces": ["shop"], "mode": "enforce"}]}},
    {"policy": {"inline": f"{HEAD}extends: default\n"}}], ids=str)
def test_it_fails_closed_where_everything_enforces(values):
    assert closed(*enforcing(**values)) == CLOSED
    assert "failurePolicy is Fail, because the release and its policy enforce." in notes(*enforcing(**values))


@pytest.mark.parametrize(("values", "reason"), [
    ({"mode": "audit"}, "mode is audit"), ({"mode": "warn"}, "mode is warn"), ({"mode": "off"}, "mode is off"),
    ({"policy": {"mode": "warn", "tenants": [{"name": "overrides", "mode": "enforce"}]}}, "the policy's mode is warn"),
    ({"policy": {"inline": HEAD + OWN_RULE}}, "the policy's mode is audit"),
    ({"policy": {"namespaceModes": [{"namespaces": ["shop"], "mode": "enforce"}, {"namespaces": ["*"], "mode": "warn"}]}},
     "namespaceModes"),
    ({"policy": {"inline": f"{HEAD}extends: default\nnamespaceModes: [{{namespaces: [shop], mode: off}}]\n"}}, "namespaceModes"),
    ({"policy": {"exempt": {"users": [{"group": "on-call"}]}}}, "the policy exempts users"),
    ({"policy": {"inline": f"{HEAD}extends: default\nexempt: {{users: [jane]}}\n"}}, "the policy exempts users"),
    ({"policy": {"exempt": {"namespaces": ["sandbox", "preview-*"]}}}, "the policy exempts namespaces by a pattern"),
    ({"policy": {"exempt": {"namespaces": ["test-?"]}}}, "the policy exempts namespaces by a pattern")], ids=str)
def test_it_fails_open_where_the_policy_lets_writes_pass_unless_the_value_says_fail(values, reason):
    assert closed(*enforcing(**values)) == set()
    said = notes(*enforcing(**values))
    assert f"failurePolicy is Ignore, because {reason}" in said and "stores every write unchecked.\n" in said
    assert closed(*enforcing(**values, failurePolicy="Fail"))


@pytest.mark.parametrize(("policy", "reason"), [({"existingConfigMap": "mine"}, "the chart cannot read policy.existingConfigMap"),
                                                ({"lossMode": "enforce"}, "the `webhooks` value is set")], ids=str)
def test_it_fails_open_with_webhooks_that_the_chart_did_not_derive(own_webhooks, policy, reason):
    assert closed(*enforcing(policy=policy, webhooks=own_webhooks)) == set()
    assert f"failurePolicy is Ignore, because {reason}." in notes(*enforcing(policy=policy, webhooks=own_webhooks))
    assert closed(*enforcing(policy=policy, webhooks=own_webhooks, failurePolicy="Fail")) == CLOSED


def test_a_handwritten_webhook_for_workloads_needs_no_conditions(own_webhooks):
    bare = [{key: value for key, value in webhook.items() if key != "matchConditions"} for webhook in own_webhooks["validating"]]
    assert closed(*enforcing(policy={"existingConfigMap": "mine"}, webhooks={"validating": bare}, failurePolicy="Fail")) == CLOSED


@pytest.mark.parametrize(("values", "opened"), [
    ({"failurePolicy": "Ignore"}, ""), ({"rolloutsFailClosed": False}, ("rollouts", "k3s")),
    ({"policy": {"workloadMode": "warn"}}, "rollouts"), ({"readConfigMaps": {"enabled": False}}, "k3s"),
    ({"policy": {"workloadMode": "warn", "lossMode": "enforce", "configs": [{"name": "config", "mode": "warn"}],
                 "tenants": [{"name": name, "mode": "warn"} for name in ("overrides", "declared-tenants")]}}, ""),
    ({"policy": {"configs": [{"name": "config", "mode": "warn"}]}}, "config"),
    ({"policy": {"configs": [{"name": "config", "secrets": False}]}}, ("config-secrets", "k3s"))], ids=str)
def test_what_is_relaxed_fails_open(values, opened):
    left = {name for name in CLOSED if not name.startswith(opened)}
    assert closed(*enforcing(**values)) == left
    said = notes(*enforcing(**values), "--api-versions=helm.cattle.io/v1")
    assert ("have a new checksum" in said, "HelmChart" in said) == ("rollouts" in left, "k3s-upgrades" in left)


def test_the_notes_mention_k3s_only_in_such_a_cluster():
    assert "HelmChart" not in notes(*enforcing())


@pytest.mark.parametrize("helm", ["helm", "helm4"])
def test_the_mode_alone_closes_and_opens_a_release_whose_pods_are_down(cluster, tmp_path, helm):
    def upgrade(values):
        command = [tool(helm), "upgrade", NAME, CHART, "--install", "--reuse-values", "--namespace", release.namespace, "--set", values]
        subprocess.run(command, env=cluster.environment(), check=True, capture_output=True)

    def is_stored(written):
        return cluster.api.create(written, dry_run=True).ok

    release, namespace = Release(cluster, tmp_path / "release"), cluster.create_namespace("outage")
    overrides = tenants(namespace, GOOD_OVERRIDES)
    steps = {"mode=enforce": False, "failurePolicy=Ignore": True, "failurePolicy=auto": False, "mode=audit": True}
    try:
        for values, passes in steps.items():
            upgrade(values)
            wait_until(lambda passes=passes: is_stored(overrides) == passes, f"the API server to follow {values}")
            assert is_stored(service(namespace))
    finally:
        release.stop()
