"""A Helm release contains credentials, so the API server sends only those that the webhook could refuse."""

import shutil

import pytest
import yaml
from harness.release import GUARDED, Release
from harness.tools import MANIFESTS
from support.helm_releases import release_secret

WEBHOOK = "releases.tempo-admission.io"
LISTED = {"tempo", "tempo-eu", "my-tempo", "my-tempo-eu"}
NAMES = LISTED | {"temporal", "my-temporal-eu", "contempo", "loki", "eu.traces", "eu-traces"}


def sent_names(cluster, status="pending-upgrade"):
    namespace = cluster.create_namespace("releases")

    def is_sent(name):
        secret = release_secret([], name, status)
        secret["metadata"]["namespace"] = namespace
        before = cluster.metric("apiserver_admission_webhook_request_total", name=WEBHOOK)
        assert cluster.api.create(secret).ok
        return cluster.metric("apiserver_admission_webhook_request_total", name=WEBHOOK) > before

    return set(filter(is_sent, NAMES))


def test_installs_and_upgrades_of_listed_releases_are_sent(cluster, tmp_path):
    with Release(cluster, tmp_path / "release", *GUARDED, replicas=1):
        assert sent_names(cluster) == sent_names(cluster, "pending-install") == LISTED
        assert sent_names(cluster, "pending-rollback") == sent_names(cluster, "deployed") == set()


@pytest.mark.parametrize(("value", "sent"), [
    ('policy.tempo.releases=["eu.traces"]', {"eu.traces"}),
    ("policy.tempo.releases=[]", set()),
    ("mode=audit", set()),
    ('policy.namespaceModes=[{"namespaces": ["*"], "mode": "warn"}]', set()),
    ('policy.configs=[{"name": "config", "secrets": false}]', set()),
    ("readConfigMaps.enabled=false", set()),
    ('objectSelector={"matchExpressions": [{"key": "unchecked", "operator": "DoesNotExist"}]}', set())])
def test_values_restrict_what_is_sent(cluster, tmp_path, value, sent):
    with Release(cluster, tmp_path / "release", *GUARDED, "--set" if value == "mode=audit" else "--set-json", value, replicas=1):
        assert sent_names(cluster) == sent


@pytest.mark.parametrize(("overlay", "components", "sends"), [
    ("enforce", ["read-configmaps"], True), ("cert-manager", ["read-configmaps"], True),
    ("enforce", [], False), ("audit-only", ["read-configmaps"], False)])
def test_the_manifests_send_releases_only_if_they_enforce_and_read(cluster, tmp_path, overlay, components, sends):
    shutil.copytree(MANIFESTS, tmp_path / "manifests")
    (tmp_path / "kustomization.yaml").write_text(yaml.safe_dump(
        {"resources": [f"manifests/overlays/{overlay}"], "components": [f"manifests/components/{name}" for name in components]}))
    (webhook,) = (webhook for one in yaml.safe_load_all(cluster.kubectl("kustomize", str(tmp_path)).stdout)
                  for webhook in one.get("webhooks", []) if webhook["name"] == WEBHOOK)
    generated = yaml.safe_load((MANIFESTS / "base" / "validating-webhooks.yaml").read_text())["webhooks"][-1]
    assert webhook == {key: value for key, value in generated.items() if sends or key != "rules"}
