"""Small installations with one mistake each, for the warnings which say that spans, queries or the next pod fail.

record_outages.py runs each example with a real Tempo, and test_real_tempo.py compares the result with what `check` says.
Most warnings have a worst and a mildest example. An example without a code is a control, which has no mistake.
"""

import hashlib
import json
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

import yaml
from support import objects
from support.objects import Modifier, Tree, container_of, pod_of, with_args, with_container, with_pod, with_spec

RECORDING = Path(__file__).with_name("recorded_outcomes.json")
TEMPO_2, TEMPO_3 = "2.10.8", "3.0.3"
TENANT = "shop"
SERVER_TLS = {"cert_file": "/tls/tls.crt", "key_file": "/tls/tls.key"}
CONFIG = {
    "multitenancy_enabled": True,
    "usage_report.reporting_enabled": False,
    "server.http_listen_port": 3200,
    "distributor.receivers.otlp.protocols.grpc.endpoint": "0.0.0.0:4317",
    "distributor.receivers.otlp.protocols.http.endpoint": "0.0.0.0:4318",
    "storage.trace.backend": "local",
    "storage.trace.local.path": "/var/tempo/blocks",
    "storage.trace.wal.path": "/var/tempo/wal",
    "overrides.per_tenant_override_config": "/conf/overrides.yaml",
}
ENTRY = {"ingestion.rate_limit_bytes": 5_000_000, "ingestion.burst_size_bytes": 8_000_000}
NULL = object()


def nested(values_by_path: Tree) -> Tree:
    """Turns {"a.b": 1} into {"a": {"b": 1}}. A later path wins, None removes the field, and NULL leaves it empty."""
    tree: Tree = {}
    for path, value in values_by_path.items():
        *parents, name = path.split(".")
        block = tree
        for parent in parents:
            block = block.setdefault(parent, {})
        block.pop(name, None)
        if value is not None:
            block[name] = None if value is NULL else value
    return tree


@dataclass(frozen=True)
class Clients:
    """How a Collector sends spans to the Service, and how Grafana queries it."""

    protocol: str = "http"  # "http" or "grpc" for OTLP, or "udp" for Jaeger's thrift_compact
    span_port: int = 4318
    spans_use_tls: bool = False
    spans_name_tenant: bool = True
    query_port: int = 3200
    queries_use_tls: bool = False
    queries_name_tenant: bool = True
    span_count: int = 1
    padding_bytes: int = 0  # Without padding, a span has only its two IDs, so it is the smallest that Tempo accepts.
    seconds_before_query: int = 0

    def files(self) -> Tree:
        address = f"{'https' if self.spans_use_tls else 'http'}://tempo:{self.span_port}"
        exporter = {"endpoint": address, "tls": {"insecure": not self.spans_use_tls}}
        if self.spans_name_tenant:
            exporter["headers"] = {"X-Scope-OrgID": TENANT}
        kind = {"http": "otlphttp", "grpc": "otlp", "udp": "debug"}[self.protocol]
        collector = {"exporters": {kind: exporter}, "service": {"pipelines": {"traces": {"exporters": [kind]}}}}
        source: Tree = {"name": "Tempo", "type": "tempo", "url": f"{'https' if self.queries_use_tls else 'http'}://tempo:{self.query_port}"}
        if self.queries_name_tenant:
            source |= {"jsonData": {"httpHeaderName1": "X-Scope-OrgID"}, "secureJsonData": {"httpHeaderValue1": TENANT}}
        return {"collector.yaml": yaml.safe_dump(collector), "datasources.yaml": yaml.safe_dump({"apiVersion": 1, "datasources": [source]})}


@dataclass(frozen=True)
class Example:
    code: str | None
    config: Tree = field(default_factory=dict)  # These paths are written over CONFIG.
    tenants: Tree = field(default_factory=dict)  # The paths of each tenant are written over ENTRY.
    pod: tuple[Modifier, ...] = ()
    service_ports: tuple[int, ...] = (3200, 4317, 4318)
    clients: Clients = field(default_factory=Clients)
    version: str = TEMPO_3
    why_not_outage: str = ""  # If Tempo fails and the warning is an ordinary one, this gives the reason.

    def tempo_files(self) -> dict[str, str]:
        entries = {name: nested(ENTRY | paths) for name, paths in self.tenants.items()}
        return {"tempo.yaml": yaml.safe_dump(nested(CONFIG | self.config)), "overrides.yaml": yaml.safe_dump({"overrides": entries})}

    def workload(self) -> Tree:
        certificates = volume("/tls", secret={"secretName": "tempo-tls"})
        return objects.workload(objects.tempo_version(self.version), certificates, *self.pod)

    def manifests(self) -> list[Tree]:
        service = objects.service(with_spec(ports=[{"name": f"port-{port}", "port": port} for port in self.service_ports]))
        clients = objects.config_map(self.clients.files(), objects.with_metadata(name="clients", labels=None))
        return [objects.config_map(self.tempo_files()), self.workload(), service, clients]

    def digest(self) -> str:
        """Changes whenever the example does, so that a test notices an outdated recording."""
        return hashlib.sha256(json.dumps([self.manifests(), asdict(self.clients)], sort_keys=True).encode()).hexdigest()[:12]


