"""A gateway that takes the declared tokens and does not keep tenants apart, in values, in a render and in a cluster."""

import json

import pytest
import yaml
from fake_api_server import FakeApiServer
from support.program import ROOT, check_json

CODE = "manifest/open-gateway"
OWN = "client_max_body_size 20m;\n"
REWRITE = "rewrite ^/old(/api/.*)$ $1 last;\n"
FIXED_TENANT = "location /own { proxy_set_header x-scope-orgid \"web\"; proxy_pass http://tempo; }\n"
GATEWAY_VALUES = {"today": ROOT / "charts/tempo-tenants/gateway-values.yaml",
                  "7f229c43": ROOT / "tests/functional/released/gateway-values-7f229c43.yaml"}
WITH_SNIPPETS = "http { {{ .Values.gateway.nginxConfig.httpSnippet }}\n" \
                "server { proxy_pass http://t-distributor.tempo:4318; {{ .Values.gateway.nginxConfig.serverSnippet }}\n} }"


def commented(text):
    return "".join("# " + line for line in text.splitlines(keepends=True))


# What a later values file sets, given our snippets: nginxConfig, the Secret, and whether that is an error.
LAYERS = {
    "nothing": lambda ours: ({}, None, False),
    "own lines": lambda ours: ({key: OWN + text + OWN for key, text in ours.items()}, None, False),
    "renamed Secret": lambda ours: ({}, "tokens", False),
    "own passwords": lambda ours: ({"httpSnippet": "", "serverSnippet": OWN}, "users", False),
    "file with the snippets": lambda ours: ({"file": WITH_SNIPPETS}, None, False),
    "file": lambda ours: ({"file": "http { server { listen 8080; } }"}, None, True),
    "both": lambda ours: ({"httpSnippet": "", "serverSnippet": OWN}, None, True),
    "server": lambda ours: ({"serverSnippet": OWN}, None, True),
    "server, renamed Secret": lambda ours: ({"serverSnippet": OWN}, "tokens", True),
    "http": lambda ours: ({"httpSnippet": OWN}, None, True),
    "rewrite first": lambda ours: ({"serverSnippet": REWRITE + ours["serverSnippet"]}, None, True),
    "rewrite last": lambda ours: ({"serverSnippet": ours["serverSnippet"] + REWRITE}, None, False),
    "break in a condition": lambda ours: ({"serverSnippet": "if ($uri ~ '\\.(a|b);{2}') { break; }\n" + ours["serverSnippet"]}, None, True),
    "break in a location": lambda ours: ({"serverSnippet": "location /a { rewrite ^ /b break; }\n" + ours["serverSnippet"]}, None, False),
    "break in a comment": lambda ours: ({"serverSnippet": "# break;\nadd_header a 'b; break';\n" + ours["serverSnippet"]}, None, False),
    "rewrite in the file": lambda ours: ({"file": WITH_SNIPPETS.replace("server { ", "server { " + REWRITE)}, None, True),
    "fixed tenant": lambda ours: ({"serverSnippet": ours["serverSnippet"] + FIXED_TENANT}, None, True),
    "no password": lambda ours: ({"serverSnippet": ours["serverSnippet"] + "auth_basic off;\n"}, None, True),
    "commented out": lambda ours: ({"serverSnippet": commented(ours["serverSnippet"])}, None, True),
}


@pytest.fixture(params=[(release, layer) for release in GATEWAY_VALUES for layer in LAYERS], ids=" ".join)
def case(request):
    path = GATEWAY_VALUES[request.param[0]]
    ours = yaml.safe_load(path.read_text())["gateway"]["nginxConfig"]
    return path, ours, *LAYERS[request.param[1]](ours)


def reported(report):
    return [found for result in report["results"] for found in result["findings"] if found["code"] == CODE]


def render(config, secret):
    """The two objects as tempo-distributed relates them."""
    text = config.get("file", WITH_SNIPPETS)
    for key in ("httpSnippet", "serverSnippet"):
        text = text.replace("{{ .Values.gateway.nginxConfig." + key + " }}", config[key])
    metadata = {"name": "t-gateway", "namespace": "tempo", "labels": {"app.kubernetes.io/name": "tempo"}}
    volumes = [{"name": "config", "configMap": {"name": "t-gateway"}},
               {"name": "auth", "secret": {"secretName": secret or "tempo-gateway-htpasswd"}}]
    return [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"nginx.conf": text}},
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": {"template": {"spec": {"volumes": volumes}}}}]


