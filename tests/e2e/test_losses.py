"""An update that shortens a retention: its refusal, the two ways past it, and the mode that only warns."""

import re

import pytest
from harness.objects import tempo_labels, tenants, unique
from harness.tools import MANIFESTS

CODE = "[change/loses-traces]"
POLICY = (MANIFESTS / "base" / "policy.yaml").read_text()


def of_tenant(namespace, name, retention):
    return tenants(
        namespace,
        "overrides:\n  maps:\n    ingestion: {rate_limit_bytes: 9000000, burst_size_bytes: 9000000}\n"
        f"    compaction: {{block_retention: {retention}}}\n",
        name,
    )


def config(namespace, name, version, text):
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, "namespace": namespace, "labels": tempo_labels(**{"app.kubernetes.io/version": version})},
        "data": {"tempo.yaml": "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n" + text},
    }


def of_process(namespace, name, retention):
    return config(namespace, name, "3.0.3", f"backend_worker: {{compaction: {{block_retention: {retention}}}}}\n")


@pytest.fixture(scope="module")
def installation(install):
    return install("enforce")


@pytest.fixture(params=[of_tenant, of_process])
def store(request, cluster, installation):
    """store() creates a ConfigMap that keeps traces for 25 days in a new namespace, and returns update(retention)."""

    def create():
        place = cluster.create_namespace("losses"), unique("tempo")
        assert cluster.api.create(request.param(*place, "600h")).ok
        return lambda retention: cluster.api.replace(request.param(*place, retention))

    return create


def test_a_shorter_retention_is_a_warning_with_loss_mode_warn(installation, store):
    installation.use_policy(POLICY + "lossMode: warn\n")
    answer = store()("120h")
    assert answer.ok, answer.message
    assert any("from 25d to 5d" in warning and CODE in warning for warning in answer.warnings), answer.warnings


def test_the_printed_suppression_lets_this_loss_pass_and_no_other(installation, store):
    installation.use_policy(POLICY)
    update, update_elsewhere = store(), store()
    refused = update("120h")
    assert not refused.ok and CODE in refused.message, refused.message
    installation.use_policy(POLICY + "suppressions:\n" + re.search(r"- \{code: .*\}", refused.message)[0] + "\n")
    assert CODE in update("96h").message
    assert CODE in update_elsewhere("120h").message
    answer = update("120h")
    assert answer.ok, answer.message
    assert ["As confirmed, " in warning for warning in answer.warnings if CODE in warning] == [True], answer.warnings


def test_an_upgrade_that_drops_the_retention_is_refused_until_the_hint_is_followed(cluster, installation):
    installation.use_policy(POLICY)
    place = cluster.create_namespace("losses"), unique("tempo")
    assert cluster.api.create(config(*place, "2.10.5", "compactor: {compaction: {block_retention: 600h}}\n")).ok
    refused = cluster.api.replace(config(*place, "3.0.3", ""))
    assert not refused.ok and CODE in refused.message, refused.message
    hint = re.search(r"set ([\w.]+) to (\w+)", refused.message)
    assert hint, refused.message
    path, text = hint.groups()
    for key in reversed(path.split(".")):
        text = f"{{{key}: {text}}}"
    answer = cluster.api.replace(config(*place, "3.0.3", text[1:-1] + "\n"))
    assert answer.ok and not any(CODE in warning for warning in answer.warnings), (answer.message, answer.warnings)
