"""`scan` against a real API server, with the account, role and arguments that the chart gives it."""

import json
import re

import pytest
from harness import volumes
from harness.documented import Reader, sections, shell_blocks
from harness.installation import NAME
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, SERVES_METRICS, monitoring_kind, service, tempo_labels, tenants, unique
from harness.processes import wait_until
from harness.release import Release
from harness.scanner import Scanner, access_flags, scan

SCANNER = f"{NAME}-scan"
MONITORS = monitoring_kind("ServiceMonitor")


@pytest.fixture(scope="module")
def release(cluster, folder):
    """In audit mode, so that broken objects can be stored."""
    release = Release(cluster, folder / "scan-release", "--set", "scan.enabled=true", "--set", "scan.every=1s")
    release.start()
    yield release
    release.stop()


def token_of(release, account):
    return release.cluster.kubectl("create", "token", account, "--namespace", release.namespace).stdout


@pytest.fixture
def flags(cluster, release):
    return access_flags(cluster, release.folder / unique("token"), token_of(release, SCANNER))


def store(cluster, *objects):
    for obj in objects:
        answer = cluster.api.create(obj)
        assert answer.ok, answer.message


def results(flags, namespace):
    """{name: result} of a scan of all namespaces, in which other tests have left their objects."""
    done = scan(*flags, "--format=json")
    assert done.returncode in (0, 1), done.stderr
    return {result["name"]: result for result in json.loads(done.stdout)["results"] if result["namespace"] == namespace}


def test_the_role_lists_and_creates_events_and_the_webhook_has_none(cluster, release):
    def permissions(account):
        listed = cluster.kubectl("auth", "can-i", "--list", "--no-headers",
                                 f"--as=system:serviceaccount:{release.namespace}:{account}").stdout
        return {(line.split()[0], line.split()[-1]) for line in listed.splitlines()}
    kinds = ("configmaps", "services", "daemonsets.apps", "deployments.apps", "statefulsets.apps",
             "servicemonitors.monitoring.coreos.com")
    registration = {(f"{phase}webhookconfigurations.admissionregistration.k8s.io", "[get]") for phase in ("mutating", "validating")}
    assert permissions(SCANNER) - permissions("nobody") == {("events", "[create]"), *((kind, "[list]") for kind in kinds), *registration}
    done = scan(*access_flags(cluster, release.folder / "webhook-token", token_of(release, NAME)))
    assert (done.returncode, done.stdout) == (2, "") and "cannot list configmaps: 403 Forbidden" in done.stderr


def test_a_file_on_a_later_page_is_judged_for_the_image_that_mounts_it(cluster, flags):
    namespace = cluster.create_namespace("scan")
    store(cluster, *({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"a-{n}", "namespace": namespace}}
                     for n in range(101)))
    container = {"name": "tempo", "image": "grafana/tempo:2.9.0", "args": ["-config.file=/conf/tempo.yaml"],
                 "volumeMounts": [{"name": "runtime", "mountPath": "/runtime"}]}
    pod = {"metadata": {"labels": tempo_labels()},
           "spec": {"containers": [container], "volumes": [{"name": "runtime", "configMap": {"name": "runtime"}}]}}
    store(cluster, tenants(namespace, BAD_OVERRIDES, "runtime"),
          {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "tempo", "namespace": namespace},
           "spec": {"selector": {"matchLabels": tempo_labels()}, "template": pod}})
    found = results(flags, namespace)["runtime"]
    assert (found["tempoAccepts"], found["tempoVersion"], found["tempoVersionFrom"]) == (False, "2.9", "image")


def test_a_service_monitor_is_read_where_its_kind_exists(cluster, flags):
    namespace = cluster.create_namespace("scan")
    monitor = {"apiVersion": "monitoring.coreos.com/v1", "kind": "ServiceMonitor", "metadata": {"name": "tempo"},
               "spec": {"selector": {"matchLabels": tempo_labels()}, "endpoints": [{"port": "http-metrics"}]}}
    store(cluster, service(namespace, "querier", annotations=SERVES_METRICS))
    cluster.kubectl("create", "-f", "-", stdin=json.dumps(MONITORS))
    try:
        path = f"/apis/monitoring.coreos.com/v1/namespaces/{namespace}/servicemonitors"
        wait_until(lambda: cluster.api.request("POST", path, monitor).ok, "the API server to serve ServiceMonitors")
        assert [finding["code"] for finding in results(flags, namespace)["querier"]["findings"]] == ["manifest/scraped-twice"]
    finally:
        cluster.kubectl("delete", "-f", "-", stdin=json.dumps(MONITORS))


def test_the_pod_of_the_chart_serves_gauges_and_writes_events_while_its_token_rotates(cluster, release, flags):
    namespace = cluster.create_namespace("scan")
    store(cluster, tenants(namespace, BAD_OVERRIDES, "runtime"))
    pod = cluster.api.get("Deployment", release.namespace, SCANNER).body["spec"]["template"]["spec"]
    command, *arguments = (a for a in pod["containers"][0]["args"] if not a.startswith("--health-listen"))
    assert (command, pod["serviceAccountName"]) == ("scan", SCANNER)
    account = release.folder / "account"
    volumes.mount(account, {"kind": "ConfigMap", "data": {"token": "expired"}})

    def described():
        return cluster.kubectl("describe", "configmap", "runtime", "--namespace", namespace).stdout

    # The scanner writes five Events a second, so those about other tests' objects would hold up the next scan.
    arguments += ["--namespace", namespace]
    with Scanner(release.folder / "scan.log", *arguments, *flags[:2], f"--kube-token-file={account / 'token'}") as scanner:
        wait_until(lambda: "401 Unauthorized" in scanner.process.output(), "a scan to fail")
        assert "tempo_admission_scan_complete 0" in scanner.gauges()
        volumes.mount(account, {"kind": "ConfigMap", "data": {"token": token_of(release, SCANNER)}})
        wait_until(lambda: re.search(r"Warning +FindingsChanged .* tempo-admission-scan +2 errors", described()), "an Event")
        labels = f'object_namespace="{namespace}",kind="ConfigMap",object="runtime",severity="error"'
        assert f"tempo_admission_scan_findings{{{labels}}} 2" in scanner.gauges()
        assert cluster.api.merge("ConfigMap", namespace, "runtime", {"data": {"overrides.yaml": GOOD_OVERRIDES}}).ok
        wait_until(lambda: "FindingsResolved" in described(), "the Event that nothing is left")
        assert described().count("FindingsChanged") == 1


def test_the_commands_of_the_page_and_of_the_hint_leave_a_clean_scan(cluster, release):
    namespace = cluster.create_namespace("scan")
    store(cluster, service(namespace, "querier"), service(namespace, "ingester"))
    reader = Reader(cluster, release.folder / "reader", release.port)
    command = f"{shell_blocks(sections('scan.md')['Once'])[0].strip()} --namespace {namespace} --fail-on warning"
    hint, = re.findall(r"tempo-admission scan .*--annotate.*", reader.type(command, exit_codes=(1,)))
    release.upgrade("--set", "mode=enforce")
    release.roll_out()
    release.wait_until_called()
    reader.type(hint)
    for name in ("querier", "ingester"):
        assert cluster.api.get("Service", namespace, name).annotations == SERVES_METRICS
    assert "0 errors, 0 warnings" in reader.type(command)
