"""What the image has, where Tempo writes and who it talks to: each cause by each way that can see it, with a harmless twin."""

import json

import pytest
import yaml
from fake_api_server import FakeApiServer
from generated_values import with_key
from repositories import FLAG, Report, an_object, compose, config_map, container, deployment, flux, overlay, service, text, write
from ways_in import answer_of, check

HEALTH, UNKEPT, UNWRITABLE = "manifest/health-check", "config/unkept-path", "config/unwritable-path"
WRITE, TLS, READ_ONLY = "manifest/remote-write", "manifest/client-tls", "manifest/read-only-path"
CAUSES = {HEALTH, UNKEPT, UNWRITABLE, WRITE, TLS, READ_ONLY}
RECEIVER = "--web.enable-remote-write-receiver"
OTLP = {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}, "http": {"endpoint": "0.0.0.0:4318"}}}}


def config(top="/var/tempo", url="", **more):
    trace = {"backend": "local", "local": {"path": f"{top}/b"}, "wal": {"path": f"{top}/w"}}
    generator = {"metrics_generator": {"storage": {"path": f"{top}/g", "remote_write": [{"url": url}]}}} if url else {}
    return {"server": {"http_listen_port": 3200}, "distributor": {"receivers": OTLP}, "storage": {"trace": trace}} | generator | more


def found(root, files, *arguments):
    return [one for one in Report(root, files, *arguments).findings if one["code"] in CAUSES]


def codes(root, files, *arguments):
    return sorted(one["code"] for one in found(root, files, *arguments))


def project(tag="2.10.8", settings=None, mounts=(), others=None, **keys):
    image = tag if "/" in tag else f"grafana/tempo:{tag}"
    spans = service(image, volumes=["./main.yaml:/conf/main.yaml", *mounts], **keys)
    return {"main.yaml": settings or config(), "compose.yaml": compose(spans=spans, **others or {})}


def objects(tag="2.10.8", settings=None, claim="", pod=None, **keys):
    workload = deployment(container(f"grafana/tempo:{tag}", args=[FLAG], **keys), namespace="obs")
    spec = workload["spec"]["template"]["spec"]
    spec |= pod or {}
    if claim:
        spec["volumes"].append({"name": "kept", "persistentVolumeClaim": {"claimName": "kept"}})
        spec["containers"][0]["volumeMounts"].append({"name": "kept", "mountPath": claim})
    return [config_map({"main.yaml": yaml.safe_dump(settings or config())}, namespace="obs"), workload]


def prometheus(*flags, image="quay.io/prometheus/prometheus:v3.1.0", namespace="obs", target="web"):
    server = {"name": "main", "image": image, "args": ["--config.file=/p.yml", *flags], "ports": [{"name": "web", "containerPort": 9090}]}
    pod = {"metadata": {"labels": {"app": "prometheus"}}, "spec": {"containers": [server]}}
    door = {"selector": {"app": "prometheus"}, "ports": [{"port": 80, "targetPort": target}]}
    return [
        an_object("apps/v1", "Deployment", "db", namespace, spec={"template": pod}),
        an_object("v1", "Service", "db", namespace, spec=door),
    ]


def by_every_way(root, installed):
    """The codes, on which files, an overlay, a chart of one's own and a cluster must agree."""
    files = {f"{number}.yaml": one for number, one in enumerate(installed)}
    write(root, {"output": text(*installed), "bin/helm": f"#!/bin/sh\nexec /bin/cat '{root}/output'\n"})
    (root / "bin/helm").chmod(0o755)
    chart = {
        "Chart.yaml": {"apiVersion": "v2", "name": "own", "version": "1.0.0"},
        "values.yaml": {"image": "grafana/tempo:2.10.8"},
        "templates/all.yaml": '{{ include "all" . }}\n',
    }
    rendered = answer_of(check(root / "chart", chart, ".", "--render", env={"PATH": str(root / "bin")}))
    with FakeApiServer(None, root) as api:
        api.store(*(with_key(one, "metadata.uid", str(number)) for number, one in enumerate(installed)))
        stored = answer_of(api.scan("--allow-plain-http", "--format", "json"))
    answer = set(codes(root / "files", files))
    assert set(codes(root / "overlay", overlay("live", files))) == answer
    assert {code for _, code, _ in rendered.findings} & CAUSES == answer
    assert {code for _, code, _ in stored.findings} & CAUSES == answer
    return answer


