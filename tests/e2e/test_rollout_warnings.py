"""The overlay `enforce` warns of a workload's new image, and only Tempo's own rollouts wait for it."""

import contextlib

import pytest
from harness.objects import tempo_labels
from support import objects
from support.objects import (
    selecting,
    with_metadata,
    with_pod,
)

SENT = 'apiserver_admission_webhook_request_total{code="200",name="workloads'


@pytest.fixture(scope="module")
def installation(install):
    return install("enforce")


@pytest.fixture
def namespace(cluster, installation):
    return cluster.create_namespace("rollout")


def deployment(namespace, name, labels, image, **more):
    return objects.workload(
        with_metadata(name=name, namespace=namespace, labels={**labels, "app.kubernetes.io/version": "2.10.7"}),
        selecting({"app": name}), with_pod(containers=[{"name": "main", "image": image, **more}], volumes=None))


def calls(cluster):
    """How often the API server has called a webhook for workloads."""
    lines = cluster.kubectl("get", "--raw", "/metrics").stdout.splitlines()
    return sum(float(line.split()[-1]) for line in lines if line.startswith(SENT))


@contextlib.contextmanager
def expect_call(cluster, *, is_sent):
    """The number of calls is not fixed, because the API server may retry an update and call the webhook again."""
    before = calls(cluster)
    yield
    assert (calls(cluster) > before) == is_sent


@pytest.mark.parametrize("labels", [tempo_labels(), {"app.kubernetes.io/name": "traces", "helm.sh/chart": "tempo-1.24.4"}])
def test_a_new_image_is_a_warning_and_scaling_is_not_even_sent(cluster, namespace, labels):
    def tempo(tag):
        return deployment(namespace, "querier", labels, f"grafana/tempo:{tag}", args=["-config.file=/conf/tempo.yaml"])

    def kubectl(*command):
        return cluster.kubectl(*command, "--namespace", namespace, "deployment/querier")

    before = calls(cluster)
    created = cluster.api.create(tempo("2.10.7"))
    assert calls(cluster) == before + 1, "exactly one of the webhooks for workloads must match"
    with expect_call(cluster, is_sent=True):
        updated = cluster.api.replace(tempo("2.10.8"))
    for answer in (created, updated):
        assert answer.ok and not answer.warnings, answer.warnings
    answer = cluster.api.replace(tempo("3.0.3"))
    assert answer.ok and [warning.split()[-1] for warning in answer.warnings] == ["[manifest/version-differs]"]
    with expect_call(cluster, is_sent=False):
        assert cluster.api.merge("Deployment", namespace, "querier", {"spec": {"replicas": 4}}).ok
        kubectl("scale", "--replicas=2")
    with expect_call(cluster, is_sent=True):
        kubectl("rollout", "restart")
    with expect_call(cluster, is_sent=False):
        kubectl("delete")


def test_no_other_workload_is_sent(cluster, namespace):
    before = calls(cluster)
    assert cluster.api.create(deployment(namespace, "cache", tempo_labels("memcached"), "memcached:1.6")).ok
    assert cluster.api.create(
        deployment(
            namespace,
            "loki",
            {"app.kubernetes.io/name": "loki", "helm.sh/chart": "loki-6.0.0"},
            "grafana/loki:3.0.0",
            args=["-config.file=/conf/loki.yaml"],
        )
    ).ok
    assert calls(cluster) == before
