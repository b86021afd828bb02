"""The changes to an enforcing release that docs/install.md and docs/operations.md show, typed in as they are."""

import json
import re

import pytest
import yaml
from harness.documented import Reader, sections, shell_blocks, yaml_blocks
from harness.documented_steps import INSTALL, OPERATE, edit_values, follow, install_with_helm, uninstall, upgrade
from harness.installation import NAME, NAMESPACE
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, monitoring_kind, tenants
from harness.processes import wait_until

TEMPO_YAML = "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}"


@pytest.fixture
def installation(documented_installation):
    yield documented_installation
    uninstall(documented_installation)


@pytest.fixture
def reader(cluster, installation):
    """Has followed the numbered steps of docs/install.md until the webhook enforces."""
    reader = Reader(cluster, installation.folder / "reader", installation.port)
    install_with_helm(reader, installation)
    installation.run_pods()
    follow(INSTALL["4. Enforce"], reader, installation)
    return reader


@pytest.fixture(scope="module")
def prometheus_operator(cluster):
    """The operator's two kinds, without their schemas or a controller."""
    kinds = "\n".join(json.dumps(monitoring_kind(kind)) for kind in ("ServiceMonitor", "PrometheusRule"))
    cluster.kubectl("create", "-f", "-", stdin=kinds)
    wait_until(lambda: cluster.kubectl("get", "servicemonitors,prometheusrules", check=False).returncode == 0,
               "the API server to serve the operator's kinds")
    yield
    cluster.kubectl("delete", "-f", "-", stdin=kinds)


def keeping(namespace, retention):
    return tenants(namespace, f"{GOOD_OVERRIDES}    compaction: {{block_retention: {retention}}}\n", "runtime")


def test_a_policy_file_takes_effect_and_losses_stay_refused(cluster, reader, installation):
    follow(sections("../charts/tempo-admission/README.md")["A custom policy file"], reader, installation)
    namespace = cluster.create_namespace("policy-file")
    assert cluster.api.create(keeping(namespace, "30d")).ok
    longer, shorter = cluster.api.replace(keeping(namespace, "90d")), cluster.api.replace(keeping(namespace, "7d"))
    assert not longer.ok and "tenants/above-maximum" in longer.message
    assert not shorter.ok and "change/loses-traces" in shorter.message


@pytest.mark.parametrize(("example", "checked"), [(0, ["tempo-prod"]), (1, ["tempo-prod", "tempo-other"])], ids=["selector", "exemption"])
def test_only_the_chosen_namespaces_are_checked(cluster, reader, installation, example, checked):
    def refusing():
        return [name for name in namespaces if not cluster.api.create(tenants(name, BAD_OVERRIDES), dry_run=True).ok]

    namespaces = ["tempo-prod", "tempo-other", "sandbox"]
    for name in namespaces:
        cluster.kubectl("create", "namespace", name, check=False)
    assert refusing() == namespaces
    edit_values(reader, yaml.safe_load(yaml_blocks(INSTALL["Choose the namespaces"])[example]))
    upgrade(reader, installation, *shell_blocks(OPERATE["Changing the policy"]))
    wait_until(lambda: refusing() == checked, "only the chosen namespaces to be checked")


def test_throwaway_namespaces_may_lose_traces_and_the_webhook_still_fails_closed(cluster, reader, installation):
    def may_shorten(namespace):
        answer = cluster.api.replace(keeping(namespace, "7d"), dry_run=True)
        assert answer.ok or "change/loses-traces" in answer.message, answer.message
        return answer.ok

    throwaway, production = cluster.create_namespace("pr"), cluster.create_namespace("production")
    for namespace in (throwaway, production):
        assert cluster.api.create(keeping(namespace, "30d")).ok and not may_shorten(namespace)
    edit_values(reader, yaml.safe_load(yaml_blocks(INSTALL["Choose the namespaces"])[2]))
    upgrade(reader, installation, *shell_blocks(OPERATE["Changing the policy"]))
    installation.sync_and_wait("policy")
    assert may_shorten(throwaway) and not may_shorten(production)
    assert "Fail" in cluster.kubectl("get", "validatingwebhookconfigurations", "--output=jsonpath={..failurePolicy}").stdout


def test_the_events_and_the_log_say_what_was_refused_and_for_whom(cluster, reader, installation):
    list_events, count_in_log = shell_blocks(OPERATE["See what was refused"])
    namespace = cluster.create_namespace("refused")
    user = cluster.kubectl("auth", "whoami", "--output=jsonpath={.status.userInfo.username}").stdout
    assert not cluster.api.create(tenants(namespace, BAD_OVERRIDES, "runtime")).ok
    event = wait_until(lambda: re.search(rf"{namespace} .*", reader.type(list_events)), "an Event")[0]
    assert "configmap/runtime" in event and user in event and "overrides/unknown-field" in event
    counted = wait_until(lambda: search_logs(count_in_log, reader, installation), "a line in the log")
    assert [line.split() for line in counted] == [["1", user, f"{namespace}/runtime"]]


