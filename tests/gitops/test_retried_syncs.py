"""Under Argo CD and Flux, a refused tempo.yaml rolls no workload, and the sync after its confirmation rolls them all."""

import secrets
from dataclasses import replace

import pytest
import yaml
from argo_cd import ArgoCluster
from drift import as_list
from harness.owners import OWNERS_CONFIRM, Owner
from harness.release import Release
from support.sequences.releases import START, objects_of


def made(values):
    return [one | {"metadata": one["metadata"] | {"namespace": values.namespace}} for one in objects_of(values)]


def assert_rolls_with_the_retry(cluster, folder, sync, takes_one_commit):
    """`sync` returns the tool's error, or None."""
    def generations():
        return {one["metadata"]["generation"] for one in cluster.api.list("Deployment", start.namespace)}

    with Release(cluster, folder / f"retries-{secrets.token_hex(2)}", *OWNERS_CONFIRM, replicas=1):
        start = replace(START, chart="tempo-distributed", namespace=cluster.create_namespace("tempo"))
        first, longer, cut = (made(replace(start, retention=days)) for days in (30, 31, 2))
        assert sync(first) is None and sync(longer) is None
        confirmation = Owner(cluster, start.namespace, folder).manifest_for(sync(cut))
        assert generations() == {2}
        sync([*cut, confirmation])
        if not takes_one_commit:
            assert "with GitOps, run only the part before the |" in sync([*cut, confirmation])
            assert sync([*longer, confirmation]) is None
        assert sync([*cut, confirmation]) is None
        assert generations() == {3}


def test_flux(whole_cluster, folder):
    assert_rolls_with_the_retry(whole_cluster, folder, lambda objects: whole_cluster.error_of_flux(as_list(objects)), False)


@pytest.fixture
def argo(folder):
    cluster = ArgoCluster(folder / "argo-cd-for-tempo")
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.stop()


def test_argo_cd(argo, folder):
    def sync(objects):
        (argo.repository / "tempo.yaml").write_text(yaml.safe_dump_all(objects))
        phase, message = argo.sync_source(objects[0]["metadata"]["namespace"], {"path": ".", "targetRevision": argo.commit()})
        return None if phase == "Succeeded" else message

    assert_rolls_with_the_retry(argo, folder, sync, True)
