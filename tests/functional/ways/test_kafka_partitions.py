"""`config/kafka-partitions` reports replicas that leave a partition unread."""

import pytest
import yaml
from components import STORAGE, component, found, warnings_of
from components import cluster as cluster
from repositories import helmfile, write
from support.objects import modified, tempo_version, with_spec
from support.program import run
from support.sequences.upgrades import with_kafka_readers

PARTITIONS = "config/kafka-partitions"


def scaled(stores, builders):
    kafka = {"ingest": {"kafka": {"address": "kafka:9092", "topic": "spans", "auto_create_topic_default_partitions": 12}}}
    pods = {"liveStore": {"replicas": stores}, "blockBuilder": {"replicas": builders}}
    return helmfile(version="3.3.0", values=[STORAGE | kafka | pods])


@pytest.mark.parametrize(("replicas", "warns"), [(2, True), (4, False), (6, False)])
def test_fewer_live_stores_need_a_step_first(cluster, tmp_path, replicas, warns):
    write(tmp_path / "base", {"helmfile.yaml": scaled(4, 4)})
    said = found(tmp_path / "head", PARTITIONS, scaled(replicas, replicas), flags=["--base", "../base"])
    for target in ("live-store", "query-frontend"):
        stored = component(target, tempo_version("3.0.3"), with_spec(replicas=4))
        cluster.store(stored)
        said += warnings_of(cluster, PARTITIONS, modified(stored, with_spec(replicas=replicas)))
    assert [f"check --explain {PARTITIONS}" in one for one in said] == [True, True] * warns
    steps = run("check", "--explain", PARTITIONS).stdout.decode()
    assert steps.index("delete_inactive_partition_after") < steps.index("/live-store/prepare-partition-downscale")


def test_the_hints_only_ever_add_block_builders(tmp_path):
    assert found(tmp_path, PARTITIONS, scaled(4, 2))[0].endswith("replicas to 4")
    assert "keep every block-builder" in found(tmp_path, PARTITIONS, scaled(2, 4))[0]


@pytest.mark.parametrize(("stores", "builders", "exit_code"), [(5, 4, 1), (2, 0, 1), (4, 4, 0), (2, 4, 0), (0, 0, 0)])
def test_check_fails_for_too_few_block_builders(tmp_path, stores, builders, exit_code):
    values = scaled(stores, builders)
    values["releases"][0]["values"].append({"traces": {"otlp": {"grpc": {"enabled": True}}}})
    write(tmp_path, {"values/helmfile.yaml": values, "rendered/all.yaml": yaml.safe_dump_all(with_kafka_readers([stores], builders))})
    assert [run("check", tmp_path / folder).returncode for folder in ("values", "rendered")] == [exit_code] * 2