def search_logs(command, reader, installation):
    """Returns the lines that the second half of the command prints. Only a kubelet could answer its first half."""
    _, search = command.strip().split(" |\n")
    (reader.folder / "log").write_text("".join(replica.process.output() for replica in installation.replicas))
    return reader.type(f"< log {search}", exit_codes=(0, 1)).splitlines()


def test_each_pod_confirms_a_changed_policy_once_it_has_loaded_it(reader, installation):
    confirm, = shell_blocks(OPERATE["Confirm that the policy is loaded"])
    assert len(search_logs(confirm, reader, installation)) == 2
    reader.edit("policy-values.yaml", "max: 50MB", "max: 40MB")
    follow(OPERATE["Changing the policy"], reader, installation)
    wait_until(lambda: len(search_logs(confirm, reader, installation)) == 4, "a newer line from each pod")


@pytest.mark.parametrize(("other_files", "times"), [({}, 1), ({"tempo.yaml": TEMPO_YAML}, 2)], ids=["alone", "as in the tempo chart"])
def test_the_log_says_who_changed_a_limit(cluster, reader, installation, other_files, times):
    def with_rate(rate):
        config_map = tenants(namespace, GOOD_OVERRIDES.replace("1000000", rate), "runtime")
        config_map["data"] |= other_files
        return config_map

    def lines_with(rate):
        lines = search_logs(*shell_blocks(OPERATE["Who changed a limit"]), reader, installation)
        return [line for line in lines if f'"new":"{rate}"' in line]

    namespace = cluster.create_namespace("changed")
    assert cluster.api.create(with_rate("1000000")).ok and cluster.api.replace(with_rate("1500000")).ok
    for replica in installation.replicas:  # A replica writes out its whole log before it ends.
        replica.terminate()
    wait_until(lambda: not any(replica.process.running() for replica in installation.replicas), "the replicas to end", timeout=60)
    assert len(lines_with("1500000")) == times
    record = json.loads(lines_with("1500000")[0])
    assert record["user"] == cluster.kubectl("auth", "whoami", "--output=jsonpath={.status.userInfo.username}").stdout
    assert [(change["old"], change["new"]) for change in record["tenantChanges"]] == [("1000000", "1500000")]


def test_one_service_monitor_covers_the_webhook_and_the_scanner(cluster, prometheus_operator, reader, installation):
    follow(OPERATE["Alerts and dashboard"], reader, installation)

    def selected(kind, selector):
        return json.loads(cluster.kubectl("get", kind, "--namespace", NAMESPACE, "--selector", selector, "--output=json").stdout)["items"]

    monitor, = selected("servicemonitors", "release=kube-prometheus-stack")
    labels = ",".join(f"{key}={value}" for key, value in monitor["spec"]["selector"]["matchLabels"].items())
    assert {service["metadata"]["name"] for service in selected("services", labels)} == {NAME, f"{NAME}-scan"}
    assert selected("prometheusrules", "release=kube-prometheus-stack")
    assert selected("configmaps", "grafana_dashboard=1")


def test_the_image_can_scan_without_kubectl(cluster, reader):
    namespace = cluster.create_namespace("by-hand")
    assert cluster.api.create(tenants(namespace, GOOD_OVERRIDES)).ok
    commands, = shell_blocks(sections("install-program.md")["macOS and Windows"])
    commands = re.sub(r"docker run .* tempo-admission scan", f"env -i bin/tempo-admission scan -n {namespace}", commands)
    if cluster.kubectl("get", "servicemonitors", check=False).returncode == 0:
        commands = commands.replace("configmaps,", "configmaps,servicemonitors,")
    assert re.search(rf"{namespace} +enforce .*  ready", reader.type(commands))

    trusting_the_system = """mv cluster-ca.crt system-cas.pem
        kubectl config view --minify --raw -o json | jq 'del(.clusters[].cluster["certificate-authority"])' > without-ca
        export KUBECONFIG=without-ca SSL_CERT_FILE=system-cas.pem
    """
    assert re.search(rf"{namespace} +enforce .*  ready", reader.type(trusting_the_system + commands.partition("\n\n")[2]))
    reader.type(shell_blocks(sections("scan.md")["In a pod"])[-1])
    assert "scan-by-hand" not in cluster.kubectl("get", "serviceaccounts,clusterroles,clusterrolebindings", "-A", "-o", "name").stdout
