"""Helm waits for the release as it does in a cluster, and takes all of it away again."""

import json

import pytest

from cluster import NODES
from harness.installation import NAME
from harness.processes import wait_until

WAIT = ("--wait", "--timeout=60s")


def replicas(release):
    status = release.cluster.api.get("Deployment", release.namespace, NAME).body["status"]
    return status["readyReplicas"], status["updatedReplicas"], status["replicas"]


@pytest.mark.parametrize("cluster,later", [("helm3", "helm3"), ("helm4", "helm4"), ("helm3", "helm4")],
                         indirect=["cluster"])
def test_install_upgrade_rollback_and_uninstall_end_and_leave_nothing(cluster, later, release):
    before = cluster.everything()
    release.install()
    assert replicas(release) == (2, 2, 2)
    release.cluster = cluster.seen_by(later)
    release.upgrade("--set", "mode=enforce", "--set", "replicaCount=3")
    assert replicas(release) == (3, 3, 3)
    release.helm("rollback", "1", *WAIT)
    assert replicas(release) == (2, 2, 2)
    release.helm("uninstall", *WAIT)
    wait_until(lambda: cluster.everything() == before, "everything to be gone")


@pytest.mark.parametrize("cluster", ["helm4"], indirect=True)
def test_an_upgrade_on_the_nodes_network_ends_although_the_ports_of_all_nodes_are_taken(release):
    release.arguments += ("--set", "hostNetwork=true", "--set", f"replicaCount={len(NODES)}")
    release.install()
    release.upgrade("--set", "mode=enforce")
    assert replicas(release) == (2, 2, 2)


def test_an_upgrade_with_unchanged_values_restores_a_wrong_ca_bundle(cluster, release, request):
    """docs/troubleshooting.md gives this remedy for an unknown authority."""
    release.install()
    trusted = release.ca_bundles()
    wrong = [{"op": "replace", "path": "/webhooks/0/clientConfig/caBundle", "value": "Cg=="}]
    cluster.kubectl("patch", "validatingwebhookconfiguration", NAME, "--type=json", "--patch", json.dumps(wrong))
    assert release.ca_bundles() != trusted
    if request.node.callspec.params["cluster"] == "helm4":
        with pytest.raises(AssertionError, match="conflict"):
            release.upgrade()
        release.upgrade("--force-conflicts")
    else:
        release.upgrade()
    assert release.ca_bundles() == trusted
