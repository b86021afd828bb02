"""docs/install.md from audit mode to enforcing, on imitations of managed clusters. No platform itself runs here."""

import contextlib
import json
import re
import subprocess

import pytest
import yaml
from harness.documented import Reader, sections
from harness.documented_steps import INSTALL, SCAN, edit_values, follow, has_first_annotations, install_with_helm, uninstall
from harness.installation import NAME, NAMESPACE
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, service, tenants
from harness.processes import wait_until
from harness.release import CHART
from harness.tools import DOCUMENTS

MUTATING = "MutatingWebhookConfiguration"
PRODUCTION = DOCUMENTS / "production"


def installed(cluster, resource):
    return json.loads(cluster.kubectl("get", resource, "--namespace", NAMESPACE, "-o", "json").stdout)["items"]


def as_on_autopilot(configuration):
    """The expression is the one that github.com/Dynatrace/dynatrace-operator/issues/2194 shows."""
    added = {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", "gke-gmp-system", "gke-managed-cim"]}
    edited = json.loads(json.dumps(configuration))
    for webhook in edited["webhooks"]:
        if added not in webhook["namespaceSelector"]["matchExpressions"]:
            webhook["namespaceSelector"]["matchExpressions"].append(added)
    return edited


def may_use_dns(network_policy):
    return any({"port": 53, "protocol": "UDP"} in rule["ports"] for rule in network_policy["spec"].get("egress", []))


# Each imitation yields what the platform does after a release has been applied.

@contextlib.contextmanager
def autopilot(cluster):
    """GKE also asks that every webhook leaves out two namespaces: github.com/open-policy-agent/gatekeeper/pull/3045."""
    def edit():
        assert cluster.api.replace(as_on_autopilot(cluster.api.get(MUTATING, None, NAME).body)).ok
        for kind in (MUTATING, "ValidatingWebhookConfiguration"):
            for webhook in cluster.api.get(kind, None, NAME).body["webhooks"]:
                assert {"kube-system", "kube-node-lease"} <= set(webhook["namespaceSelector"]["matchExpressions"][0]["values"])

    yield edit


@contextlib.contextmanager
def gardener(cluster):
    """Its webhook kubernetes-service-host.resources.gardener.cloud gives a DNS name to the pods that this selector matches."""
    def create_pods():
        for deployment in installed(cluster, "deployments"):
            template = deployment["spec"]["template"]
            metadata = template["metadata"] | {"generateName": "pod-", "namespace": namespace}
            assert cluster.api.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
                                       "spec": {"containers": [{"name": "main", "image": NAME}]}}).ok
        assert cluster.kubectl("get", "pods", "--namespace", namespace, "--selector", selector, "-o", "name").stdout == ""
        assert not any(map(may_use_dns, installed(cluster, "networkpolicies")))

    selector, namespace = "apiserver-proxy.networking.gardener.cloud/inject notin (disable)", cluster.create_namespace("shoot")
    yield create_pods


@contextlib.contextmanager
def openshift(cluster):
    """It refuses a pod's own user or group (github.com/bitnami/charts/pull/24091), and its network takes a named port for
    all ports (github.com/ovn-kubernetes/ovn-kubernetes/issues/2117). Charts know it by its API group."""
    def admit():
        deployments = installed(cluster, "deployments")
        assert not re.search("runAsUser|runAsGroup|fsGroup", json.dumps([deployment["spec"] for deployment in deployments]))
        opened = {policy["metadata"]["name"]: [port["port"] for rule in policy["spec"]["ingress"] for port in rule["ports"]]
                  for policy in installed(cluster, "networkpolicies")}
        for deployment in deployments:
            container, = deployment["spec"]["template"]["spec"]["containers"]
            assert opened[deployment["metadata"]["name"]] == [port["containerPort"] for port in container["ports"]]

    name = "securitycontextconstraints.security.openshift.io"
    assert cluster.api.request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {"metadata": {"name": name}, "spec": {
        "group": "security.openshift.io", "scope": "Cluster", "names": {"kind": "SecurityContextConstraint", "plural": name.split(".")[0]},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}).ok
    try:
        wait_until(lambda: "security.openshift.io" in cluster.kubectl("api-versions").stdout, "the group to be served")
        yield admit
    finally:
        cluster.kubectl("delete", "customresourcedefinition", name)
        wait_until(lambda: "security.openshift.io" not in cluster.kubectl("api-versions").stdout, "the group to be gone")


@pytest.fixture
def installation(documented_installation):
    yield documented_installation
    uninstall(documented_installation)


@pytest.mark.parametrize("platform", [autopilot, gardener, openshift])
def test_the_guide_leads_from_audit_mode_to_enforcing(cluster, installation, platform):
    def is_ready_in(mode):
        report = reader.type(f"{SCAN} -n {namespace}")
        return re.search(rf"{namespace} +{mode} .*  ready\n", report) and "does not send" not in report

    namespace = cluster.create_namespace("managed")
    assert cluster.api.create(tenants(namespace, GOOD_OVERRIDES)).ok
    reader = Reader(cluster, installation.folder / "reader", installation.port)
    with platform(cluster) as act_on_release:
        install_with_helm(reader, installation)
        act_on_release()
        installation.run_pods()
        assert is_ready_in("audit")

        edit_values(reader, {"scan": {"enabled": True}})
        follow(INSTALL["4. Enforce"], reader, installation)
        act_on_release()
        installation.wait_until_called()
        assert "overrides/unknown-field" in cluster.api.create(tenants(namespace, BAD_OVERRIDES)).message
        assert has_first_annotations(cluster.api.create(service(namespace)))
        assert is_ready_in("enforce")


def rendered(cluster, kind, values):
    text = cluster.helm("template", NAME, str(CHART), "--namespace", NAMESPACE, "--values", str(CHART / "recommended-values.yaml"),
                        "--values", str(values), "--set=certificates.source=cert-manager",
                        "--api-versions=cert-manager.io/v1,monitoring.coreos.com/v1").stdout
    return next(obj for obj in yaml.safe_load_all(text) if obj and obj["kind"] == kind)


def test_argo_cd_and_flux_ignore_autopilots_expression_and_nothing_else_of_the_selector(cluster):
    ours = rendered(cluster, MUTATING, PRODUCTION / "values.yaml")
    of_argo = yaml.safe_load((PRODUCTION / "application.yaml").read_text())["spec"]["ignoreDifferences"][0]["jqPathExpressions"]
    of_flux = yaml.safe_load((PRODUCTION / "helmrelease.yaml").read_text())["spec"]["driftDetection"]["ignore"][0]["paths"]
    pointers = [[int(step) if step.isdigit() else step for step in path.split("/")[1:]] for path in of_flux]
    for program in (" | ".join(f"del({path})" for path in of_argo), f"delpaths({json.dumps(pointers)})"):
        left = subprocess.run(["jq", program], input=json.dumps(as_on_autopilot(ours)), text=True, capture_output=True, check=True)
        assert json.loads(left.stdout) == ours


def test_the_pages_values_for_an_api_server_with_a_name_open_dns(cluster, tmp_path):
    section = sections("production.md")["Outgoing connections"]
    (tmp_path / "values.yaml").write_text(re.findall(r"(?s)```yaml\n(.*?)```", section)[-1])
    assert may_use_dns(rendered(cluster, "NetworkPolicy", tmp_path / "values.yaml"))
