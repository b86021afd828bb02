"""A chart that prints a release of Tempo is not judged, also if only its values name Tempo's chart."""

import pytest
from repositories import Report

CHART = {"apiVersion": "v2", "name": "apps", "version": "1.0.0"}
APPLICATION = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: store}
spec:
  source:
    chart: %s
"""
BY_PATH = APPLICATION % "{{ .Values.store.chart | quote }}"
BY_LOOP = "{{- range $name, $app := .Values.apps }}\n" + APPLICATION % "{{ $app.chart | default $name }}" + "{{- end }}\n"
SOURCE = "apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nspec:\n  url: {{ .Values.url }}\n"


def gaps_of(root, template, values, file="values.yaml"):
    files = {"apps/Chart.yaml": CHART, "apps/templates/store.yaml": template, f"apps/{file}": values}
    return [gap["file"] for gap in Report(root, files).gaps]


@pytest.mark.parametrize("file", ["values.yaml", "envs/prod.yaml"])
@pytest.mark.parametrize("template, values", [
    (BY_PATH, {"store": {"chart": "tempo"}}),
    (BY_LOOP, {"apps": [{"chart": "loki"}, {"chart": "tempo-distributed"}]}),
    (BY_LOOP, {"apps": {"tempo": {"version": "1.24.4"}}}),
    (SOURCE, {"url": "oci://registry.example/charts/tempo"})])
def test_the_template_is_listed(tmp_path, template, values, file):
    assert gaps_of(tmp_path, template, values, file) == ["apps/templates/store.yaml"]


@pytest.mark.parametrize("template, values", [
    (BY_PATH, {"store": {"chart": "grafana", "namespace": "tempo"}}),
    (BY_LOOP, {"apps": [{"chart": "grafana", "url": "http://tempo"}]}),
    ("apiVersion: v1\nkind: Namespace\nmetadata:\n  labels:\n    chart: {{ .Values.name }}\n", {"name": "tempo"})])
def test_the_template_of_another_program_is_not_listed(tmp_path, template, values):
    assert gaps_of(tmp_path, template, values) == []
