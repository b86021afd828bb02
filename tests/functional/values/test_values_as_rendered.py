"""Values get the findings that `helm template | check -` gets, as generated_values.py recorded them with the real charts."""

import json

import pytest
import yaml
from generated_values import CHARTS, RECEIVER, RECORDED, S3, codes_in, findings_in, with_key
from repositories import flux, text
from support.program import check_json, run

RECORDS = [json.loads(line) for line in RECORDED.read_text().splitlines()]
CREDENTIAL = with_key(S3, "s3.secret_key", "made-up")


@pytest.mark.parametrize("chart", CHARTS)
def test_values_get_what_their_render_gets(chart):
    records = [record for record in RECORDS if record["chart"] == chart]
    assert records
    for record in records:
        report = check_json("--values", "--chart", chart, "-", stdin=yaml.safe_dump(record["values"]))[1]
        assert set(codes_in(report)) >= set(record["codes"]), record["values"]
        # In a render, a tempo.yaml in a Secret is not compared with the tenants.
        if record["values"].get("configStorageType") != "Secret":
            assert codes_in(report) == record["codes"], record["values"]
        elif "configmap/plaintext-credential" in codes_in(report):
            pytest.fail("a credential may be in a Secret")


def searched(tmp_path, files):
    for name, content in files.items():
        (tmp_path / name).write_text(text(content))
    done = run("check", "--format", "json", ".", cwd=tmp_path)
    assert b"made-up" not in done.stdout
    return findings_in(json.loads(done.stdout))


def codes_of_release(tmp_path, *arguments, **spec):
    return [found["code"] for found in searched(tmp_path, {"release.yaml": flux(*arguments, **spec)})]


def test_a_default_is_reported_at_the_key_that_cures_it():
    values = "reportingEnabled: false\nstorage:\n  trace:\n    pool: {max_workers: 10}\n" + yaml.safe_dump(RECEIVER)
    [found] = findings_in(check_json("--values", "--chart", "tempo-distributed@1.61.3", "-", stdin=values)[1])
    assert (found["code"], found["fileLine"]) == ("config/local-backend", 3)


@pytest.mark.parametrize("version", ["1.61.3", "1.x", ""])
def test_a_default_of_every_version_needs_no_version(tmp_path, version):
    assert codes_of_release(tmp_path, version, values=RECEIVER) == ["config/local-backend"]


def test_a_default_that_unread_values_may_replace_is_not_reported(tmp_path):
    assert codes_of_release(tmp_path, values={"reportingEnabled": False}, valuesFrom=[{"kind": "Secret", "name": "storage"}]) == []


@pytest.mark.parametrize("version", ["", ">=1.0.0"])
@pytest.mark.parametrize(("values", "codes"), [
    ({"retention": "1h"}, ["values/ignored-key"]),
    ({"retention": {"traces": "1h"}, "tempo": {"nextYear": 1}}, []),
    ({"tempo": {"retension": "1h"}}, ["values/ignored-key"]),
    ({"tempo": {"streamOverHttpEnabled": True}, "extraContainers": [{"name": "a"}]}, []),
])
def test_without_a_version_a_key_is_reported_if_it_is_misplaced_or_misspelt(tmp_path, version, values, codes):
    reaches_beyond = ["tempo/version-newer"] * version.startswith(">=")
    assert codes_of_release(tmp_path, version, chart="tempo", values=values) == reaches_beyond + codes


@pytest.mark.parametrize(("generator", "codes"), [("configMapGenerator", ["configmap/plaintext-credential"]), ("secretGenerator", [])])
@pytest.mark.parametrize("is_mounted", [True, False])
def test_a_credential_is_reported_if_kustomize_puts_it_into_a_config_map(tmp_path, generator, codes, is_mounted):
    volume = {"configMap": {"name": "conf"}} if codes else {"secret": {"secretName": "conf"}}
    container = {"name": "tempo", "image": "grafana/tempo:2.9.0", "args": ["-config.file=/conf/tempo.yaml"],
                 "volumeMounts": [{"name": "conf", "mountPath": "/conf"}]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tempo"},
           "spec": {"containers": [container], "volumes": [{"name": "conf"} | volume]}}
    files = {"kustomization.yaml": {"resources": ["pod.yaml"] * is_mounted, generator: [{"name": "conf", "files": ["tempo.yaml"]}]},
             "tempo.yaml": {"server": {"http_listen_port": 3200}, "storage": {"trace": CREDENTIAL}}}
    assert [found["code"] for found in searched(tmp_path, files | ({"pod.yaml": pod} if is_mounted else {}))] == codes


def test_a_credential_in_values_is_not_shown(tmp_path):
    assert codes_of_release(tmp_path, values={"storage": {"trace": CREDENTIAL}} | RECEIVER) == ["configmap/plaintext-credential"]
