"""The chart tempo-tenants under the real Argo CD, with the webhook enforcing."""

import json

import pytest
from argo_cd import ArgoCluster
from harness.installation import Installation
from harness.provisioning import NAME, Tenants, policy_with_removal

REMOVAL = "example.com/remove-tenants"


@pytest.fixture(scope="module")
def argo(folder):
    cluster = ArgoCluster(folder / "argo-cd")
    try:
        cluster.start()
        webhook = Installation(cluster, folder / "beside-argo-cd", "enforce", policy=policy_with_removal(REMOVAL), replicas=1)
        try:
            webhook.start()
            yield cluster
        finally:
            webhook.stop()
    finally:
        cluster.stop()


def syncs(teams):
    phase, message = teams.cluster.sync(teams)
    assert phase == "Succeeded", message


@pytest.fixture
def teams(argo, folder):
    limits = {"configMap": "limits", "common": {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}}
    teams = Tenants(argo, folder, limits=limits, tenantsByName={"shop": {}, "maps": {}})
    syncs(teams)
    return teams


def test_pruning_leaves_the_limits_that_tempo_mounts(argo, teams):
    teams.values["limits"]["configMap"] = "renamed"
    syncs(teams)
    assert all(argo.api.get("ConfigMap", teams.namespace, name).ok for name in ("limits", "renamed"))


def test_a_refused_sync_changes_no_password_and_values_alone_remove_a_team(argo, teams):
    before = teams.writers()
    teams.values["tenantsByName"] = {"shop": {}, "search": {}}
    phase, message = argo.sync(teams)
    assert (phase, REMOVAL in message) == ("Failed", True)
    assert "held back: revoke token read-maps" in teams.run_cron_job().output
    assert teams.writers() == before
    teams.values["limits"]["annotations"] = {REMOVAL: "maps"}
    syncs(teams)
    assert (set(teams.writers()), teams.writers()["shop"]) == ({"shop", "search"}, before["shop"])


def test_a_failed_cron_job_does_not_block_the_next_sync(argo, teams):
    failed = {"status": {"lastSuccessfulTime": "2026-01-01T00:00:00Z", "lastScheduleTime": "2026-01-01T00:10:00Z"}}
    argo.kubectl("patch", "cronjob", NAME, "-n", teams.namespace, "--subresource=status", "--type=merge", "--patch", json.dumps(failed))
    argo.kubectl("wait", f"application/{teams.namespace}", "--for=jsonpath={.status.health.status}=Degraded")
    teams.values["tenantsByName"]["maps"] = {"status": "inactive"}
    syncs(teams)
    assert set(teams.writers()) == {"shop"}
