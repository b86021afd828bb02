"""Values are judged as all that they deploy: each version, each extra object, and under the policy's limits."""

import json
import os

import pytest
from generated_values import LIMITS, S3, findings_in, with_key
from planted_faults import planted
from repositories import Report, config_map, deployment, text, umbrella, write
from ways_in import WAYS, answer_of, check, policy_flags

DISTRIBUTED = "tempo-distributed@2.26.2"
BASE = {"multitenancyEnabled": True, "storage": {"trace": S3}}
OF_2_9 = {"shop": LIMITS | {"metrics_generator": {"native_histogram_min_reset_duration": "10m"}}}
OF_2_10 = {"shop": LIMITS | {"metrics_generator": {"max_active_entities": 100}}}


def report_of(folder, values, chart=DISTRIBUTED):
    return Report(folder, {"values.yaml": values}, "--values", "values.yaml", "--chart", chart)


def codes(report):
    return {found["code"] for found in report.findings}


@pytest.mark.parametrize("component", ["distributor", "ingester", "querier", "queryFrontend", "compactor"])
@pytest.mark.parametrize(("tag", "errors"), [("2.9.0", ["values.yaml overrides/field-of-other-version"]), ("2.10.1", [])])
def test_tenants_are_judged_for_a_component_that_is_held_back(tmp_path, component, tag, errors):
    report = report_of(tmp_path, BASE | {component: {"image": {"tag": tag}}, "per_tenant_overrides": OF_2_10})
    assert (report.code, report.errors) == (len(errors), errors)


def test_the_tag_of_a_component_that_is_off_does_not_count(tmp_path):
    off = {"metricsGenerator": {"enabled": False, "image": {"tag": "2.9.0"}}}
    report = report_of(tmp_path, BASE | off | {"per_tenant_overrides": OF_2_10})
    assert (report.code, report.findings) == (0, [])


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize(("fault", "errors"), [("backend-not-allowed", ["tenants/value-not-allowed"]), ("none", [])])
def test_a_limit_on_tempo_yaml_holds_by_every_way(tmp_path, way, fault, errors):
    answer = WAYS[way](planted(DISTRIBUTED, [fault]), tmp_path / "files", policy_flags("strict", tmp_path))
    assert [(severity, code) for severity, code, _ in answer.findings] == [("error", code) for code in errors]


def extra_tenants(tenants):
    return with_key(config_map({"overrides.yaml": text({"overrides": tenants})}, "more"), "metadata.labels",
                    {"app.kubernetes.io/name": "tempo"})


@pytest.mark.parametrize("written", [dict, text], ids=["mapping", "string"])
def test_an_extra_object_with_an_empty_tenant_does_not_pass(tmp_path, written):
    report = report_of(tmp_path, BASE | {"extraObjects": [written(extra_tenants({"shop": LIMITS, "search": None}))]})
    assert report.code == 1
    assert report.errors == ["values.yaml overrides/null-tenant"] or (written is text and report.gaps)


@pytest.mark.parametrize("extra", [config_map({"contact": "the platform team"}, "notes"), extra_tenants({"shop": LIMITS})])
def test_a_harmless_extra_object_is_quiet(tmp_path, extra):
    report = report_of(tmp_path, BASE | {"extraObjects": [extra]})
    assert (report.code, report.findings, report.gaps) == (0, [], [])


def test_the_single_binary_chart_labels_its_files_with_the_tag(tmp_path):
    values = {"tempo": {"tag": "2.9.0", "multitenancyEnabled": True, "per_tenant_overrides": OF_2_9}}
    report = report_of(tmp_path, values, "tempo@1.23.3")
    assert (report.code, report.findings) == (0, [])


def test_the_distributed_chart_labels_its_files_with_its_own_version(tmp_path):
    values = BASE | {"tempo": {"image": {"tag": "2.9.0"}}, "per_tenant_overrides": OF_2_9}
    report = report_of(tmp_path, values, "tempo-distributed@1.48.1")
    assert (report.code, codes(report)) == (1, {"manifest/webhook-refuses", "manifest/version-differs"})


@pytest.mark.parametrize(("key", "found"), [("per_tenant_overrides", set()), ("per_tenant_override", {"values/ignored-key"})])
def test_a_render_keeps_the_findings_about_values(tmp_path, key, found):
    """A template of its own makes the umbrella chart partial. A script stands in for Helm."""
    output = text(deployment(), config_map({"main.yaml": text({"storage": {"trace": S3}})}))
    write(tmp_path, {"output": output, "bin/helm": f"#!/bin/sh\n: >'{tmp_path}/ran'\nexec /bin/cat '{tmp_path}/output'\n"})
    (tmp_path / "bin/helm").chmod(0o755)
    template = text(extra_tenants({})).replace("name: more", "name: {{ .Release.Name }}-more")
    files = {"Chart.yaml": umbrella("2.26.2"), "values.yaml": {"spans": BASE | {key: {"shop": LIMITS}}},
             "templates/more.yaml": "{{- if .Values.more }}\n" + template + "{{- end }}\n"}
    plain = check(tmp_path / "chart", files, ".")
    rendered = check(tmp_path / "chart", {}, ".", "--render", env={"PATH": os.fspath(tmp_path / "bin")})
    assert (tmp_path / "ran").exists()
    assert {one["code"] for one in findings_in(json.loads(rendered.stdout))} == found
    assert (answer_of(rendered), rendered.returncode) == (answer_of(plain), plain.returncode)