def test_in_layered_values(case, tmp_path):
    path, _, config, secret, is_open = case
    own = tmp_path / "own.yaml"
    own.write_text(yaml.safe_dump({"gateway": {"nginxConfig": config, "basicAuth": {"existingSecret": secret} if secret else {}}}))
    code, report = check_json("--values", path, "--values", own)
    assert (code, [found["severity"] for found in reported(report)]) == ((1, ["error"]) if is_open else (0, []))
    for found in reported(report):
        assert own.read_text().splitlines()[found["fileLine"] - 1].split(":")[0].strip() in config


def by_every_way(objects, certs, tmp_path):
    """The exit code and the report for a stream, a folder and a cluster with these objects."""
    (tmp_path / "render").mkdir()
    for one in objects:
        (tmp_path / "render" / f"{one['kind']}-{one['metadata']['name']}.yaml").write_text(yaml.safe_dump(one))
    with FakeApiServer(certs, tmp_path) as api:
        api.store(*objects)
        done = api.scan("--format", "json")
    scanned = done.returncode, json.loads(done.stdout)
    return [check_json("-", stdin=yaml.safe_dump_all(objects)), check_json(tmp_path / "render"), scanned]


def test_in_a_render_and_in_a_cluster(case, certs, tmp_path):
    _, ours, config, secret, is_open = case
    for code, report in by_every_way(render(ours | config, secret), certs, tmp_path):
        assert (code, len(reported(report))) == ((1, 1) if is_open else (0, 0))


def test_snippets_that_another_file_may_add_are_not_an_error(tmp_path):
    own = tmp_path / "own.yaml"
    own.write_text("gateway: {enabled: true, basicAuth: {enabled: true, existingSecret: tempo-gateway-htpasswd}}\n")
    assert [found["severity"] for found in reported(check_json(tmp_path)[1])] == ["warning"]
    assert [found["severity"] for found in reported(check_json("--values", own)[1])] == ["error"]
    assert reported(check_json("--values", own, "--values", GATEWAY_VALUES["today"])[1]) == []


def test_a_line_that_skips_the_check_is_reported_where_it_stands(tmp_path):
    copy = tmp_path / "copy.yaml"
    copy.write_text(GATEWAY_VALUES["today"].read_text().replace("serverSnippet: |\n", f"serverSnippet: |\n      {OWN}      {REWRITE}"))
    [found] = reported(check_json("--values", copy)[1])
    assert copy.read_text().splitlines()[found["fileLine"] - 1].strip() == REWRITE.strip()


def test_another_server_that_forwards_is_a_warning(tmp_path):
    for body, expected in [("location / { proxy_pass http://tempo; }", ["warning"]), ("location / { stub_status; }", [])]:
        copy = tmp_path / "copy.yaml"
        copy.write_text(GATEWAY_VALUES["today"].read_text().replace("httpSnippet: |\n", f"httpSnippet: |\n      server {{ {body} }}\n"))
        assert [found["severity"] for found in reported(check_json("--values", copy)[1])] == expected


STORAGE = "storage: {trace: {backend: s3, s3: {bucket: traces, endpoint: store.example}}}\n"
FLAG = "-multitenancy.enabled=true"
# A tempo.yaml of one's own, the flags, and the severity of the finding.
TEMPOS = {
    "not set": (STORAGE, [], ["error"]),
    "off": (STORAGE + "multitenancy_enabled: false\n", [], ["error"]),
    "on": (STORAGE + "multitenancy_enabled: true\n", [], []),
    "on by its old name": (STORAGE + "auth_enabled: true\n", [], []),
    "on by the flag": (STORAGE, [FLAG], []),
    "off by the flag": (STORAGE + "multitenancy_enabled: true\n", ["-multitenancy.enabled=false"], ["error"]),
    "in a variable": (STORAGE + "multitenancy_enabled: ${TENANTS}\n", ["-config.expand-env=true"], ["warning"]),
}


def severities(report):
    return [found["severity"] for found in reported(report)]


def check_release(tmp_path, own, *chart):
    (tmp_path / "own.yaml").write_text(yaml.safe_dump(own))
    return check_json(*chart, "--values", tmp_path / "own.yaml", "--values", GATEWAY_VALUES["today"])[1]


