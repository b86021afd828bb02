"""The ConfigMaps of the release `pier`, and a guarded cluster that stores PIER, its tempo.yaml."""

import json

import pytest
from guarded_cluster import GuardedCluster
from support.sequences.releases import START, config_map, objects_of

RUNTIME, PIER, *_ = objects_of(START)
RATES = {"ingestion": {"rate_limit_bytes": 4000000, "burst_size_bytes": 4000000}}
CLOSED = {"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}}


@pytest.fixture
def pier(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        guarded.store(PIER)
        yield guarded


def runtime(**blocks):
    return config_map("pier-runtime", "overrides.yaml", {"overrides": json.loads(json.dumps(blocks))}, START)


def update(pier, old, new):
    pier.store(old)
    return pier.write(new)
