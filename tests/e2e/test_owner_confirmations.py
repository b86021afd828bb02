"""An account with rights in one namespace cuts a retention from the printed text alone."""

from dataclasses import replace

import pytest
import yaml
from harness.owners import OWNERS_CONFIRM, Owner, printed_commands
from harness.release import Release
from harness.tempo_release import Tempo, generations
from harness.tools import tool
from support.sequences.releases import START, objects_of


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    with Release(cluster, folder / "owners", *OWNERS_CONFIRM, replicas=1) as release:
        yield release


@pytest.fixture
def tempo(cluster, webhook, tmp_path):
    return Tempo(cluster, tmp_path)


@pytest.fixture
def owner(cluster, tempo, folder):
    return Owner(cluster, tempo.namespace, folder)


def deploy(tempo, owner, program, days, *more):
    file = tempo.chart / "templates" / "all.yaml"
    values = replace(START, chart="tempo-distributed", namespace=tempo.namespace, retention=days)
    file.write_text(yaml.safe_dump_all([*objects_of(values), *more]))
    return owner.run(f"kubectl apply -f {file}" if program == "kubectl" else f"{tool(program)} upgrade --install pier {tempo.chart}")


@pytest.mark.parametrize("program", ["helm", "helm4", "kubectl"])
def test_refusal_one_command_and_retry(cluster, webhook, tempo, owner, program):
    assert "forbidden" in owner.run(f"kubectl get configmaps -n {webhook.namespace}").stderr
    assert deploy(tempo, owner, program, 30).returncode == 0
    for generation, days in ((2, 7), (3, 3)):
        (command,) = printed_commands(deploy(tempo, owner, program, days).stderr)
        assert owner.run(command).returncode == 0
        assert deploy(tempo, owner, program, days).returncode == 0
        assert tempo.keeps()["unlisted"] == days and set(generations(tempo).values()) == {generation}
    assert len(cluster.api.get("ConfigMap", tempo.namespace, "tempo-admission-confirmations").body["data"]) == 2


def test_a_release_with_its_own_confirmation_passes_when_it_is_repeated(tempo, owner):
    assert deploy(tempo, owner, "helm", 30).returncode == 0
    confirmation = owner.manifest_for(deploy(tempo, owner, "helm", 7).stderr)
    assert [deploy(tempo, owner, "helm", 7, confirmation).returncode for _ in range(2)] == [1, 0]
    assert set(generations(tempo).values()) == {2}
