"""The way to step 4 of the guide for a reader without the program. tests/node runs the same pod on a kubelet."""

import json
import re

import pytest
from harness.documented import Reader, sections, shell_blocks
from harness.documented_steps import HELM_INSTALL, WRITE_POLICY, edit_values, uninstall, upgrade
from harness.installation import NAME, NAMESPACE
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, tenants
from harness.scanner import access_flags, scan

PAGE = sections("scan.md")
SCAN, CLEAN_UP = shell_blocks(PAGE["In a pod"])
CREATE_POD = SCAN[:SCAN.index(f"kubectl -n {NAMESPACE} wait ")]  # Only a kubelet could answer the rest.
WAIT = SCAN[len(CREATE_POD):SCAN.index(f"kubectl -n {NAMESPACE} logs ")]
DRY_RUN, = shell_blocks(PAGE["Test the webhook with kubectl"])
POD = "scan-by-hand"
POD_SETTINGS = {"imagePullSecrets": [{"name": "registry"}], "nodeSelector": {"kubernetes.io/arch": "arm64"},
                "tolerations": [{"key": "platform", "operator": "Exists"}]}
AFFINITY = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
    "nodeSelectorTerms": [{"matchExpressions": [{"key": "platform", "operator": "Exists"}]}]}}}


@pytest.fixture
def installation(cluster, documented_installation):
    yield documented_installation
    cluster.kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce-")
    uninstall(documented_installation)


@pytest.fixture
def reader(cluster, installation):
    """Has installed the webhook in audit mode under Pod Security `restricted`, and has no `tempo-admission` of their own."""
    reader = Reader(cluster, installation.folder / "reader", installation.port)
    (reader.folder / "bin" / "tempo-admission").unlink()
    reader.type(WRITE_POLICY)
    edit_values(reader, POD_SETTINGS)
    upgrade(reader, installation, HELM_INSTALL)
    installation.run_pods()
    cluster.kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce=restricted")
    yield reader
    reader.type(CLEAN_UP)


def stored_pod(cluster):
    return json.loads(cluster.kubectl("get", "pod", POD, "--namespace", NAMESPACE, "--output=json").stdout)["spec"]


def report_of_the_pod(cluster, reader, overrides):
    """Runs the pod's container as a process. It scans only a new namespace, because other tests leave their objects."""
    namespace = cluster.create_namespace("in-a-pod")
    assert cluster.api.create(tenants(namespace, overrides)).ok
    has_operator = cluster.kubectl("get", "servicemonitors", check=False).returncode == 0
    reader.type(CREATE_POD.replace("configmaps,", "configmaps,servicemonitors,") if has_operator else CREATE_POD)
    pod = stored_pod(cluster)
    token = cluster.kubectl("create", "token", pod["serviceAccountName"], "--namespace", NAMESPACE).stdout
    _, *arguments = pod["containers"][0]["args"]
    return scan(*arguments, "-n", namespace, *access_flags(cluster, reader.folder / "token", token)).stdout


def is_ready(report):
    return "May I enforce? Not known." in report and "Every scanned namespace is ready." in report


def test_a_healthy_webhook_has_a_ready_report_and_answers_as_the_page_shows(cluster, reader):
    assert is_ready(report_of_the_pod(cluster, reader, GOOD_OVERRIDES))
    shown = re.search(r"(?s)```text\n(.*?)```", PAGE["Test the webhook with kubectl"])[1]
    assert re.sub(r"policy=\w+", "policy=DIGEST", reader.type(DRY_RUN)).startswith(shown)
    assert cluster.api.get("ConfigMap", "default", "tempo-admission-probe").code == 404


def test_only_the_dry_run_shows_that_the_webhook_is_unreachable(cluster, reader, installation):
    installation.route_to()
    assert is_ready(report_of_the_pod(cluster, reader, GOOD_OVERRIDES))
    assert reader.type(DRY_RUN) == "configmap/tempo-admission-probe created (server dry run)\n"


