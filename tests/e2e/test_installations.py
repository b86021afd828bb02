"""Every installation of Tempo is guarded, whatever its labels are, and nobody else's objects are touched."""

import gzip
import json

import pytest
import yaml
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, SERVES_METRICS, service, tenants, unique
from harness.processes import wait_until
from harness.tools import REPOSITORY

TEMPOS = ["tempo-1.24.4", "tempo-distributed-3.3.0_a1b2c3", "grafana-tempo-4.0.17"]
OTHERS = ["tempo-vulture-0.9.0", "tempo-admission-0.1.0", "mimir-distributed-5.8.0", "loki-6.30.1", ""]
LOKI = "overrides:\n  team-a:\n    ingestion_rate_mb: 4\n"
RELEASED = [json.loads(line) for line in gzip.decompress(
    (REPOSITORY / "tests" / "functional" / "released" / "webhooks.jsonl.gz").read_bytes()).splitlines()]


@pytest.fixture(scope="module")
def installation(install):
    return install("enforce", replicas=1)


@pytest.fixture
def namespace(cluster, installation):
    return cluster.create_namespace("installations")


def of_chart(chart):
    return {"app.kubernetes.io/name": "traces", "helm.sh/chart": chart}


def calls(cluster):
    return cluster.metric("apiserver_admission_webhook_request_total")


@pytest.mark.parametrize("chart", TEMPOS)
def test_a_renamed_release_is_patched_and_refused(cluster, namespace, chart):
    before = calls(cluster)
    assert cluster.api.create(tenants(namespace, GOOD_OVERRIDES, unique("tempo"), of_chart(chart))).ok
    assert calls(cluster) == before + 2  # once in each phase
    assert cluster.api.create(service(namespace, labels=of_chart(chart))).annotations == SERVES_METRICS
    assert cluster.api.create(tenants(namespace, BAD_OVERRIDES, labels=of_chart(chart))).code == 422


def test_objects_of_other_charts_are_not_sent_and_no_condition_fails(cluster, namespace):
    errors = "apiserver_admission_match_condition_evaluation_errors_total"
    before = calls(cluster), cluster.metric(errors)
    for labels in [*map(of_chart, OTHERS), {}]:
        assert cluster.api.create(service(namespace, labels=labels)).annotations == {}
        assert cluster.api.create(tenants(namespace, BAD_OVERRIDES, labels=labels)).ok
    assert (calls(cluster), cluster.metric(errors)) == before


def test_a_release_cannot_drop_its_chart_label(cluster, namespace):
    made = tenants(namespace, GOOD_OVERRIDES, labels=of_chart(TEMPOS[0]))
    assert cluster.api.create(made).ok
    answer = cluster.api.merge("ConfigMap", namespace, made["metadata"]["name"], {"metadata": {"labels": None}})
    assert answer.code == 403 and "configmap/leaves-rule" in answer.message


def test_unlabelled_files_of_tempo_are_stored_with_warnings(cluster, namespace):
    beside = tenants(namespace, BAD_OVERRIDES, labels={})
    beside["data"]["tempo.yaml"] = "storage: {trace: {backend: local}}\n"
    for made in (tenants(namespace, BAD_OVERRIDES, "tempo-overrides", {}), beside):
        answer = cluster.api.create(made)
        assert answer.ok and any("overrides/null-tenant" in warning for warning in answer.warnings), answer.warnings


def test_files_of_loki_and_grafana_get_no_word(cluster, namespace):
    data_source = {**tenants(namespace, "", labels={}), "data": {"tempo.yaml": "apiVersion: 1\ndatasources: []\n"}}
    for made in (tenants(namespace, LOKI, "tempo-stack-runtime", {}), data_source):
        answer = cluster.api.create(made)
        assert answer.ok and answer.warnings == []


def test_only_tempos_charts_wait_while_the_pods_are_down(cluster, installation, namespace):
    installation.route_to()
    try:
        for labels in [*map(of_chart, OTHERS), {}]:
            assert cluster.api.create(tenants(namespace, LOKI, unique("tempo"), labels)).ok
        for chart in TEMPOS:
            assert cluster.api.create(service(namespace, labels=of_chart(chart))).ok
            answer = cluster.api.create(tenants(namespace, GOOD_OVERRIDES, labels=of_chart(chart)))
            assert 'failed calling webhook "overrides-by-chart.tempo-admission.io"' in answer.message
    finally:
        installation.route()


@pytest.mark.parametrize("release", sorted({file["release"] for file in RELEASED}))
def test_webhook_configurations_of_a_release_keep_working(cluster, install, release):
    installation = install("enforce", replicas=1)
    namespace = cluster.create_namespace("released")
    configurations = [yaml.safe_load(file["text"]) for file in RELEASED if file["release"] == release]
    for webhook in (webhook for configuration in configurations for webhook in configuration["webhooks"]):
        webhook["name"] = f"{release}.{webhook['name']}"  # the API server's metrics then show which configurations it uses
    installation.use_webhooks(configurations)

    def are_called():
        cluster.api.create(tenants(namespace, GOOD_OVERRIDES), dry_run=True)
        return all(cluster.webhook_calls(f"{release}.overrides.tempo-admission.io", kind) for kind in ("admit", "validating"))

    wait_until(are_called, "the API server to use the release's configurations")
    assert cluster.api.create(service(namespace)).annotations == SERVES_METRICS
    assert cluster.api.create(tenants(namespace, GOOD_OVERRIDES)).ok
    assert cluster.api.create(tenants(namespace, BAD_OVERRIDES)).code == 422
