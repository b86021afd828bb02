"""A Helm release contains credentials, so the API server sends only those that the webhook could refuse."""

import shutil

import pytest
import yaml
from harness.objects import unique
from harness.processes import wait_until
from harness.release import GUARDED, Release
from harness.tools import MANIFESTS
from support.helm_releases import release_secret

WEBHOOK = "releases.tempo-admission.io"
LISTED = {"tempo", "tempo-eu", "my-tempo", "my-tempo-eu"}
NAMES = LISTED | {"temporal", "my-temporal-eu", "contempo", "loki", "eu.traces", "eu-traces"}


def secret_in(namespace, name="tempo", status="pending-upgrade"):
    secret = release_secret([], name, status)
    secret["metadata"]["namespace"] = namespace
    return secret


def calls(cluster):
    return cluster.metric("apiserver_admission_webhook_request_total", name=WEBHOOK)


def sent_names(cluster, status="pending-upgrade"):
    namespace = cluster.create_namespace("releases")

    def is_sent(name):
        before = calls(cluster)
        assert cluster.api.create(secret_in(namespace, name, status)).ok
        return calls(cluster) > before

    return set(filter(is_sent, NAMES))


def dry_run_as(cluster, user, secret):
    return cluster.api.request("POST", f"/api/v1/namespaces/{secret['metadata']['namespace']}/secrets?dryRun=All", secret, user=user)


def grant(cluster, namespace, subject, *role):
    """Binds a new Role with these flags of kubectl. `subject` is a flag too."""
    name = unique("grant")
    cluster.kubectl("-n", namespace, "create", "role", name, *role)
    cluster.kubectl("-n", namespace, "create", "rolebinding", name, f"--role={name}", subject)


def test_installs_and_upgrades_of_listed_releases_are_sent(cluster, tmp_path):
    with Release(cluster, tmp_path / "release", *GUARDED, replicas=1):
        assert sent_names(cluster) == sent_names(cluster, "pending-install") == LISTED
        assert sent_names(cluster, "pending-rollback") == sent_names(cluster, "deployed") == set()


def test_a_release_is_sent_only_if_its_writer_may_read_the_config_maps_of_its_namespace(cluster, tmp_path):
    namespace, elsewhere = cluster.create_namespace("releases"), cluster.create_namespace("elsewhere")
    account, member = f"system:serviceaccount:{elsewhere}:deployer", f"system:serviceaccount:{namespace}:member"
    reads = ("--verb=get", "--resource=configmaps")
    grant(cluster, namespace, "--user=admin-of-namespace", "--verb=*", "--resource=configmaps,secrets")
    grant(cluster, namespace, f"--serviceaccount={elsewhere}:deployer", *reads)
    grant(cluster, namespace, f"--group=system:serviceaccounts:{namespace}", *reads)
    grant(cluster, namespace, "--user=reads-by-name", *reads, "--resource-name=tempo-config", "--resource-name=tempo-runtime")
    grant(cluster, elsewhere, "--user=reads-elsewhere", *reads)
    grant(cluster, namespace, "--group=system:authenticated", "--verb=create", "--resource=secrets")
    wait_until(lambda: dry_run_as(cluster, "creates-secrets", secret_in(namespace)).ok, "the last Role to apply")

    def is_sent(user):
        before = calls(cluster)
        assert dry_run_as(cluster, user, secret_in(namespace)).ok
        return calls(cluster) > before

    readers = {"admin-of-namespace", account, member}
    with Release(cluster, tmp_path / "release", *GUARDED, replicas=1):
        assert set(filter(is_sent, readers | {"creates-secrets", "reads-by-name", "reads-elsewhere"})) == readers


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
