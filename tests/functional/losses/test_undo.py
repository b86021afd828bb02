"""The way back: which updates count as an undo, and that nobody but the webhook writes the record."""

from dataclasses import replace

import pytest
from fake_api_server import status
from guarded_cluster import RECORD, GuardedCluster, preflight_copy_of
from support.sequences.releases import START, Values, config_of, objects_of, runtime_of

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
    seconds, rest = annotations_of_config(cluster)[RECORD].split("-", 1)
    annotations_of_config(cluster)[RECORD] = f"{int(seconds) - minutes * 60}-{rest}"
    assert cluster.write(config_of(START)).is_allowed == is_allowed


def test_only_the_very_files_of_before_are_an_undo(cluster):
    cluster.write(config_of(RAISED))
    assert not cluster.write(config_of(replace(START, retention=31))).is_allowed
    cluster.write(config_of(replace(START, retention=61)))
    assert not cluster.write(config_of(START)).is_allowed


def test_a_webhook_that_reads_no_config_maps_lets_an_undo_pass_too(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, reads_config_maps=False) as cluster:
        cluster.store(*objects_of(START))
        assert cluster.write(config_of(RAISED)).is_allowed
        assert not cluster.write(config_of(replace(START, retention=31))).is_allowed
        assert "undoes the last change" in str(cluster.write(config_of(START)).warnings)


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


PARTS = ("time", "before", "after", "neighbour", "kind", "effect")
MORE_TENANTS = replace(START, tenants={"billing": 90, "shop": 90})


def record_in(one):
    return dict(zip(PARTS, one["metadata"]["annotations"][RECORD].split("."), strict=True))


def with_record(one, record):
    return one | {"metadata": one["metadata"] | {"annotations": {RECORD: ".".join(record.values())}}}


def misstate(**parts):
    return lambda one: one.update(with_record(one, record_in(one) | parts))


def record_for(cluster, one):
    """What the mutating phase would write. Anybody can compute it."""
    records = []
    cluster.write(one, dry_run=True, between=lambda patched: records.append(record_in(patched)))
    return records[0]


def test_the_neighbour_may_be_written_between_the_phases(cluster):
    assert cluster.write(config_of(RAISED), between=lambda _: cluster.write(runtime_of(MORE_TENANTS))).is_allowed
    assert "shop" in str(cluster.stored["pier-runtime"])


@pytest.mark.parametrize("phase", ["mutate", "validate"])
def test_either_phase_may_fail_to_read_the_neighbour(cluster, phase):
    def fail_next_read(_=None):
        cluster.api.faults["pier-runtime"] = [status(500)]

    if phase == "mutate":
        fail_next_read()
    assert cluster.write(config_of(RAISED), between=fail_next_read if phase == "validate" else None).is_allowed
    assert cluster.server.metric("tempo_admission_configmap_reads_total", result="failed") == 1


def test_a_later_webhook_that_changes_the_file_costs_only_the_undo(cluster):
    assert cluster.write(config_of(RAISED), between=lambda one: one.update(data=config_of(Values(retention=61))["data"])).is_allowed
    assert not cluster.write(config_of(START)).is_allowed


def test_an_exported_manifest_passes_without_the_mutating_phase(cluster):
    exported = record_for(cluster, config_of(RAISED)) | {"time": "1700000000"}
    assert cluster.write(with_record(config_of(Values(retention=45)), exported), phases=["validate"]).is_allowed
    del cluster.stored["pier-config"]
    assert cluster.write(with_record(config_of(RAISED), exported), phases=["validate"]).is_allowed
    assert not cluster.write(config_of(START)).is_allowed


@pytest.mark.parametrize("parts", [{"before": "0" * 32}, {"time": "4000000000"}, {"time": "1700000000"}, {"kind": "undo"}], ids=str)
def test_a_record_that_fits_the_files_and_misstates_the_write_is_refused(cluster, parts):
    assert "configmap/bad-record" in cluster.write(config_of(RAISED), between=misstate(**parts)).refusal


def test_a_record_that_is_planted_for_later_files_opens_nothing(cluster):
    planted = record_for(cluster, config_of(Values(retention=90))) | {"before": record_for(cluster, config_of(RAISED))["after"]}
    assert cluster.write(with_record(config_of(Values(retention=80)), planted), phases=["validate"]).is_allowed
    assert "configmap/bad-record" in cluster.write(config_of(Values(retention=90)), phases=["validate"]).refusal
    assert cluster.write(with_record(config_of(Values(retention=90)), {}), phases=["validate"]).is_allowed
    assert not cluster.write(config_of(RAISED)).is_allowed


def test_a_planted_digest_of_the_neighbour_opens_nothing(cluster):
    without_billing = record_for(cluster, runtime_of(Values()))["after"]
    assert cluster.write(config_of(Values(retention=90)), between=misstate(neighbour=without_billing)).is_allowed
    assert cluster.write(runtime_of(Values())).is_allowed
    assert not cluster.write(config_of(START)).is_allowed
