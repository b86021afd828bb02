"""The verdict of a scan names an outage, and says what it did not see."""

import json
import time

import pytest
from harness.installation import NAME
from harness.processes import wait_until
from harness.release import GUARDED, Release
from harness.scanner import access_flags, scan
from support.objects import config_map, in_namespace, named, with_container, with_labels
from support.without_chart import CONFIG, TENANTS, own_service, own_workload

TEMPO = with_labels({"app.kubernetes.io/name": "tempo", "app.kubernetes.io/version": "2.10.8"})
PROBED = with_container(readinessProbe={"httpGet": {"path": "/ready", "port": 3200}})
WORKING = CONFIG.replace("teams.yml", "overrides.yaml")
WAL_IN_IMAGE = WORKING.replace("backend: s3,", "backend: s3, wal: {path: /data/wal},")
FLAG_AS_COMMAND = with_container(command=["-config.file=/conf/tempo.yaml"], args=None)
MOVED = WORKING.replace("3200", "3100")


@pytest.fixture(scope="module", params=["audit", "enforce"])
def mode(request):
    return request.param


@pytest.fixture(scope="module")
def release(cluster, folder, mode):
    with Release(cluster, folder / f"outages-{mode}", *GUARDED, "--set", f"mode={mode}", replicas=1) as installed:
        yield installed


def install_tempo(cluster, *pod, config=WORKING, tenants=TENANTS):
    namespace = cluster.create_namespace("outage")
    here = in_namespace(namespace), TEMPO
    for manifest in (config_map({"tempo.yaml": config, "overrides.yaml": tenants}, named("spans-files"), *here),
                     own_service(*here), own_workload(*here, *pod, key="tempo.yaml")):
        assert cluster.api.create(manifest).ok
    return namespace


def verdict_in(namespace, release):
    flags = access_flags(release.cluster, release.folder / "token", None)
    verdict = json.loads(scan("--policy=installed", "--format=json", "-n", namespace, *flags).stdout)["verdict"]
    return verdict["answer"], " ".join(verdict["reasons"])


def mark_ready(cluster, namespace):
    assert cluster.api.merge("Deployment", namespace, "spans-store", {"status": {"replicas": 1, "readyReplicas": 1}}, "status").ok


@pytest.mark.parametrize("tenants", [TENANTS, TENANTS.replace("7000000", "0").replace("9000000", "0")], ids=["working", "stopped"])
def test_a_healthy_tempo_gets_yes_for_its_namespace(cluster, release, tenants):
    namespace = install_tempo(cluster, PROBED, tenants=tenants)
    answer, reasons = verdict_in(namespace, release)
    assert answer == "yes" and f"Only {namespace} was scanned" in reasons and "Outage" not in reasons and "workloads" not in reasons


@pytest.mark.parametrize("files", [
    {"tenants": TENANTS + "  mail: {compaction: {block_retention: 720h}}\n"}, {"config": WORKING.replace("0.0.0.0", "localhost")},
    {"config": MOVED}, {"tenants": TENANTS.replace("9000000", "20")}], ids=["no rate", "localhost", "the Service's port", "a tiny burst"])
def test_an_outage_is_named_and_does_not_hold_back_enforcing(cluster, release, mode, files):
    answer, reasons = verdict_in(install_tempo(cluster, **files), release)
    assert reasons.startswith("Outage in ") and answer == ("no" if mode == "enforce" else "yes")


def test_probes_that_must_fail_mean_that_tempo_cannot_restart(cluster, release):
    namespace = install_tempo(cluster, PROBED)
    mark_ready(cluster, namespace)
    time.sleep(1.1)  # The API server records writes in whole seconds.
    assert cluster.api.merge("ConfigMap", namespace, "spans-files", {"data": {"tempo.yaml": MOVED}}).ok
    answer, reasons = verdict_in(namespace, release)
    assert answer == "no" and reasons.startswith("Tempo cannot restart")


def test_ready_pods_that_started_with_the_file_disprove_that(cluster, release):
    namespace = install_tempo(cluster, PROBED, config=MOVED)
    assert verdict_in(namespace, release)[0] == "no"
    mark_ready(cluster, namespace)
    assert verdict_in(namespace, release)[0] == "yes"


@pytest.mark.parametrize(("pod", "config"), [((), WAL_IN_IMAGE), ((FLAG_AS_COMMAND,), WORKING)], ids=["a directory", "the command"])
def test_a_failure_to_start_is_an_outage_until_pods_are_ready(cluster, release, mode, pod, config):
    namespace = install_tempo(cluster, *pod, config=config)
    answer, reasons = verdict_in(namespace, release)
    assert reasons.startswith("Outage in ") and answer == ("no" if mode == "enforce" else "yes")
    mark_ready(cluster, namespace)
    answer, reasons = verdict_in(namespace, release)
    assert answer == "yes" and "Outage" not in reasons


def test_the_refusal_of_another_policy_carries_an_answer(cluster, release):
    namespace = install_tempo(cluster)
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": namespace}}
    selection = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
                 "resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["*"]}]}
    demand = json.dumps({"apiVersion": "v1", "kind": "List", "items": [
        head | {"kind": "ValidatingAdmissionPolicy", "spec": {"matchConstraints": selection, "validations": [{"expression": "false"}]}},
        head | {"kind": "ValidatingAdmissionPolicyBinding", "spec": {"policyName": namespace, "validationActions": ["Deny"]}}]})
    cluster.kubectl("apply", "-f", "-", stdin=demand)
    try:
        wait_until(lambda: "/validate was not tested" in verdict_in(namespace, release)[1], "the other policy to refuse")
        assert verdict_in(namespace, release)[0] == "yes"
    finally:
        cluster.kubectl("delete", "-f", "-", stdin=demand)


def test_missing_webhooks_for_workloads_are_mentioned(cluster, release):
    namespace, configuration = install_tempo(cluster), ("ValidatingWebhookConfiguration", None, NAME)
    webhooks = cluster.api.get(*configuration).body["webhooks"]
    others = [hook for hook in webhooks if not hook["name"].startswith(("workloads", "rollouts"))]
    assert cluster.api.merge(*configuration, {"webhooks": others}).ok
    answer, reasons = verdict_in(namespace, release)
    assert cluster.api.merge(*configuration, {"webhooks": webhooks}).ok
    assert answer == "yes" and "their webhooks are missing: workloads.tempo-admission.io" in reasons
