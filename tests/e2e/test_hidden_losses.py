"""Helm and the default policy refuse each hidden loss, and leave its twin, its way on and a rollback open."""

import json

import pytest
from harness.objects import unique
from harness.owners import OWNERS_CONFIRM, Owner, printed_commands
from harness.release import Release
from harness.tempo_release import Tempo
from support.sequences.hidden_losses import CHANGES, Install

RELEASE = "pier-tempo"  # A release with this name is checked as a whole.
# A workload has no record of its last change, so moving a mount back is a loss like any other.
NEEDS_CONFIRMATION_TO_GO_BACK = {"a deeper mount"}


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    with Release(cluster, folder / unique("hidden"), *OWNERS_CONFIRM, replicas=1) as release:
        yield release


def succeeds(done):
    assert done.returncode == 0, done.stderr


def deploy(tempo, install):
    return tempo.deploy_objects(json.loads(json.dumps(install.objects()).replace("pier", RELEASE)))


def confirm(tempo, refusal, folder):
    owner = Owner(tempo.cluster, tempo.namespace, folder)
    for command in printed_commands(refusal):
        succeeds(owner.run(command))


# MinIO's turn falls to Helm 4. No controller finishes deleting its claim here, and Helm 3 cannot roll back over a claim that remains.
@pytest.mark.parametrize(("name", "helm"), [(name, ("helm4", "helm")[index % 2]) for index, name in enumerate(CHANGES)])
def test_only_the_harmful_change_is_refused(cluster, webhook, tmp_path, name, helm):
    change, tempo = CHANGES[name], Tempo(cluster, tmp_path, release=RELEASE)
    tempo.program = helm
    succeeds(deploy(tempo, change.before))
    succeeds(deploy(tempo, change.harmless))
    succeeds(tempo.helm("rollback", tempo.release, "1"))

    refused = deploy(tempo, change.harmful)
    assert refused.returncode != 0 and change.code in refused.stderr and change.advice in refused.stderr
    claims = cluster.kubectl("get", "pvc", "--namespace", tempo.namespace, "--output", "jsonpath={.items[*].metadata}").stdout
    assert (f"{RELEASE}-minio" in claims) == change.before.has_minio and "deletionTimestamp" not in claims
    succeeds(tempo.helm("rollback", tempo.release, "1"))

    if change.corrected is None:
        confirm(tempo, refused.stderr, tmp_path)
    succeeds(deploy(tempo, change.corrected or change.harmful))
    assert (tempo.helm("rollback", tempo.release, "1").returncode != 0) == (name in NEEDS_CONFIRMATION_TO_GO_BACK)


def test_a_long_retention_without_a_volume_is_installed_with_a_warning(cluster, webhook, tmp_path):
    installed = Tempo(cluster, tmp_path).deploy_objects(Install(path="/var/tempo/blocks").objects())
    assert installed.returncode == 0 and installed.stderr.count("lost with the pod") == 1
