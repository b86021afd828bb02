"""The manual's commands leave the cluster as it was, and keep what users wrote."""

import json

from harness.documented import Reader, shell_blocks
from harness.documented_steps import HELM_UNINSTALL, TURN_OFF
from harness.installation import NAME, NAMESPACE, Installation
from harness.objects import GOOD_OVERRIDES, SERVES_METRICS, service, tenants
from harness.processes import wait_until
from harness.reports import report_api
from harness.scanner import scan_as_installed
from harness.tools import DOCUMENTS

OWNER = "example.com/owner"
RULE = {"name": "owner", "selector": {"matchLabels": {"app.kubernetes.io/name": "tempo"}}, "annotations": {OWNER: "tracing"}}
WRITTEN = {"querier": {}, "own-owner": {OWNER: "tracing"}, "own-scrape": {"prometheus.io/scrape": "true"},
           "all-own": {**SERVES_METRICS, OWNER: "tracing"}}


def services_in(namespace):
    renamed = {"app.kubernetes.io/name": "traces", "helm.sh/chart": "tempo-distributed-3.3.0"}
    return [*(service(namespace, name, annotations=annotations) for name, annotations in WRITTEN.items()),
            service(namespace, "ring", "gossip-ring"), service(namespace, "renamed", labels=renamed), service(namespace, "taken-over")]


def use(cluster, installation, namespace):
    """Leaves every kind of trace."""
    for one in services_in(namespace):
        assert cluster.api.create(one).annotations
    cluster.kubectl("annotate", "--overwrite", "--namespace", namespace, "service/taken-over", f"{OWNER}=search")
    assert cluster.api.create(tenants(namespace, GOOD_OVERRIDES, "runtime")).ok
    longer = tenants(namespace, GOOD_OVERRIDES + "    compaction: {block_retention: 9000h}\n", "runtime")
    assert "tempo-admission.io/last-change" in cluster.api.replace(longer).annotations
    cluster.kubectl("create", "configmap", "tempo-admission-confirmations", "--namespace", namespace)
    cluster.kubectl("create", "job", "tempo-admission-policy-check", "--image=tempo-admission", "--namespace", NAMESPACE)
    scan_as_installed(installation, f"--namespace={namespace}")
    assert cluster.kubectl("get", "reports", "--namespace", namespace, "--output=name").stdout


def test_uninstalling_as_the_page_says_leaves_nothing(whole_cluster, folder, request):
    cluster, namespace = whole_cluster, whole_cluster.create_namespace("uninstall")
    installation = Installation(cluster, folder / "uninstall", replicas=1)
    request.addfinalizer(installation.stop)
    reader = Reader(cluster, installation.folder / "reader", installation.port)
    with report_api(cluster, "reports"):
        before = cluster.everything()
        reader.type(f"helm install {NAME} charts/tempo-admission --namespace {NAMESPACE} --create-namespace "
                    "--values charts/tempo-admission/recommended-values.yaml "
                    "--set mode=enforce,certificates.source=cert-manager,policyCheck.enabled=false "
                    f"--set scan.enabled=true,scan.reports=true --set-json 'policy.services={json.dumps([RULE])}' --wait")
        installation.run_pods()
        use(cluster, installation, namespace)
        uninstall, *clean_up, delete_namespace = shell_blocks((DOCUMENTS / "uninstall.md").read_text())
        assert uninstall.splitlines() == [TURN_OFF, HELM_UNINSTALL]
        reader.type(uninstall)
        for _ in range(2):  # The second time, there is nothing to remove.
            for block in clean_up:
                reader.type(block)
        reader.type(delete_namespace)

        stored = cluster.api.list("Service", namespace) + [cluster.api.get("ConfigMap", namespace, "runtime").body]
        assert {one["metadata"]["name"]: one["metadata"].get("annotations", {}) for one in stored} == {
            **WRITTEN, "ring": {}, "renamed": {}, "runtime": {}, "taken-over": {OWNER: "search"}}
        cluster.kubectl("delete", "services,configmaps", "--namespace", namespace, "--selector=app.kubernetes.io/name", "--cascade=orphan")
        wait_until(lambda: not {one for one in cluster.everything() - before if not one[0].startswith("Endpoint")},
                   "everything to be gone", timeout=60, interval=1)
