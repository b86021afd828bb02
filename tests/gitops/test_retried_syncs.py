"""Under Argo CD and Flux, a refused tempo.yaml rolls no workload, and the sync after its confirmation rolls them all."""

import secrets
from dataclasses import replace

import pytest
import yaml
from argo_cd import ArgoCluster
from harness.release import GUARDED, Release
from sequences.releases import START, objects_of
from test_drift import as_list


def made(values):
    return [one | {"metadata": one["metadata"] | {"namespace": values.namespace}} for one in objects_of(values)]


def assert_rolls_with_the_retry(cluster, folder, sync, refusal_of):
    def generations():
        return {one["metadata"]["generation"] for one in cluster.api.list("Deployment", start.namespace)}

    webhook = Release(cluster, folder / f"retries-{secrets.token_hex(2)}", *GUARDED, replicas=1)
    try:
        webhook.start()
        start = replace(START, chart="tempo-distributed", namespace=cluster.create_namespace("tempo"))
        sync(start)
        sync(replace(start, retention=31))
        webhook.confirm(refusal_of(replace(start, retention=2)))
        assert generations() == {2}
        sync(replace(start, retention=2))
        assert generations() == {3}
    finally:
        webhook.stop()


def test_flux(whole_cluster, folder):
    assert_rolls_with_the_retry(whole_cluster, folder, lambda values: whole_cluster.flux(as_list(made(values))),
                                lambda values: whole_cluster.refusal_of_flux(as_list(made(values))))


@pytest.fixture
def argo(folder):
    cluster = ArgoCluster(folder / "argo-cd-for-tempo")
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.stop()


def test_argo_cd(argo, folder):
    def sync(values, expected="Succeeded"):
        (argo.repository / "tempo.yaml").write_text(yaml.safe_dump_all(made(values)))
        phase, message = argo.sync_source(values.namespace, {"path": ".", "targetRevision": argo.commit()})
        assert phase == expected, message
        return message

    assert_rolls_with_the_retry(argo, folder, sync, lambda values: sync(values, "Failed"))
