"""Input that `check` cannot vouch for never ends in exit code 0 without a word."""

import base64
import json
import subprocess

import pytest
from reviews import GOOD_TENANT, TYPO, overrides, service
from support.program import BINARY, check_json, clean_environment, run

MIB = 1 << 20
NOTHING = [b"", b"\n \n", b"---\n", b"---\n# Source: tempo/templates/a.yaml\n--- # b\n...\n", b"null\n", b"\xef\xbb\xbf\r\n",
           "---\r\n".encode("utf-16")]


@pytest.mark.parametrize("flags", [[], ["--overrides"], ["--config"], ["--values"], ["--fix"], ["--endpoints"], ["--upgrade", "3.0"]])
@pytest.mark.parametrize("text", NOTHING)
def test_empty_standard_input_exits_2(flags, text):
    done = run("check", *flags, "-", stdin=text)
    assert done.returncode == 2
    assert b"standard input is empty" in done.stderr


def test_empty_standard_input_is_not_excused_by_another_file(tmp_path):
    (tmp_path / "service.json").write_text(json.dumps(service()))
    assert run("check", "service.json", "-", cwd=tmp_path).returncode == 2


@pytest.mark.parametrize(("pipes", "code"), [
    ("--overrides <(false)", 2), ('<(echo "$2") <(false)', 2), ('<(echo "$2") <(echo "$2")', 0), ('<(echo "$2") <(echo "$3")', 1),
])
def test_the_output_of_a_command_is_read_once_and_must_not_be_empty(pipes, code):
    command = ["bash", "-c", f'"$1" check {pipes}', "bash", BINARY, json.dumps(service()), json.dumps(overrides(TYPO))]
    assert subprocess.run(command, env=clean_environment(), capture_output=True, check=False).returncode == code


@pytest.mark.parametrize("text", ["", "# nothing\n", "{apiVersion: v1, kind: List, items: []}"])
def test_named_manifests_need_one_object_between_them(tmp_path, text):
    (tmp_path / "empty.yaml").write_text(text)
    (tmp_path / "service.json").write_text(json.dumps(service()))
    assert run("check", "empty.yaml", cwd=tmp_path).returncode == 2
    done = run("check", "empty.yaml", "service.json", cwd=tmp_path)
    assert done.returncode == 0
    assert b"empty.yaml: has no Kubernetes object" in done.stderr


CONFIG_MAP = """apiVersion: v1
kind: ConfigMap
metadata: {name: a, labels: {app.kubernetes.io/name: tempo}}
data:
  overrides.yaml: "overrides: {}"
"""


def errors_in(text, *flags):
    _, report = check_json(*flags, "-", stdin=text)
    return [found["code"] for result in report["results"] for found in result["findings"] if found["severity"] == "error"]


@pytest.mark.parametrize(("right", "wrong", "code"), [
    *[("ConfigMap", kind, "kind") for kind in ("Configmap", "configmap", "ConfigMaps", "ConfgMap", "CONFIGMAP")],
    *[("v1", version, "kind") for version in ("V1", "v2", "core/v1", "apps/v1", "v1beta1")],
    *[("\ndata:", f"\n{field}:", "field") for field in ("Data", "date", "stringData")],
    ("metadata", "metaData", "field"),
])
def test_a_misspelled_object_is_refused_judged_as_meant_and_fixed(right, wrong, code):
    text = CONFIG_MAP.replace(right, wrong)
    assert errors_in(text) == [f"manifest/unknown-{code}"]
    assert "overrides/null-tenant" in errors_in(text.replace("{}", "{a: ~}"))
    assert run("check", "--fix", "-", stdin=text).stdout.decode() == CONFIG_MAP


@pytest.mark.parametrize(("version", "kind", "is_refused"), [
    ("v1", "service", True), ("v1", "Secrets", True), ("tempo.grafana.com/v1alpha1", "Tempostack", True),
    ("serving.knative.dev/v1", "Service", False), ("v1", "Config", False), ("v3", "service", False), ("v1", "ServiceAccount", False),
])
def test_only_near_misses_of_judged_kinds_are_refused(version, kind, is_refused):
    text = f"apiVersion: {version}\nkind: {kind}\nmetadata: {{name: a}}\n"
    assert errors_in(text) == (["manifest/unknown-kind"] if is_refused else [])


