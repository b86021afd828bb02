"""Values are judged as all that they deploy: each version, each extra object, and under the policy's limits."""

import json
import os

import pytest
from generated_values import LIMITS, RECEIVER, S3, findings_in, with_key
from planted_faults import planted
from repositories import Report, config_map, deployment, flux, text, umbrella, write
from ways_in import WAYS, answer_of, check, policy_flags

DISTRIBUTED = "tempo-distributed@2.26.2"
BASE = {"multitenancyEnabled": True, "storage": {"trace": S3}} | RECEIVER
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


@pytest.mark.parametrize(
    ("tags", "found"),
    [
        ({"distributor": "2.10.8"}, []),
        ({"distributor": "2.10.8", "querier": "2.10.7"}, []),
        ({"distributor": "2.10.8", "querier": "2.9.1"}, [("error", "overrides/field-of-other-version")]),
        ({"querier": "2.9.1"}, [("error", "overrides/field-of-other-version")]),
    ],
)
def test_without_a_release_only_the_tags_in_the_values_count(tmp_path, tags, found):
    values = BASE | {name: {"image": {"tag": tag}} for name, tag in tags.items()} | {"per_tenant_overrides": OF_2_10}
    report = Report(tmp_path, {"values.yaml": values}, "--values", "values.yaml")
    assert [(one["severity"], one["code"]) for one in report.findings] == found


@pytest.mark.parametrize("unknown", [{}, {"valuesFrom": [{"kind": "Secret", "name": "elsewhere"}]}], ids=["complete", "partial"])
def test_a_later_tempo_blames_the_chart_for_its_own_fields(tmp_path, unknown):
    release = flux("2.2.4", chart="tempo", values={"tempo": {"reportingEnabled": False}}, **unknown)
    plan = check(tmp_path, {"release.yaml": release}, "--tempo-version", "3.0", ".").stdout.decode()
    assert "in the tempo.yaml of the chart: Tempo 3.0 has no field 'compactor'" in plan
    assert "remove the block" not in plan


@pytest.mark.parametrize(
    ("declared", "flags", "given"),
    [
        (None, [], []),
        (None, ["--namespace", "production"], ["--namespace=production"]),
        ("", ["--namespace", "production"], ["--namespace=production"]),
        ("staging", ["--namespace", "production"], ["--namespace=staging"]),
    ],
)
def test_a_release_without_a_namespace_is_rendered_into_that_of_the_flag(tmp_path, declared, flags, given):
    """`declared` is None for a chart that no release installs. A script stands in for Helm."""
    output = text(deployment(), config_map({"main.yaml": text({"storage": {"trace": S3}})}))
    script = f"#!/bin/sh\necho \"$@\" >>'{tmp_path}/arguments'\nexec /bin/cat '{tmp_path}/output'\n"
    write(tmp_path, {"output": output, "bin/helm": script})
    (tmp_path / "bin/helm").chmod(0o755)
    files = {
        "own/Chart.yaml": {"apiVersion": "v2", "name": "own", "version": "1.0.0"},
        "own/values.yaml": {"image": "grafana/tempo:2.10.8"},
        "own/templates/all.yaml": '{{ include "all" . }}\n',
    }
    if declared is not None:
        files["release.yaml"] = with_key(
            flux(name="tempo", namespace=declared, chart="./own"),
            "spec.chart.spec.sourceRef",
            {"kind": "GitRepository", "name": "flux-system"},
        )
    check(tmp_path / "files", files, ".", "--render", *flags, env={"PATH": os.fspath(tmp_path / "bin")})
    assert [word for word in (tmp_path / "arguments").read_text().split() if word.startswith("--namespace")] == given


def test_the_two_tokens_of_a_tenant_share_a_finding(tmp_path):
    report = Report(tmp_path, {"tenants.yaml": "tenantsByName:\n  shop: {}\n  search: {}\n"})
    assert sorted((one["fileLine"], one["code"]) for one in report.findings) == [(line, "declared/missing-expiration") for line in (2, 3)]
    messages = [one["message"] for one in report.findings]
    assert "token 'write-shop' never expires (tenant 'shop'); the same holds for token 'read-shop'" in messages


@pytest.mark.parametrize(
    ("given", "code"),
    [
        (["."], "declared/missing-expiration"),
        (["values.yaml", "tenants.yaml"], "declared/missing-expiration"),
        (["--values", "values.yaml", "tenants.yaml"], "values/ignored-key"),
    ],
)
def test_the_chart_of_the_flag_gets_a_declaration_only_as_its_values(tmp_path, given, code):
    files = {"values.yaml": BASE, "tenants.yaml": {"tenantsByName": {"shop": {}}}}
    codes = [code] if "--values" in given else [code, "manifest/no-network-policy"]
    assert Report(tmp_path, files, *given, "--chart", DISTRIBUTED).warnings == [f"tenants.yaml {one}" for one in codes]
