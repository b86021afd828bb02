"""A Tempo as people write it by hand: without Tempo's label, and with their own names for ports and keys."""

import re
import shlex

import yaml

from support.objects import (
    Modifier,
    Tree,
    config_map,
    mounting,
    selecting,
    service,
    with_container,
    with_metadata,
    with_spec,
    workload,
)

APP = {"app": "spans"}
CONFIG = """multitenancy_enabled: true
server: {http_listen_port: 3200}
distributor: {receivers: {otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}}}
ingester: {max_block_duration: 10m}
storage: {trace: {backend: s3, s3: {bucket: spans, endpoint: s3.example.com}}}
overrides: {per_tenant_override_config: /conf/teams.yml}
"""
TENANTS = "overrides:\n  shop:\n    ingestion: {rate_limit_bytes: 7000000, burst_size_bytes: 9000000}\n"


def own_service(*modifiers: Modifier) -> Tree:
    ports = [{"name": "otlp", "port": 4317}, {"name": "web", "port": 80, "targetPort": 3200}]
    return service(with_metadata(name="spans", labels=APP), with_spec(selector=APP, ports=ports), *modifiers)


def own_files(*modifiers: Modifier, key: str = "main.yml") -> Tree:
    return config_map({key: CONFIG, "teams.yml": TENANTS}, with_metadata(name="spans-files", labels=APP), *modifiers)


def own_workload(*modifiers: Modifier, key: str = "main.yml") -> Tree:
    container = with_container(args=[f"-config.file=/conf/{key}"], ports=[{"name": "http-metrics", "containerPort": 3200}])
    return workload(with_metadata(name="spans-store", labels=APP), selecting(APP), mounting({"conf": "spans-files"}), container, *modifiers)


def printed_commands(report: str, verb: str) -> list[list[str]]:
    """Returns the arguments of each distinct kubectl command with this verb, from its namespace on."""
    return [shlex.split(line) for line in sorted(set(re.findall(rf"(?m)^ +kubectl .*?(-n \S+ {verb} .*)$", report)))]


def printed_rules(report: str) -> dict[str, list[Tree]]:
    """Returns the rules to paste, by their section of the policy."""
    rules: dict[str, list[Tree]] = {}
    for section, item in sorted(set(re.findall(r"add a rule to the policy's (\w+);.*\n +(- .*)", report))):
        rules.setdefault(section, []).extend(yaml.safe_load(item))
    return rules