@pytest.mark.parametrize("kind", ["cm", "ConfigurationMap", "ＣｏｎｆｉｇＭａｐ"])
def test_any_other_kind_with_data_is_refused_and_not_guessed(kind):
    text = CONFIG_MAP.replace("ConfigMap", kind)
    assert errors_in(text) == ["manifest/unknown-kind"]
    assert run("check", "--fix", "-", stdin=text).stdout.decode() == text


def test_a_directory_search_finds_a_misspelled_kind(tmp_path):
    (tmp_path / "a.yaml").write_text(CONFIG_MAP.replace("ConfigMap", "Configmap"))
    assert run("check", tmp_path).returncode == 1


@pytest.mark.parametrize(("kind", "plain", "encoded"), [("ConfigMap", "data", "binaryData"), ("Secret", "stringData", "data")])
@pytest.mark.parametrize("extra", [0, 1])
def test_the_decoded_values_of_an_object_have_at_most_one_mebibyte(kind, plain, encoded, extra):
    manifest = {"apiVersion": "v1", "kind": kind, "metadata": {"name": "a"},
                plain: {"a": "é" * (MIB // 4)}, encoded: {"b": base64.b64encode(b"x" * (MIB // 2 + extra)).decode()}}
    assert errors_in(json.dumps(manifest)) == ["manifest/too-large"] * extra


def test_tenants_in_values_must_fit_into_the_config_map_of_the_chart():
    tenants = {f"{number}{'x' * 100}": {"forwarders": ["y" * 1000]} for number in range(1000)}
    assert "manifest/too-large" in errors_in(json.dumps({"per_tenant_overrides": tenants}), "--values")


def test_a_file_of_tenants_that_no_config_map_holds_gets_a_warning():
    done = run("check", "--overrides", "-", stdin=GOOD_TENANT + "#" * MIB)
    assert done.returncode == 0
    assert b"larger than 1 MiB" in done.stderr


DEPLOYMENT = """apiVersion: apps/v1
kind: Deployment
metadata: {name: tempo}
spec: {selector: {matchExpressions: [{key: app, operator: In, values: [tempo]}]}}
"""
TENANTS = GOOD_TENANT.replace("overrides:", "per_tenant_overrides:")


@pytest.mark.parametrize("others", [[], ["values.yaml"]])
@pytest.mark.parametrize(("text", "advice"), [
    (CONFIG_MAP, "leave out --values"),
    ("# rendered from values.yaml\n" + CONFIG_MAP, "leave out --values"),
    (DEPLOYMENT + "---\n" + json.dumps(service()), "leave out --values"),
    ("server: {http_listen_port: 3200}\n", "use --config"),
    ("distributor: {receivers: {otlp: {}}}\noverrides: {defaults: {}}\n", "use --config"),
    ("storage: {trace: {backend: local, local: {path: /var/tempo}}}\n", "use --config"),
])
def test_another_kind_of_file_is_not_taken_for_values(tmp_path, text, advice, others):
    (tmp_path / "values.yaml").write_text(TENANTS)
    done = run("check", "--values", *others, "-", stdin=text, cwd=tmp_path)
    assert done.returncode == 2
    assert advice in done.stderr.decode()


def test_other_objects_are_only_accepted_beside_values(tmp_path):
    (tmp_path / "values.yaml").write_text(TENANTS)
    assert run("check", "--values", "-", stdin=DEPLOYMENT).returncode == 2
    assert run("check", "--values", "-", "values.yaml", stdin=DEPLOYMENT, cwd=tmp_path).returncode == 0


@pytest.mark.parametrize("text", [
    "storage: {trace: {backend: s3}}\nserver: {grpc_server_max_recv_msg_size: 1}\n",
    "distributor: {replicas: 2, receivers: {}}\n",
    "reportingEnabled: false\nmultitenancy_enabled: true\n",
    "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a}\n---\n" + DEPLOYMENT,
])
def test_values_that_resemble_another_kind_of_file_pass(text):
    assert run("check", "--values", "-", stdin=text).returncode == 0