def test_a_namespace_that_is_not_ready_makes_the_answer_no(cluster, reader):
    report = report_of_the_pod(cluster, reader, BAD_OVERRIDES)
    assert "May I enforce? No." in report and "namespace is ready" not in report


def test_the_pod_has_the_image_and_the_settings_of_the_release(cluster, reader):
    reader.type(CREATE_POD)
    pod, of_webhook = stored_pod(cluster), cluster.api.get("Deployment", NAMESPACE, NAME).body["spec"]["template"]["spec"]
    assert [pod["containers"][0][key] == of_webhook["containers"][0][key] for key in ("image", "resources")] == [True, True]
    assert (pod["imagePullSecrets"], pod["nodeSelector"], pod["tolerations"][:1]) == tuple(POD_SETTINGS.values())


def test_the_pod_has_the_node_affinity_of_the_webhook(cluster, reader):
    assert cluster.api.merge("Deployment", NAMESPACE, NAME, {"spec": {"template": {"spec": {"affinity": AFFINITY}}}}).ok
    reader.type(CREATE_POD)
    assert stored_pod(cluster)["affinity"] == AFFINITY


def test_the_pod_opts_out_of_service_meshes_as_the_webhook_does(cluster, reader):
    """It must get none of the webhook's other labels, or the webhook's Service would select it."""
    reader.type(CREATE_POD)
    pod = json.loads(cluster.kubectl("get", "pod", POD, "--namespace", NAMESPACE, "--output=json").stdout)["metadata"]
    of_webhook = cluster.api.get("Deployment", NAMESPACE, NAME).body["spec"]["template"]["metadata"]
    for kind in ("labels", "annotations"):
        opt_outs = {key: value for key, value in of_webhook[kind].items() if re.search("istio|linkerd", key)}
        assert opt_outs and pod.get(kind) == opt_outs


def test_the_wait_ends_with_the_scan_and_not_with_a_sidecar(cluster, reader):
    """The kubelet sorts the statuses by name, so a mesh's proxy comes before the scan."""
    def set_states(proxy, scanner):
        statuses = [{"name": name, "image": name, "imageID": "", "ready": False, "restartCount": 0, "state": state}
                    for name, state in (("istio-proxy", proxy), ("scan", scanner))]
        cluster.kubectl("patch", "pod", POD, "--namespace", NAMESPACE, "--subresource=status", "--type=merge",
                        "--patch", json.dumps({"status": {"containerStatuses": statuses}}))

    running, ended = {"running": {}}, {"terminated": {"exitCode": 0}}
    wait = WAIT.replace("--timeout=10m", "--timeout=3s")
    reader.type(CREATE_POD)
    assert "timed out" in reader.type(wait, exit_codes=(1,))  # A pod that has not started has no statuses.
    set_states(running, running)
    assert "timed out" in reader.type(wait, exit_codes=(1,))
    set_states(running, ended)
    assert "condition met" in reader.type(wait)


def test_the_account_is_the_one_for_docker():
    of_docker, = shell_blocks(sections("install-program.md")["macOS and Windows"])
    assert SCAN.split("\n\n")[0] == of_docker.split("\n\n")[0]


@pytest.mark.parametrize("is_pod_created", [True, False])
def test_the_last_command_removes_everything(cluster, reader, is_pod_created):
    def everything():
        return cluster.kubectl("get", "pods,serviceaccounts,clusterroles,clusterrolebindings", "-n", NAMESPACE, "-o", "name").stdout

    before = everything()
    if is_pod_created:
        reader.type(CREATE_POD)
    else:
        reader.type(CREATE_POD.replace(f"get deployment {NAME}", "get deployment missing"), exit_codes=(1,))
    assert (f"pod/{POD}" in everything()) == is_pod_created and everything() != before
    reader.type(CLEAN_UP)
    assert everything() == before
