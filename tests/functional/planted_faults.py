"""Installations of Tempo with planted faults, described without any tool that deploys them."""

import random
from dataclasses import dataclass, replace

from generated_values import LIMITS, PROCESSORS, REMOTE_WRITE, S3, with_key

# Each chart with the Tempo that it installs.
CHARTS = {"tempo-distributed@2.26.2": "2.10.7", "tempo-distributed@3.3.0": "3.0.3", "tempo@2.2.4": "2.10.8"}
OLDER_TEMPO = "2.9.1"
TENANTS_FILE = "/runtime-config/overrides.yaml"
MIXTURES = 8
NOT_IN_SINGLE_BINARY_CHART = ("config.querrier", "config.metrics_generator", "config.distributor.log_received_spans")

STRICT_POLICY = """\
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
severity:
  overrides/no-rate-limit: error
  configmap/single-tenant: error
  configmap/plaintext-credential: error
  tenants/below-minimum: warning
suppressions:
- {code: overrides/foreign-org-id, tenants: [shop], reason: the shop writes its metrics to a shared tenant}
- {code: config/span-logging, reason: the logs are kept for an hour}
configs:
- name: config
  mode: enforce
  limits:
  - {path: storage.trace.backend, allowed: [s3]}
- name: production-config
  namespaces: [production]
  selector: {matchLabels: {app.kubernetes.io/name: tempo}}
  key: tempo.yaml
  limits:
  - {path: server.log_level, allowed: [info, warn]}
tenants:
- name: overrides
  tenantIds: {deny: ["test-*"]}
  limits:
  - {path: ingestion.max_traces_per_user, min: 100, max: 50000}
- name: production-tenants
  namespaces: [production]
  selector: {matchLabels: {app.kubernetes.io/name: tempo}}
  key: overrides.yaml
  format: overrides
  limits:
  - {path: global.max_bytes_per_trace, max: 4000000, tenants: ['*']}
"""

TENANT = LIMITS | {"global": {"max_bytes_per_trace": 3000000}}
TENANT = with_key(TENANT, "ingestion.max_traces_per_user", 10000)
FOREIGN_ORG_ID = {"remote_write_headers": {"X-Scope-OrgID": "shared"}}
GENERATOR = {"storage": {"path": "/var/tempo/generator", "remote_write": REMOTE_WRITE}}