def volume(path: str, **source: Tree) -> Modifier:
    def mount(workload: Tree) -> None:
        name = path.strip("/").replace("/", "-")
        container_of(workload)["volumeMounts"].append({"name": name, "mountPath": path})
        pod_of(workload)["volumes"].append({"name": name, **source})

    return mount


def probe(port: int = 3200, **http_get: str) -> tuple[Modifier]:
    return (with_container(readinessProbe={"httpGet": {"port": port, "path": "/ready", **http_get}}),)


def mutual_tls(client_auth_type: str) -> Tree:
    return {"server.http_tls_config": SERVER_TLS | {"client_ca_file": "/tls/tls.crt", "client_auth_type": client_auth_type}}


RATE, BURST, TRACE_SIZE = "ingestion.rate_limit_bytes", "ingestion.burst_size_bytes", "global.max_bytes_per_trace"
DEFAULTS = "overrides.defaults."
ON_PURPOSE = "A written 0 stops a tenant on purpose."
TINY, NO_RATE = "overrides/tiny-size", "overrides/no-rate-limit"
FLAT = {"overrides.enable_legacy_overrides": True}
LIMITS = {
    "no rate and no burst": Example(NO_RATE, tenants={TENANT: {RATE: None, BURST: None}}),
    "a burst without a rate": Example(NO_RATE, tenants={TENANT: {RATE: None, BURST: 5000}},
                                      clients=Clients(span_count=5, padding_bytes=1500)),
    "a rate and a burst of 0": Example(NO_RATE, tenants={TENANT: {RATE: 0, BURST: 0}}, why_not_outage=ON_PURPOSE),
    "a negative burst": Example(NO_RATE, tenants={TENANT: {RATE: -1, BURST: -1}}),
    "a negative rate": Example(NO_RATE, tenants={TENANT: {RATE: -1, BURST: 5000}}, clients=Clients(span_count=5, padding_bytes=1500)),
    "a rate of 1 byte": Example(TINY, tenants={TENANT: {RATE: 1}}),
    "a rate of 1 byte and a small burst": Example(TINY, tenants={TENANT: {RATE: 1, BURST: 5000}},
                                                  clients=Clients(span_count=5, padding_bytes=1500),
                                                  why_not_outage="A tiny rate is a throttle, which still lets spans pass."),
    "a trace size of 999 bytes": Example(TINY, tenants={TENANT: {TRACE_SIZE: 999}}),
    "a default trace size of 5 bytes": Example(TINY, {DEFAULTS + TRACE_SIZE: 5}),
    "a default burst of 20 bytes": Example(TINY, {DEFAULTS + BURST: 20}),
    "a tiny default that the wildcard replaces": Example(TINY, {DEFAULTS + BURST: 20}, {"*": {}}),
    "a tiny default that a flag replaces": Example(TINY, {DEFAULTS + TRACE_SIZE: 5},
                                                   pod=(with_args("-ingester.max-bytes-per-trace=90000"),)),
    "a tiny flat default that a flag replaces": Example(TINY, FLAT | {"overrides.max_bytes_per_trace": 5},
                                                        pod=(with_args("-ingester.max-bytes-per-trace=90000"),)),
    "a negative default burst": Example(NO_RATE, {DEFAULTS + BURST: -1}),
    "a negative default rate": Example(NO_RATE, {DEFAULTS + RATE: -1, DEFAULTS + BURST: 5000},
                                       clients=Clients(span_count=5, padding_bytes=1500)),
    "a negative flat default burst": Example(NO_RATE, FLAT | {"overrides.ingestion_burst_size_bytes": -1}),
    "a negative default beside another tenant's entry": Example(NO_RATE, {DEFAULTS + BURST: -1}, {"mail": {}}),
    "a negative default that the wildcard replaces": Example(NO_RATE, {DEFAULTS + BURST: -1}, {"*": {}}),
    "a negative flat default that the wildcard replaces": Example(NO_RATE, FLAT | {"overrides.ingestion_burst_size_bytes": -1}, {"*": {}}),
    "a negative default that a flag replaces": Example(NO_RATE, {DEFAULTS + BURST: -1},
                                                       pod=(with_args("-distributor.ingestion-burst-size-bytes=90000"),)),
    "a negative flat default that a flag replaces": Example(NO_RATE, FLAT | {"overrides.ingestion_burst_size_bytes": -1},
                                                            pod=(with_args("-distributor.ingestion-burst-size-bytes=90000"),)),
    "two negative defaults and a flag for one": Example(NO_RATE, {DEFAULTS + RATE: -1, DEFAULTS + BURST: -1},
                                                        pod=(with_args("-distributor.ingestion-burst-size-bytes=5000"),),
                                                        clients=Clients(span_count=5, padding_bytes=1500)),
    "a default burst of 0": Example(NO_RATE, {"overrides": nested({"defaults." + BURST: 0})}, why_not_outage=ON_PURPOSE),
    "a default burst of 0 that admits only listed tenants": Example(None, {DEFAULTS + BURST: 0}, {TENANT: {}}),
    "an empty default rate": Example(NO_RATE, {DEFAULTS + RATE: NULL, DEFAULTS + BURST: 5000},
                                     clients=Clients(span_count=5, padding_bytes=1500)),
    "an empty flat default burst": Example(NO_RATE, FLAT | {"overrides.ingestion_burst_size_bytes": NULL}),
    "an empty ingestion block in the defaults": Example(NO_RATE, {DEFAULTS + "ingestion": NULL}),
    "an empty block of defaults": Example(NO_RATE, {"overrides.defaults": NULL}),
    "an empty block of overrides": Example(NO_RATE, {"overrides": NULL}),
    "a negative default trace size": Example("overrides/negative-number", {DEFAULTS + TRACE_SIZE: -1}),
    "a delay of every push": Example("overrides/dangerous-switch", tenants={TENANT: {"ingestion.artificial_delay": "6s"}}),
    "a long delay of every push": Example("overrides/dangerous-switch", tenants={TENANT: {"ingestion.artificial_delay": "60s"}},
                                          why_not_outage="The files do not show how long a sender waits."),
    "a shard size of 2": Example("overrides/small-tenant-shard-size", tenants={TENANT: {"ingestion.tenant_shard_size": 2}},
                                 version=TEMPO_2),
} | {
    f"a {name} of {size} bytes in Tempo {version}": Example(TINY, tenants={TENANT: {path: size}}, version=version)
    for name, path, smallest_span in (("burst", BURST, 42), ("trace size", TRACE_SIZE, 40))
    for version, size in ((TEMPO_2, smallest_span - 1), (TEMPO_3, smallest_span - 1), (TEMPO_3, smallest_span))
}

