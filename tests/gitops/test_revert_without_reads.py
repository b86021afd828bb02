"""Helm can revert a raised retention although the webhook reads no ConfigMaps and fails open.

`helm upgrade --reuse-values` leaves a release in that state if it was installed without reads.
"""

import json
from dataclasses import replace

import pytest
from cluster import HELMS
from harness.release import Release
from harness.tempo_release import Tempo
from support.sequences.releases import START

WITHOUT_READS = ("--set", "mode=enforce,failurePolicy=Ignore,rolloutsFailClosed=false,readConfigMaps.enabled=false")
LAYOUTS = {"one-configmap": "tempo", "two-configmaps": "tempo-distributed"}
RAISES = {"tempo.yaml": {"retention": 45}, "tenant": {"tenants": {"billing": 120}}, "both": {"retention": 45, "tenants": {"billing": 120}}}
# The API server rejects this name, so the upgrade fails after Helm has stored every other object.
FAILING_HOOK = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "Not-Valid", "annotations": {"helm.sh/hook": "post-upgrade"}}}
UNDONE = "undoes the last change"


@pytest.fixture(scope="module")
def namespaces(whole_cluster, folder):
    """Runs the webhook, and deletes the namespaces that the tests append to the list."""
    created = []
    with Release(whole_cluster, folder / "without-reads", *WITHOUT_READS, replicas=1):
        yield created
    # Other tests compare all objects of the cluster, so the controllers must have finished.
    whole_cluster.kubectl("delete", "namespace", *created)


@pytest.fixture(params=HELMS)
def tempo(whole_cluster, namespaces, tmp_path, request):
    tempo = Tempo(whole_cluster, tmp_path)
    tempo.program = HELMS[request.param]
    namespaces.append(tempo.namespace)
    return tempo


@pytest.fixture(params=LAYOUTS)
def installed(tempo, request):
    """The values with which Tempo has been installed."""
    values = replace(START, chart=LAYOUTS[request.param], namespace=tempo.namespace)
    done = tempo.deploy(values)
    assert done.returncode == 0, done.stderr
    return values


def contents(tempo):
    return [(stored.get("data"), stored.get("spec")) for kind in ("ConfigMap", "Deployment")
            for stored in tempo.cluster.api.list(kind, tempo.namespace) if stored["metadata"]["name"].startswith("pier-")]


@pytest.mark.parametrize("raised", RAISES)
def test_a_rollback_restores_the_shorter_retention(tempo, installed, raised):
    before = contents(tempo)
    assert tempo.deploy(replace(installed, **RAISES[raised])).returncode == 0
    assert contents(tempo) != before
    done = tempo.helm("rollback", "pier")
    assert done.returncode == 0 and UNDONE in done.stderr, done.stderr
    assert contents(tempo) == before


@pytest.mark.parametrize("raised", RAISES)
def test_a_failed_atomic_upgrade_restores_the_shorter_retention(tempo, installed, raised):
    before = contents(tempo)
    (tempo.chart / "templates" / "hook.yaml").write_text(json.dumps(FAILING_HOOK))
    done = tempo.deploy(replace(installed, **RAISES[raised]), "--atomic")
    assert "post-upgrade hooks failed" in done.stderr and "has been rolled back" in done.stderr and UNDONE in done.stderr, done.stderr
    assert contents(tempo) == before


@pytest.mark.parametrize("cut", [{"retention": 29}, {"tenants": {"billing": 89}}], ids=["tempo.yaml", "tenant"])
def test_a_cut_below_the_earlier_retention_is_refused(tempo, installed, cut):
    raised = replace(installed, **RAISES["both"])
    assert tempo.deploy(raised).returncode == 0
    kept = tempo.keeps()
    done = tempo.deploy(replace(raised, **cut))
    assert done.returncode == 1 and "change/loses-traces" in done.stderr, done.stderr
    assert tempo.keeps() == kept
