"""By default, workloads and the operator's resources get warnings, and only Tempo's own changes wait for them."""

import json

import pytest
from harness.objects import tempo_labels
from harness.processes import wait_until
from support import objects
from support.objects import (
    selecting,
    with_metadata,
    with_pod,
)

SENT = 'apiserver_admission_webhook_request_total{code="200",name="workloads'
OPERATOR = "/apis/tempo.grafana.com/v1alpha1"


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


@pytest.mark.parametrize("labels", [tempo_labels(), {"app.kubernetes.io/name": "traces", "helm.sh/chart": "tempo-1.24.4"}])
def test_a_new_image_is_a_warning_and_scaling_and_restarts_are_not_even_sent(cluster, namespace, labels):
    def tempo(tag):
        return deployment(namespace, "querier", labels, f"grafana/tempo:{tag}", args=["-config.file=/conf/tempo.yaml"])

    before = calls(cluster)
    for answer in (cluster.api.create(tempo("2.10.7")), cluster.api.replace(tempo("2.10.8"))):
        assert answer.ok and not answer.warnings, answer.warnings
    answer = cluster.api.replace(tempo("3.0.3"))
    assert answer.ok and [warning.split()[-1] for warning in answer.warnings] == ["[manifest/version-differs]"]
    assert cluster.api.merge("Deployment", namespace, "querier", {"spec": {"replicas": 4}}).ok
    for command in (("scale", "--replicas=2"), ("rollout", "restart"), ("delete",)):
        cluster.kubectl(*command, "--namespace", namespace, "deployment/querier")
    assert calls(cluster) == before + 3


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


def test_a_typo_and_a_loss_in_a_tempo_stack_are_warnings(cluster, namespace):
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    cluster.kubectl(
        "apply",
        "-f",
        "-",
        stdin=json.dumps(
            {
                "apiVersion": "apiextensions.k8s.io/v1",
                "kind": "CustomResourceDefinition",
                "metadata": {"name": "tempostacks.tempo.grafana.com"},
                "spec": {
                    "group": "tempo.grafana.com",
                    "scope": "Namespaced",
                    "names": {"kind": "TempoStack", "plural": "tempostacks"},
                    "versions": [{"name": "v1alpha1", "served": True, "storage": True, "schema": schema}],
                },
            }
        ),
    )
    stacks = f"{OPERATOR}/namespaces/{namespace}/tempostacks"
    wait_until(lambda: cluster.api.request("GET", stacks).ok, "the API server to serve TempoStacks")
    created = cluster.api.request(
        "POST",
        stacks,
        {
            "apiVersion": "tempo.grafana.com/v1alpha1",
            "kind": "TempoStack",
            "metadata": {"name": "lake"},
            "spec": {"retention": {"global": {"traces": "720h"}}},
        },
    )
    assert created.ok and not created.warnings
    # The file with the typo is stored all the same, and nobody knows what Tempo would keep with it.
    changes = [
        ({"retention": {"global": {"traces": "24h"}}}, ["[change/loses-traces]"]),
        ({"extraConfig": {"tempo": {"servr": {}}}}, ["[config/unknown-field]", "[change/not-known]"]),
    ]
    for change, codes in changes:
        answer = cluster.api.request("PATCH", f"{stacks}/lake", {"spec": change}, "application/merge-patch+json")
        assert answer.ok and [warning.split()[-1] for warning in answer.warnings] == codes