def probe(*words):
    return {"exec": {"command": list(words)}}


GROUP = {"securityContext": {"fsGroup": 10001}}
PREPARED = {"initContainers": [{"name": "own", "image": "busybox", "volumeMounts": [{"name": "kept", "mountPath": "/v"}]}]}
WRITES = config(url="http://db/api/v1/write")
IN_A_CLUSTER = {
    "probe with a tool": (objects(readinessProbe=probe("wget", "x")), HEALTH),
    "probe with a tool of Alpine": (objects("2.6.1", readinessProbe=probe("wget", "x")), None),
    "hook with a shell": (objects(lifecycle={"preStop": probe("sh", "-c", "sleep 5")}), HEALTH),
    "probe over HTTP": (objects(livenessProbe={"httpGet": {"path": "/ready", "port": 3200}}), None),
    "claim of root": (objects(claim="/var/tempo"), UNWRITABLE),
    "claim with a group": (objects(claim="/var/tempo", pod=GROUP), None),
    "claim after an init container": (objects(claim="/var/tempo", pod=PREPARED), None),
    "claim for root": (objects(claim="/var/tempo", securityContext={"runAsUser": 0}), None),
    "claim for the image of root": (objects("2.4.1", claim="/var/tempo"), None),
    "another user in the image": (objects(pod={"securityContext": {"runAsUser": 65534}}), UNWRITABLE),
    "beside the claim": (objects(claim="/srv/data", pod=GROUP), UNKEPT),
    "on the claim": (objects(settings=config("/srv/data"), claim="/srv/data", pod=GROUP), None),
    "receiver off": (objects(settings=WRITES) + prometheus(), WRITE),
    "receiver on": (objects(settings=WRITES) + prometheus(RECEIVER), None),
    "path of Mimir": (objects(settings=config(url="http://db.obs.svc/api/v1/push")) + prometheus(RECEIVER), WRITE),
    "Prometheus of another namespace": (objects(settings=WRITES) + prometheus(namespace="other"), None),
    "port of a sidecar": (objects(settings=WRITES) + prometheus(target="proxy"), None),
}


@pytest.mark.parametrize("case", IN_A_CLUSTER)
def test_every_way_to_a_cluster_finds_the_cause(tmp_path, case):
    installed, code = IN_A_CLUSTER[case]
    assert by_every_way(tmp_path, installed) == {code} - {None}


SINGLE, OLD_SINGLE, PARTS = ("tempo", "2.2.4"), ("tempo", "1.10.1"), ("tempo-distributed", "2.26.2")
KEPT = {"persistence": {"enabled": True}}
ELSEWHERE = {"storage": {"trace": {"backend": "local", "local": {"path": "/tmp/spans"}}}}


@pytest.mark.parametrize(
    ("chart", "values", "code"),
    [
        (SINGLE, KEPT, None),
        (SINGLE, KEPT | {"securityContext": {"fsGroup": None}}, UNWRITABLE),
        (SINGLE, KEPT | {"securityContext": None}, UNWRITABLE),
        (SINGLE, KEPT | {"tempo": ELSEWHERE}, UNKEPT),
        (SINGLE, {"tempo": ELSEWHERE}, None),
        (SINGLE, {"securityContext": {"runAsUser": 2000}}, UNWRITABLE),
        (SINGLE, KEPT | {"securityContext": {"runAsUser": 2000}}, None),
        (SINGLE, {"tempo": {"livenessProbe": probe("wget") | {"httpGet": None}}}, HEALTH),
        (SINGLE, {"tempo": {"livenessProbe": probe("wget") | {"httpGet": None}, "repository": "own/tempo"}}, None),
        (OLD_SINGLE, KEPT, UNWRITABLE),
        (OLD_SINGLE, KEPT | GROUP, None),
        (PARTS, {"ingester": KEPT}, None),
        (PARTS, {"ingester": KEPT, "tempo": {"podSecurityContext": None}}, UNWRITABLE),
        (PARTS, {"ingester": {"lifecycle": {"preStop": probe("/bin/sleep", "9")}}}, HEALTH),
        (PARTS, {"tempo": {"structuredConfig": ELSEWHERE}}, READ_ONLY),
    ],
)
def test_values_show_the_cause(tmp_path, chart, values, code):
    assert set(codes(tmp_path, {"release.yaml": flux(chart[1], chart=chart[0], values=values)})) == {code} - {None}


