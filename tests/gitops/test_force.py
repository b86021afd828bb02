"""With `force: true`, Flux deletes an object whose update looks like a change of an immutable field. Ours never does."""

import json

import pytest
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, tenants, unique
from harness.release import Release


@pytest.fixture(scope="module")
def namespace(whole_cluster, folder):
    webhook = Release(whole_cluster, folder / unique("chart"), "--set", "mode=enforce")
    try:
        webhook.start()
        yield whole_cluster.create_namespace("force")
    finally:
        webhook.stop()


def uid(cluster, obj):
    return cluster.api.get("ConfigMap", obj["metadata"]["namespace"], obj["metadata"]["name"]).body["metadata"].get("uid")


def test_force_replaces_an_immutable_object(whole_cluster, namespace):
    frozen = {**tenants(namespace, GOOD_OVERRIDES), "immutable": True}
    whole_cluster.flux(json.dumps(frozen), "force")
    before = uid(whole_cluster, frozen)
    whole_cluster.flux(json.dumps({**frozen, "data": {"overrides.yaml": GOOD_OVERRIDES + "# changed\n"}}), "force")
    assert uid(whole_cluster, frozen) not in (before, None)


@pytest.mark.parametrize("text", [BAD_OVERRIDES, "overrides:\n  this is immutable:\n", "overrides:\n  a: {immutable field: 1}\n"],
                         ids=["a typo", "a tenant's name", "a field's name"])
def test_force_keeps_an_object_whose_update_is_refused(whole_cluster, namespace, text):
    good = tenants(namespace, GOOD_OVERRIDES)
    whole_cluster.flux(json.dumps(good), "force")
    before = uid(whole_cluster, good)
    with pytest.raises(AssertionError, match="denied the request"):
        whole_cluster.flux(json.dumps({**good, "data": {"overrides.yaml": text}}), "force")
    assert uid(whole_cluster, good) == before
