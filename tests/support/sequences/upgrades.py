"""Variants of the small release that only a check of the whole release can tell apart."""

import copy
import json
from dataclasses import replace

from support.sequences.releases import START, objects_of, runtime_of, workload_of

LATEST = replace(START, major=3, is_latest=True)
VARIABLE = {"querier": {"max_concurrent_queries": "${PARALLEL}"}}
EXPANDING = ("-config.expand-env=true",)
KAFKA = {"ingest": {"kafka": {"address": "broker:9092", "topic": "spans"}}, "block_builder": {"partitions_per_instance": 1},
         "memberlist": {"join_members": ["dns+pier-ring:7946"]}}
LEGACY = {"overrides": {"per_tenant_override_config": "/runtime-config/overrides.yaml", "enable_legacy_overrides": True}}


def listening_on(port):
    return {"server": {"http_listen_port": port}}


def with_config_in_secret(objects):
    """Moves tempo.yaml to a Secret, as `configStorageType: Secret` does."""
    runtime, config, *workloads = copy.deepcopy(objects)
    for workload in workloads:
        workload["spec"]["template"]["spec"]["volumes"][0] = {"name": "conf", "secret": {"secretName": config["metadata"]["name"]}}
    config["stringData"] = config.pop("data")
    return [runtime, config | {"kind": "Secret"}, *workloads]


def renamed(objects, old="pier-", new="dock-"):
    """Does what `fullnameOverride` does."""
    return json.loads(json.dumps(objects).replace(f'"{old}', f'"{new}'))


def with_flat_tenants(values):
    runtime = runtime_of(values) | {"data": {"overrides.yaml": "overrides:\n  billing:\n    ingestion_rate_limit_bytes: 6100000\n"
                                                               "    ingestion_burst_size_bytes: 6100000\n    block_retention: 2160h\n"}}
    return [runtime, *objects_of(values)[1:]]


def stateful_set(target, replicas, values, zone=""):
    one = workload_of(target, [], values) | {"kind": "StatefulSet"}
    one["metadata"]["name"] += zone
    one["spec"] |= {} if replicas is None else {"replicas": replicas}
    return one


def with_kafka_readers(zones, builders, values=LATEST, **block_builder):
    """`zones` has the replicas of each live-store StatefulSet. A count of None is left out of the manifest."""
    values = replace(values, settings=KAFKA | {"block_builder": KAFKA["block_builder"] | block_builder})
    stores = [stateful_set("live-store", count, values, f"-{number}") for number, count in enumerate(zones)]
    return [*objects_of(values), *stores, stateful_set("block-builder", builders, values)]