@pytest.mark.parametrize(
    ("tag", "test", "lack"),
    [
        ("2.9.2", ["CMD", "wget", "x"], None),
        ("2.9.3", ["CMD", "wget", "x"], "'wget'"),
        ("latest", "wget x || exit 1", "'/bin/sh'"),
        ("2.7.1", "wget x || exit 1", None),
        ("2.7.1", "curl -f x || exit 1", "'curl'"),
        ("2.7.1", "curl -f x || wget x", None),
        ("2.8.2", ["CMD-SHELL", "true"], "'/bin/sh'"),
        ("2.8.2", ["CMD", "sh", "-c", "wget x"], None),
        ("2.8.2", ["CMD", "/usr/bin/wget", "x"], "'/usr/bin/wget'"),
        ("2.10.1", ["CMD", "/tempo", "--health"], "'-health'"),
        ("2.10.1", ["CMD", "/tempo", "-version"], None),
        ("3.0.1", ["CMD", "/tempo", "--health"], None),
        ("3.0.1", ["CMD", "tempo", "--health"], "'tempo'"),
        ("3.0.1", ["NONE"], None),
        ("3.0.1", ["CMD", "/tools/wget"], None),
        ("main-0a1b2c3", ["CMD", "wget"], None),
        ("own/tempo:3.0.1", ["CMD", "wget"], None),
        ("mirror.example/grafana/tempo:3.0.1", ["CMD", "wget"], "'wget'"),
    ],
)
def test_a_health_check_needs_what_the_image_has(tmp_path, tag, test, lack):
    findings = found(tmp_path, project(tag, mounts=["./tools:/tools:ro"], healthcheck={"test": test}))
    assert [(one["code"], one["file"], lack in one["message"]) for one in findings] == [(HEALTH, "compose.yaml", True)] * bool(lack)


@pytest.mark.parametrize(("tag", "test"), [("2.8.2", "wget x"), ("3.0.1", "wget x"), ("3.0.1", ["CMD", "/tempo", "-health"])])
def test_the_health_check_of_the_hint_is_clean(tmp_path, tag, test):
    settings = config(server={"http_listen_port": 8080})
    [finding] = found(tmp_path, project(tag, settings, healthcheck={"test": test}))
    assert "localhost:8080/ready" in finding["hint"]
    assert codes(tmp_path, project(tag, settings, healthcheck=yaml.safe_load(finding["hint"].removeprefix("write ")))) == []


@pytest.mark.parametrize(
    ("files", "key"),
    [
        (project(healthcheck={"test": "wget x"}), "healthcheck"),
        ({"all.yaml": text(*objects(readinessProbe={"exec": {"command": ["wget"]}}))}, "readinessProbe"),
        ({"all.yaml": text(*objects(lifecycle={"preStop": {"exec": {"command": ["sleep", "5"]}}}))}, "lifecycle"),
    ],
)
def test_a_health_check_is_reported_at_its_key(tmp_path, files, key):
    [finding] = [one for one in found(tmp_path, files) if one["code"] == HEALTH]
    assert key + ":" in (tmp_path / finding["file"]).read_text().splitlines()[finding["fileLine"] - 1]


