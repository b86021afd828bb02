"""A closed installation of Tempo with declared teams, as two Helm releases, and changes that open it."""

import yaml
from generated_values import with_key
from program import ROOT
from repositories import an_object, flux

GATEWAY = yaml.safe_load((ROOT / "charts/tempo-tenants/gateway-values.yaml").read_text())
TEAM = {"expiration": "2099-01-01T00:00:00Z"}
RATES = {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}
STOP = {"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}}
CLOSED = {
    "tempo": GATEWAY | {
        "traces": {"otlp": {"http": {"enabled": True}}},
        "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
        "defaults": {"extraVolumes": [{"name": "caps", "configMap": {"name": "caps"}}],
                     "extraVolumeMounts": [{"name": "caps", "mountPath": "/caps"}]},
        "overrides": {"per_tenant_override_config": "/caps/overrides.yaml"}},
    "teams": {"tenantsByName": {"team-a": TEAM, "team-b": TEAM}, "networkPolicy": {"enabled": True},
              "limits": {"configMap": "caps", "common": RATES}},
}
USER_OVERRIDES = {"tempo.overrides.user_configurable_overrides":
                  {"enabled": True, "client": {"backend": "gcs", "gcs": {"bucket_name": "own"}}}}
FLAWS = {
    "manifest/tokens-not-checked": {"tempo.gateway": {"enabled": True}},
    "manifest/no-network-policy": {"teams.networkPolicy.enabled": False},
    "manifest/gateway-bypassed": {"tempo.distributor.service.type": "LoadBalancer"},
    "manifest/team-without-rate": {"teams.limits.common": {}, "teams.limits.otherTenants": {"*": STOP, "old": RATES}},
    "manifest/no-retry-hint": {"tempo.tempo.structuredConfig.distributor.retry_after_on_resource_exhausted": "3s"},
}


def releases(changes=None, teams_namespace="tracing"):
    values = CLOSED
    for path, value in (changes or {}).items():
        values = with_key(with_key(values, path, None), path, value)
    return [flux("2.26.2", "tempo", "tracing", values=values["tempo"]),
            flux("0.1.0", "teams", teams_namespace, "tempo-tenants", values=values["teams"])]


def stack_with_limits_by_name():
    rates = {"ingestion": {"ingestionRateLimitBytes": 10**7, "ingestionBurstSizeBytes": 10**7}}
    names = CLOSED["teams"]["tenantsByName"]
    return an_object("tempo.grafana.com/v1alpha1", "TempoStack", spec={
        "template": {"gateway": {"enabled": True}}, "limits": {"perTenant": dict.fromkeys(names, rates)},
        "tenants": {"authentication": [{"tenantName": name, "tenantId": f"id-{name}"} for name in names]}})
