"""A Helm upgrade that gives tempo.yaml a new name or kind hides no loss."""

import re
from dataclasses import replace

import pytest
from announced_releases import OWNERS, announce, confirmations_for, install, last_decision, with_metadata
from announced_releases import start as start
from guarded_cluster import RECOMMENDED
from support.sequences.releases import START, objects_of
from support.sequences.upgrades import KAFKA, LATEST, renamed, with_config_in_secret

KEPT = replace(START, retention=37, bucket="teal-spans")
PASSWORD = {"ingest": {"kafka": KAFKA["ingest"]["kafka"] | {"sasl_username": "pier", "sasl_password": "fig-9034-lantern"}}}
UPGRADED = replace(KEPT, major=3, is_latest=True, settings=PASSWORD)


def in_secret(values):
    return with_config_in_secret(objects_of(values))


def in_other_secret(values):
    return renamed(in_secret(values), "pier-config", "credentials")


@pytest.fixture
def cluster(start):
    return start(OWNERS)


@pytest.mark.parametrize("moved", [in_secret, in_other_secret])
@pytest.mark.parametrize("loss", [{"retention": 11}, {"bucket": "ochre-spans"}, {"settings": {"multitenancy_enabled": False}}], ids=str)
def test_a_secret_is_compared_with_the_config_map_that_it_replaces(cluster, moved, loss):
    install(cluster, objects_of(KEPT))
    planned = moved(replace(UPGRADED, **loss))
    answer = announce(cluster, planned)
    assert "change/loses-traces" in answer.refusal
    shown = re.sub(r"write-\w+|loss-\w+|until=[\d-]+", "", str([answer, last_decision(cluster)["findings"]]))
    assert not re.findall(r"fig-9034|teal|ochre|37d|888h|11d|264h", shown)
    assert announce(cluster, moved(UPGRADED)).is_allowed
    cluster.store(confirmations_for(answer.refusal))
    assert announce(cluster, planned).is_allowed
    assert "change/loses-traces" in announce(cluster, moved(replace(UPGRADED, retention=10))).refusal


def test_the_config_map_of_another_release_is_not_compared(cluster):
    install(cluster, in_secret(KEPT))
    cluster.store(with_metadata(objects_of(replace(KEPT, retention=90))[1], annotations={"meta.helm.sh/release-name": "other"}))
    assert announce(cluster, in_secret(KEPT)).is_allowed


def test_the_refusal_advises_deleting_a_config_map_that_helm_has_kept(cluster):
    install(cluster, objects_of(KEPT))
    later = in_secret(replace(KEPT, retention=11))
    assert re.search(r"with ConfigMap 'pier-config'.*delete it", announce(cluster, later).refusal)
    del cluster.stored["pier-config"]
    assert announce(cluster, later).is_allowed


@pytest.mark.parametrize(("stored", "status"), [(objects_of(replace(START, tenants={})), "pending-upgrade"), ([], "pending-install")])
def test_a_new_secret_that_breaks_a_limit_refuses_the_release(start, stored, status):
    cluster = start(RECOMMENDED + "retention: [{max: 10d}]\n")
    install(cluster, stored)
    assert "in Secret tempo/pier-config" in announce(cluster, in_secret(replace(START, tenants={})), status=status).refusal


def as_chart(chart):
    return lambda values: renamed(objects_of(replace(values, chart=chart)), "pier-config", "pier" if chart == "tempo" else "pier-config")


# Each has the objects before and after the upgrade.
MOVES = {
    "out of a Secret": (in_secret, objects_of),
    "an overridden name": (objects_of, lambda values: renamed(objects_of(values))),
    "an overridden name beside a Secret": (in_secret, lambda values: renamed(in_secret(values))),
    "an overridden name and a Secret": (objects_of, lambda values: renamed(in_secret(values))),
    "to the distributed chart": (as_chart("tempo"), as_chart("tempo-distributed")),
    "to the single chart": (as_chart("tempo-distributed"), as_chart("tempo")),
    "a failed first install": (lambda _: [], objects_of),
    "a deleted ConfigMap": (lambda values: objects_of(values)[:1], objects_of),
}


@pytest.mark.parametrize(("before", "after"), MOVES.values(), ids=MOVES)
def test_a_file_that_cannot_be_compared_needs_one_confirmation(cluster, before, after):
    install(cluster, before(LATEST))
    assert announce(cluster, after(LATEST), status="pending-install").is_allowed
    refusal = announce(cluster, after(LATEST)).refusal
    assert "change/not-known" in refusal and "no install has succeeded" in refusal and "deleted ConfigMap" in refusal
    confirmations = confirmations_for(refusal)
    assert len(confirmations["data"]) == 1
    cluster.store(confirmations)
    assert announce(cluster, after(LATEST)).is_allowed
    assert announce(cluster, after(replace(LATEST, arguments=("-log.level=warn",)))).is_allowed
    for other_files in ({"retention": 29}, {"tenants": {"billing": 91}}):
        assert "cannot be compared" in announce(cluster, after(replace(LATEST, **other_files))).refusal


def test_only_its_own_entry_in_the_policy_confirms_a_new_name(start):
    cluster = start(suppressions=[{"code": "change/not-known", "newValue": "unknown", "reason": "a variable"}])
    planned = renamed(objects_of(START))
    refused = announce(cluster, planned)
    assert "cannot be compared" in refused.refusal
    cluster.confirm(refused.confirmations)
    assert announce(cluster, planned).is_allowed


@pytest.mark.parametrize("rules", ["lossMode: warn", "lossMode: off", "severity: {change/not-known: warning}"])
def test_a_policy_that_allows_possible_losses_asks_for_nothing(start, rules):
    assert announce(start(f"{RECOMMENDED}{rules}\n"), renamed(objects_of(START))).is_allowed