CHOWN = {"own": {"image": "alpine", "command": "chown 10001 /v", "volumes": ["kept:/v"]}}
BACKUP = {"copy": {"image": "alpine", "volumes": ["kept:/v:ro"]}}
MOVED = {"live_store": {"wal": {"path": "/srv/l"}, "shutdown_marker_dir": "/srv/m"}, "backend_scheduler": {"local_work_path": "/srv/s"}}


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (project(mounts=["kept:/var/tempo"]), []),
        (project(mounts=["kept:/var/tempo"], user="500"), [UNWRITABLE]),
        (project(mounts=["kept:/var/tempo"], user="${UID}"), []),
        (project(mounts=["kept:/var/tempo/b", "more:/var/tempo/w"]), [UNWRITABLE] * 2),
        (project(mounts=["./b:/var/tempo/b", "./w:/var/tempo/w"], user="500"), [UNWRITABLE]),
        (project(settings=config("/srv"), mounts=["kept:/srv"]), [UNWRITABLE]),
        (project(settings=config("/srv"), mounts=["kept:/srv"], others=BACKUP), [UNWRITABLE]),
        (project(settings=config("/srv"), mounts=["kept:/srv"], others=CHOWN), []),
        (project(settings=config("/srv"), mounts=["kept:/srv"], user="0:0"), []),
        (project("2.4.2", config("/srv"), ["kept:/srv"]), []),
        (project("own/image:2.10.8", config("/srv"), ["kept:/srv"]), []),
        (project(settings=config("/tmp"), mounts=["kept:/tmp"]), []),
        (project(settings=config("/srv")), [UNWRITABLE] * 2),
        (project(settings=config("/tmp/t")), []),
        (project(settings=config("/tmp/t"), mounts=["./certs:/certs"]), []),
        (project(settings=config("/tmp/t"), mounts=["kept:/var/tempo"]), [UNKEPT] * 2),
        (project(mounts=["./kept:/tmp/tempo"]), [UNKEPT] * 2),
        (project(mounts=["./kept:/var/tempo/b"], tmpfs="/var/tempo/w"), []),
        (project("3.0.2", config("/srv"), ["./kept:/srv"], user="500:500"), [UNKEPT, UNWRITABLE]),
        (project("3.0.2", config("/srv", **MOVED), ["./kept:/srv"], user="500:500"), []),
    ],
)
def test_compose_gives_tempo_a_place_to_write(tmp_path, files, expected):
    assert codes(tmp_path, files) == expected


def test_an_upgrade_reports_the_paths_that_3_0_adds(tmp_path):
    files = project(settings=config("/srv"), mounts=["./kept:/srv"], user="500")
    assert codes(tmp_path, files) == []
    report = json.loads(check(tmp_path, files, ".", "--upgrade", "3.0").stdout)
    findings = [change for one in report["objects"] for change in one["changes"] if change["code"] in CAUSES]
    assert {(one["code"], one["path"]) for one in findings} == {(UNKEPT, "live_store.wal.path"), (UNWRITABLE, "live_store.wal.path")}


FEATURE = "--enable-feature=exemplar-storage,remote-write-receiver"


@pytest.mark.parametrize(
    ("image", "command", "path", "hints"),
    [
        ("prom/prometheus", None, "/api/v1/write", [RECEIVER]),
        ("prom/prometheus:v2.50.0", [FEATURE], "/api/v1/write", []),
        ("prom/prometheus:v3.0.0", [FEATURE], "/api/v1/write", [RECEIVER]),
        ("prom/prometheus:v3.0.0", f"--log.level=warn {RECEIVER}", "/api/v1/write", []),
        ("prom/prometheus:v3.0.0", ["${FLAGS}"], "/api/v1/write", []),
        ("prom/prometheus:v3.0.0", [RECEIVER], "", ["/api/v1/write"]),
        ("prom/prometheus:v3.0.0", [RECEIVER], "/p/api/v1/write", ["/api/v1/write"]),
        ("prom/prometheus:v3.0.0", [RECEIVER, "--web.route-prefix=/p"], "/p/api/v1/write", []),
        ("prom/prometheus:v3.0.0", ["--log.level=warn"], "/api/v1/push", [RECEIVER, "/api/v1/write"]),
        ("grafana/mimir:2.15.0", None, "/api/v1/push", []),
    ],
)
def test_a_prometheus_of_compose_must_take_the_writes(tmp_path, image, command, path, hints):
    server = {"image": image} | ({"command": command} if command else {})
    findings = found(tmp_path, project(settings=config(url=f"http://db:9090{path}"), others={"db": server}))
    assert [hint in one["hint"] for one, hint in zip(findings, hints, strict=True)] == [True] * len(hints)


