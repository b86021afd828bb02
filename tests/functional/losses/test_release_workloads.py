"""A Helm release is refused if one of its workloads would not start, would fail its probes, or would leave spans unstored."""

from dataclasses import replace

import pytest
from announced_releases import OWNERS, announce, confirmations_for, install, last_decision, with_metadata
from announced_releases import cluster as cluster
from announced_releases import start as start
from guarded_cluster import RECOMMENDED, Written, edited
from support.sequences.releases import START, objects_of
from support.sequences.upgrades import EXPANDING, LATEST, VARIABLE, listening_on, with_config_in_secret, with_kafka_readers

PROBED = replace(LATEST, probed_port=3200)
STORAGES = pytest.mark.parametrize("stored_as", [list, with_config_in_secret], ids=["ConfigMap", "Secret"])
# Each fault has its code, its values, and the values of its harmless twin.
FAULTS = {
    "a variable that is not expanded": ("would-not-start", {"settings": VARIABLE}, {"settings": VARIABLE, "arguments": EXPANDING}),
    "an unknown flag": ("would-not-start", {"arguments": ("-log.leveel=warn",)}, {"arguments": ("-log.level=warn",)}),
    "a moved port": ("closed-port", {"settings": listening_on(8080)}, {"settings": listening_on(8080), "probed_port": 8080}),
}


def scaled_to_zero(objects):
    return [one | {"spec": one["spec"] | {"replicas": 0}} if "spec" in one else one for one in objects]


@STORAGES
@pytest.mark.parametrize("status", ["pending-install", "pending-upgrade"])
@pytest.mark.parametrize(("code", "fault", "twin"), FAULTS.values(), ids=FAULTS)
def test_a_workload_that_would_fail_refuses_the_release(cluster, stored_as, status, code, fault, twin):
    install(cluster, stored_as(objects_of(PROBED)) if status == "pending-upgrade" else [])
    broken = stored_as(objects_of(replace(PROBED, **fault)))
    refusal = announce(cluster, broken, status=status).refusal
    assert f"{code}]" in refusal and "PARALLEL" not in refusal and "8080" not in refusal
    assert ("scale the workload to 0" in refusal) == (status == "pending-upgrade" and code == "would-not-start")
    assert announce(cluster, scaled_to_zero(broken), status=status).is_allowed
    harmless = announce(cluster, stored_as(objects_of(replace(PROBED, **twin))), status=status)
    assert harmless.is_allowed and harmless.warnings == []


def test_an_older_image_is_checked_with_a_field_of_the_newer_chart(cluster):
    install(cluster, objects_of(START))
    pinned = [edited(one, "tempo:3.1.2", "tempo:2.6.1") if "spec" in one else one for one in objects_of(LATEST)]
    assert "would not start" in announce(cluster, pinned).refusal


@STORAGES
def test_only_an_edit_of_the_tenants_passes_beside_an_old_fault(cluster, stored_as):
    broken = replace(LATEST, typo="flags")
    install(cluster, stored_as(objects_of(broken)))
    throttled = replace(broken, tenants={"billing": 91})
    assert announce(cluster, stored_as(objects_of(throttled))).is_allowed
    assert "unknown flag" in announce(cluster, stored_as(objects_of(broken))).refusal
    assert "unknown flag" in announce(cluster, stored_as(objects_of(replace(throttled, is_latest=False)))).refusal


def test_an_edit_of_both_files_must_repair_an_old_fault(cluster):
    install(cluster, objects_of(replace(LATEST, settings=VARIABLE)))
    edit = replace(LATEST, settings=VARIABLE, tenants={"billing": 91})
    assert announce(cluster, objects_of(edit)).is_allowed
    assert "would not start" in announce(cluster, objects_of(replace(edit, retention=31))).refusal
    assert announce(cluster, objects_of(replace(edit, retention=31, arguments=EXPANDING))).is_allowed


@pytest.mark.parametrize("fault", [{"typo": "config"}, {"settings": VARIABLE}, {"settings": listening_on(8080)}], ids=str)
def test_a_fault_in_a_secret_never_counts_as_old(cluster, fault):
    install(cluster, with_config_in_secret(objects_of(PROBED)))
    refusal = announce(cluster, with_config_in_secret(objects_of(replace(PROBED, tenants={"billing": 91}, **fault)))).refusal
    assert "Secret tempo/pier-config" in refusal or "Secret 'pier-config'" in refusal


def test_a_probe_that_fails_with_the_stored_file_too_is_tolerated_on_another_line(cluster):
    moved = replace(PROBED, settings=listening_on(8080))
    install(cluster, objects_of(moved))
    assert announce(cluster, objects_of(replace(moved, defaults=45))).is_allowed


