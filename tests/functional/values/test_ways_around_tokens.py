"""Declared tokens and limits that do not take effect are reported, in values, in manifests and in a cluster."""

import json
import re

import pytest
import yaml
from fake_api_server import FakeApiServer, status
from generated_values import findings_in, with_key
from repositories import CONFIG, an_object, config_map, container, deployment, text, write
from support.program import ROOT, check_json, run
from teams import FLAWS, GATEWAY, RATES, STOP, TEAM, USER_OVERRIDES, releases

NO_POLICY, BYPASSED, NOT_READ = "manifest/no-network-policy", "manifest/gateway-bypassed", "configmap/overrides-not-read"
RENAMED = {"tempo.nameOverride": "spans"}


def repository(folder, *objects):
    write(folder, {f"{number}.yaml": one for number, one in enumerate(objects)})
    return folder


def codes(*arguments):
    return [found["code"] for found in findings_in(check_json(*arguments)[1])]


def network(kind, **spec):
    return an_object("networking.k8s.io/v1", kind, "own", spec=spec)


def ingress(service):
    return network("Ingress", rules=[{"http": {"paths": [{"backend": {"service": {"name": service}}}]}}])


@pytest.mark.parametrize(("code", "changes"), [
    *FLAWS.items(), (None, {}),
    (NO_POLICY, RENAMED), (None, RENAMED | {"teams.networkPolicy.tempoLabels": {"app.kubernetes.io/name": "spans"}}),
    (NO_POLICY, {"teams.networkPolicy.tempoLabels": {"app.kubernetes.io/instance": "other"}}),
    (NO_POLICY, {"teams.networkPolicy.alsoFrom": [{"namespaceSelector": {}}]}),
    (None, {"teams.networkPolicy.alsoFrom": [{"namespaceSelector": {"matchLabels": {"name": "metrics"}}}]}),
    (BYPASSED, {"tempo.ingress.enabled": True}), (None, {"tempo.gateway.service.type": "LoadBalancer"}),
    (None, FLAWS["manifest/tokens-not-checked"] | {"teams.backend": "admin-api"}),
    (None, FLAWS["manifest/no-retry-hint"] | {"teams.limits.common.ingestion.retry_info_enabled": True}),
    (None, {"teams.limits.otherTenants": {"*": STOP}}),
    (NOT_READ, {"tempo.defaults": {}, "tempo.overrides": {}}),
    (NOT_READ, {"tempo.defaults.extraVolumeMounts": [{"name": "caps", "mountPath": "/caps/overrides.yaml", "subPath": "overrides.yaml"}]}),
])
def test_each_flaw_in_values_is_one_finding(tmp_path, code, changes):
    assert codes(repository(tmp_path, *releases(changes))) == ([code] if code else [])


@pytest.mark.parametrize("code", [*FLAWS, "manifest/user-configurable-limit"])
def test_the_examples_of_the_manual_hold_in_a_closed_installation(tmp_path, policy, code):
    section = (ROOT / "docs/findings/manifest.md").read_text().split(f"### {code}\n")[1].split("###")[0]
    rules = policy("extends: default\ntenants: [{name: overrides, limits: [{path: forwarders, forbidden: true}]}]\n")
    found = []
    for chart, example in re.findall(r"<!-- part-of=(\w+) -->\s+```yaml(.*?)```", section, re.DOTALL):
        changes = FLAWS[code].copy() if code == "manifest/no-retry-hint" else {}
        for key, block in yaml.safe_load(example).items():
            changes |= {f"{chart}.{key}.{inner}": value for inner, value in block.items()}
        found.append(codes(repository(tmp_path / "a", *releases(changes)), "--policy", rules))
    assert found == [[code], []]


def test_limits_in_another_namespace_reach_no_tempo(tmp_path):
    assert codes(repository(tmp_path, *releases(teams_namespace="teams"))) == [NOT_READ]


@pytest.mark.parametrize(("more", "is_error"), [
    ({}, True), ({"tempo.tempo.image.repository": "own/traces"}, False),
    ({"tempo.tempo.podAnnotations": {"vault.hashicorp.com/agent-inject": "true"}}, False)])
def test_a_path_without_a_volume_is_an_error_if_nothing_else_can_provide_it(tmp_path, more, is_error):
    folder = repository(tmp_path, *releases({"tempo.defaults": {}} | more))
    assert ("manifest/unmounted-overrides" in codes(folder), check_json(folder)[0]) == (is_error, is_error)


def test_manifests_count_beside_a_release_and_only_in_their_own_cluster(tmp_path):
    repository(tmp_path / "a", *releases(FLAWS[NO_POLICY]), network("NetworkPolicy", podSelector={}), ingress("tempo-gateway"))
    assert codes(tmp_path) == []
    repository(tmp_path / "b", *releases(FLAWS[NO_POLICY]), ingress("tempo-query-frontend"))
    assert codes(tmp_path) == [NO_POLICY, BYPASSED]


@pytest.mark.parametrize(("path", "changes", "count"), [
    ("forwarders", USER_OVERRIDES, 1), ("forwarders", {}, 0), ("global.max_bytes_per_trace", USER_OVERRIDES, 0)])