OTLP = "distributor.receivers.otlp.protocols"
UNREACHABLE, UDP = "config/unreachable-receiver", "config/udp-without-tenant"
JAEGER_UDP = {"distributor.receivers.jaeger.protocols.thrift_compact.endpoint": "0.0.0.0:6831"}
RECEIVERS = {
    "a receiver on localhost": Example(UNREACHABLE, {f"{OTLP}.http.endpoint": "localhost:4318"},
                                       why_not_outage="Clients may all send to the other receiver, which is open."),
    "a receiver on the cluster IP": Example(UNREACHABLE, {f"{OTLP}.http.endpoint": "tempo:4318"}),
    "an unused receiver on localhost": Example(UNREACHABLE, {"distributor.receivers.zipkin": {}}),
    "only a UDP receiver": Example(UDP, {"distributor.receivers.otlp": None} | JAEGER_UDP, service_ports=(3200, 6831),
                                   clients=Clients(protocol="udp", span_port=6831)),
    "a UDP receiver beside OTLP": Example(UDP, JAEGER_UDP),
    "a UDP receiver without multitenancy": Example(None, JAEGER_UDP | {"multitenancy_enabled": False}, service_ports=(3200, 6831),
                                                   clients=Clients(protocol="udp", span_port=6831)),
}

