"""By default the webhook is sent a Secret of Tempo that has tempo.yaml, and the releases of test_releases_sent.py. No other Secret is
sent to it, or blocked by its outage."""

import contextlib

import pytest
from harness.installation import CONFIGURATIONS, NAME
from harness.objects import tempo_labels
from harness.provisioning import Tenants
from harness.release import ENFORCING, Release

CONFIG = {"tempo.yaml": "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n"}
TEMPO_LABELS = {
    "by name": tempo_labels(),
    "by chart": {"app.kubernetes.io/name": "traces", "helm.sh/chart": "tempo-distributed-2.26.2"},
}
OTHER_LABELS = {
    "no labels": {},
    "another application": {"app.kubernetes.io/name": "loki", "helm.sh/chart": "loki-6.0.0"},
    "a chart with a similar name": {"app.kubernetes.io/name": "tempo-vulture", "helm.sh/chart": "tempo-vulture-0.7.1"},
}
OTHER_CONTENTS = {
    "credentials": {"stringData": {"access_key": "harbour", "secret_key": "lantern"}},
    "similar keys": {"stringData": {"tempo.yaml.bak": "{}", "tempo-query.yaml": "{}", "overrides.yaml": "{}"}},
    "a certificate": {"type": "kubernetes.io/tls", "stringData": {"tls.crt": "certificate", "tls.key": "key"}},
    "a service account's token": {"type": "kubernetes.io/service-account-token", "stringData": {"token": "token"}},
    "no data": {},
}


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    with Release(cluster, folder / "secrets-sent", *ENFORCING, "--no-hooks", replicas=1) as release:
        yield release


@pytest.fixture
def namespace(cluster, webhook):
    return cluster.create_namespace("secrets")


@contextlib.contextmanager
def outage(webhook):
    webhook.route_to()
    try:
        yield
    finally:
        webhook.route()
        webhook.wait_until_called()


def calls(cluster):
    """Returns how often the API server has called, or tried to call, any webhook whose rules include Secrets."""
    names = {hook["name"] for kind in CONFIGURATIONS for hook in cluster.api.get(kind, None, NAME).body["webhooks"]
             if any({"secrets", "*", "*/*"} & set(rule["resources"]) for rule in hook["rules"])}
    return sum(cluster.metric("apiserver_admission_webhook_request_total", name=name) for name in names)


@pytest.fixture(params=["running", "outage"])
def nothing_sent(request, cluster, webhook):
    """A context in which no Secret may be sent, once while the webhook runs and once during its outage."""

    @contextlib.contextmanager
    def context():
        before = calls(cluster)
        with outage(webhook) if request.param == "outage" else contextlib.nullcontext():
            yield
        assert calls(cluster) == before

    return context()


def secret(namespace, labels, **contents):
    metadata = {"name": "tempo-config", "namespace": namespace, "labels": labels,
                "annotations": {"kubernetes.io/service-account.name": "tempo"}}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, **contents}


def add_key(cluster, namespace):
    return cluster.api.merge("Secret", namespace, "tempo-config", {"stringData": {"added": "later"}})


@pytest.mark.parametrize("labels", TEMPO_LABELS.values(), ids=TEMPO_LABELS)
def test_the_secret_with_tempo_yaml_is_sent_and_fails_closed(cluster, webhook, namespace, labels):
    config, before = secret(namespace, labels, stringData=CONFIG), calls(cluster)
    assert cluster.api.create(config).ok and add_key(cluster, namespace).ok
    assert calls(cluster) == before + 2
    with outage(webhook):
        assert "failed calling webhook" in cluster.api.replace(config).message
        assert cluster.api.delete("Secret", namespace, "tempo-config").ok
        assert "failed calling webhook" in cluster.api.create(config).message


def test_a_secret_needs_both_the_labels_and_the_key(cluster, namespace, nothing_sent):
    others = [secret(namespace, labels, **contents) for labels in TEMPO_LABELS.values() for contents in OTHER_CONTENTS.values()]
    others += [secret(namespace, labels, stringData=CONFIG) for labels in OTHER_LABELS.values()]
    with nothing_sent:
        for other in others:
            answers = cluster.api.create(other), add_key(cluster, namespace), cluster.api.delete("Secret", namespace, "tempo-config")
            assert [answer.message for answer in answers if not answer.ok] == [], other


def test_the_records_of_a_helm_release_whose_name_is_not_listed(cluster, namespace, tmp_path, nothing_sent):
    def helm(*arguments):
        cluster.helm(*arguments, "--namespace", namespace)

    # The record contains this tempo.yaml, and gets Tempo's labels.
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: tempo, version: 2.2.4}")
    (tmp_path / "tempo.yaml").write_text(CONFIG["tempo.yaml"])
    with nothing_sent:
        helm("install", "traces", tmp_path)
        helm("upgrade", "traces", tmp_path, "--labels", "app.kubernetes.io/name=tempo,helm.sh/chart=tempo-2.2.4")
        helm("rollback", "traces", "1")
        assert len(cluster.api.list("Secret", namespace, "owner=helm,name=traces")) == 3
        helm("uninstall", "traces")
    assert cluster.api.list("Secret", namespace) == []


def test_the_tokens_of_tempo_tenants(cluster, folder, webhook, nothing_sent):
    tenants = Tenants(cluster, folder).declare(tenantsByName={"leaving": {}, "staying": {}})
    assert tenants.run().code == 0
    tenants.declare(tenantsByName={"staying": {}, "joining": {}})
    with nothing_sent:
        run = tenants.run()
        assert run.code == 0, run.output
        assert set(tenants.writers()) == {"staying", "joining"} and tenants.login("write-joining")
        assert cluster.api.delete("Secret", tenants.namespace, "tempo-token-write-staying").ok
