"""A guarded cluster with `ownersConfirm`, parts of its ConfigMaps, and the codes of its warnings."""

import re

import pytest
from guarded_cluster import GuardedCluster
from support.objects import with_labels

GCS = "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n"
RATE = {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}
VERSION = with_labels({"app.kubernetes.io/version": "2.10.8"})


@pytest.fixture
def owned(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, "extends: recommended\nownersConfirm: true\n") as guarded:
        yield guarded


def codes_in(*answers):
    return [code for written in answers for warning in written.warnings for code in re.findall(r"\[(\w+/[\w-]+)\]$", warning)]
