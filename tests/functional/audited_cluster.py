"""A small cluster under audit, with something for each part of the report. The manual's picture shows it."""

import json

from stored_objects import TEMPO, manifest, querier, webhook, workload

RULES = """retention: [{max: 30d}]
tenants:
- name: overrides
  limits:
  - {path: ingestion.rate_limit_bytes, max: 50MB, reason: ask the tracing team for more}
  - {path: ingestion.rate_limit_bytes, max: 100MB, tenants: [search], exception: true}
  - {path: global.max_bytes_per_trace, max: 10MB}
"""
CONFIG = """multitenancy_enabled: true
server: {http_listen_port: 3200}
distributor: {receivers: {otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}}}
storage: {trace: {backend: s3, s3: {bucket: NAMESPACE, endpoint: s3.example.com}}}
overrides: {per_tenant_override_config: /conf/overrides.yaml}
"""


def entry(rate_mb=15, trace_mb=5, days=14):
    return {"ingestion": {"rate_limit_bytes": rate_mb * 10**6, "burst_size_bytes": rate_mb * 2 * 10**6, "max_traces_per_user": 10_000},
            "global": {"max_bytes_per_trace": trace_mb * 10**6}, "compaction": {"block_retention": f"{days}d"}}


def overrides_text(entries):
    return json.dumps({"overrides": entries}, indent=1)


def tempo(namespace, entries):
    files = {"tempo.yaml": CONFIG.replace("NAMESPACE", namespace), "overrides.yaml": overrides_text(entries)}
    labels = TEMPO | {"app.kubernetes.io/instance": "tempo", "app.kubernetes.io/version": "2.9.0"}
    objects = [manifest("ConfigMap", "tempo", labels, data=files), workload({"configMap": {"name": "tempo"}}, labels=labels),
               querier("tempo-querier", labels), querier("tempo-distributor", labels)]
    for obj in objects:
        obj["metadata"] |= {"namespace": namespace, "uid": f"{namespace}/{obj['metadata']['name']}"}
    return objects


def refusal_event(user, tenant, code, time="2027-01-01T09:12:00Z"):
    annotations = {"tempo-admission.io/user": user, "tempo-admission.io/violations": json.dumps([{"tenant": tenant, "code": code}])}
    return {"kind": "Event", "metadata": {"name": f"{user}-{time}", "namespace": "tempo-prod", "annotations": annotations},
            "involvedObject": {"kind": "ConfigMap", "name": "tempo"}, "source": {"component": "tempo-admission"},
            "reason": "WouldRefuse", "lastTimestamp": time}


def audited_cluster(more_entries=None, rules=RULES):
    entries = {"billing": entry(20, days=30), "mobile": entry(10, trace_mb=0), "search": entry(80), "shop": entry(60)}
    return [*webhook("tempo-admission", rules, ["--mode=audit", "--events"]),
            *tempo("tempo-prod", entries | (more_entries or {})), *tempo("tempo-staging", {"shop": entry(5, days=7)}),
            refusal_event("system:serviceaccount:ci:deployer", "shop", "tenants/above-maximum")]