CLOSED_PORT, HEALTH_CHECK = "config/closed-port", "manifest/health-check"
OVER_TLS = Clients(queries_use_tls=True)
REQUIRED = mutual_tls("RequireAndVerifyClientCert")
CURL = {"exec": {"command": ["curl", "localhost"]}}
PORTS_AND_PROBES = {
    "a Service with only the wrong HTTP port": Example(CLOSED_PORT, service_ports=(3100, 4318), clients=Clients(query_port=3100)),
    "a Service with a spare HTTP port": Example(CLOSED_PORT, service_ports=(3100, 3200, 4318)),
    "a probe on a closed port": Example(CLOSED_PORT, pod=probe(3100)),
    "a probe of a server on localhost": Example(CLOSED_PORT, {"server.http_listen_address": "127.0.0.1"}, pod=probe()),
    "a probe outside the path prefix": Example(CLOSED_PORT, {"server.http_path_prefix": "/tempo"}, pod=probe()),
    "an HTTPS probe without TLS": Example(CLOSED_PORT, pod=probe(scheme="HTTPS")),
    "a plain probe of TLS": Example(CLOSED_PORT, {"server.http_tls_config": SERVER_TLS}, pod=probe(), clients=OVER_TLS),
    "a plain probe of mutual TLS": Example(CLOSED_PORT, REQUIRED, pod=probe(), clients=OVER_TLS),
    "a TCP probe of mutual TLS": Example(None, REQUIRED, pod=(with_container(readinessProbe={"tcpSocket": {"port": 3200}}),),
                                         clients=OVER_TLS),
    "a probe of the internal server beside mutual TLS": Example(
        None, REQUIRED | {"internal_server": {"enable": True, "http_listen_address": "0.0.0.0", "http_listen_port": 3101}},
        pod=probe(3101), clients=OVER_TLS),
    "a probe without its tool": Example(HEALTH_CHECK, pod=(with_container(livenessProbe=CURL),)),
    "a postStart hook without its tool": Example(HEALTH_CHECK, pod=(with_container(lifecycle={"postStart": CURL}),)),
    "a preStop hook without its tool": Example(HEALTH_CHECK, pod=(with_container(lifecycle={"preStop": CURL}),)),
} | {
    f"an HTTPS probe with {auth_type}": Example(CLOSED_PORT if auth_type.startswith("Require") else None, mutual_tls(auth_type),
                                                pod=probe(scheme="HTTPS"), clients=OVER_TLS)
    for auth_type in ("RequireAndVerifyClientCert", "RequireAnyClientCert", "RequireClientCert", "RequestClientCert",
                      "VerifyClientCertIfGiven")
}

CLIENT_PORT, NO_TENANT, CLIENT_TLS = "manifest/client-port", "manifest/client-without-tenant", "manifest/client-tls"
CLIENTS = {
    "an exporter over gRPC": Example(None, clients=Clients(protocol="grpc", span_port=4317)),
    "an exporter with TLS": Example(None, {f"{OTLP}.grpc.tls": SERVER_TLS},
                                    clients=Clients(protocol="grpc", span_port=4317, spans_use_tls=True)),
    "an exporter whose port the Service lacks": Example(CLIENT_PORT, service_ports=(3200, 4317)),
    "a data source whose port the Service lacks": Example(CLIENT_PORT, clients=Clients(query_port=3100)),
    "HTTP to the port for gRPC": Example(CLIENT_PORT, clients=Clients(span_port=4317)),
    "gRPC to the port for HTTP": Example(CLIENT_PORT, clients=Clients(protocol="grpc")),
    "spans to the port for queries": Example(CLIENT_PORT, clients=Clients(span_port=3200)),
    "queries to the port for spans": Example(CLIENT_PORT, clients=Clients(query_port=4318)),
    "an exporter without a tenant": Example(NO_TENANT, clients=Clients(spans_name_tenant=False)),
    "a data source without a tenant": Example(NO_TENANT, clients=Clients(queries_name_tenant=False)),
    "TLS to a plain receiver": Example(CLIENT_TLS, clients=Clients(protocol="grpc", span_port=4317, spans_use_tls=True)),
    "plain HTTP to a receiver with TLS": Example(CLIENT_TLS, {f"{OTLP}.http.tls": SERVER_TLS}),
}
CLIENTS |= {name: replace(example, why_not_outage="The client's file may be undeployed, or another layer may correct it.")
            for name, example in CLIENTS.items() if example.code}

