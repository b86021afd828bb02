"""When a release moves Tempo's HTTP port, our annotation follows it under each Helm and under Flux."""

import json

import pytest
from harness.objects import service, unique
from harness.release import Release


@pytest.fixture(scope="module", autouse=True)
def webhook(whole_cluster, folder):
    webhook = Release(whole_cluster, folder / unique("chart"), "--set", "mode=enforce")
    try:
        webhook.start()
        yield
    finally:
        webhook.stop()


def querier(namespace, port):
    return json.dumps(service(namespace, "querier", ports=[{"name": "http-metrics", "port": port}]))


def scraped(cluster, namespace):
    return cluster.api.get("Service", namespace, "querier").annotations["prometheus.io/port"]


def test_it_follows_an_upgrade_and_its_rollback(cluster, tmp_path):
    namespace = cluster.create_namespace("port")
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: tempo, version: 1.0.0}\n")
    (tmp_path / "templates").mkdir()
    for verb, port in (("install", 3100), ("upgrade", 3200)):
        (tmp_path / "templates" / "service.yaml").write_text(querier(namespace, port))
        cluster.helm(verb, "t", tmp_path, "-n", namespace)
        assert scraped(cluster, namespace) == str(port)
    cluster.helm("rollback", "t", "1", "-n", namespace)
    assert scraped(cluster, namespace) == "3100"


def test_it_follows_flux_without_drift(whole_cluster):
    namespace = whole_cluster.create_namespace("port")
    actions = [next(iter(whole_cluster.flux(querier(namespace, port)).values())) for port in (3100, 3200, 3200)]
    assert (actions, scraped(whole_cluster, namespace)) == (["created", "configured", "unchanged"], "3200")
