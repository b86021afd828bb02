"""`manifest/health-check` reports a command that Tempo's image does not have."""

import pytest
import yaml
from deployed_tempos import HEALTH, codes, config, found, objects, project
from repositories import text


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