# A fault sets keys of tempo.yaml ("config"), of the tenants, or of the installation itself.
FAULTS = {
    "none": {},
    "config-typo": {"config.server.http_listen_prot": 3200},
    "config-top-typo": {"config.querrier": {"max_concurrent_queries": 5}},
    "config-storage-typo": {"config.storage.trace.s3.buckett": "spans"},
    "config-word-for-number": {"config.querier.max_concurrent_queries": "many"},
    "config-days": {"config.storage.trace.blocklist_poll": "1d"},
    "config-list-for-block": {"config.query_frontend.search": ["fast"]},
    "config-bare-duration": {"config.querier.search.query_timeout": 30},
    "config-other-version": {"config.compactor.compaction.block_retention": "48h"},
    "config-no-bucket": {"config.storage.trace.s3.bucket": ""},
    "config-receiver-typo": {"config.distributor.receivers.otlp.protocols.grpc.endpont": "0.0.0.0:4317"},
    "config-span-logging": {"config.distributor.log_received_spans.enabled": True},
    "config-unexpanded": {"config.storage.trace.s3.secret_key": "${KEY}"},
    "config-credential": {"config.storage.trace.s3.secret_key": "made-up"},
    "config-defaults-typo": {"config.overrides.defaults.ingestion.rate_limit_byte": 1000},
    "tenant-typo": {"tenants.shop.ingestion.rate_limit_byte": 1000},
    "tenant-block-typo": {"tenants.shop.compactoin": {"block_retention": "48h"}},
    "tenant-unit": {"tenants.shop.ingestion.rate_limit_bytes": "15MB"},
    "tenant-word-for-list": {"tenants.shop.metrics_generator.processors": "span-metrics"},
    "tenant-misplaced": {"tenants.shop.global.block_retention": "48h"},
    "tenant-empty": {"tenants.search": None},
    "tenant-no-rate": {"tenants.search": {"global": {"max_bytes_per_trace": 1000}}},
    "tenant-bare-duration": {"tenants.shop.compaction.block_retention": 48},
    "tenant-glob": {"tenants.team-*": TENANT},
    "tenant-processor": {"tenants.shop.metrics_generator.processors": ["span-metric"], "config.metrics_generator": GENERATOR},
    "tenant-other-version": {"tenants.shop.metrics_generator.span_name_sanitization": "enabled"},
    "tenant-suppressed": {"tenants.shop.metrics_generator": FOREIGN_ORG_ID},
    "tenant-not-suppressed": {"tenants.search": TENANT | {"metrics_generator": FOREIGN_ORG_ID}},
    "tenants-flat": {"tenants": {"shop": {"ingestion_rate_limit_bytes": 1000, "ingestion_burst_size_bytes": 2000}}},
    "tenants-mixed": {"tenants.search": {"ingestion_rate_limit_bytes": 1000, "ingestion_burst_size_bytes": 2000}},
    "two-versions": {"querier_tag": OLDER_TEMPO},
    "two-versions-new-field": {"querier_tag": OLDER_TEMPO, "tenants.shop.metrics_generator.max_active_entities": 4000},
    "single-tenant": {"config.multitenancy_enabled": False},
    "missing-forwarder": {"tenants.shop.forwarders": ["audit"]},
    "defaults-lost": {"config.overrides.defaults": PROCESSORS, "config.metrics_generator": GENERATOR},
    "backend-not-allowed": {"config.storage.trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
    "above-maximum": {"tenants.shop.ingestion.max_traces_per_user": 60000},
    "below-minimum": {"tenants.shop.ingestion.max_traces_per_user": 10},
    "denied-name": {"tenants.test-load": TENANT},
    "config-limit-in-production": {"namespace": "production", "config.server.log_level": "debug"},
    "config-limit-in-staging": {"namespace": "staging", "config.server.log_level": "debug"},
    "tenant-limit-in-production": {"namespace": "production", "tenants.shop.global.max_bytes_per_trace": 20000000},
    "tenant-limit-in-staging": {"namespace": "staging", "tenants.shop.global.max_bytes_per_trace": 5000000},
}


@dataclass(frozen=True)
class Installation:
    name: str
    chart: str
    namespace: str
    config: dict
    tenants: dict
    querier_tag: str = ""  # if the queriers are held back

    @property
    def tag(self):
        return CHARTS[self.chart]

    @property
    def is_single_binary(self):
        return self.chart.startswith("tempo@")

    @property
    def processes(self):
        """The tag of each target."""
        return {"all": self.tag} if self.is_single_binary else {"distributor": self.tag, "querier": self.querier_tag or self.tag}


def charts_for(faults):
    """Those whose values can say all these faults."""
    paths = [path for fault in faults for path in FAULTS[fault]]
    if "querier_tag" in paths:  # needs components, and a tempo.yaml that the older Tempo reads too
        return ["tempo-distributed@2.26.2"]
    if "config-other-version" in faults:
        return ["tempo-distributed@3.3.0"]
    needs_any_key = any(path.startswith(NOT_IN_SINGLE_BINARY_CHART) for path in paths)
    return [chart for chart in CHARTS if not (needs_any_key and chart.startswith("tempo@"))]


def planted(chart, faults, namespace="staging"):
    config = {"multitenancy_enabled": True, "server": {"log_level": "info"}, "storage": {"trace": S3},
              "distributor": {"receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}}}}}}
    if not chart.startswith("tempo@"):
        config["querier"] = {"frontend_worker": {"frontend_address": "query-frontend:9095"}}
    if CHARTS[chart].startswith("3."):
        config["ingest"] = {"kafka": {"address": "kafka:9092", "topic": "spans"}}
    installation = Installation(f"{'+'.join(faults)} in {chart}", chart, namespace, config, {"shop": TENANT})
    for fault in faults:
        for path, value in FAULTS[fault].items():
            part, _, below = path.partition(".")
            installation = replace(installation, **{part: with_key(getattr(installation, part), below, value) if below else value})
    return installation


def generated():
    """Each fault alone, and then some together."""
    dice = random.Random("agreement")
    for faults in [[fault] for fault in FAULTS] + [dice.sample(list(FAULTS), 3) for _ in range(MIXTURES)]:
        yield planted(dice.choice(charts_for(faults)), faults, dice.choice(["staging", "production"]))


def cases():
    """Installations with a policy: the strict one for all, and the default one for every third."""
    for number, installation in enumerate(generated()):
        yield installation, "strict"
        if number % 3 == 0:
            yield installation, "default"
