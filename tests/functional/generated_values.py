#!/usr/bin/env python3
"""Generates Helm values, and records the findings of what the real charts render of them in rendered_findings.jsonl.

    tests/functional/generated_values.py DIRECTORY [HELM]

DIRECTORY has each chart of CHARTS, unpacked as NAME-VERSION. Record again after a change to a rule about tempo.yaml.
"""

import copy
import json
import random
import subprocess
import sys
from pathlib import Path

import yaml
from program import check_json

RECORDED = Path(__file__).with_name("rendered_findings.jsonl")
CHARTS = [f"tempo@{version}" for version in ("1.10.3", "1.18.3", "1.24.4", "2.2.4", "3.2.2")] + [
    f"tempo-distributed@{version}" for version in ("1.18.0", "1.32.0", "1.61.3", "2.26.2", "3.0.6", "3.3.0", "4.7.0")]
VALUES_PER_CHART = 16

RECEIVER = {"traces": {"otlp": {"grpc": {"enabled": True}}}}  # tempo-distributed has none by default
S3 = {"backend": "s3", "s3": {"bucket": "spans", "endpoint": "objects.example.test"}}
LIMITS = {"ingestion": {"rate_limit_bytes": 1000, "burst_size_bytes": 2000}}
PROCESSORS = {"metrics_generator": {"processors": ["span-metrics"]}}
REMOTE_WRITE = [{"url": "http://metrics.example.test/api/v1/write"}]


def with_key(values, path, value):
    """A copy that has the value at the path; a mapping is merged into one that is there."""
    values = holder = copy.deepcopy(values)
    *levels, last = path.split(".")
    for level in levels:
        holder = holder.setdefault(level, {})
    holder[last] = holder[last] | value if isinstance(holder.get(last), dict) and isinstance(value, dict) else copy.deepcopy(value)
    return values


def version_of(chart):
    return tuple(map(int, chart.split("@")[1].split(".")))


def choices_for(chart):
    """Keys with the values that they may get. The keys of tenants are the right ones only for some versions."""
    is_single = chart.startswith("tempo@")
    top = "tempo." if is_single else ""
    is_new = version_of(chart) >= ((1, 19) if is_single else (1, 33))
    defaults, tenants = (top + key for key in (("overrides", "per_tenant_overrides") if is_new else ("global_overrides", "overrides")))
    choices = {
        top + "storage.trace": [S3, with_key(S3, "s3.secret_key", "made-up"), with_key(S3, "s3.secret_key", "${KEY}"),
                                {"backend": "gcs", "gcs": {"bucket_name": "spans"}}, {"backend": "s3", "s3": {"bucket": "spans"}}],
        top + "metricsGenerator.enabled": [True],
        top + "multitenancyEnabled": [True],
        defaults + ".defaults": [PROCESSORS, LIMITS, {"global": {"max_bytes_per_trace": 1000}}],
        defaults + ".user_configurable_overrides": [{"enabled": False}, {"enabled": False}, {"enabled": True}],
        tenants: [{}, {"a": LIMITS}, {"a": LIMITS | PROCESSORS}, {"a": LIMITS | {"forwarders": ["tee"]}}],
        top + "global_overrides" * is_new + "per_tenant_overrides" * (not is_new): [{}],
    }
    if is_single:
        return choices | {
            "tempo.retention": ["72h", "1m", 168, "14d"],
            "tempo.server.http_listen_port": [3100, 3200],
            "tempo.receivers.otlp.protocols.grpc.endpoint": ["localhost:4317", "0.0.0.0:4317"],
            "tempo.storage.trace.blocklist_poll": ["30m"],
            "tempo.extraArgs": [{"config.expand-env": "true"}],
        }
    return choices | {
        "metricsGenerator.config.storage.remote_write": [REMOTE_WRITE],
        "traces.otlp.grpc.enabled": [True],
        "traces.jaeger.thriftCompact.enabled": [True],
        "ingester.replicas": [1, 3],
        "compactor.config.compaction.block_retention": ["720h", "1m"],
        "backendScheduler.config.provider.compaction.compaction.block_retention": ["720h"],
        "queryFrontend.config.metrics.query_backend_after": ["15m", "1h"],
        "distributor.config.log_received_spans.enabled": [True],
        "configStorageType": ["ConfigMap", "ConfigMap", "Secret"],
        "tempo.structuredConfig.storage.trace.blocklist_poll": ["1m", "45m"],
    }


def generated():
    for chart in CHARTS:
        dice = random.Random(chart)
        for number in range(VALUES_PER_CHART):
            values = {"ingest": {"kafka": {"address": "kafka:9092"}}} if version_of(chart) >= (3,) else {}
            for key, options in choices_for(chart).items():
                if number > 0 and dice.random() < 0.35:
                    values = with_key(values, key, dice.choice(options))
            yield chart, values


def findings_in(report):
    return [finding for result in report["results"] for finding in result["findings"]]


def codes_in(report):
    """Those about Tempo's files. Values have no Services, and a render has no keys that the chart ignores."""
    return sorted({found["code"] for found in findings_in(report) if found["code"].startswith(("config", "overrides/", "env/"))})


def record(directory, helm="helm"):
    from values_hints import followed_values  # That module imports this one.
    with RECORDED.open("w") as file:
        for chart, values in [*generated(), *followed_values()]:
            render = subprocess.run([helm, "template", "traces", Path(directory, chart.replace("@", "-")), "--values", "-"],
                                    input=yaml.safe_dump(values), capture_output=True, text=True, check=True).stdout
            print(json.dumps({"chart": chart, "values": values, "codes": codes_in(check_json("-", stdin=render)[1])}), file=file)


if __name__ == "__main__":
    record(*sys.argv[1:])
