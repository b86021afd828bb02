"""The files of docs/production.md install a webhook that patches and refuses, each in a new cluster with cert-manager."""

import json
import shutil

import pytest
import yaml
from argo_cd import API, ArgoCluster
from harness.control_plane import ControlPlane
from harness.documented import Reader, sections, shell_blocks
from harness.installation import CONFIGURATIONS, NAME, NAMESPACE, Installation
from harness.objects import GOOD_OVERRIDES, monitoring_kind, tenants
from harness.owners import printed_commands
from harness.policy_check import checking_policies
from harness.processes import wait_until
from harness.sources import patches_and_refuses
from harness.tools import CACHE, DOCUMENTS, tool

FILES = DOCUMENTS / "production"


class Prepared(ControlPlane):
    """Has what the page requires: cert-manager, and the kinds of the Prometheus Operator."""

    def start(self):
        super().start()
        kinds = "\n".join(json.dumps(monitoring_kind(kind)) for kind in ("ServiceMonitor", "PrometheusRule"))
        self.kubectl("create", "-f", str(CACHE / "gitops" / "crds"), "-f", "-", stdin=kinds)
        self.kubectl("wait", "--for=condition=Established", "crd", "--all")
        self._run("cert-manager", [tool("cert-manager"), self.kubeconfig])


class PreparedWithArgoCd(ArgoCluster, Prepared):
    """Argo CD starts last, and so knows all kinds."""


def by_helm(cluster, reader):
    command, = shell_blocks(sections("production.md")["Helm"])
    reader.type(command)


def by_argo_cd(cluster, reader):
    """Only the repository's address and Argo CD's own namespace differ from the file."""
    def status():
        return cluster.api.request("GET", f"/apis/{API}/namespaces/default/applications/{NAME}").body.get("status", {})

    for name in ("charts", NAME):
        shutil.copytree(reader.folder / name, cluster.repository / name)
    cluster.commit()
    application = yaml.safe_load((FILES / "application.yaml").read_text())
    application["metadata"]["namespace"] = "default"
    application["spec"]["source"]["repoURL"] = cluster.repository.as_uri()
    cluster.kubectl("create", "-f", "-", stdin=json.dumps(application))
    wait_until(lambda: status().get("operationState", {}).get("phase") == "Succeeded", "the automatic sync", timeout=90, interval=0.5)
    wait_for_the_ca(cluster)
    cluster.kubectl("annotate", "application", NAME, "argocd.argoproj.io/refresh=normal")
    wait_until(lambda: "argocd.argoproj.io/refresh" not in cluster.kubectl("get", "application", NAME, "-o", "json").stdout,
               "Argo CD to compare again", timeout=60, interval=0.5)
    assert status()["sync"]["status"] == "Synced", status()["resources"]


def by_the_fields_of_the_helm_release(cluster, reader):
    """Helm stands in for Flux's controllers. As in Flux, `valuesFiles` replaces the chart's values, and its version gets the commit."""
    spec = yaml.safe_load((FILES / "helmrelease.yaml").read_text())["spec"]
    chart = spec["chart"]["spec"]
    assert spec["storageNamespace"] == spec["targetNamespace"], "Helm's command line cannot part the two"
    reader.type(f"cp -r {chart['chart']} packed && rm packed/values.yaml && sed -i '/^version:/s/$/+0123456789ab.1/' packed/Chart.yaml\n"
                f"helm install {spec['releaseName']} ./packed --namespace {spec['targetNamespace']} "
                f"--create-namespace={spec['install']['createNamespace']} --values {','.join(chart['valuesFiles'])}")


def wait_for_the_ca(cluster):
    wait_until(lambda: all("caBundle" in webhook["clientConfig"] for kind in CONFIGURATIONS
                           for webhook in cluster.api.get(kind, None, NAME).body["webhooks"]),
               "cainjector to write the caBundle", timeout=60, interval=0.2)


@pytest.mark.parametrize("install", [by_helm, by_argo_cd, by_the_fields_of_the_helm_release], ids=lambda f: f.__name__)
def test_the_files_install_a_webhook_that_enforces_their_policy(folder, request, install):
    cluster = (PreparedWithArgoCd if install is by_argo_cd else Prepared)(folder / install.__name__)
    request.addfinalizer(cluster.stop)
    cluster.start()
    installation = Installation(cluster, cluster.folder / "webhook", replicas=1)
    request.addfinalizer(installation.stop)
    reader = Reader(cluster, cluster.folder / "reader", installation.port)
    (reader.folder / NAME).mkdir()
    shutil.copy(FILES / "values.yaml", reader.folder / NAME)
    with checking_policies(cluster, NAMESPACE, cluster.folder / "hook") as checks:
        install(cluster, reader)
    wait_for_the_ca(cluster)
    installation.run_pods()

    def keeping(retention):
        return tenants("default", f"{GOOD_OVERRIDES}    compaction: {{block_retention: {retention}}}\n", "runtime")

    assert [run.code for run in checks] == [0] and patches_and_refuses(cluster)
    assert "at most 50MB" in cluster.api.create(tenants("default", GOOD_OVERRIDES.replace("000000", "00000000"))).message
    assert "at most 90d" in cluster.api.create(keeping("91d")).message
    assert cluster.api.create(keeping("90d")).ok and printed_commands(cluster.api.replace(keeping("7d")).message)
    cluster.kubectl("get", f"deployment/{NAME}-scan", f"servicemonitor/{NAME}", f"prometheusrule/{NAME}", "--namespace", NAMESPACE)


@pytest.mark.parametrize("file", sorted(FILES.iterdir()), ids=lambda file: file.name)
def test_the_page_links_each_file(file):
    page = (DOCUMENTS / "production.md").read_text()
    assert f"](production/{file.name})" in page
