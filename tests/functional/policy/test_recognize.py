"""`recognize`: Tempo's objects are judged whatever their name label says, and others are left alone."""

import base64
import gzip
import json

import pytest
from reviews import GOOD_TENANT, annotations_added, review, service
from support import objects
from support.objects import (
    with_metadata,
)
from support.program import check_json, run

CRASHES = "overrides:\n  team-a:\n"
TYPO = "overrides:\n  team-a: {ingestion: {rate_limit_byte: 1}}\n"
CONFIG = "storage:\n  trace:\n    backend: local\n    local: {path: /var/tempo}\n    wal: {path: /var/wal}\n"
LOKI = "overrides:\n  team-a:\n    ingestion_rate_mb: 4\n"
MIMIR = "overrides:\n  team-a:\n    ingestion_rate: 10000\n    ingestion_tenant_shard_size: 3\n"
DATA_SOURCE = "apiVersion: 1\ndatasources:\n- {name: Tempo, type: tempo}\n"


def answer(obj, *flags, phase="validate", **request):
    return json.loads(run("review", "--phase", phase, *flags, "-", stdin=review(obj, **request)).stdout)["response"]


def config_map(name, data, **labels):
    return objects.config_map(data, with_metadata(name=name, labels=labels))


def of_chart(obj, chart):
    obj["metadata"]["labels"] |= {"app.kubernetes.io/name": "traces", "helm.sh/chart": chart}
    return obj


@pytest.mark.parametrize("chart, is_tempos", [
    ("tempo-1.24.4", True), ("tempo-distributed-3.3.0_a1b2c3", True), ("grafana-tempo-4.0.17", True),
    ("tempo-vulture-0.9.0", False), ("tempo-admission-0.1.0", False), ("temporal-0.62.0", False),
    ("my-tempo-1.0.0", False), ("tempo", False), ("mimir-distributed-5.8.0", False)])
def test_the_chart_stands_in_for_the_name_label(chart, is_tempos):
    assert bool(annotations_added(answer(of_chart(service(), chart), phase="mutate"))) is is_tempos
    assert answer(of_chart(config_map("runtime", {"overrides.yaml": CRASHES}), chart))["allowed"] is not is_tempos


@pytest.mark.parametrize("name, component, number, scraped", [
    ("querier", "querier", 3200, True), ("query-frontend", "query-frontend", 3200, True),
    ("query-frontend-headless", "query-frontend", 3200, False), ("gossip-ring", "tempo", 7946, False),
    ("vulture", "vulture", 3200, False)])
def test_each_of_bitnamis_components_is_scraped_once(name, component, number, scraped):
    made = of_chart(service(f"a-grafana-tempo-{name}", component, port=("http", number)), "grafana-tempo-4.0.17")
    assert annotations_added(answer(made, phase="mutate")).get("prometheus.io/port") == ("3200" if scraped else None)


@pytest.mark.parametrize("name, data", [
    ("tempo-overrides", {"overrides.yaml": TYPO}),
    ("traces", {"overrides.yaml": TYPO, "tempo.yaml": CONFIG}),
    ("traces", {"tempo.yaml": CONFIG + "sever: {}\n"}),
    ("traces", {"tempo.yaml": CONFIG + "server: [\n"}),
    ("loki-and-tempo", {"overrides.yaml": GOOD_TENANT + "  team-b: {ingestoin: {}}\n"})])
def test_an_unlabelled_config_map_gets_warnings_and_is_allowed(name, data):
    made = config_map(name, data)
    for request in ({}, {"operation": "UPDATE", "old": config_map(name, {"overrides.yaml": GOOD_TENANT})}):
        response = answer(made, **request)
        assert response["allowed"] and response["warnings"][0].startswith("[warn] error, not enforced (no Tempo label): ")
    assert "warnings" not in answer(made, "--mode", "audit")
    code, report = check_json("-", stdin=json.dumps(made))
    assert code == 1 and not report.get("notJudged")


def test_the_webhooks_own_service_does_not_look_like_tempos():
    own = service("tempo-admission")
    own["metadata"]["labels"] = {"app.kubernetes.io/name": "tempo-admission"}
    assert check_json("-", stdin=json.dumps(own))[1]["notJudged"] == []


def test_a_packed_file_is_recognized():
    made = config_map("tempo-overrides", {})
    made["binaryData"] = {"overrides.yaml.gz": base64.b64encode(gzip.compress(CRASHES.encode())).decode()}
    assert "overrides/null-tenant" in answer(made)["warnings"][0]


def test_the_tempo_yaml_beside_unlabelled_tenants_counts():
    config = CONFIG + "multitenancy_enabled: true\noverrides:\n  per_tenant_override_config: /conf/other.yaml\n"
    response = answer(config_map("traces", {"overrides.yaml": GOOD_TENANT, "tempo.yaml": config}))
    assert any("configmap/overrides-not-read" in warning for warning in response["warnings"])


@pytest.mark.parametrize("name, data, labels", [
    ("runtime", {"overrides.yaml": CRASHES}, {}),
    ("tempo-stack-runtime", {"overrides.yaml": LOKI}, {}),
    ("tempo-stack-runtime", {"overrides.yaml": MIMIR}, {}),
    ("tempo-mimir-runtime", {"overrides.yaml": CRASHES}, {}),
    ("tempo-runtime", {"overrides.yaml": CRASHES}, {"app.kubernetes.io/name": "loki"}),
    ("tempo-datasource", {"tempo.yaml": DATA_SOURCE}, {}),
    ("grafana", {"tempo.yaml": DATA_SOURCE, "overrides.yaml": CRASHES}, {}),
    ("tempo-values", {"tempo.yaml": "tempo:\n  retention: 24h\n", "overrides.yaml": "ingester: {replicas: 3}\n"}, {})])
def test_files_of_others_get_no_word(name, data, labels):
    assert set(answer(config_map(name, data, **labels))) == {"uid", "allowed"}


def test_the_protections_of_a_rule_need_the_label(policy):
    file = policy("extends: default\ntenants: [{name: overrides, allowedChangers: [jane], deleteProtection: true}]\n"
                  "configs: [{name: config, mode: enforce}]\n")
    stored = config_map("tempo", {"overrides.yaml": GOOD_TENANT, "tempo.yaml": CONFIG})
    broken = config_map("tempo", {"overrides.yaml": TYPO, "tempo.yaml": CONFIG + "sever: {}\n"})
    assert answer(broken, "--policy", file, operation="UPDATE", old=stored)["allowed"]
    assert answer(None, "--policy", file, operation="DELETE", old=stored)["allowed"]


def test_a_policy_without_recognize_goes_by_the_name_label_alone(policy):
    file = policy("mode: enforce\ntenants:\n- {name: a, key: overrides.yaml, format: overrides,\n"
                  "   selector: {matchLabels: {app.kubernetes.io/name: tempo}}}\n")
    made = of_chart(config_map("tempo-runtime", {"overrides.yaml": CRASHES}), "tempo-1.24.4")
    assert set(answer(made, "--policy", file)) == {"uid", "allowed"}


@pytest.mark.parametrize("phase", ["mutate", "validate"])
def test_a_service_gets_one_line_with_its_name_in_warn(phase):
    assert answer(service(), "--mode", "warn", phase=phase)["warnings"] == [
        "[warn] Service tempo-querier would get prometheus.io/scrape=true, port=3200, path=/metrics (rule component-metrics)."]
    long_name = "a" * 63
    line, = answer(service(long_name), "--mode", "warn", phase=phase)["warnings"]
    assert long_name in line and len(line) <= 256