def test_a_flag_in_an_override_or_a_patch_counts(tmp_path):
    files = project(settings=config(url="http://db:9090/api/v1/write"), others={"db": {"image": "prom/prometheus"}})
    assert codes(tmp_path / "compose", files | {"compose.override.yaml": compose(db={"command": [RECEIVER]})}) == []
    patch = {
        "target": {"name": "db", "kind": "Deployment"},
        "patch": text([{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": RECEIVER}]),
    }
    assert codes(tmp_path / "overlay", overlay("live", {"all.yaml": text(*objects(settings=WRITES), *prometheus())}, patches=[patch])) == []


@pytest.mark.parametrize("is_on", [False, True])
@pytest.mark.parametrize("host", ["prometheus-operated", "mon-kube-prometheus-stack-prometheus"])
def test_values_write_to_a_prometheus_of_the_operator(tmp_path, host, is_on):
    spec = {"enableRemoteWriteReceiver": is_on}
    server = (
        an_object("monitoring.coreos.com/v1", "Prometheus", "mon", "obs", spec=spec)
        if host == "prometheus-operated"
        else flux("70.0.0", "mon", "obs", "kube-prometheus-stack", values={"prometheus": {"prometheusSpec": spec}})
    )
    generator = {"enabled": True, "remoteWriteUrl": f"http://{host}.obs:9090/api/v1/write"}
    files = {"spans.yaml": flux("2.2.4", chart="tempo", values={"tempo": {"metricsGenerator": generator}}), "mon.yaml": server}
    assert codes(tmp_path, files) == [WRITE] * (not is_on)


@pytest.mark.parametrize(
    ("kind", "exporter", "has_tls", "is_wrong"),
    [
        ("otlp", {"endpoint": "spans:4317"}, False, True),
        ("otlp", {"endpoint": "http://spans:4317"}, False, True),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure_skip_verify": True}}, False, True),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure": True}}, False, False),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure": "${env:PLAIN}"}}, False, False),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure": True}}, True, True),
        ("otlp", {"endpoint": "spans:4317"}, True, False),
        ("otlp", {"endpoint": "other:4317"}, False, False),
        ("otlphttp", {"endpoint": "http://spans:4318"}, False, False),
        ("otlphttp", {"endpoint": "https://spans:4318"}, False, True),
        ("otlphttp", {"endpoint": "http://spans:4318"}, True, True),
    ],
)
def test_both_ends_or_none_use_tls(tmp_path, kind, exporter, has_tls, is_wrong):
    settings = config()
    for protocol in ("grpc", "http") * has_tls:
        settings = with_key(settings, f"distributor.receivers.otlp.protocols.{protocol}.tls", {"cert_file": "/c", "key_file": "/k"})
    files = project(settings=settings, others={"agent": {"image": "otel/collector", "volumes": ["./agent.yaml:/agent.yaml"]}})
    files["agent.yaml"] = {"exporters": {kind: exporter}, "service": {"pipelines": {"traces": {"exporters": [kind]}}}}
    assert codes(tmp_path, files) == [TLS] * is_wrong


@pytest.mark.parametrize("field", ["http_listen_address", "grpc_listen_address"])
@pytest.mark.parametrize(
    ("address", "is_bare"), [("::", True), ("localhost", True), ("[::]", False), ("0.0.0.0:80", False), ("http://a", False)]
)
def test_a_listen_address_is_bare(tmp_path, field, address, is_bare):
    report = Report(tmp_path, project(settings=config(server={field: address})))
    assert report.errors == ["main.yaml config/endpoint"] * (not is_bare)
