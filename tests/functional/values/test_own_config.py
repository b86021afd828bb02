"""If the values replace the chart's `config`, nothing is reported about what the chart's own template would write."""

import pytest
from chart_releases import KAFKA, PARTS, SINGLE, STORED
from repositories import CONFIG, Report, flux

TEMPLATE = CONFIG + "multitenancy_enabled: {{ .Values.multitenancyEnabled }}\n"
STRING = "defaults:\n  global: {max_bytes_per_trace: 7000}\n"
PLACES = {PARTS: ("2.26.2", "overrides", lambda value: STORED | {"overrides": value}),
          SINGLE: ("2.2.4", "tempo.overrides", lambda value: {"tempo": {"overrides": value}})}


def report_on(root, chart, overrides, **others):
    version, _, values_with = PLACES[chart]
    return Report(root, {"a.yaml": flux(version, chart=chart, values=values_with(overrides) | others)})


def reading(chart, lines):
    return TEMPLATE + lines.replace("SOURCE", ".Values." + PLACES[chart][1])


@pytest.mark.parametrize("chart", PLACES)
@pytest.mark.parametrize("config", [TEMPLATE, CONFIG + "querier: {frontend_worker: {frontend_address: 'queries:9095'}}\n"])
def test_a_string_that_nothing_reads_is_a_warning(tmp_path, chart, config):
    report = report_on(tmp_path, chart, STRING, config=config)
    assert report.errors == []
    assert "a.yaml values/ignored-key" in report.warnings


def test_an_external_config_does_not_read_the_string_either(tmp_path):
    assert report_on(tmp_path, PARTS, STRING, useExternalConfig=True).errors == []


@pytest.mark.parametrize("chart", PLACES)
def test_a_string_that_the_template_prints_as_it_is_has_no_finding(tmp_path, chart):
    report = report_on(tmp_path, chart, STRING, config=reading(chart, "overrides:\n  {{- SOURCE | nindent 2 }}\n"))
    assert [found for found in report.findings if found["code"].startswith("values/")] == []


@pytest.mark.parametrize("chart", PLACES)
def test_a_string_stays_an_error_where_a_template_keeps_it_a_string(tmp_path, chart):
    own = reading(chart, "overrides:\n  {{- toYaml SOURCE | nindent 2 }}\n")
    assert report_on(tmp_path / "own", chart, STRING, config=own).errors == ["a.yaml values/not-rendered"]
    assert report_on(tmp_path / "stock", chart, STRING).errors == ["a.yaml values/not-rendered"]


@pytest.mark.parametrize("chart", PLACES)
@pytest.mark.parametrize(("lines", "is_refused"), [
    ("overrides:\n  {{- toYaml SOURCE | nindent 2 }}\n", True),
    ("{{- with SOURCE }}\noverrides:\n  {{- toYaml . | nindent 2 }}\n{{- end }}\n", True),
    ("overrides:\n  defaults:\n    {{- toYaml SOURCE | nindent 4 }}\n", False),
    ("overrides:\n  {{- /* toYaml SOURCE | nindent 2 */}}\n  defaults: {}\n", False),
    ("overrides:\n  {{- if SOURCE }}\n  defaults: {}\n  {{- end }}\n", False),
])
def test_a_value_is_checked_only_at_the_place_where_the_template_writes_it(tmp_path, chart, lines, is_refused):
    report = report_on(tmp_path, chart, {"global": {"max_bytes_per_trace": 7000}}, config=reading(chart, lines))
    assert bool(report.errors) == is_refused


def test_the_default_retention_of_the_chart_is_not_said_to_apply(tmp_path):
    values = STORED | KAFKA | {"compactor": {"config": {"compaction": {"block_retention": "240h"}}}}
    for name, own, is_lost in (("stock", {}, True), ("own", {"config": TEMPLATE}, False)):
        report = Report(tmp_path / name, {"a.yaml": flux("3.3.0", values=values | own)})
        assert any("the retention is lost" in found["message"] for found in report.findings) == is_lost
