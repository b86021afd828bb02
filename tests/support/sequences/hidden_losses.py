"""Changes of a small release whose harm one object does not show, each with a harmless twin."""

import base64
from dataclasses import dataclass, field, replace

from support import fast_yaml

LOSS, NOT_KNOWN, DEFAULTS_LOST = "change/loses-traces", "change/not-known", "configmap/defaults-lost"
QUOTAS = {"ingestion": {"rate_limit_bytes": 3000000, "burst_size_bytes": 4000000, "max_traces_per_user": 8000},
          "global": {"max_bytes_per_trace": 2000000}}
RETENTION_FLAG = "-backend-worker.compaction.block-retention"


def entry(retention=None, processors=None):
    return (QUOTAS | ({"compaction": {"block_retention": retention}} if retention else {})
            | ({} if processors is None else {"metrics_generator": {"processors": processors}}))


@dataclass(frozen=True)
class Install:
    """A single binary with a ConfigMap for each of its two files. With a `path`, its traces are on the local backend."""

    tenants: dict = field(default_factory=dict)
    retention: str | None = "1080h"
    defaults: dict = field(default_factory=dict)
    flags: tuple = ()
    env: tuple = ()
    env_from: tuple = ()
    path: str = ""
    mount: dict | None = None
    volume: dict = field(default_factory=lambda: {"persistentVolumeClaim": {"claimName": "blocks"}})
    endpoint: str = "store.example.org"
    bucket: str = "spans"
    overrides_path: str = "/runtime-config/overrides.yaml"
    chart: str = "tempo-distributed"
    has_minio: bool = False
    has_generator: bool = True
    is_multitenant: bool = True
    is_in_secret: bool = False
    is_labelled: bool = True
    major: int = 3

    def metadata(self, name):
        version, chart = {2: ("2.10.8", "2.26.2"), 3: ("3.0.3", "3.3.0")}[self.major]
        labels = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/instance": "pier", "app.kubernetes.io/version": version,
                  "helm.sh/chart": f"{self.chart}-{chart}"}
        return {"name": f"pier-tempo-{name}", "labels": labels if self.is_labelled else {}}

    def runtime(self):
        return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": self.metadata("runtime"),
                "data": {"overrides.yaml": fast_yaml.dump({"overrides": self.tenants})}}

    def config(self):
        bucket = {"backend": "s3", "s3": {"bucket": self.bucket, "endpoint": self.endpoint}}
        tree = {"multitenancy_enabled": self.is_multitenant,
                "distributor": {"receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}}}}},
                "storage": {"trace": {"backend": "local", "local": {"path": self.path}} if self.path else bucket},
                "overrides": {"per_tenant_override_config": self.overrides_path, "defaults": self.defaults}}
        if self.retention:
            tree["compactor" if self.major == 2 else "backend_worker"] = {"compaction": {"block_retention": self.retention}}
        if self.has_generator and "processors" in str((self.defaults, self.tenants)):
            tree["metrics_generator"] = {"storage": {"path": "/var/tempo/wal", "remote_write": [{"url": "http://mimir/push"}]}}
        text = fast_yaml.dump(tree)
        return {"apiVersion": "v1", "kind": "Secret" if self.is_in_secret else "ConfigMap", "metadata": self.metadata("config"),
                "data": {"tempo.yaml": base64.b64encode(text.encode()).decode() if self.is_in_secret else text}}

    def workload(self):
        metadata = self.metadata("all")
        config = {"secret": {"secretName": "pier-tempo-config"}} if self.is_in_secret else {"configMap": {"name": "pier-tempo-config"}}
        volumes = [{"name": "conf", **config}, {"name": "runtime-config", "configMap": {"name": "pier-tempo-runtime"}}]
        mounts = [{"name": volume["name"], "mountPath": f"/{volume['name']}"} for volume in volumes]
        mounts[1]["mountPath"] = self.overrides_path.rpartition("/")[0]
        if self.mount:
            volumes.append({"name": "data", **self.volume})
            mounts.append({"name": "data", **self.mount})
        container = {"name": "tempo", "image": f"grafana/tempo:{ {2: '2.10.8', 3: '3.0.3'}[self.major]}", "env": list(self.env),
                     "args": ["-config.file=/conf/tempo.yaml", "-config.expand-env=true", *self.flags], "volumeMounts": mounts}
        if self.env_from:
            container["envFrom"] = list(self.env_from)
        pod = {"securityContext": {"fsGroup": 10001}, "containers": [container], "volumes": volumes}
        spec = {"selector": {"matchLabels": {"app": "pier"}}, "template": {"metadata": {"labels": {"app": "pier"}}, "spec": pod}}
        return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec}

    def objects(self):
        """In the order in which Helm writes them."""
        minio = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "pier-minio", "labels": {"app": "minio", "release": "pier"}}}
        claim = minio | {"kind": "PersistentVolumeClaim",
                         "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
        return [*[minio, claim] * self.has_minio, self.runtime(), self.config(), self.workload()]


@dataclass(frozen=True)
class Change:
    before: Install
    harmful: Install
    harmless: Install
    code: str
    advice: str  # The refusal has these words.
    corrected: Install | None = None  # The way on, unless that is a confirmation.


def change(before, harmful, harmless, code, advice, corrected=None):
    return Change(before, replace(before, **harmful), replace(before, **harmless), code, advice,
                  corrected and replace(before, **corrected))


def kept_for(value):
    return ({"name": "KEEP", "value": value},)


SECRET = Install(is_in_secret=True, tenants={"mail": entry()}, retention="72h", defaults={"compaction": {"block_retention": "1080h"}})
THROTTLED = {"tenants": {"mail": QUOTAS | {"global": {"max_bytes_per_trace": 1000000}}}}
MINIO = Install(major=2, endpoint="pier-minio:9000", has_minio=True)
UNLABELLED = Install(is_labelled=False, tenants={"mail": entry("1080h")})
METRICS = Install(defaults={"metrics_generator": {"processors": ["span-metrics"]}})
MOUNTED = Install(path="/var/tempo/store/blocks", mount={"mountPath": "/var/tempo"})
CHANGES = {
    "a first entry beside a Secret": change(SECRET, {"tenants": {"mail": entry(), "maps": entry()}}, THROTTLED, NOT_KNOWN, "${VARIABLES}"),
    "a wildcard beside a Secret": change(SECRET, {"tenants": {"mail": entry(), "*": entry()}}, THROTTLED, NOT_KNOWN, "${VARIABLES}"),
    "a first retention beside a Secret": change(SECRET, {"tenants": {"mail": entry("12h")}}, THROTTLED, NOT_KNOWN, "${VARIABLES}"),
    "a flag beside a Secret": change(SECRET, {"flags": (f"{RETENTION_FLAG}=12h",)}, {"flags": ("-log.level=warn",)}, NOT_KNOWN,
                                     "${VARIABLES}"),
    "the bundled MinIO": change(MINIO, {"major": 3, "has_minio": False}, {"retention": "2000h"}, LOSS, "helm.sh/resource-policy=keep"),
    "a cut without labels": change(UNLABELLED, {"tenants": {"mail": entry("12h")}}, {"tenants": {"mail": entry("2000h")}}, LOSS,
                                   "would fall"),
    "a cut in tempo.yaml without labels": change(UNLABELLED, {"retention": "12h"}, {"retention": "2000h"}, LOSS, "would fall"),
    "an empty tenant without labels": change(UNLABELLED, {"tenants": UNLABELLED.tenants | {"maps": None}},
                                             {"tenants": UNLABELLED.tenants | {"maps": entry()}}, "overrides/null-tenant", "maps",
                                             {"tenants": UNLABELLED.tenants | {"maps": entry("1080h")}}),
    "a first entry without processors": change(METRICS, {"tenants": {"maps": entry()}}, {"tenants": {"maps": entry(processors=[])}},
                                               DEFAULTS_LOST, "metrics_generator.processors",
                                               {"tenants": {"maps": entry(processors=["span-metrics"])}}),
    "a cut of a variable": change(Install(retention="${KEEP}", env=kept_for("1080h")), {"env": kept_for("12h")},
                                  {"env": kept_for("1080h") + ({"name": "TZ", "value": "UTC"},)}, LOSS, "retention"),
    "a deeper mount": change(MOUNTED, {"mount": {"mountPath": "/var/tempo/store"}},
                             {"mount": {"mountPath": "/var/tempo/store", "subPath": "store"}}, LOSS, "subPath"),
}
