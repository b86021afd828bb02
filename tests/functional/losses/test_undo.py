"""The way back: which updates count as an undo, and that nobody but the webhook writes the record."""

from dataclasses import replace

import pytest
from guarded_cluster import RECORD, GuardedCluster, preflight_copy_of
from sequences.releases import START, Values, config_of, objects_of, runtime_of

RAISED = replace(START, retention=60)


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        assert all(guarded.write(one).is_allowed for one in objects_of(START))
        yield guarded


def annotations_of_config(cluster):
    return cluster.stored["pier-config"]["metadata"]["annotations"]


def test_an_undo_warns_and_is_not_counted_as_a_loss(cluster):
    cluster.write(config_of(RAISED))
    assert cluster.write(preflight_copy_of(config_of(START))).is_allowed
    undone = cluster.write(config_of(START))
    assert undone.is_allowed and "undoes the last change" in str(undone.warnings)
    assert cluster.server.metric("tempo_admission_losses_total") == 0


@pytest.mark.parametrize(("minutes", "is_allowed"), [(58, True), (62, False), (-10, False)])
def test_it_is_open_for_an_hour(cluster, minutes, is_allowed):
    cluster.write(config_of(RAISED))
    seconds, rest = annotations_of_config(cluster)[RECORD].split(".", 1)
    annotations_of_config(cluster)[RECORD] = f"{int(seconds) - minutes * 60}.{rest}"
    assert cluster.write(config_of(START)).is_allowed == is_allowed


def test_only_the_very_files_of_before_are_an_undo(cluster):
    cluster.write(config_of(RAISED))
    assert not cluster.write(config_of(replace(START, retention=31))).is_allowed
    cluster.write(config_of(replace(START, retention=61)))
    assert not cluster.write(config_of(START)).is_allowed


def test_an_undo_cannot_be_undone(cluster):
    moved = config_of(replace(START, bucket="other"))
    cluster.confirm(cluster.write(moved).confirmations)
    assert cluster.write(moved).is_allowed
    cluster.confirm([])
    assert cluster.write(config_of(START)).is_allowed
    assert not cluster.write(moved).is_allowed


def test_it_waives_no_error(cluster):
    broken = cluster.stored["pier-config"] = config_of(replace(START, typo="config"))
    assert cluster.write(config_of(RAISED)).is_allowed
    assert "config/unknown-field" in cluster.write(broken).refusal


def test_it_does_not_take_away_what_a_tenant_has_come_to_rely_on(cluster):
    assert cluster.write(config_of(Values(retention=90))).is_allowed
    assert cluster.write(runtime_of(Values())).is_allowed
    assert not cluster.write(config_of(START)).is_allowed


def test_a_record_from_the_writer_opens_nothing(cluster):
    cluster.write(config_of(RAISED))
    forged = config_of(RAISED)
    forged["metadata"]["annotations"] = {RECORD: annotations_of_config(cluster).pop(RECORD)}
    assert "configmap/bad-record" in cluster.write(forged, phases=["validate"]).refusal
    assert cluster.write(forged).is_allowed
    assert not cluster.write(config_of(START)).is_allowed