def test_only_a_limit_that_the_api_can_replace_is_reported(tmp_path, policy, path, changes, count):
    rules = policy(text({"extends": "default", "tenants": [{"name": "overrides", "limits": [{"path": path, "forbidden": True}]}]}))
    assert codes(repository(tmp_path / "a", *releases(changes)), "--policy", rules) == ["manifest/user-configurable-limit"] * count


def test_the_offered_block_shortens_no_retention(tmp_path):
    before = FLAWS[NO_POLICY] | {"tempo.compactor.config.compaction.block_retention": "500h",
                                 "teams.limits.common.compaction.block_retention": "24h"}
    found, = findings_in(check_json(repository(tmp_path / "a", *releases(before)))[1])
    offered = yaml.safe_load(found["hint"].split("undeclared tenants: ")[1])["limits"]["otherTenants"]
    after = repository(tmp_path / "b", *releases(before | {"teams.limits.otherTenants": offered}))
    assert run("check", ".", "--base", "../a", "--fail-on", "loss", cwd=after).returncode == 0
    assert ["otherTenants" in one["hint"] for one in findings_in(check_json(after)[1])] == [False]


@pytest.mark.parametrize(("name", "base", "is_loss"), [
    ("new", {}, False), ("single-tenant", {}, True), ("team-a", {"teams.limits.common": {}}, True),
    ("new", {"teams.limits.otherTenants.new": RATES}, True),
    *(("new", FLAWS[code], True) for code in (NO_POLICY, BYPASSED, "manifest/tokens-not-checked"))])
def test_onboarding_is_no_loss_only_if_the_team_could_not_write(tmp_path, name, base, is_loss):
    repository(tmp_path / "a", *releases(base))
    entry = {f"teams.tenantsByName.{name}": TEAM | {"limits": RATES | {"compaction": {"block_retention": "5h"}}}}
    done = run("check", ".", "--base", "../a", "--fail-on", "loss", cwd=repository(tmp_path / "b", *releases(base | entry)))
    assert (done.returncode, b"older traces are stored under its name" in done.stderr) == (is_loss, not is_loss)


DECLARED = config_map({"tenants.yaml": "tenants: [{name: team-a}]"}) | {"metadata": {
    "name": "teams", "labels": {"tempo-admission.io/tenants": "true"}, "annotations": {"tempo-admission.io/backend": "gateway"}}}
SNIPPETS = GATEWAY["gateway"]["nginxConfig"]
NGINX = f"http {{ {SNIPPETS['httpSnippet']} server {{ {SNIPPETS['serverSnippet']} }} }}"
SERVICE = an_object("v1", "Service", spec={"selector": {"app": "tempo"}, "ports": [{"port": 3200}]})
LIMITS = with_key(config_map({"overrides.yaml": text({"overrides": {"team-a": RATES}})}, "caps"), "metadata.labels",
                  {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/component": "tenant-limits"})
OBJECTS = {
    "declared": DECLARED, "gateway": config_map({"nginx.conf": NGINX}, "tempo-gateway"), "service": SERVICE,
    "config": config_map({"main.yaml": CONFIG + "multitenancy_enabled: true\n"}),
    "pods": with_key(deployment(container()), "spec.template.metadata.labels.app", "tempo"),
    "policy": network("NetworkPolicy", podSelector={"matchExpressions": [{"key": "app", "operator": "Exists"}]}),
}


def scanned(tmp_path, objects, **faults):
    with FakeApiServer(None, tmp_path) as api:
        api.store(*objects)
        api.faults |= faults
        report = json.loads(api.scan("--allow-plain-http", "--format=json").stdout)
    return [found["code"] for found in findings_in(report) if found["code"] != "scan/unguarded"], report["notListed"]


@pytest.mark.parametrize(("code", "changes"), [
    (None, {}), (None, {"declared": None, "policy": None}), ("manifest/tokens-not-checked", {"gateway": None}),
    (NO_POLICY, {"policy": None}), (NO_POLICY, {"policy": network("NetworkPolicy", podSelector={"matchLabels": {"app": "a"}})}),
    (NO_POLICY, {"policy": network("NetworkPolicy", podSelector={}, policyTypes=["Egress"])}),
    (NO_POLICY, {"policy": network("NetworkPolicy", podSelector={}, ingress=[{}])}),
    (BYPASSED, {"service": with_key(SERVICE, "spec.type", "NodePort")}), (BYPASSED, {"more": ingress("traces")}),
    (None, {"more": ingress("tempo-gateway")}), (NOT_READ, {"more": LIMITS})])
def test_check_and_scan_find_the_same_in_objects(tmp_path, code, changes):
    objects = [one for one in (OBJECTS | changes).values() if one]
    assert codes(repository(tmp_path / "a", *objects)) == scanned(tmp_path, objects)[0] == ([code] if code else [])


def test_a_scan_without_the_right_says_only_that(tmp_path):
    served = status(200, {"kind": "APIResourceList", "resources": [{"name": "networkpolicies"}]})
    assert scanned(tmp_path, OBJECTS.values(), networkpolicies=[status(403)], v1=[served]) == ([], ["NetworkPolicy"])