UNWRITABLE = "config/unwritable-path"
USER_OVERRIDES = "overrides.user_configurable_overrides"
DIRECTORIES = {
    f"{path} in the image of Tempo {version}": Example(UNWRITABLE, {path: "/data/tempo"}, version=version)
    for version, path in (
        (TEMPO_3, "storage.trace.local.path"), (TEMPO_3, "storage.trace.wal.path"), (TEMPO_2, "storage.trace.wal.path"),
        (TEMPO_3, "live_store.wal.path"), (TEMPO_3, "live_store.shutdown_marker_dir"), (TEMPO_3, "backend_scheduler.local_work_path"),
        (TEMPO_3, "metrics_generator.storage.path"), (TEMPO_2, "metrics_generator.storage.path"))
} | {
    "the generator's traces in the image": Example(
        UNWRITABLE, {"metrics_generator.storage.path": "/tmp/wal",
                     "metrics_generator.traces_storage.path": "/data/traces"}, version=TEMPO_2),
    "the overrides of the API in the image": Example(
        UNWRITABLE, {USER_OVERRIDES: {"enabled": True, "client": {"backend": "local", "local": {"path": "/data/overrides"}}}}),
    "another user than the image's": Example(UNWRITABLE, pod=(with_pod(securityContext={"runAsUser": 1000}),)),
    "blocks in a directory that the image has": Example(UNWRITABLE, {"storage.trace.local.path": "/var/lib"}),
    "a WAL in /tmp": Example(None, {"storage.trace.wal.path": "/tmp/wal"}),
    "a WAL on an emptyDir": Example(None, {"storage.trace.wal.path": "/data/wal"}, pod=(volume("/data", emptyDir={}),)),
    "a claim that root owns": Example(UNWRITABLE, pod=(volume("/var/tempo", persistentVolumeClaim={"claimName": "traces"}),),
                                      why_not_outage="The storage driver decides who owns a claim."),
}

SMALL_MESSAGES = {"server.grpc_server_max_recv_msg_size": 100_000, "server.grpc_server_max_send_msg_size": 100_000,
                  DEFAULTS + TRACE_SIZE: 9_000_000}
FATAL_INTERVAL = {"metrics_generator.storage.path": "/var/tempo/generator", DEFAULTS + "metrics_generator": {
    "processors": ["span-metrics"], "collection_interval": "-1s"}}
QUICK_FLUSH = dict.fromkeys(("trace_idle_period", "flush_check_period", "max_block_duration", "complete_block_timeout"), "1s")
OTHERS = {
    "a healthy Tempo 2": Example(None, pod=probe(), version=TEMPO_2),
    "a healthy Tempo 3": Example(None, pod=probe()),
    "flags as the command": Example("manifest/flag-as-command",
                                    pod=(with_container(command=["-config.file=/conf/tempo.yaml"], args=None),)),
    "the program in the command": Example(None, pod=(with_container(command=["/tempo"]),)),
    "a block-builder without partitions": Example("config/kafka-partitions",
                                                  {"ingest.kafka": {"address": "127.0.0.1:9092", "topic": "spans"}},
                                                  pod=(with_args("-target=block-builder"),)),
    "a trace above the message size": Example("config/message-size", SMALL_MESSAGES, clients=Clients(padding_bytes=300_000),
                                              why_not_outage="The files do not show how large the traces are."),
    "a trace within the message size": Example("config/message-size", SMALL_MESSAGES),
    "a fatal default that a tenant uses": Example("config/fatal-default", FATAL_INTERVAL, clients=Clients(seconds_before_query=5),
                                                  why_not_outage="The files do not show whether a tenant without an entry sends spans."),
    "a fatal default that no tenant uses": Example("config/fatal-default", FATAL_INTERVAL, {TENANT: {}},
                                                   clients=Clients(seconds_before_query=5)),
    "an unexpanded variable in an endpoint": Example("config/unexpanded-env", {f"{OTLP}.http.endpoint": "${POD_IP}:4318"},
                                                     why_not_outage="A deployment tool such as Flux may replace the variable."),
    "an unexpanded variable in a name": Example("config/unexpanded-env", {"memberlist.cluster_label": "${CLUSTER}"}),
    "a short block timeout": Example("config/block-timeout", {"live_store.complete_block_timeout": "4m",
                                                              "query_frontend.metrics.query_backend_after": "4m"}),
    "a block timeout of a second": Example("config/block-timeout", {"ingester": QUICK_FLUSH}, version=TEMPO_2,
                                           clients=Clients(seconds_before_query=20),
                                           why_not_outage="A trace is missing only from its flush until the next poll."),
    "a retention below the poll interval": Example("config/block-retention", {"backend_worker.compaction.block_retention": "1m"}),
    "a ballast in an idle Tempo": Example("manifest/memory-ballast", version=TEMPO_2, pod=(
        with_args("-mem-ballast-size-mbs=1024"), with_container(resources={"limits": {"memory": "512Mi"}}))),
}

EXAMPLES: dict[str, Example] = LIMITS | RECEIVERS | PORTS_AND_PROBES | CLIENTS | DIRECTORIES | OTHERS
