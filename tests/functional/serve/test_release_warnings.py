"""An upgrade hears what a first install hears, and each cause has one line in a release."""

import hashlib
import re
from datetime import UTC, datetime

import pytest
from guarded_cluster import GuardedCluster
from support.objects import config_map, named, tempo_version, with_args, with_labels, with_metadata, workload

BASE = """memberlist: {join_members: [gossip]}
querier: {frontend_worker: {frontend_address: 'frontend:9095'}}
storage: {trace: {backend: s3, s3: {bucket: spans, endpoint: 'store:9000'}}}
"""
GOOD = BASE + "distributor: {receivers: {otlp: {protocols: {grpc: {endpoint: '0.0.0.0:4317'}}}}}\n"
VARIABLES = GOOD.replace("bucket: spans", "bucket: spans,\n  access_key: '${KEY}',\n  secret_key: '${SECRET}'")
EXPAND = "-config.expand-env=true"


def component(target, config, *flags):
    pods = workload(named(target), tempo_version("2.10.8"), with_args(f"-target={target}", *flags))
    pods["spec"]["template"]["metadata"]["annotations"] = {"checksum/config": hashlib.sha256(config.encode()).hexdigest()}
    return pods


def release(config, *flags):
    return [config_map({"tempo.yaml": config}, with_labels({"app.kubernetes.io/version": "2.10.8"})),
            *(component(target, config, *flags) for target in ("compactor", "distributor", "querier"))]


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


def codes(cluster, objects):
    return [re.search(r"\[(\S+)]$", warning)[1] for written in objects for warning in cluster.write(written).warnings]


@pytest.mark.parametrize(("config", "code"), [(BASE, "config/unreachable-receiver"), (VARIABLES, "config/unexpanded-env")])
def test_a_mistake_in_a_new_file_gets_one_line(cluster, config, code):
    assert codes(cluster, release(GOOD)) == []
    assert codes(cluster, release(config)) == [code]
    assert codes(cluster, release(config, "-log.level=warn")) == []


def test_a_first_install_says_a_missing_flag_once(cluster):
    config, *workloads = release(VARIABLES)
    with_metadata(creationTimestamp=f"{datetime.now(UTC):%FT%TZ}")(config)
    assert codes(cluster, [config, *workloads]) == ["config/unexpanded-env"]


def test_a_new_component_speaks_of_its_own_flags(cluster):
    assert codes(cluster, release(VARIABLES, EXPAND)) == []
    (warning,) = cluster.write(component("query-frontend", VARIABLES)).warnings
    assert EXPAND in warning


def test_a_corrected_first_install_hears_its_other_mistake(cluster):
    codes(cluster, release(BASE + "servr: {}\n"))
    assert codes(cluster, release(BASE)) == ["config/unreachable-receiver"]


@pytest.mark.parametrize("standing", ["server:\n  log_source_ips_enabled: ${IPS:-false}\n", "ingester: {max_block_duration: 30}\n"])
def test_a_lesser_finding_is_not_repeated(cluster, standing):
    assert len(codes(cluster, release(GOOD + standing, EXPAND))) == 1
    assert codes(cluster, release("stream_over_http_enabled: true\n" + GOOD + standing, EXPAND)) == []
