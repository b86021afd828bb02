"""Every pod of both charts fits the rules of a cluster, and the Certificate those of an issuer."""

import json
import subprocess

import pytest
import yaml
from harness.tools import REPOSITORY, tool

EVERY_POD = {"tempo-admission": ["--set", "certificates.source=cert-manager,scan.enabled=true,policy.lossMode=warn"],
             "tempo-tenants": ["--set", "tenantsByName.shop.status=active,networkPolicy.enabled=true"]}
TERMS = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "pool", "operator": "NotIn", "values": ["spot"]}]}]}
PLACEMENT = {"nodeSelector": {"disk": "ssd"}, "tolerations": [{"key": "infra", "operator": "Exists"}], "priorityClassName": "high",
             "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": TERMS}}, "imagePullSecrets": [{"name": "a"}]}
ISTIO, AMBIENT, LINKERD = "sidecar.istio.io/inject", "istio.io/dataplane-mode", "linkerd.io/inject"
OUTSIDE = {ISTIO: "false", AMBIENT: "none", LINKERD: "disabled"}


def template(chart, values):
    command = [tool("helm"), "template", "a", REPOSITORY / "charts" / chart, "--kube-version=1.34", "--api-versions=cert-manager.io/v1"]
    return subprocess.run([*command, *EVERY_POD[chart], "--values=-"], input=json.dumps(values), text=True, capture_output=True,
                          check=False)


def objects(chart, values):
    done = template(chart, values)
    assert done.returncode == 0, done.stderr
    return [one for one in yaml.safe_load_all(done.stdout) if one]


def pods_in(tree):
    if not isinstance(tree, dict):
        return []
    return [tree] if "containers" in tree.get("spec", {}) else [pod for branch in tree.values() for pod in pods_in(branch)]


def pods(chart, values):
    return [pod for one in objects(chart, values) for pod in pods_in(one)]


def meshes(chart, values):
    """By the container's name. A label wins over an annotation, as in Istio."""
    marks = {pod["spec"]["containers"][0]["name"]: pod["metadata"].get("annotations", {}) | pod["metadata"]["labels"]
             for pod in pods(chart, values)}
    return {name: {key: all_marks.get(key) for key in OUTSIDE} for name, all_marks in marks.items()}


@pytest.mark.parametrize(("chart", "count"), [("tempo-admission", 3), ("tempo-tenants", 2)])
def test_every_pod_takes_the_values_and_keeps_the_other_defaults(chart, count):
    found = pods(chart, PLACEMENT | {"podSecurityContext": {"runAsUser": 1000680000, "runAsGroup": 0, "fsGroup": None},
                                     "securityContext": {"readOnlyRootFilesystem": False}, "global": {"imageRegistry": "example.com"}})
    assert len(found) == count
    for spec in (pod["spec"] for pod in found):
        assert {key: spec[key] for key in PLACEMENT} == PLACEMENT
        assert spec["securityContext"] == {"runAsNonRoot": True, "runAsUser": 1000680000, "runAsGroup": 0,
                                           "seccompProfile": {"type": "RuntimeDefault"}}
        container, = spec["containers"]
        assert container["securityContext"] == {"allowPrivilegeEscalation": False, "readOnlyRootFilesystem": False,
                                                "capabilities": {"drop": ["ALL"]}}
        assert container["image"].startswith("tempo-admission:")


@pytest.mark.parametrize(("chart", "absent"), [
    ("tempo-admission", {"certificates": {"certManager": dict.fromkeys(["commonName", "duration", "renewBefore", "privateKey"])}}),
    ("tempo-tenants", dict.fromkeys(["affinity", "topologySpreadConstraints", "priorityClassName"]))])
def test_the_values_of_an_earlier_release_give_the_defaults(chart, absent):
    assert objects(chart, absent | {"podSecurityContext": None, "securityContext": None}) == objects(chart, {})


def test_only_the_webhooks_replicas_keep_apart():
    apart = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "rack"}]}}
    assert [pod["spec"]["affinity"] for pod in pods("tempo-admission", {"affinity": apart}) if "affinity" in pod["spec"]] == [apart]


@pytest.mark.parametrize(("values", "changed"), [
    ({}, {}), ({"podLabels": {ISTIO: "true"}}, {ISTIO: "true"}), ({"podAnnotations": {ISTIO: "true"}}, {ISTIO: "true"}),
    ({"podLabels": {"istio.io/rev": "canary"}}, {ISTIO: None}), ({"commonLabels": {AMBIENT: "ambient"}}, {AMBIENT: "ambient"}),
    ({"podAnnotations": {LINKERD: "enabled"}}, {LINKERD: "enabled"})])
def test_pods_join_a_mesh_only_if_the_values_say_so(values, changed):
    found = meshes("tempo-admission", values)
    assert found["tempo-admission"] == found["scan"] == OUTSIDE | changed
    assert (found["policy-check"][ISTIO], found["policy-check"][LINKERD]) == ("false", "disabled")


def test_pods_that_call_tempo_follow_their_namespace():
    assert meshes("tempo-tenants", {}) == {"provision": dict.fromkeys(OUTSIDE)}


def key(**fields):
    return {"privateKey": fields | {"rotationPolicy": "Always"}}


@pytest.mark.parametrize(("wanted", "fields", "alert_below"), [
    ({}, {"commonName": None, "duration": "2160h", "renewBefore": "720h"} | key(algorithm="ECDSA", size=256), "14 * 86400"),
    ({"commonName": "guard.example.com", "duration": "25h"}, {"commonName": "guard.example.com", "renewBefore": "500m"}, "15000"),
    ({"privateKey": {"algorithm": "RSA"}, "renewBefore": "2h"}, key(algorithm="RSA", size=2048), "3600"),
    ({"privateKey": {"algorithm": "Ed25519"}}, key(algorithm="Ed25519"), "14 * 86400"),
    ({"privateKey": {"size": 384}}, key(algorithm="ECDSA", size=384), "14 * 86400")])
def test_the_certificate_and_its_alert_follow_the_values_and_the_ca_stays(wanted, fields, alert_below):
    found = objects("tempo-admission", {"certificates": {"certManager": wanted}, "prometheusRule": {"enabled": True}})
    ca, leaf = (one["spec"] for one in found if one["kind"] == "Certificate")
    assert {name: leaf.get(name) for name in fields} == fields
    assert (ca["commonName"], ca["duration"], ca["privateKey"]) == ("tempo-admission CA", "87600h", {"algorithm": "ECDSA", "size": 256})
    assert rf'time() < {alert_below}\n"' in json.dumps(found)


@pytest.mark.parametrize(("field", "value"), [("renewBefore", "2160h"), ("duration", "30d"), ("commonName", "a" * 65)])
def test_a_certificate_that_cert_manager_would_refuse_is_not_rendered(field, value):
    done = template("tempo-admission", {"certificates": {"certManager": {field: value}}})
    assert done.returncode == 1 and field in done.stderr
