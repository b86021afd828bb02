"""The webhook warns when an update would replace Tempo's pods with ones that cannot start."""

import pytest
from components import OTLP, component, config, warnings_of
from components import cluster as cluster
from outage_examples import UNWRITABLE, volume
from rollouts import review_of
from support.objects import with_container

READY = {"status": {"replicas": 1, "readyReplicas": 1}}
FLAG_AS_COMMAND = "manifest/flag-as-command"


def with_wal_in(directory):
    return config(OTLP | {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}, "wal": {"path": directory}}}})


def with_checksum(value):
    return lambda workload: workload["spec"]["template"]["metadata"].update(annotations={"checksum/config": value})


RESTART = with_container(env=[{"name": "RESTART", "value": "now"}])


@pytest.mark.parametrize("update", [with_checksum("b"), RESTART], ids=["a new checksum", "a restart"])
def test_a_directory_that_tempo_cannot_create_is_reported_when_the_pods_roll(cluster, update):
    stored = component("all", with_checksum("a")) | READY
    assert not warnings_of(cluster, UNWRITABLE, with_wal_in("/var/tempo/wal"), stored, with_wal_in("/private/wal"))
    warning, = warnings_of(cluster, UNWRITABLE, component("all", with_checksum("a"), update))
    assert "new pods fail" in warning and "/private" not in warning


def test_ready_pods_that_started_with_the_directory_end_the_warning(cluster):
    assert warnings_of(cluster, UNWRITABLE, with_wal_in("/private/wal"), component("all") | READY)
    assert not warnings_of(cluster, UNWRITABLE, component("all", RESTART))


def test_the_uncertain_warning_about_a_claim_is_not_repeated(cluster):
    claim = volume("/var/tempo", persistentVolumeClaim={"claimName": "traces"})
    assert warnings_of(cluster, UNWRITABLE, with_wal_in("/var/tempo/wal"), component("all", claim, with_checksum("a")))
    assert not warnings_of(cluster, UNWRITABLE, with_wal_in("/var/tempo/log"), component("all", claim, with_checksum("b")))


FLAGS_IN_COMMAND = with_container(command=["-config.file=/conf/tempo.yaml"], args=["-target=all"])


def test_a_flag_as_the_command_gets_one_warning_and_is_not_refused(cluster):
    assert not warnings_of(cluster, FLAG_AS_COMMAND, config(OTLP), component("all") | READY)
    warning, = warnings_of(cluster, FLAG_AS_COMMAND, component("all", FLAGS_IN_COMMAND))
    assert "to args" in warning


def test_that_warning_needs_no_right_to_read_config_maps(serve):
    response = serve().post("validate", review_of(component("all", FLAGS_IN_COMMAND), component("all"))).review
    assert response["allowed"] and FLAG_AS_COMMAND in str(response["warnings"])
