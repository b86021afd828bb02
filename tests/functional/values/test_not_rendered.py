"""`values/not-rendered` reports values on which the chart's templates fail."""

import subprocess

import pytest
from chart_releases import KAFKA, PARTS, SINGLE, TOOLS, with_code
from generated_values import with_key
from repositories import GOOD, umbrella, write
from support.program import BINARY, clean_environment


@pytest.mark.parametrize(("tool", "release", "path", "value", "beside"), [
    ("Flux", (PARTS, "1.18.0"), "traces.jaeger.thriftHttp", True, {}),
    ("Argo CD", (PARTS, "2.26.2"), "compactor.config.compaction", "48h", {}),
    ("helmfile", (PARTS, "3.3.0"), "backendScheduler.config.provider.retention", "1h", KAFKA),
    ("kustomize", (PARTS, "1.61.3"), "distributor.config.log_received_spans", False, {}),
    ("Flux", (PARTS, "2.26.2"), "distributor.service.labels", ["a"], {}),
    ("Flux", (PARTS, "1.61.3"), "global.extraArgs", {"log.level": "warn"}, {}),
    ("umbrella", (PARTS, "2.26.2"), "global.extraEnv", {"REGION": "west"}, {}),
    ("umbrella", (SINGLE, "2.2.4"), "tempo.metricsGenerator.storage", "/wal", {"tempo": {"metricsGenerator": {"enabled": True}}})])
def test_a_wrong_shape_is_an_error_at_any_depth(tmp_path, tool, release, path, value, beside):
    one, = with_code(tmp_path, TOOLS[tool](*release, with_key(beside, path, value)), "values/not-rendered")
    assert one["severity"] == "error" and one["path"].endswith(path)


def test_the_global_values_of_an_umbrella_reach_the_chart(tmp_path):
    files = {"Chart.yaml": umbrella("2.26.2"), "values.yaml": {"spans": GOOD, "global": {"extraArgs": {"log.level": "warn"}}}}
    assert [found["path"] for found in with_code(tmp_path, files, "values/not-rendered")] == ["global.extraArgs"]


def test_any_shape_passes_below_a_block_that_is_off(tmp_path):
    assert with_code(tmp_path, TOOLS["Flux"](SINGLE, "2.2.4", with_key({}, "tempo.metricsGenerator.storage", "/wal")), "not-rendered") == []


def test_a_failed_render_keeps_the_findings_of_the_files(tmp_path):
    write(
        tmp_path,
        {
            "Chart.yaml": umbrella("3.3.0"),
            "values.yaml": {"spans": GOOD},
            "templates/a.yaml": "kind: ConfigMap\nimage: grafana/tempo:{{ .Values.tag }}\n",
        },
    )
    environment = clean_environment() | {"PATH": str(tmp_path / "no-tools")}
    done = subprocess.run([BINARY, "check", ".", "--render"], cwd=tmp_path, capture_output=True, text=True, env=environment, check=False)
    assert "not rendered" in done.stdout and "values/not-rendered" in done.stdout
