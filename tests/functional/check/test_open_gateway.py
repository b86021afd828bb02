"""A gateway with the passwords of declared tokens and without our rules, in values, in a render and in a cluster."""

import json

import pytest
import yaml
from fake_api_server import FakeApiServer
from program import ROOT, check_json

CODE = "manifest/open-gateway"
OWN = "client_max_body_size 20m;\n"
GATEWAY_VALUES = {"today": ROOT / "charts/tempo-tenants/gateway-values.yaml",
                  "7f229c43": ROOT / "tests/functional/released/gateway-values-7f229c43.yaml"}
WITH_SNIPPETS = "http { {{ .Values.gateway.nginxConfig.httpSnippet }}\nserver { {{ .Values.gateway.nginxConfig.serverSnippet }}\n} }"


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


def test_in_a_render_and_in_a_cluster(case, certs, tmp_path):
    _, ours, config, secret, is_open = case
    objects = render(ours | config, secret)
    (tmp_path / "render").mkdir()
    for one in objects:
        (tmp_path / "render" / f"{one['kind']}.yaml").write_text(yaml.safe_dump(one))
    with FakeApiServer(certs, tmp_path) as api:
        api.store(*objects)
        done = api.scan("--format", "json")
    scanned = done.returncode, json.loads(done.stdout)
    for code, report in [check_json("-", stdin=yaml.safe_dump_all(objects)), check_json(tmp_path / "render"), scanned]:
        assert (code, len(reported(report))) == ((1, 1) if is_open else (0, 0))


def test_snippets_that_another_file_may_add_are_not_an_error(tmp_path):
    own = tmp_path / "own.yaml"
    own.write_text("gateway: {enabled: true, basicAuth: {enabled: true, existingSecret: tempo-gateway-htpasswd}}\n")
    assert [found["severity"] for found in reported(check_json(tmp_path)[1])] == ["warning"]
    assert [found["severity"] for found in reported(check_json("--values", own)[1])] == ["error"]
    assert reported(check_json("--values", own, "--values", GATEWAY_VALUES["today"])[1]) == []
