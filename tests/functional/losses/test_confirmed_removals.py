"""The confirmation of a tenant's removal covers that loss, whatever other tenants do, and no larger one."""

import pytest
from guarded_cluster import GuardedCluster, preflight_copy_of
from support.sequences.releases import Values, config_of, runtime_of


def runtime(tenants):
    return runtime_of(Values(tenants=tenants))


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as started:
        started.store(config_of(Values()), runtime({"mail": 90, "web": 40}))
        yield started


@pytest.mark.parametrize(("stored", "written", "passes"), [
    ({"mail": 90, "web": 50, "new": None}, {"web": 60, "new": None}, True),
    ({"mail": 365, "web": 40}, {"web": 40}, False),
    ({"mail": 90, "web": 90}, {}, False),
    ({"mail": 90, "web": 40}, {"mail": None, "web": 40}, False),
    ({"mail": 90, "web": 40, "*": 2}, {"web": 40, "*": 2}, False),
    ({"mail": 90, "web": 40, "*": None}, {"web": 40, "*": None}, False)])
def test_it_covers_the_old_entry_and_the_wildcard(cluster, stored, written, passes):
    cluster.confirm(cluster.write(runtime({"web": 40})).confirmations)
    cluster.store(runtime(stored))
    assert cluster.write(preflight_copy_of(runtime(written))).is_allowed == passes
    assert cluster.write(runtime(written)).is_allowed == passes


def test_it_reveals_nothing_of_the_neighbour(cluster):
    first = cluster.write(runtime({"web": 40})).confirmations
    cluster.store(config_of(Values(retention=7)))
    assert first and cluster.write(runtime({"web": 40})).confirmations == first


def test_a_digest_of_the_whole_write_confirms_it_too(cluster):
    entry, = cluster.write(preflight_copy_of(runtime({"web": 40}))).confirmations
    assert entry["newValue"].startswith("write-")
    cluster.confirm([entry | {"tenants": ["mail"]}])
    assert cluster.write(runtime({"web": 40})).is_allowed


def test_the_confirmation_of_a_copy_covers_only_the_stored_version(cluster):
    refused = cluster.write(preflight_copy_of(runtime({"web": 40})))
    assert "removes entries" in refused.refusal and "tenants --cluster" in refused.refusal and "mail" not in refused.refusal
    cluster.confirm(refused.confirmations)
    assert cluster.write(preflight_copy_of(runtime({"web": 40}))).is_allowed and cluster.write(runtime({"web": 40})).is_allowed
    cluster.store(runtime({"web": 40, "chat": 90, "shop": 90}))
    assert not cluster.write(preflight_copy_of(runtime({"web": 40}))).is_allowed
    assert not cluster.write(runtime({"web": 40})).is_allowed


def test_the_confirmation_of_a_copy_cannot_be_reproduced_from_a_guess_at_the_stored_files(cluster):
    def confirmations(uid):
        stored = runtime({"mail": 90, "web": 40})
        cluster.store(stored | {"metadata": stored["metadata"] | {"uid": uid}})
        return cluster.write(preflight_copy_of(runtime({"web": 40}))).confirmations

    assert confirmations("one") == confirmations("one") != confirmations("another")


def test_the_refusal_of_a_copy_says_that_it_removes_the_wildcard(cluster):
    cluster.store(runtime({"*": 90, "web": 40}))
    refused = cluster.write(preflight_copy_of(runtime({"web": 40})))
    assert "removes the entry '*'" in refused.refusal and "90d" not in refused.refusal
    cluster.confirm(refused.confirmations)
    assert cluster.write(runtime({"web": 40})).is_allowed
