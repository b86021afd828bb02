"""A webhook that reads ConfigMaps keeps Tempo's workloads on an image that starts, and never closes the way on or back."""

import pytest
import yaml
from harness.installation import NAME
from harness.objects import unique
from harness.processes import wait_until
from harness.release import Release
from harness.rollouts import FLAT, NEW, OLD, READING_WEBHOOK, REFUSED, TEMPO_2, TEMPO_3, WORKLOADS, Tempo

HELMS = ["helm", "helm4"]


@pytest.fixture(scope="module")
def broken_tempo(cluster, tmp_path_factory):
    """Its tempo.yaml was stored before the webhook was installed."""
    tempo = Tempo(cluster, tmp_path_factory.mktemp("broken"))
    passes(tempo.apply(TEMPO_2 | {"config": "no_such_block: {}"}))
    return tempo


@pytest.fixture(scope="module")
def webhook(cluster, folder, broken_tempo):
    release = Release(cluster, folder / unique("workloads"), *READING_WEBHOOK)
    release.start()
    yield release
    release.stop()


@pytest.fixture
def tempo(cluster, webhook, tmp_path):
    return Tempo(cluster, tmp_path)


def passes(done):
    assert done.returncode == 0, done.stderr
    return done.stderr


def fails(done):
    assert done.returncode == 1, done.stderr
    return done.stderr


@pytest.mark.parametrize("helm", HELMS)
def test_a_refused_configmap_leaves_the_old_image_and_both_ways_out_are_open(tempo, helm):
    passes(tempo.helm(helm, "install", values=TEMPO_2))
    for way_out, tag in ((lambda: tempo.helm(helm, "rollback", "1"), OLD), (lambda: tempo.helm(helm, "upgrade", values=TEMPO_3), NEW)):
        assert REFUSED in fails(tempo.helm(helm, "upgrade", values=TEMPO_3 | {"overrides": FLAT}))
        assert tempo.tags() == {OLD}
        passes(way_out())
        assert tempo.tags() == {tag}


@pytest.mark.parametrize("helm", HELMS)
def test_a_good_upgrade_and_its_rollback_pass(tempo, helm):
    passes(tempo.helm(helm, "install", values=TEMPO_2))
    assert REFUSED not in passes(tempo.helm(helm, "upgrade", values=TEMPO_3))
    assert tempo.tags() == {NEW}
    assert REFUSED not in passes(tempo.helm(helm, "rollback", "1"))
    assert tempo.tags() == {OLD}


def test_an_upgrade_of_the_image_alone_is_refused_without_a_quote(tempo):
    passes(tempo.helm("helm", "install", values=TEMPO_2))
    for said in (fails(tempo.kubectl("set", "image", "deployment/tempo-querier", f"tempo=grafana/tempo:{NEW}", check=False)),
                 fails(tempo.helm("helm", "upgrade", values=TEMPO_2 | {"tag": NEW}))):
        assert REFUSED in said
        assert not [word for word in ("marker-tenant", "7654321", "ingester", "max_block_duration", "ingestion_") if word in said]
    assert tempo.tags() == {OLD}


def test_a_tempo_that_would_not_start_can_be_scaled_and_deleted_but_not_restarted(webhook, broken_tempo):
    assert REFUSED in fails(broken_tempo.kubectl("rollout", "restart", WORKLOADS, check=False))
    for command in (["patch", "deployment/tempo-querier", "--patch", '{"spec": {"replicas": 3}}'],
                    ["scale", "statefulset/tempo-query-frontend", "--replicas=0"], ["delete", WORKLOADS, "--all"]):
        assert passes(broken_tempo.kubectl(*command)) == ""


def test_kubectl_apply_passes_with_the_configmaps_first_and_at_the_second_attempt_otherwise(tempo):
    passes(tempo.apply(TEMPO_2))
    assert REFUSED in fails(tempo.apply(TEMPO_3, first="workloads"))
    assert tempo.tags() == {OLD}
    passes(tempo.apply(TEMPO_3, first="workloads"))
    assert tempo.tags() == {NEW}
    passes(tempo.apply(TEMPO_2))
    assert tempo.tags() == {OLD}


def test_a_tempo_yaml_that_precedes_the_converted_tenants_passes_at_the_second_attempt(tempo):
    passes(tempo.apply(TEMPO_2))
    by_name = yaml.safe_dump_all(sorted(tempo.objects(TEMPO_3), key=lambda one: (one["kind"], one["metadata"]["name"])))
    assert "legacy format" in fails(tempo.kubectl("apply", "-f", "-", stdin=by_name, check=False))
    assert tempo.tags() == {OLD}
    passes(tempo.kubectl("apply", "-f", "-", stdin=by_name))
    assert tempo.tags() == {NEW}


@pytest.mark.parametrize("manager", ["kustomize-controller", "argocd-controller"])
def test_a_dry_run_before_the_new_configmaps_are_stored_passes(tempo, manager):
    flags = ["--server-side", "--force-conflicts", f"--field-manager={manager}"]
    passes(tempo.apply(TEMPO_2, *flags))
    passes(tempo.apply(TEMPO_3, *flags, "--dry-run=server"))
    assert tempo.tags() == {OLD}
    passes(tempo.apply(TEMPO_3, *flags))
    assert tempo.tags() == {NEW}


def test_a_missing_configmap_is_a_warning(tempo):
    passes(tempo.apply(TEMPO_2))
    tempo.kubectl("delete", "configmap", "tempo-config")
    assert "cannot start" in passes(tempo.kubectl("set", "image", "deployment/tempo-querier", f"tempo=grafana/tempo:{NEW}"))


def rights(cluster, namespace, account):
    listed = cluster.kubectl("auth", "can-i", "--list", "--no-headers", f"--as=system:serviceaccount:{namespace}:{account}")
    return {" ".join(line.split()) for line in listed.stdout.splitlines()}


def test_the_role_adds_one_right_and_without_it_workloads_pass(cluster, webhook, tempo):
    def granted():
        return rights(cluster, webhook.namespace, NAME) - rights(cluster, webhook.namespace, "another")

    assert granted() == {"configmaps [] [] [get]"}
    passes(tempo.apply(TEMPO_2))
    cluster.kubectl("delete", "clusterrolebinding", NAME)
    try:
        wait_until(lambda: not granted(), "the right to be gone")
        assert "no permission" in passes(tempo.kubectl("set", "image", "deployment/tempo-querier", f"tempo=grafana/tempo:{NEW}"))
    finally:
        webhook.upgrade()
        wait_until(granted, "the right to be back")
