#!/usr/bin/env python3
"""Plants losses, outages and harmless edits in values, and records in planted_changes.json how `check --base` ends for what Helm renders.

    tests/functional/planted_changes.py CLONE

CLONE is a clone of the charts' repository. Record again after a release of a chart has been recorded.
"""

import json
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "scripts"))

from chart_data import OUTPUT, helm_template, numbers, read_records
from generated_values import S3, with_key
from program import run
from record_charts import unpacked
from repositories import flux, write

RECORDED = Path(__file__).with_name("planted_changes.json")
FIRST = {"tempo": "2.3.0", "tempo-distributed": "3.4.0"}
SCHEDULER = "backendScheduler.config.provider.compaction.compaction.block_retention"
LIMITS = {"ingestion": {"rate_limit_bytes": 1000, "burst_size_bytes": 2000, "max_traces_per_user": 10},
          "global": {"max_bytes_per_trace": 1000}}
SHARED = {"storage.trace": S3, "multitenancyEnabled": True,
          "per_tenant_overrides.shop": LIMITS | {"compaction": {"block_retention": "900h"}}}
SHARED_CHANGES = {
    "another bucket": {"storage.trace.s3.bucket": "other"},
    "a prefix": {"storage.trace.s3.prefix": "new"},
    "no multitenancy": {"multitenancyEnabled": False},
    "a tenant's shorter retention": {"per_tenant_overrides.shop.compaction.block_retention": "90h"},
    "a misspelt limit": {"per_tenant_overrides.shop.ingestion.rate_limit_byte": 1},
}
GOOD = {
    "tempo": {f"tempo.{key}": value for key, value in (SHARED | {"retention": "600h"}).items()},
    "tempo-distributed": SHARED | {SCHEDULER: "600h", "traces.otlp.grpc.enabled": True, "ingest.kafka.address": "kafka:9092"},
}
# None leaves a key out.
CHANGES = {
    "tempo": {name: {f"tempo.{key}": value for key, value in edits.items()} for name, edits in (SHARED_CHANGES | {
        "a longer retention": {"retention": "700h"},
        "a shorter retention": {"retention": "60h"},
        "no retention": {"retention": None},
        "the scheduler's shorter retention": {"backendScheduler.provider.compaction.compaction.block_retention": "60h"},
        "the worker's shorter retention": {"backendWorker.compaction.block_retention": "60h"},
        "a moved HTTP port": {"server.http_listen_port": 3300},
        "a removed flag": {"extraArgs": {"no-such-flag": "1"}},
    }).items()},
    "tempo-distributed": SHARED_CHANGES | {
        "a longer retention": {SCHEDULER: "700h"},
        "a shorter retention": {SCHEDULER: "60h"},
        "the compactor's retention": {SCHEDULER: None, "compactor.config.compaction.block_retention": "600h"},
        "the worker's shorter retention": {"backendWorker.config.compaction.block_retention": "60h"},
        "no receiver": {"traces.otlp.grpc.enabled": None},
        "no Kafka": {"ingest.kafka.address": None},
        "MinIO": {"minio.enabled": True},
        "a moved HTTP port": {"server.httpListenPort": 3300},
        "a removed flag": {"distributor.extraArgs": ["-ingester.max-block-duration=5m"]},
        "too few block-builders": {"blockBuilder.replicas": 1},
        "an old block format": {"storage.trace.block.version": "vParquet3"},
        "Kafka's credentials": {"ingest.kafka.sasl": {"mechanism": "SCRAM-SHA-512", "existingSecret": "kafka"}},
    },
}


def values_with(chart, edits):
    values = {}
    for key, value in (GOOD[chart] | edits).items():
        values = values if value is None else with_key(values, key, value)
    return values


def exit_code(folder, before, after):
    write(folder, {"base/tempo.yaml": before, "head/tempo.yaml": after})
    return run("check", ".", "--base", "../base", cwd=folder / "head").returncode


def exit_code_for_values(folder, chart, version, change):
    return exit_code(folder, *(flux(version, "release", "default", chart, values=values_with(chart, edits))
                               for edits in ({}, CHANGES[chart][change])))


def releases_of(chart):
    return [version for version in read_records((OUTPUT / f"{chart}.yaml").read_text()) if numbers(version) >= numbers(FIRST[chart])]


def record(clone, folder):
    """Lists for each change the releases with which it passes. One that Helm cannot render fails."""
    passing = {chart: {change: [] for change in CHANGES[chart]} for chart in CHANGES}
    for chart, changes in CHANGES.items():
        for version in releases_of(chart):
            directory = unpacked(clone, chart, version, folder).directory
            before = helm_template(directory, values_with(chart, {}))
            for change, edits in changes.items():
                try:
                    after = helm_template(directory, values_with(chart, edits))
                except ValueError:
                    continue
                if exit_code(folder, before, after) == 0:
                    passing[chart][change].append(version)
    lines = {chart: {change: " ".join(versions) for change, versions in changes.items()} for chart, changes in passing.items()}
    RECORDED.write_text(json.dumps(lines, indent=1) + "\n")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        record(Path(sys.argv[1]), Path(temporary))
