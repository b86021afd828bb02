"""Under Argo CD and Flux, a refused tempo.yaml rolls no workload, and the sync after its confirmation rolls them all.

Nor does a sync bring back a violation that was corrected by hand.
"""

import json
from dataclasses import replace

import pytest
import yaml
from argo_cd import ArgoCluster
from drift import as_list
from harness.objects import unique
from harness.owners import OWNERS_CONFIRM, Owner
from harness.release import Release
from support.sequences.releases import START, objects_of


def made(values):
    return [one | {"metadata": one["metadata"] | {"namespace": values.namespace}} for one in objects_of(values)]


def assert_rolls_with_the_retry(cluster, folder, sync, takes_one_commit):
    """`sync` returns the tool's error, or None."""
    def generations():
        return {one["metadata"]["generation"] for one in cluster.api.list("Deployment", start.namespace)}

    with Release(cluster, folder / unique("retries"), *OWNERS_CONFIRM, replicas=1):
        start = replace(START, chart="tempo-distributed", namespace=cluster.create_namespace("tempo"))
        first, longer, cut = (made(replace(start, retention=days)) for days in (30, 31, 2))
        assert sync(first) is None and sync(longer) is None
        confirmation = Owner(cluster, start.namespace, folder).manifest_for(sync(cut))
        assert generations() == {2}
        sync([*cut, confirmation])
        if not takes_one_commit:
            assert "With GitOps, run only the part before the |" in sync([*cut, confirmation])
            assert sync([*longer, confirmation]) is None
        assert sync([*cut, confirmation]) is None
        assert generations() == {3}


def test_flux(whole_cluster, folder):
    assert_rolls_with_the_retry(whole_cluster, folder, lambda objects: whole_cluster.error_of_flux(as_list(objects)), False)


@pytest.fixture
def argo(folder):
    cluster = ArgoCluster(folder / unique("argo-cd-for-tempo"))
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.stop()


@pytest.fixture
def sync(argo):
    def commit_and_sync(objects):
        (argo.repository / "tempo.yaml").write_text(yaml.safe_dump_all(objects))
        phase, message = argo.sync_source(objects[0]["metadata"]["namespace"], {"path": ".", "targetRevision": argo.commit()})
        return None if phase == "Succeeded" else message

    return commit_and_sync


def test_argo_cd(argo, folder, sync):
    assert_rolls_with_the_retry(argo, folder, sync, True)


def test_argo_cd_leaves_a_throttle_in_place(argo, folder, sync):
    namespace = argo.create_namespace("flooded")
    in_git = made(replace(START, namespace=namespace))
    throttled = json.loads(json.dumps(in_git).replace("rate_limit_bytes: 5000000", "rate_limit_bytes: 1000000"))
    caps = [{"name": "overrides", "limits": [{"path": f"ingestion.{field}_bytes", "max": "4MB"} for field in ("rate_limit", "burst_size")]}]
    assert sync(in_git) is None
    with Release(argo, folder / "throttle", *OWNERS_CONFIRM, "--set-json", f"policy.tenants={json.dumps(caps)}", replicas=1):
        argo.kubectl("--as=on-call", "--as-group=system:masters", "--namespace", namespace, "patch", "configmap", "pier-runtime",
                     "--patch", json.dumps({"data": throttled[0]["data"]}))
        assert "change it in Git too" in sync(in_git)
        assert throttled[0]["data"] in [one.get("data") for one in argo.api.list("ConfigMap", namespace)]
        assert sync(throttled) is None