@pytest.mark.parametrize("chart", [(), ("--chart", "tempo-distributed@2.26.2"), ("--chart", "tempo-distributed@3.3.0")], ids=str)
@pytest.mark.parametrize("name", TEMPOS)
def test_the_tempo_of_the_values_needs_multitenancy(tmp_path, name, chart):
    config, flags, expected = TEMPOS[name]
    assert severities(check_release(tmp_path, {"config": config, "global": {"extraArgs": flags}}, *chart)) == expected


@pytest.mark.parametrize(("own", "expected"), [
    ({"useExternalConfig": True}, ["warning"]),
    ({"useExternalConfig": True, "global": {"extraArgs": [FLAG]}}, []),
    ({"config": "server: {log_level: {{ .Values.server.logLevel }}}"}, ["warning"]),
    ({"config": "multitenancy_enabled: {{ .Values.multitenancyEnabled }}\nserver: {}"}, []),
    ({"tempo": {"structuredConfig": {"multitenancy_enabled": False}}}, ["error"]),
])
def test_a_tempo_yaml_that_is_not_known_is_a_warning(tmp_path, own, expected):
    assert severities(check_release(tmp_path, own, "--chart", "tempo-distributed@2.26.2")) == expected


def tempo_objects(release, config, flags):
    metadata = {"name": f"{release}-distributor", "namespace": "tempo", "labels": {"app.kubernetes.io/name": "tempo"}}
    container = {"name": "tempo", "image": "grafana/tempo:2.10.7", "args": ["-config.file=/conf/tempo.yaml", "-target=querier", *flags],
                 "volumeMounts": [{"name": "config", "mountPath": "/conf"}]}
    pod = {"metadata": {"labels": {"release": release}},
           "spec": {"containers": [container], "volumes": [{"name": "config", "configMap": {"name": metadata["name"]}}]}}
    return [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"tempo.yaml": config}},
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": {"template": pod}},
            {"apiVersion": "v1", "kind": "Service", "metadata": metadata,
             "spec": {"selector": {"release": release}, "ports": [{"name": "http-metrics", "port": 3200}]}}]


@pytest.fixture
def gateway():
    return render(yaml.safe_load(GATEWAY_VALUES["today"].read_text())["gateway"]["nginxConfig"], None)


@pytest.mark.parametrize("name", TEMPOS)
def test_the_tempo_beside_the_objects_needs_multitenancy(gateway, certs, tmp_path, name):
    config, flags, expected = TEMPOS[name]
    reports = by_every_way(gateway + tempo_objects("t", config, flags), certs, tmp_path)
    assert [severities(report) for _, report in reports] == [expected] * 3


@pytest.mark.parametrize(("flags", "expected"), [([], ["warning"]), ([FLAG], [])])
def test_a_tempo_yaml_that_is_not_among_the_objects_is_a_warning(gateway, certs, tmp_path, flags, expected):
    reports = by_every_way(gateway + tempo_objects("t", "", flags)[1:], certs, tmp_path)
    assert [severities(report) for _, report in reports] == [expected] * 3


@pytest.mark.parametrize(("own", "other", "expected"), [("on", "off", []), ("off", "on", ["error"])])
def test_only_the_tempo_that_the_gateway_names_counts(gateway, certs, tmp_path, own, other, expected):
    objects = gateway + tempo_objects("t", *TEMPOS[own][:2]) + tempo_objects("next", *TEMPOS[other][:2])
    assert [severities(report) for _, report in by_every_way(objects, certs, tmp_path)] == [expected] * 3


@pytest.mark.parametrize(("flags", "is_reported"), [([], True), ([FLAG], False)])
def test_the_flag_gives_tenants_their_limits(tmp_path, flags, is_reported):
    tenants = {"web": {"ingestion": {"rate_limit_bytes": 1000, "burst_size_bytes": 2000}}}
    (tmp_path / "own.yaml").write_text(yaml.safe_dump({"per_tenant_overrides": tenants, "global": {"extraArgs": flags}}))
    report = check_json("--chart", "tempo-distributed@2.26.2", "--values", tmp_path / "own.yaml")[1]
    assert ("configmap/single-tenant" in [found["code"] for one in report["results"] for found in one["findings"]]) == is_reported


def test_a_broken_tempo_yaml_is_not_called_earlier(gateway):
    [found] = reported(check_json("-", stdin=yaml.safe_dump_all(gateway + tempo_objects("t", "server: [\n", [])))[1])
    assert found["message"].endswith("which is not known: tempo.yaml cannot be read")
