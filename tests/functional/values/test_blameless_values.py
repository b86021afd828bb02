"""Values get no finding for what they do not cause, and an edit of an unread key is not hidden."""

import pytest
from repositories import Report, helmfile, run, write


@pytest.mark.parametrize(("idle", "errors"), [("20s", 0), ("often", 1)])
def test_a_shell_variable_does_not_choose_the_version_of_tempo(tmp_path, idle, errors):
    script = '#!/bin/sh\nhelm install spans grafana/tempo --version "$CHART" -f spans.yaml --set tempo.retention=$KEEP\n'
    files = {"deploy.sh": script, "spans.yaml": {"tempo": {"ingester": {"trace_idle_period": idle}}}}
    assert len(Report(tmp_path, files).errors) == errors


@pytest.mark.parametrize(("more", "is_checked"), [({}, False), ({"querier": {"max_concurent_queries": 5}}, True)])
def test_values_with_only_the_keys_of_an_own_chart_are_not_judged(tmp_path, more, is_checked):
    own = {"storage": {"kind": "disk"}, "retention": {"weeks": 1}}
    report = Report(tmp_path, {
        "helm/tempo/Chart.yaml": {"apiVersion": "v2", "name": "tempo", "version": "0.3.0"}, "helm/tempo/values.yaml": {"tempo": own},
        "helm/tempo/templates/config.yaml": "kind: ConfigMap\ndata:\n  tempo.yaml: {{ .Values.tempo.storage.kind }}\n",
        "envs/tempo-values.yaml": {"tempo": own | more}})
    assert bool(report.findings) == is_checked and "envs/tempo-values.yaml" in [gap["file"] for gap in report.gaps]


@pytest.mark.parametrize(("written", "code"), [
    ("resources: {limits: {memory: 8Gi, cpu: 1}}", 1), ("# Raised in May.\nresources:\n  limits: {cpu: 1, memory: '4Gi'}", 0)])
def test_an_unread_key_is_old_only_with_the_same_value(tmp_path, written, code):
    release = {"helmfile.yaml": helmfile(values=["values.yaml"])}
    write(tmp_path / "old", release | {"values.yaml": "resources: {limits: {memory: 4Gi, cpu: 1}}"})
    assert run(tmp_path / "new", release | {"values.yaml": written}, ".", "--base=../old", "--fail-on=warning").returncode == code
