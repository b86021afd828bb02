"""After a refusal or an outage, the retry rolls the workloads, with a real API server, Helm and kubectl."""

import re
import shlex
from dataclasses import replace

import pytest
import yaml
from harness.objects import unique
from harness.release import GUARDED, Release
from harness.tempo_release import Tempo, generations
from support.objects import in_namespace, modified, named, with_container, with_labels, workload
from support.sequences.releases import CHARTS, START, objects_of


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    with Release(cluster, folder / unique("retries"), *GUARDED, replicas=1) as release:
        yield release


@pytest.fixture
def tempo(cluster, webhook, tmp_path):
    return Tempo(cluster, tmp_path)


def deploy(tempo, tool, values):
    values = replace(values, namespace=tempo.namespace)
    if tool.startswith("helm"):
        tempo.program = tool
        return tempo.deploy(values)
    return tempo.cluster.kubectl(*tool.split(), "-n", tempo.namespace, "-f", "-", stdin=yaml.safe_dump_all(objects_of(values)), check=False)


@pytest.mark.parametrize(("tool", "chart"), zip(["helm", "helm4", "apply", "apply --server-side"], [*CHARTS] * 2, strict=True))
def test_the_workloads_roll_once_and_after_their_file(tempo, webhook, tool, chart):
    start = replace(START, chart=chart)
    for days in (30, 31, 32):
        done = deploy(tempo, tool, replace(start, retention=days))
        assert done.returncode == 0 and "config-not-stored" not in done.stderr, done.stderr
    refused = deploy(tempo, tool, replace(start, retention=2))
    assert "config-not-stored" in refused.stderr and set(generations(tempo).values()) == {3}
    webhook.confirm(refused.stderr)
    assert deploy(tempo, tool, replace(start, retention=2)).returncode == 0
    assert set(generations(tempo).values()) == {4}


@pytest.mark.parametrize("text", ["a: 1\n", "\na: 1\n\nb: |\n  c\n", "a: 1\nb: 2", "a: 1\n\n"], ids=repr)
def test_the_checksum_of_the_data_is_computed_as_helm_does(cluster, tempo, tmp_path, text):
    """Later releases of tempo-distributed hash it."""
    config, compactor = (modified(one, in_namespace(tempo.namespace)) for one in objects_of(START)[1:3])
    config["data"]["more.yaml"] = text
    (tmp_path / "hash" / "templates").mkdir(parents=True)
    (tmp_path / "hash" / "Chart.yaml").write_text("{apiVersion: v2, name: hash, version: 1.0.0}")
    (tmp_path / "hash" / "templates" / "sum.yaml").write_text("checksum/config: {{ toYaml .Values | sha256sum | quote }}")
    (tmp_path / "hash" / "values.yaml").write_text(yaml.safe_dump(config["data"]))
    pods = compactor["spec"]["template"]["metadata"]
    pods["annotations"] = yaml.safe_load(cluster.helm("template", tmp_path / "hash").stdout)
    assert cluster.api.apply(config).ok and cluster.api.apply(compactor).ok
    pods["annotations"] = {"checksum/config": "of another file"}
    assert "config-not-stored" in cluster.api.apply(compactor).message


def test_the_printed_restart_reaches_only_the_components_of_that_tempo(cluster, tempo, webhook):
    others = {"loki": {"name": "loki"}, "other-tempo": {"instance": "other"}, "memcached": {"component": "memcached"}}
    for name, differing in others.items():
        labels = {f"app.kubernetes.io/{key}": value for key, value in {"name": "tempo", "instance": "pier", **differing}.items()}
        assert cluster.api.create(workload(named(name), in_namespace(tempo.namespace), with_labels(labels), with_container(args=None))).ok
    assert deploy(tempo, "apply", START).returncode == 0
    webhook.confirm(deploy(tempo, "apply", replace(START, retention=2)).stderr)
    command, = re.findall(r"by themselves, run: kubectl (.*)", deploy(tempo, "apply", replace(START, retention=2)).stderr)
    restarted = cluster.kubectl(*shlex.split(command)).stdout
    assert re.findall(r"/(\S+) restarted", restarted) == ["pier-compactor", "pier-query-frontend"]


def test_a_rollback_in_an_outage_starts_no_pod_and_emergency_writes_pass(cluster, tempo, webhook):
    start = replace(START, chart="tempo-distributed")
    assert [deploy(tempo, "helm", values).returncode for values in (start, replace(start, major=3))] == [0, 0]
    before = generations(tempo)
    webhook.route_to()
    try:
        assert "failed calling webhook" in tempo.helm("rollback", "pier", "1").stderr
        assert deploy(tempo, "apply", start).returncode != 0 and generations(tempo) == before
        cluster.kubectl("-n", tempo.namespace, "rollout", "restart", "deployment/pier-query-frontend")
        for count in (0, 1):
            assert cluster.api.merge("Deployment", tempo.namespace, "pier-query-frontend", {"spec": {"replicas": count}}).ok
    finally:
        webhook.route()
        webhook.wait_until_called()
    assert deploy(tempo, "helm", replace(start, major=3)).returncode == 0  # as docs/emergencies.md says
    again = tempo.helm("rollback", "pier", "1")
    assert again.returncode == 0, again.stderr
    assert "pier-backend-worker" not in generations(tempo)
    assert tempo.keeps()["unlisted"] == START.retention and "pier-compactor" in generations(tempo)


def test_the_first_replicas_are_sent_to_the_webhook(cluster, tempo):
    def scale(count):
        return cluster.api.merge("Deployment", tempo.namespace, "pier-compactor", {"spec": {"replicas": count}})

    assert tempo.deploy(START).returncode == 0
    assert tempo.deploy(replace(START, major=3, typo="flags")).returncode != 0
    assert scale(2).ok and scale(0).ok
    assert "keeps 14 days" in scale(1).message
