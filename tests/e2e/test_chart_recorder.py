"""The recorder of charts, with real Helm and a small chart of its own in a git repository."""

import json
import os
import subprocess
from pathlib import Path

import pytest
from chart_data import Record, chart_text, read_records
from harness.tools import tool
from record_charts import record_missing

CONFIG = """\
{{- if not (has (.Values.tempo.mode | default "a") (list "a" "b")) }}{{ fail "no such mode" }}{{ end }}
mode: {{ .Values.tempo.mode }}
{{- $scheduler := dict "compaction" (dict "block_retention" .Values.tempo.retention) }}
{{- with .Values.tempo.scheduler }}{{ $scheduler = mergeOverwrite $scheduler (deepCopy .) }}{{ end }}
backend_worker:
  compaction: {{ toYaml $scheduler.compaction | nindent 4 }}
storage: {{ toYaml .Values.tempo.storage | nindent 2 }}
"""
TEMPLATE = """\
{{- range $key := list "tempo" }}{{ with (index $.Values $key).mode }}# {{ . | len }}{{ end }}{{ end }}
kind: ConfigMap
data:
  tempo.yaml: {{ tpl .Values.config . | quote }}
  overrides.yaml: {{ dict "overrides" .Values.tempo.per_tenant_overrides | toYaml | quote }}
---
kind: StatefulSet
spec:
  template:
    spec:
      containers:
        - name: tempo
          image: grafana/tempo:{{ .Values.tempo.tag | default .Chart.AppVersion }}
          args: [-config.file=/conf/tempo.yaml{{ range $flag, $_ := .Values.tempo.extraArgs }}, "-{{ $flag }}"{{ end }}]
"""
DEFAULTS = {"retention": "24h", "scheduler": {}, "storage": {"wal": "/wal"}, "per_tenant_overrides": {}, "extraArgs": {}, "tag": ""}


@pytest.fixture
def output(tmp_path, monkeypatch):
    """The records of a chart that has only the release 1.0.0."""
    monkeypatch.setenv("PATH", f"{Path(tool('helm')).parent}:{os.environ['PATH']}")
    (tmp_path / "tempo.yaml").write_text(chart_text("tempo", {"1.0.0": Record("3.0.0", {("keys", "", '"tempo"')})}))
    (tmp_path / "tempo.shapes.yaml").write_text("")
    return tmp_path / "tempo.yaml"


def clone(folder, config=CONFIG, template=TEMPLATE, own_values="tempo: {mode: b, storage: {wal: null}}"):
    files = {"Chart.yaml": json.dumps({"apiVersion": "v2", "name": "tempo", "version": "1.1.0", "appVersion": "3.1.0",
                                       "dependencies": [{"name": "absent", "version": "1.0.0"}]}),
             "values.yaml": json.dumps({"tempo": DEFAULTS, "config": config}), "ci/own.yaml": own_values,
             "templates/_helpers.tpl": "", "templates/all.yaml": template}
    for name, text in files.items():
        (folder / "clone/charts/tempo" / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / "clone/charts/tempo" / name).write_text(text)
    for command in (["init"], ["add", "."], ["commit", "-m", "Release"], ["tag", "tempo-1.0.0"], ["tag", "tempo-1.1.0"]):
        subprocess.run(["git", "-C", folder / "clone", "-c", "user.name=test", "-c", "user.email=test@example.com", *command],
                       capture_output=True, check=True)
    return folder / "clone"


def test_a_missing_release_is_recorded_although_it_refuses_markers_and_merges_mappings(tmp_path, output):
    record_missing(clone(tmp_path), output)
    records = read_records(output.read_text())
    assert list(records) == ["1.0.0", "1.1.0"] and records["1.1.0"].tempo == "3.1.0"
    assert {("fields", "", '["backend_worker.compaction.block_retention", "==tempo.retention"]'),
            ("fields", "tempo.scheduler.compaction", '["backend_worker.compaction", "==tempo.scheduler.compaction"]'),
            ("keys", "tempo", '"mode"')} <= records["1.1.0"].facts
    assert "tempo >=1.1.0 <=1.1.0" in (tmp_path / "tempo.shapes.yaml").read_text()


@pytest.mark.parametrize(("chart", "words"), [
    ({"config": CONFIG.replace(".Values.tempo.retention", "(.Values.tempo.retention | trunc 3)")}, "block_retention is"),
    ({"config": CONFIG.replace(".Values.tempo.storage", '(omit .Values.tempo.storage "trace")')}, "storage.trace.s3.bucket is not set"),
    ({"template": TEMPLATE.replace(".Values.tempo.per_tenant_overrides", "dict")}, "overrides.planted"),
    ({"template": TEMPLATE.replace("kind: ConfigMap", "kind: ConfigMap\nsize: {{ len .Values }}"), "own_values": "new: 1"}, "reads a key"),
    ({"config": CONFIG + "{{ if .Release.IsUpgrade }}port: {{ .Values.tempo.port }}{{ end }}"}, "becomes of tempo.port"),
], ids=["retention", "bucket", "tenant", "key", "rare branch"])
def test_nothing_is_written_if_helm_contradicts_the_record(tmp_path, output, chart, words):
    before = output.read_text()
    with pytest.raises(ValueError, match=words):
        record_missing(clone(tmp_path, **chart), output)
    assert (output.read_text(), (tmp_path / "tempo.shapes.yaml").read_text()) == (before, "")
