"""A webhook that reads ConfigMaps, as Flux's way to apply and Kubernetes' controllers meet it."""

import json

import pytest
from harness.objects import unique
from harness.processes import wait_until
from harness.release import Release
from harness.rollouts import FLAT, NEW, OLD, READING_WEBHOOK, REFUSED, SCOPED, TEMPO_2, TEMPO_3, Tempo


@pytest.fixture(scope="module")
def webhook(whole_cluster, folder):
    release = Release(whole_cluster, folder / unique("rollouts"), *READING_WEBHOOK)
    release.start()
    yield release
    release.stop()


@pytest.fixture
def tempo(whole_cluster, webhook, tmp_path):
    """Tempo 2, which Flux has applied, with its pods running. Its tenants are converted, because Flux writes tempo.yaml before them."""
    tempo = Tempo(whole_cluster, tmp_path)
    reconcile(tempo, TEMPO_2 | {"overrides": SCOPED})
    wait_for_pods(tempo, OLD)
    yield tempo
    # Other tests compare all objects of the cluster, so the controllers must have finished.
    whole_cluster.kubectl("delete", "namespace", tempo.namespace)


def manifests(tempo, values):
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": tempo.objects(values)})


def reconcile(tempo, values):
    return set(tempo.cluster.flux(manifests(tempo, values)).values())


def running(tempo):
    """The tag of each pod that runs, by the pod's UID."""
    pods = json.loads(tempo.kubectl("get", "pods", "--output", "json").stdout)["items"]
    return {pod["metadata"]["uid"]: pod["spec"]["containers"][0]["image"].split(":")[1]
            for pod in pods if pod["status"]["phase"] == "Running"}


def wait_for_pods(tempo, tag):
    wait_until(lambda: list(running(tempo).values()) == [tag, tag], f"both pods to run Tempo {tag}", timeout=120)


def test_flux_upgrades_files_and_image_in_one_pass_and_reverts_them(tempo):
    for values, tag in ((TEMPO_3, NEW), (TEMPO_2, OLD)):
        assert reconcile(tempo, values) == {"configured"}
        wait_for_pods(tempo, tag)


@pytest.mark.parametrize(("values", "code"), [
    pytest.param(TEMPO_2 | {"overrides": SCOPED, "tag": NEW}, REFUSED, id="image-alone"),
    pytest.param(TEMPO_3 | {"overrides": FLAT}, "overrides/legacy-format", id="refused-configmap"),
])
def test_after_a_refusal_the_old_pods_run_and_the_next_commit_applies(tempo, values, code):
    before = running(tempo)
    assert code in tempo.cluster.refusal_of_flux(manifests(tempo, values))
    assert tempo.tags() == {OLD} and running(tempo) == before
    reconcile(tempo, TEMPO_3)
    wait_for_pods(tempo, NEW)