def test_a_suppression_lets_a_probe_pass_that_something_else_answers(start):
    cluster = start(stored=PROBED, suppressions=[{"code": "config/closed-port", "reason": "a proxy answers"}])
    assert announce(cluster, objects_of(replace(PROBED, settings=listening_on(8080)))).is_allowed


def test_a_planned_secret_may_lack_a_file_that_a_controller_adds(cluster):
    runtime, secret, *workloads = with_config_in_secret(objects_of(LATEST))
    install(cluster, [runtime])
    assert announce(cluster, [runtime, secret | {"stringData": {}}, *workloads]).is_allowed


def test_a_release_without_files_is_checked_with_the_stored_ones(cluster):
    install(cluster, objects_of(replace(LATEST, settings=VARIABLE)))
    assert announce(cluster, objects_of(replace(LATEST, arguments=EXPANDING))[2:]).is_allowed
    assert last_decision(cluster)["outcome"] == "allowed"
    assert "would not start" in announce(cluster, objects_of(LATEST)[2:]).refusal


@STORAGES
@pytest.mark.parametrize(("zones", "builders", "settings", "is_refused"), [
    ([5], 4, {}, True), ([2, 5, 2], 4, {}, True), ([1], 0, {}, True), ([5], 2, {"partitions_per_instance": 2}, True),
    ([4, 4, 4], 4, {}, False), ([2], 4, {}, False), ([5], 3, {"partitions_per_instance": 2}, False), ([0], 0, {}, False),
    ([5], 4, {"partitions_per_instance": 2}, False), ([5], None, {}, False), ([None], 0, {}, False),
    ([5], 1, {"partitions_per_instance": 0, "assigned_partitions": {"pier-block-builder-0": [0, 1, 2, 3, 4]}}, False)], ids=str)
def test_too_few_block_builders_are_a_loss(cluster, stored_as, zones, builders, settings, is_refused):
    install(cluster, stored_as(with_kafka_readers([2], 2)))
    answer = announce(cluster, stored_as(with_kafka_readers(zones, builders, **settings)))
    assert ("never be stored" in answer.refusal) == is_refused != answer.is_allowed


def test_absent_block_builders_and_single_writes_are_not_counted(cluster):
    install(cluster, with_kafka_readers([2], 2))
    objects = with_kafka_readers([7], 2)
    assert announce(cluster, objects[:-1]).is_allowed
    assert all(cluster.write(one).is_allowed for one in objects)


def test_an_edit_of_the_tenants_passes_beside_too_few_block_builders(cluster):
    install(cluster, with_kafka_readers([7], 2))
    assert announce(cluster, with_kafka_readers([7], 2, replace(LATEST, tenants={"billing": 91}))).is_allowed
    assert "never be stored" in announce(cluster, with_kafka_readers([7], 2)).refusal


def test_a_confirmation_covers_only_these_numbers(start):
    cluster = start(OWNERS)
    install(cluster, with_kafka_readers([2], 2))
    cluster.store(confirmations_for(announce(cluster, with_kafka_readers([7], 2, partitions_per_instance=3)).refusal))
    assert announce(cluster, with_kafka_readers([7], 2, partitions_per_instance=3)).is_allowed
    for zones, builders, each in (([8], 2, 3), ([7], 1, 3), ([7], 2, 2)):
        assert "never be stored" in announce(cluster, with_kafka_readers(zones, builders, partitions_per_instance=each)).refusal


def test_block_builders_are_not_counted_if_losses_only_warn(start):
    cluster = start(RECOMMENDED + "lossMode: warn\n")
    install(cluster, with_kafka_readers([2], 2))
    assert announce(cluster, with_kafka_readers([7], 2)).is_allowed


def test_thousands_of_tenants_leave_enough_work_for_the_last_workload(cluster):
    runtime, config, _, frontend = objects_of(LATEST)
    entry = "    ingestion:\n      rate_limit_bytes: 5000000\n      burst_size_bytes: 5000000\n"
    runtime["data"]["overrides.yaml"] = "overrides:\n" + "".join(f"  team-{number}:\n{entry}" for number in range(9000))
    objects = [runtime, config, *(with_metadata(frontend, name=f"pier-frontend-{number}") for number in range(12))]
    install(cluster, [])
    assert announce(cluster, objects, status="pending-install") == Written(True, "", [])
    objects[-1] = edited(objects[-1], "tempo:3.1.2", "tempo:2.6.1")
    assert "pier-frontend-11" in announce(cluster, objects, status="pending-install").refusal
