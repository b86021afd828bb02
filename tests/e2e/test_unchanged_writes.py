"""While the enforcing webhook is down, a write that changes nothing passes, and every write that a rule could refuse is blocked."""

import json

import pytest
from harness.objects import unique
from harness.release import GUARDED, Release
from harness.tempo_release import Tempo
from support.objects import in_namespace, modified, named, with_metadata
from support.sequences.hidden_losses import Install, entry

RECORD, BLOCKED = "tempo-admission.io/last-change", "failed calling webhook"
RULE = {"name": "overrides", "deleteProtection": True, "allowedChangers": [{"group": "system:masters"}]}
OWNER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": "0f0e0d0c-0b0a-4908-8706-050403020100"}
HELD = with_metadata(finalizers=["example.com/backup"], ownerReferences=[OWNER])
INSTALL = Install(tenants={"mail": entry("1080h")})
OBJECTS = {"overrides": INSTALL.runtime(), "config": INSTALL.config(), "secret": Install(is_in_secret=True).config()}


@pytest.fixture(scope="module")
def stored(cluster, folder, tmp_path_factory):
    """Yields the manifests of objects that were written while the webhook ran. It is then cut off."""
    with Release(cluster, folder / unique("unchanged"), *GUARDED, "--set-json", f"policy.tenants={json.dumps([RULE])}", replicas=1) as hook:
        here = in_namespace(cluster.create_namespace("unchanged"))
        manifests = {name: modified(one, here, HELD) for name, one in OBJECTS.items()}
        padding = {f"key-{number}": "x" * 900 for number in range(1000)}
        manifests["large"] = modified(INSTALL.config(), here, named("large"), lambda one: one["data"].update(padding))
        for one in (modified(Install(tenants={"mail": entry("1000h")}).runtime(), here, HELD), *manifests.values()):
            assert cluster.api.apply(one).ok
        tempos = [Tempo(cluster, tmp_path_factory.mktemp("chart")) for _ in range(2)]
        for tempo, program in zip(tempos, ("helm", "helm4"), strict=True):
            tempo.program = program
            assert tempo.deploy_objects(INSTALL.objects()).returncode == 0
        hook.route_to()
        yield manifests | {"releases": tempos}
        hook.route()


def address_of(one):
    return one["kind"], one["metadata"]["namespace"], one["metadata"]["name"]


@pytest.mark.parametrize("name", OBJECTS)
def test_an_unchanged_apply_and_the_end_of_a_deletion_pass(cluster, stored, name):
    assert cluster.api.apply(stored[name], dry_run=True).ok and cluster.api.apply(stored[name]).ok
    for field in ("finalizers", "ownerReferences"):
        assert cluster.api.merge(*address_of(stored[name]), {"metadata": {field: None}}, dry_run=True).ok


def test_an_unchanged_upgrade_passes_with_helm_3_and_4(stored):
    for tempo in stored["releases"]:
        done = tempo.deploy_objects(INSTALL.objects())
        assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("name", OBJECTS)
@pytest.mark.parametrize("patch", [
    {"data": {"more": "YQ=="}}, {"data": None}, {"immutable": True}, {"metadata": {"labels": None}},
    {"metadata": {"annotations": {RECORD: "forged"}}}, {"metadata": {"ownerReferences": [OWNER | {"name": "gone"}]}}])
def test_every_other_update_is_blocked(cluster, stored, name, patch):
    assert BLOCKED in cluster.api.merge(*address_of(stored[name]), patch).message


def test_the_protections_of_the_tenants_hold(cluster, stored):
    address = address_of(stored["overrides"])
    assert cluster.api.get(*address).annotations[RECORD]
    assert BLOCKED in cluster.api.merge(*address, {"metadata": {"annotations": {RECORD: None}}}).message
    assert BLOCKED in cluster.api.merge(*address, {"binaryData": {"overrides.yaml.gz": "YQ=="}}).message
    assert BLOCKED in cluster.api.delete(*address).message
    assert BLOCKED in cluster.api.create(modified(stored["overrides"], named("copy"))).message


def test_the_condition_stays_within_the_cost_limit_for_a_large_object(cluster, stored):
    assert cluster.api.apply(stored["large"], dry_run=True).ok
    assert BLOCKED in cluster.api.merge(*address_of(stored["large"]), {"data": {"last": "x"}}).message
