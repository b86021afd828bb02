"""The Job of a k3s HelmChart uninstalls a release that has failed, so its upgrade does not start while the webhook is down."""

import json
import subprocess
from dataclasses import replace

import pytest
from harness.installation import NAME
from harness.processes import wait_until
from harness.release import GUARDED, Release
from harness.scanner import access_flags, scan
from harness.tempo_release import Tempo
from harness.tools import binary
from support.helm_releases import release_secret
from support.sequences.releases import START

RELEASES, K3S_UPGRADES = "releases.tempo-admission.io", "k3s-upgrades.tempo-admission.io"


def job_of(release, namespace="kube-system"):
    return f"system:serviceaccount:{namespace}:helm-{release}"


@pytest.fixture(scope="module")
def jobs(cluster):
    """Makes administrators of all users that the tests impersonate, as k3s does for its Jobs."""
    cluster.kubectl("create", "clusterrolebinding", "k3s-jobs", "--clusterrole=cluster-admin", "--user=ops:helm-pier-tempo",
                    "--group=system:serviceaccounts:kube-system", "--group=system:serviceaccounts:charts")
    wait_until(lambda: cluster.api.request("GET", "/api/v1/secrets?limit=1", user=job_of("any")).ok, "the binding to apply")
    yield
    cluster.kubectl("delete", "clusterrolebinding", "k3s-jobs")


@pytest.fixture(scope="module")
def installed(cluster, folder, jobs):
    with Release(cluster, folder / "k3s-upgrades", *GUARDED, replicas=1) as release:
        yield release


@pytest.fixture
def outage(installed):
    installed.route_to()
    yield
    installed.route()
    installed.wait_until_called()


def start(cluster, namespace, user, name, status="pending-upgrade"):
    secret = release_secret([], name, status)
    secret["metadata"]["namespace"] = namespace
    return cluster.api.request("POST", f"/api/v1/namespaces/{namespace}/secrets?dryRun=All", secret, user=user)


@pytest.mark.parametrize(("user", "name"), [(job_of("pier-tempo"), "pier-tempo"), (job_of("tempo-eu", "charts"), "tempo-eu")])
def test_an_outage_refuses_the_upgrade_by_the_job_of_a_listed_release(cluster, outage, user, name):
    assert f'failed calling webhook "{K3S_UPGRADES}"' in start(cluster, cluster.create_namespace("k3s"), user, name).message


@pytest.mark.parametrize(("user", "name", "status"), [
    (job_of("pier-tempo"), "pier-tempo", "pending-install"), (job_of("pier-tempo"), "pier-tempo", "pending-rollback"),
    (job_of("pier-tempo"), "tempo", "pending-upgrade"), (job_of("controller"), "pier-tempo", "pending-upgrade"),
    ("ops:helm-pier-tempo", "pier-tempo", "pending-upgrade"), (None, "pier-tempo", "pending-upgrade"),
    *((job_of(name), name, "pending-upgrade") for name in ("loki", "tempo-tenants", "eu-tempo-tenants-2", "tempo-admission"))])
def test_an_outage_lets_all_other_releases_start(cluster, outage, user, name, status):
    answer = start(cluster, cluster.create_namespace("k3s"), user, name, status)
    assert answer.ok, answer.message


@pytest.mark.parametrize(("user", "status", "receiver"), [
    (job_of("tempo"), "pending-upgrade", K3S_UPGRADES), (job_of("tempo"), "pending-install", RELEASES),
    (None, "pending-upgrade", RELEASES)])
def test_a_release_is_checked_once(cluster, installed, user, status, receiver):
    def calls():
        return {name: cluster.webhook_calls(name, "validating") for name in (RELEASES, K3S_UPGRADES)}

    before = calls()
    assert start(cluster, cluster.create_namespace("k3s"), user, "tempo", status).ok
    assert calls() == before | {receiver: before[receiver] + 1}


@pytest.mark.parametrize("helm", ["helm", "helm4"])
def test_a_release_stays_deployed_after_an_outage_and_after_a_refusal(cluster, installed, tmp_path, helm):
    def deploy(**changes):
        return tempo.deploy(replace(START, namespace=tempo.namespace, **changes), f"--kube-as-user={job_of(tempo.release)}")

    def history():
        return [revision["status"] for revision in json.loads(tempo.helm("history", tempo.release, "--output=json").stdout)]

    tempo = Tempo(cluster, tmp_path, release="pier-tempo")
    tempo.program = helm
    assert deploy().returncode == 0
    installed.route_to()
    try:
        assert f'failed calling webhook "{K3S_UPGRADES}"' in deploy(retention=60).stderr
    finally:
        installed.route()
        installed.wait_until_called()
    assert f'"{K3S_UPGRADES}" denied' in deploy(retention=7).stderr
    assert history() == ["deployed"]
    assert deploy(retention=60).returncode == 0 and history() == ["superseded", "deployed"]


def test_the_program_accepts_the_registered_webhooks(cluster, installed, tmp_path):
    tempo = Tempo(cluster, tmp_path, release="pier-tempo")
    assert tempo.deploy(replace(START, namespace=tempo.namespace)).returncode == 0
    report = scan("--policy=installed", "-n", tempo.namespace, *access_flags(cluster, tmp_path / "token", None))
    assert report.returncode == 0 and "half applied" not in report.stdout, report.stdout
    registered = cluster.kubectl("get", "mutatingwebhookconfiguration,validatingwebhookconfiguration", NAME, "--output=yaml").stdout
    (tmp_path / "registered.yaml").write_text(registered)
    compared = subprocess.run([binary(), "policy", "validate", "--webhooks", tmp_path / "registered.yaml", "preset:default"],
                              text=True, capture_output=True, check=False)
    assert K3S_UPGRADES in registered and "sends everything that the policy judges" in compared.stdout, compared.stdout
