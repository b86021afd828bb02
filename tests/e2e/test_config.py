"""tempo.yaml in the overlay `enforce`: refused, unless a policy lowers its rule to a warning. Going back always works."""

import pytest

from harness.objects import tempo_labels, unique
from harness.tools import MANIFESTS

DEFAULT = (MANIFESTS / "base" / "policy.yaml").read_text()
OF_2_10 = "compactor: {disabled: false}\n"
OF_3_0 = "live_store: {fail_on_high_lag: true}\n"
OLD, NEW = (OF_2_10, "2.10.5"), (OF_3_0, "3.0.3")
WARNING = "[config/unknown-field]"


def config(namespace, name, text, version):
    """What a chart renders: the file and the label come from one release."""
    return {"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": name, "namespace": namespace,
                         "labels": tempo_labels(**{"app.kubernetes.io/version": version})},
            "data": {"tempo.yaml": text}}


@pytest.fixture(scope="module")
def installation(install):
    return install("enforce")


def policy(changes):
    """The default policy with these changes to its rule for tempo.yaml."""
    return DEFAULT + f"configs: [{{name: config, {changes}}}]\n"


@pytest.fixture(params=["warn", "enforce"])
def namespace(request, cluster, installation):
    """With the rule for tempo.yaml lowered to a warning, and enforced."""
    installation.use_policy(policy(f"mode: {request.param}"))
    return cluster.create_namespace("config")


def test_upgrade_and_rollback_pass_and_only_the_lowered_label_is_a_warning(cluster, namespace):
    name = unique("config")
    assert cluster.api.create(config(namespace, name, *OLD)).ok
    for release, codes in ((NEW, []), (OLD, ["[tempo/version-lowered]"]), (NEW, [])):
        answer = cluster.api.replace(config(namespace, name, *release))
        assert answer.ok, answer.message
        assert [warning.split()[-1] for warning in answer.warnings] == codes
        assert all(f"{name}: Version label lowered from 3.0: judged as Tempo 2.10" in warning
                   for warning in answer.warnings), answer.warnings


def test_rollback_to_a_file_that_was_always_wrong_is_possible(cluster, installation):
    """A release from before the webhook: nothing holds it up once the rule only warns."""
    installation.use_policy(policy("mode: warn"))
    namespace, name = cluster.create_namespace("config"), unique("config")
    assert cluster.api.create(config(namespace, name, *NEW)).ok
    answer = cluster.api.replace(config(namespace, name, OF_2_10, "3.0.3"))
    assert answer.ok and any(WARNING in warning for warning in answer.warnings), answer.warnings


def test_image_tag_below_the_label_is_never_stuck(cluster, installation):
    """The chart of 3.0 with Tempo 2.10: warned of, and judged as 2.10 once the policy says so."""
    namespace, name = cluster.create_namespace("config"), unique("config")
    pinned = config(namespace, name, OF_2_10, "3.0.3")
    installation.use_policy(policy("mode: warn"))
    assert cluster.api.create(pinned).ok
    enforced = policy('mode: enforce, tempoVersion: "2.10"')
    installation.use_policy(enforced)
    pinned["data"]["tempo.yaml"] += "target: all\n"
    answer = cluster.api.replace(pinned)
    assert answer.ok and not answer.warnings, (answer.message, answer.warnings)


def test_by_default_it_is_refused_and_nothing_else_in_the_object_is_blamed(cluster, installation):
    installation.use_policy(DEFAULT)
    answer = cluster.api.create(config(cluster.create_namespace("config"), unique("config"), OF_2_10, "3.0.3"))
    assert answer.code == 422
    assert [cause["field"] for cause in answer.body["details"]["causes"]] == ["data[tempo.yaml].compactor"]


def test_a_secret_is_judged_and_shows_nothing(cluster, installation):
    """The chart's `configStorageType: Secret`."""
    installation.use_policy(DEFAULT)
    namespace = cluster.create_namespace("config")
    secret = {**config(namespace, unique("config"), "server: {log_level: hunter2}\n", "3.0.3"), "kind": "Secret"}
    secret["stringData"] = secret.pop("data")
    answer = cluster.api.create(secret)
    assert answer.code == 422, answer.message
    assert "config/wrong-type" in answer.message and "hunter2" not in str(answer.body)
    secret["stringData"] = {"password": "hunter2"}
    assert cluster.api.create(secret).ok
