"""Tempo's files and a chart's values, right or with a fault. Few names, so that layers meet each other's faults."""

from projects.project import merged, nested

TEMPOS = ("2.8.2", "2.9.0", "2.10.8", "3.0.3")
TAGS = ("2.8.2", "2.9.0", "3.0.3")  # 2.10.8 refuses a default receiver of older charts, which the stand-in lacks
TENANTS = ("team-a", "team-b")


def duration(project):
    return "30days" if project.slip() else project.pick("48h", "720h")


def limits(project):
    ingestion = {"rate_limit_bytes": 15000000, "burst_size_bytes": 20000000, "max_traces_per_user": 10000}
    if project.slip():
        ingestion[project.pick("rate_limit_byte", "burst_size", "max_trace_per_user")] = 1000
    return {"ingestion": ingestion, "compaction": {"block_retention": duration(project)}}


def tenants(project):
    return {name: limits(project) for name in TENANTS}


def overrides(project):
    return {"overrides": tenants(project)}


def config(project, overrides_path):
    """A tempo.yaml. Tempo 3.0 refuses `compactor` and `ingester`, and a variable needs -config.expand-env."""
    settings = {
        "multitenancy_enabled": True,
        "server": {"http_listen_port": "${PORT:-3200}" if project.chance(0.25) else 3200},
        "storage": {"trace": {"backend": "local", "local": {"path": "/var/tempo/traces"},
                              "wal": {"path": "/var/tempo/wal"}}},
        "overrides": {"per_tenant_override_config": overrides_path},
    }
    if project.chance(0.5):
        settings["compactor"] = {"compaction": {"block_retention": duration(project)}}
    if project.chance(0.3):
        settings["ingester"] = {"max_block_duration": duration(project)}
    if project.slip():
        settings["server"]["log_levle"] = "info"
    return settings


def setting(project):
    """The path and the value of one scalar in the values of the chart `tempo`."""
    tenant = ("tempo", "per_tenant_overrides", project.pick(*TENANTS))
    return project.pick(
        (("tempo", "retention"), duration(project)),
        (("tempo", "retention"), duration(project)),
        (("tempo", "ingester", "max_block_duration"), duration(project)),
        (("tempo", "tag"), project.pick(*TAGS)),
        ((*tenant, "compaction", "block_retention"), duration(project)),
        ((*tenant, "compaction", "block_retention"), duration(project)),
        ((*tenant, "ingestion", "rate_limit_byte" if project.slip() else "rate_limit_bytes"), 1000000),
    )


def first_values(project):
    return {"tempo": {"multitenancyEnabled": True, "retention": duration(project),
                      "ingester": {"max_block_duration": duration(project)},
                      "per_tenant_overrides": tenants(project)}}


def later_values(project):
    values = {}
    for _ in range(project.pick(1, 2, 3)):
        values = merged(values, nested(*setting(project)))
    return values
