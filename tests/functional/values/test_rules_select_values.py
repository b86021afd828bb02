"""A rule selects Helm values by the name and the labels that the chart will give their ConfigMap."""

import pytest
from changed_installations import LIMITS, report_of, s3
from repositories import flux, text, write
from support.program import run

INSTANCE = "app.kubernetes.io/instance"
VALUES = {"multitenancyEnabled": True, "storage": {"trace": s3()}, "per_tenant_overrides": {"shop": LIMITS}}
SMALL = {"name": "small", "selector": {}, "key": "overrides.yaml", "format": "overrides",
         "limits": [{"path": "ingestion.rate_limit_bytes", "max": 1}]}


@pytest.fixture
def results(tmp_path, policy):
    def check(rules, file, *flags):
        write(tmp_path, {"in.yaml": file})
        chosen = policy(text({"extends": "default"} | rules))
        return report_of(run("check", "--policy", chosen, "--format", "json", *flags, "in.yaml", cwd=tmp_path))["results"]

    return check


def is_limited(results):
    return any(found["code"] == "tenants/above-maximum" for result in results for found in result["findings"])


@pytest.mark.parametrize(("narrowed", "values", "is_selected"), [
    ({"selector": {"matchLabels": {INSTANCE: "traces"}}}, {}, True),
    ({"selector": {"matchLabels": {INSTANCE: "other"}}}, {}, False),
    ({"skipWhenLabel": {INSTANCE: ["tra*"]}}, {}, False),
    ({"names": ["traces-tempo-runtime"]}, {}, True),
    ({"names": ["traces-tempo-runtime"]}, {"fullnameOverride": "spans"}, False),
    ({"names": ["spans-runtime"]}, {"fullnameOverride": "spans"}, True),
    ({"names": ["limits"]}, {"externalRuntimeConfigName": "limits"}, True),
    ({"selector": {"matchLabels": {"tier": "free"}}}, {}, False),
    ({"selector": {"matchLabels": {"tier": "free"}}}, {"global": {"commonLabels": {"tier": "free"}}}, True),
    ({"key": "limits.yaml"}, {}, False),
])
def test_a_rule_holds_for_the_releases_that_it_selects(results, narrowed, values, is_selected):
    assert is_limited(results({"tenants": [SMALL | narrowed]}, flux("2.26.2", values=VALUES | values))) == is_selected


@pytest.mark.parametrize("narrowed", [{"selector": {"matchLabels": {INSTANCE: "other"}}}, {"names": ["other-runtime"]}])
def test_an_unknown_name_of_the_release_excludes_no_rule(results, narrowed):
    assert is_limited(results({"tenants": [SMALL | narrowed]}, VALUES, "--chart", "tempo-distributed@2.26.2", "--values"))


@pytest.mark.parametrize(("name", "version"), [("old", "2.9"), ("traces", "2.10")])
def test_a_rule_chooses_the_version_of_its_own_tempo_yaml(results, name, version):
    pinned = {"name": "old", "selector": {"matchLabels": {INSTANCE: "old"}}, "key": "tempo.yaml", "tempoVersion": "2.9"}
    rules = {"configs": [{"name": "config", "skipWhenLabel": {INSTANCE: ["old"]}}, pinned]}
    release = flux("2.26.2", name, values={"storage": {"trace": s3()}})
    assert [result["tempoVersion"] for result in results(rules, release)] == [version]
